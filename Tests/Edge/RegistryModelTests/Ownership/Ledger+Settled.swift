import Numbering

/// The invariants that hold only once all background work is done.
extension Ledger {
    mutating func checkSettled(sent: [(event: String, address: String)], on node: UInt16) {
        checkReferences()
        checkMergedCarriers()
        checkPendingWork(on: node)
        for duty in duties {
            // A subscriber who has added or replaced the contact in the meantime can be told at the new one.
            let owner = removedContacts.contains(duty.address) ? origins[duty.address] : duty.contactless
            let successor = owner.flatMap { chosenContacts[$0] }
            let told = sent.filter { duty.events.contains($0.event) }.map(\.address)
            guard !told.contains(where: { $0 == duty.address || $0 == successor }) else { continue }
            report(.partiesAreNotified, "\(duty.party) got no \(duty.events[0]) notice")
        }
        for message in sent where tenuresOfValues[message.address]?.isDisjoint(with: recentTenures) == true {
            report(.partiesAreNotified, "a former owner got a \(message.event) notice")
        }
        (duties, recentTenures) = ([], [tenure])
    }

    private mutating func checkReferences() {
        for number in numbers.values {
            if let id = number.customer, customers[id]?.isRemoved != false || id.ocn != number.ocn {
                report(.referencesResolve, "a number names a customer that its carrier does not have")
            }
            if let port = number.port, port.isOpen,
                let id = (port.order.flatMap { orders[$0]?.routing.common } ?? port.routing).customer,
                customers[id]?.isRemoved != false
                    || id.ocn != port.order.flatMap({ orders[$0]?.gaining }) ?? port.gaining
            {
                report(.referencesResolve, "a pending port names a customer that its gaining carrier does not have")
            }
            if let id = number.port?.order, orders[id] == nil {
                report(.referencesResolve, "a number's order is missing")
            }
        }
        if users.values.contains(where: { customers[$0]?.isRemoved != false }) {
            report(.referencesResolve, "a user belongs to a removed customer")
        }
        // Nobody removes a customer in these tests.
        for (code, name) in customerNames {
            let records = customers.values.filter { $0.id.code == code && !$0.isRemoved }
            if records.isEmpty {
                report(.referencesResolve, "a customer is gone from every carrier")
            } else if !records.contains(where: { $0.name == name }) {
                report(.changesLast, "a customer's new name is lost")
            }
        }
    }

    private mutating func checkMergedCarriers() {
        for merger in mergers where merger.record.state == .completed && !merger.isSuperseded {
            let (source, isWhole) = (merger.record.scope.source, merger.record.scope.blocks.isEmpty)
            var held: [String] = []
            for number in numbers.values where isWhole || Cast.isInBlock(number.number) {
                // The old carrier can still port numbers in.
                let isFocus = number.number == Cast.number
                if number.ocn == source,
                    !isFocus || portedAtWrite < merger.start
                {
                    held.append(isFocus ? "the number" : "another number")
                }
                if let port = number.port, port.isOpen, port.gaining == source, requestedAtWrite < merger.start {
                    held.append("a pending port")
                }
            }
            if blocks.values.contains(where: { $0.holder == source && (isWhole || $0.prefix.contains(Cast.number)) }) {
                held.append("the block")
            }
            if isWhole, customers.values.contains(where: { $0.id.ocn == source && !$0.isRemoved }) {
                held.append("a customer")
            }
            for what in held { report(.mergedCarrierHoldsNothing, "it has \(what)") }
        }
    }

    private mutating func checkPendingWork(on node: UInt16) {
        let past = now.adding(milliseconds: -Time.minute)
        if mergers.contains(where: { $0.record.state == .running }) { report(.nothingPending, "a merger is running") }
        if mergers.contains(where: { $0.record.deactivation?.confirmed.contains(node) == false }) {
            report(.nothingPending, "a node has not confirmed a merger")
        }
        for order in orders.values where order.state == .placing || order.state.isOpen && order.dueAt < past {
            report(.nothingPending, "an order is still \(order.state)")
        }
        for number in numbers.values {
            if let end = number.stateUntil, end < past { report(.nothingPending, "an aging period is overdue") }
            guard let port = number.port, port.isOpen else { continue }
            if port.dueAt < past { report(.nothingPending, "a port is overdue") }
            if let id = port.order, orders[id]?.state.isOpen == false {
                report(.ordersAgree, "a number waits for an order that has ended")
            }
        }
    }
}

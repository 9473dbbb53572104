import Numbering
import Paxos
import Replication
import Wire

/// Follows the number's tenures, and checks each version against the one before.
extension Ledger {
    /// The subscriber's personal values in one version.
    static func values(in record: NumberRecord) -> [String] {
        [record.cnam, record.contacts.mail?.address.text].compactMap(\.self)
    }

    /// Whether a reversal could still bring the latest port's former owner back.
    var isReversible: Bool { port.map { now < $0.time.adding(days: reversalDays) } ?? false }

    mutating func observe(_ new: NumberRecord, _ write: Supervisor.Write) throws {
        let old = numbers.updateValue(new, forKey: new.number) ?? new
        if new.provenance.isResealed {
            var same = new
            same.provenance = old.provenance
            if same != old { report(.changesLast, "handing private values over changed the number") }
            if new.number == Cast.number { holders.append((tenure, new.ocn)) }
            return
        }
        let operation = new.provenance.operation
        // Any command first completes a port that is due.
        let isPort =
            old.port?.isOpen == true
            && (operation == .mergeCarriers ? new.port?.state == .completed : new.ocn != nil && new.ocn != old.ocn)
        if operation == .mergeCarriers, !isPort { checkEvents(from: old, to: new) }
        guard new.number == Cast.number else { return }

        let details = [new.port?.details.name].compactMap(\.self)
        if operation == .eraseData {
            erasureCount += 1
            let history = try write.history.map { try NumberRecord(decoding: $0.content) }
            let left = history.flatMap { Self.values(in: $0) + [$0.port?.details.name].compactMap(\.self) }
            checkLoss(in: write.key, leaving: Set(left), by: new.provenance)
            if let version = port?.versionBefore { port?.before = history[version - 1] }
        } else {
            let isReversal = operation == .reversePort
            // A reversal that first completes a port leaves the number where it was. Any other port has expired.
            if isReversal ? old.port?.isOpen == true && new.ocn == old.ocn : isPort {
                observePort(from: old, to: new, write)
            }
            if isReversal {
                observeReversal(from: old, to: new)
            } else {
                observeOwner(from: old, to: new, isPort: isPort)
                observeRequest(from: old, to: new)
                if operation == .updateNumber, new.provenance.role == .subscriber, port?.tenure == tenure {
                    port?.ownName = new.cnam
                }
            }
            checkCredentials(from: old, to: new)
        }
        // Only lifting it ends a hold, whatever the record shows.
        isHeld = new.locks.contains(.registryUpdate) || operation == .lockNumber || isHeld && operation != .unlockNumber

        if isHeld == new.locks.isDisjoint(with: [.registryUpdate, .legalHold]) {
            report(.keptData, "the record does not show whether there is a hold")
        }
        recentTenures.insert(tenure)
        holders.append((tenure, new.ocn))
        stored[write.key, default: []].formUnion(Self.values(in: new) + details)
        for value in Self.values(in: new) {
            tenuresOfValues[value, default: []].insert(tenure)
            origins[value] = origins[value] ?? tenure
        }
        if let code = new.customer?.code {
            tenuresOfCustomers[code, default: []].insert(tenure)
            if let name = new.cnam { namesOfCustomers[code, default: []].insert(name) }
        }
    }

    // MARK: - Tenures

    private mutating func observeOwner(from old: NumberRecord, to new: NumberRecord, isPort: Bool) {
        if new.state == .aging || new.state == .available {
            if !isVacant, old.password != nil { owe(["released"], toSubscriberOf: old) }
            (isVacant, port, rejected) = (true, nil, nil)
            sessionEpoch += 1
            return
        }
        // A port clears the customer, and a merger changes only the carrier in the customer's ID.
        var hasNewCustomer = new.customer?.code != (isPort ? nil : old.customer?.code)
        // A first customer may keep the subscriber, except in the week after a port.
        if old.customer == nil, old.hasSubscriber, new.hasSubscriber,
            port.map({ now >= $0.time.adding(days: 7) }) ?? true
        {
            hasNewCustomer = false
        }
        // Nobody resets a password in these tests, so a second password comes from a second invitation.
        let hasNewSubscriber = old.password != nil && new.password != nil && new.password != old.password
        // The first subscriber whom a gaining carrier invites may be somebody else, if the port was a mistake.
        let isInvitedAfterPort = old.password == nil && new.password != nil && port?.tenure == tenure
        guard isVacant ? new.state == .assigned : hasNewCustomer || hasNewSubscriber || isInvitedAfterPort else {
            return
        }
        if !isVacant, old.password == nil, isPort || old.customer == nil { doubtfulTenures.insert(tenure) }
        lastTenure += 1
        (tenure, isVacant, rejected) = (lastTenure, false, nil)
        sessionEpoch += 1
    }

    private mutating func observeReversal(from old: NumberRecord, to new: NumberRecord) {
        guard let port else { return report(.reversalRestores, "there was no port to reverse") }
        self.port = nil
        (tenure, isVacant) = (port.tenure, false)
        portedAtWrite = port.formerArrival
        for index in port.versionBefore..<holders.count where holders[index].tenure == tenure {
            holders[index].carrier = nil
        }
        // The tenure resumes from before the port, so a name that the port brought is no part of it.
        for name in origins.keys
        where name.hasPrefix("name-") && origins[name] == tenure && !port.formerValues.contains(name) {
            origins[name] = nil
        }
        sessionEpoch += 1
        let name = port.wasReleased ? nil : port.ownName ?? port.before.cnam
        if new.cnam != name { report(.reversalRestores, "the caller name differs") }
        if port.wasReleased, new.state != .assigned { report(.reversalRestores, "a released number is not assigned") }
        if new.customer?.code != port.before.customer?.code { report(.reversalRestores, "the customer differs") }
        if let contact = chosenContacts[tenure], stored.values.contains(where: { $0.contains(contact) }),
            !removedContacts.contains(contact), new.contacts.mail?.address.text != contact
        {
            report(.changesLast, "a reversal dropped the contact that the subscriber had chosen")
        }
        let events = ["port-reversal-completed"]
        owe(events, toCarriers: [old.ocn, new.ocn])
        owe(events, toOwnersOf: new)
        owe(events, toOwnersOf: old, whose: "the displaced")
    }

    // MARK: - Ports

    private mutating func observeRequest(from old: NumberRecord, to new: NumberRecord) {
        guard let request = new.port, request.state != old.port?.state || request.requestedAt != old.port?.requestedAt
        else { return }
        let operation = new.provenance.operation
        rejected = request.state == .rejected ? (request.gaining, now) : nil
        if operation == .approvePort { mayCompleteUnanswered = true }
        guard request.state == .requested else { return }
        requestedAtWrite = writeCount
        mayCompleteUnanswered = silenceApproves || isTroubled
        guard request.order == nil else { return }
        owe(["port-requested"], toOwnersOf: new)
        // No port in these tests is simple, so each takes four business days.
        if request.dueAt < now.adding(days: 3) {
            report(.policyApplies, "a port that is not simple is due in less than four business days")
        }
    }

    private mutating func observePort(from old: NumberRecord, to new: NumberRecord, _ write: Supervisor.Write) {
        guard let request = old.port, let losing = request.order.flatMap({ orders[$0]?.losing }) ?? old.ocn else {
            return
        }
        if request.order == nil, !mayCompleteUnanswered, new.provenance.operation != .approvePort {
            report(.policyApplies, "a number moved without approval while silence refuses")
        }
        let gaining = request.order.flatMap { orders[$0]?.gaining } ?? request.gaining
        let routing = request.order.flatMap { orders[$0]?.routing.common } ?? request.routing
        // Any other command may change the fields in the version that stores the port.
        if [.completePort, .approvePort].contains(new.provenance.operation), routing != .none {
            let hasOwner = new.cnam == routing.cnam ?? old.cnam && new.customer?.code == routing.customer?.code
            if new.routingNumber != routing.routingNumber || !hasOwner && !new.locks.contains(.registryUpdate) {
                report(.routingApplies, "a field differs")
            }
        }
        if isVacant { lastTenure += 1 }
        port = Port(
            losing: losing,
            gaining: gaining,
            order: request.order,
            time: min(now, request.dueAt),
            tenure: isVacant ? lastTenure : tenure,
            wasReleased: isVacant,
            before: old,
            versionBefore: write.history.count - 1,
            formerArrival: portedAtWrite,
            formerValues: Set(origins.keys)
        )
        portedAtWrite = writeCount
        let events = ["port-completed", "port-order-completed"]
        owe(events, toCarriers: [losing, gaining])
        owe(events, toOwnersOf: old)
    }

    private mutating func checkEvents(from old: NumberRecord, to new: NumberRecord) {
        guard let source = old.ocn, let target = new.ocn, source != target else { return }
        let events = new.events(after: old)
        if !events.contains(where: { $0.kind == .release && $0.carriers == [source] })
            || !events.contains(where: { $0.kind == .allocate && $0.carriers == [target] })
        {
            report(.webhooksReport, "not for a number that is \(new.state.rawValue)")
        }
    }

    // MARK: - Credentials and erasure

    private mutating func checkCredentials(from old: NumberRecord, to new: NumberRecord) {
        if let password = old.password, password != new.password { endedPasswords.insert(password) }
        if new.password.map(endedPasswords.contains) == true { report(.removedStaysRemoved, "a password is back") }

        let (before, after) = (old.contacts.mail?.address.text, new.contacts.mail?.address.text)
        guard before != after else { return }
        if let after, removedContacts.contains(after) { report(.removedStaysRemoved, "a contact is back") }
        if let after, tenuresOfValues[after]?.contains(tenure) == false {
            report(.privateTenures, "a contact passed to another tenure")
        }
        // Only the subscriber can verify a contact.
        guard let after, tenuresOfValues[after] == nil else { return }
        chosenContacts[tenure] = after
        if let before { removedContacts.insert(before) }
    }

    /// Checks that the values that are gone from a record's history were erasable.
    mutating func checkLoss(in key: RegisterKey, leaving left: Set<String>, by author: Provenance) {
        let lost = stored.updateValue(left, forKey: key)?.subtracting(left) ?? []
        guard !lost.isEmpty else { return }
        let isRetention = author.actor.hasPrefix("node:")
        // An order's erasure and a hold change different records, so either may count as the first if they overlap.
        if isHeld, RegisterKeys.number(key) != nil || !isRacingHold {
            report(.keptData, "\(RegisterKeys.number(key) == nil ? "an order" : "the number") was erased under hold")
        }
        if !isVacant, lost.contains(where: { origins[$0] == tenure }) {
            report(.keptData, "a value of the current tenure was erased")
        } else if isRetention, isReversible, let port, !port.hasMergerFollowed, !port.wasReleased,
            !lost.isDisjoint(with: Self.values(in: port.before))
        {
            report(.keptData, "retention erased what a reversal would restore")
        }
    }

    /// Call after an erasure that claims to have left nothing erasable.
    mutating func checkErasure() {
        guard !isHeld else { return }
        // A tenure that a reversal could resume may be kept.
        var kept = Set([isVacant ? nil : tenure, port?.tenure].compactMap(\.self)).union(
            isVacant ? [] : doubtfulTenures
        )
        // A carrier's versions are erased oldest first, so its later ones wait for those that must stay.
        var waiting: Set<OCN?> = []
        for (index, (tenure, carrier)) in holders.enumerated() {
            if tenure == self.tenure && !isVacant
                || isReversible && tenure == port?.tenure && index < port?.versionBefore ?? 0
            {
                waiting.insert(carrier)
            } else if waiting.contains(carrier) {
                kept.insert(tenure)
            }
        }
        guard stored.values.joined().contains(where: { tenuresOfValues[$0]?.isDisjoint(with: kept) == true }) else {
            return
        }
        report(.erasureIsComplete, "a former owner of a number that is \(record?.state.rawValue ?? "") is still stored")
    }

    // MARK: - Notices

    private mutating func owe(_ events: [String], toSubscriberOf record: NumberRecord, whose: String = "the") {
        if let contact = record.contacts.mail?.address.text {
            duties.append(Duty(events: events, party: "\(whose) subscriber", address: contact))
        } else if record.password != nil {
            duties.append(
                Duty(events: events, party: "\(whose) subscriber", address: "\(record.number)", contactless: tenure)
            )
        }
    }

    mutating func owe(_ events: [String], toOwnersOf record: NumberRecord, whose: String = "the") {
        owe(events, toSubscriberOf: record, whose: whose)
        // A customer is the same company at both carriers of a partial merger.
        for (mail, customer) in users where customer.code == record.customer?.code {
            duties.append(Duty(events: events, party: "\(whose) customer's user", address: mail))
        }
    }

    private mutating func owe(_ events: [String], toCarriers carriers: [OCN?]) {
        for case let carrier? in carriers {
            duties.append(Duty(events: events, party: "a carrier", address: Cast.mail(ofManagerAt: carrier)))
        }
    }
}

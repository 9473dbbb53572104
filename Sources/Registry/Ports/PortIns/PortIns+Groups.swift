import Algorithms
import Numbering
import Wire

/// Divides a port-in's numbers into groups. By the time of a retry, they can have other carriers, so the ports and orders of the
/// first attempt come first.
extension PortIns {
    private enum GroupKey: Hashable {
        case placed(slot: Int)
        case single(TelephoneNumber)
        case shared(losing: OCN, country: UInt16, pin: PINText?, only: TelephoneNumber?, RowKey)
    }

    private struct RowKey: Hashable {
        let account: String?
        let dueAt: Timestamp?

        /// One account's numbers can be in several zones, so dates are compared as they were written.
        init(_ row: PortRow?) { (account, dueAt) = (row?.account, row?.dueAt(in: .utc, otherwise: nil)) }
    }

    /// Returns the records that the ports start from.
    func divide(_ portIn: PortIn, into plan: inout PortInPlan, _ request: RegistryRequest) async throws
        -> [TelephoneNumber: NumberRecord]
    {
        let listed = (portIn.draft.numbers ?? []).uniqued(on: \.self)
        let slots = (0..<min(max(listed.count, 1), PortIn.maximumGroups)).map { Self.request(request, slot: $0) }
        let placed = try await placedOrders(slots)
        guard portIn.draft.numbers != nil else {
            plan.groups = [.init(numbers: [], draft: portIn.draft, orderRequest: slots[0])]
            if let order = placed[0] { plan.groups[0].note(order, isReplay: true) }
            return [:]
        }
        var keys: [TelephoneNumber: GroupKey] = [:]
        for (slot, order) in placed {
            for number in order.allNumbers { keys[number] = .placed(slot: slot) }
        }
        guard Set(listed).isSuperset(of: keys.keys) else {
            throw RequestFailure.rejected(.requestIDReused(.requestPort))
        }
        let (context, open) = (records.context(request), listed.filter { keys[$0] == nil })
        var held: [TelephoneNumber: NumberRecord] = [:]
        var read: [TelephoneNumber: NumberRecord] = [:]
        var requested: [TelephoneNumber: PortRecord] = [:]
        for (number, stored) in zip(open, try await orders.portOrderBook.latest(open)) {
            let pin = portIn.pins[number] ?? portIn.draft.pin
            let unregistered =
                pin == nil && stored?.state != .assigned ? ports.numbers.unregistered(number, for: request.caller) : nil
            let record = context.record(toPort: stored, orElse: unregistered)?.settled(at: records.now)
            (held[number], read[number]) = (record, stored)
            if stored?.requests.entry(for: request.id, of: context.requester)?.operation == .requestPort {
                keys[number] = .single(number)
                requested[number] = record?.port(for: request.caller, at: records.now).flatMap {
                    $0.gaining == plan.gaining ? $0 : nil
                }
            } else if let record, let losing = record.ocn, losing != plan.gaining, !record.isAvailable(at: records.now)
            {
                // Two numbers can have the same chosen PIN, but an order verifies only one number's.
                let only = pin?.kind == .chosen && ports.policy.allowsChosenPINs ? number : nil
                // Only carriers place orders.
                keys[number] =
                    request.caller.role.isServed
                    ? .single(number)
                    : .shared(
                        losing: losing,
                        country: number.callingCode,
                        pin: pin,
                        only: only,
                        RowKey(portIn.rows[number])
                    )
            } else {
                plan.obstacles[number] = NumberRecord.obstacles(
                    toOrdering: record,
                    from: nil,
                    to: plan.gaining,
                    records.tables.ocn(plan.gaining)?.record,
                    at: records.now
                )
            }
        }
        var members = Dictionary(grouping: listed.filter { keys[$0] != nil }) { keys[$0] }
        guard members.count <= PortIn.maximumGroups else {
            let rule =
                "would need \(members.count) ports or orders, one for each losing carrier, PIN, account and date, and for each number with a chosen PIN, but the limit is \(PortIn.maximumGroups); split the list"
            throw FieldError(field: "numbers", value: "", rule: rule)
        }
        let list: Identifier? = members.count > 1 ? Identifier("port-in", of: request) : nil
        var free = slots.indices.filter { placed[$0] == nil }[...]
        for first in listed {
            guard let key = keys[first], let numbers = members.removeValue(forKey: key)?.sorted() else { continue }
            var group = PortInPlan.Group(losing: held[first]?.ocn, numbers: numbers, draft: portIn.draft(for: numbers))
            group.draft.list = list ?? portIn.draft.list
            let zone = ports.calendar(ofOrder: numbers).zone
            let common = portIn.localDue.flatMap { Timestamp(typed: $0, in: zone) } ?? group.draft.dueAt
            group.draft.dueAt = portIn.rows[first]?.dueAt(in: zone, otherwise: common) ?? common
            switch key {
            case .placed(let slot):
                group.orderRequest = slots[slot]
                if let order = placed[slot] { group.note(order, isReplay: true) }
            case .single where group.draft.needsOrder:
                throw FieldError(
                    field: "dueAt",
                    value: "",
                    rule:
                        "needs a port order, as do a reference, remarks and routing by number, and only a carrier can place one"
                )
            case .single: if let port = requested[first] { group.note(port, isReplay: true) }
            case .shared(let losing, let country, nil, _, let row)
            where placed.values.contains(where: {
                $0.losing == losing && $0.pin == nil && $0.numbers.first?.callingCode == country
                    && RowKey($0.numbers.first.flatMap { portIn.rows[$0] }) == row
            }):
                throw RequestFailure.rejected(.requestIDReused(.requestPort))
            case .shared where group.draft.needsOrder:
                group.orderRequest = free.popFirst().map { slots[$0] }
                if group.draft.pin == nil {
                    group.wanted = WantedNumbers(numbers: numbers, records: numbers.map { read[$0] })
                }
            case .shared: break
            }
            plan.groups.append(group)
        }
        try portIn.keepApart(&plan.groups, names: records.tables.company)
        try portIn.applyRows(to: &plan.groups)
        return held
    }

    /// The request that places one of a port-in's orders.
    private static func request(_ whole: RegistryRequest, slot: Int) -> RegistryRequest {
        let id = slot == 0 ? nil : RequestID(Identifier(hashing: "port-in \(whole.id) \(slot)").uuid)
        return RegistryRequest(id: id ?? whole.id, caller: whole.caller)
    }

    /// Reads the orders of an earlier attempt from a quorum, by slot.
    private func placedOrders(_ slots: [RegistryRequest]) async throws(RequestFailure) -> [Int: PortRecord] {
        let keys = slots.map { RegisterKeys.key(portOrder: PortOrders.id(of: $0)) }
        var placed: [Int: PortRecord] = [:]
        for (slot, outcome) in await records.outcomes(ofReading: keys).enumerated() {
            guard var entry: Versioned<PortRecord> = try Records.record(in: outcome) else { continue }
            entry.isReplay = true
            placed[slot] = try await records.shown(entry, at: keys[slot], to: slots[slot]).record
        }
        return placed
    }
}

extension PortIn {
    fileprivate func draft(for numbers: [TelephoneNumber]) -> PortOrderDraft {
        var part = draft
        (part.numbers, part.pin, part.routing.numbers) = (numbers, pins[numbers[0]] ?? draft.pin, [:])
        for number in numbers { part.routing.numbers[number] = draft.routing.numbers[number] }
        return part
    }

    /// Gives each group the details of its rows, of which any one can have the name or the postal code.
    fileprivate func applyRows(to groups: inout [PortInPlan.Group]) throws(FieldError) {
        var carriers: [String?: OCN] = [:]
        for (index, group) in groups.enumerated() {
            var own = PortDetails.none
            for number in group.draft.numbers ?? [] {
                guard let details = rows[number]?.details else { continue }
                for case (let what, let one?, let other?) in [
                    ("name", own.name, details.name), ("postal code", own.postalCode, details.postalCode),
                ]
                where one != other && one.listKey != other.listKey {
                    let rule =
                        "must have one \(what) for each account, but \(number) has another than the rest of its account"
                    throw FieldError(field: "numbers", value: "", rule: rule)
                }
                own = own.completed(from: details)
            }
            // With the name and the account number, a second carrier could request the customer's other numbers.
            if own.accountNumber != nil, let losing = group.losing, let first = group.numbers.first,
                carriers.updateValue(losing, forKey: rows[first]?.account) ?? losing != losing
            {
                let rule =
                    "must have one losing carrier for each account number, but \(first) has another than the rest of its account; give it its own account number, or port it with another list"
                throw FieldError(field: "numbers", value: "", rule: rule)
            }
            let details = own.completed(from: group.draft.details)
            (groups[index].draft.details, groups[index].hasOwnAccount) = (details, own.accountNumber != nil)
        }
    }

    /// Keeps one carrier's account number and PIN from the others, even if all of its numbers are left out later.
    fileprivate func keepApart(_ groups: inout [PortInPlan.Group], names: (OCN) -> String?) throws(FieldError) {
        let sharing = Set(groups.filter { $0.draft.pin != nil && $0.draft.pin == draft.pin }.compactMap(\.losing))
        guard sharing.count <= 1 else {
            let carriers = sharing.sorted().prefix(3).map { names($0) ?? "\($0)" }.joined(separator: " and ")
            throw FieldError(
                field: "pin",
                value: "",
                rule: "can't be for numbers of \(carriers); write it after its own numbers in the list"
            )
        }
        let first = (groups.first { $0.draft.pin == nil } ?? groups.first)?.losing
        for (index, group) in groups.enumerated() {
            let text =
                group.losing.flatMap { accounts[$0] } ?? (group.losing == first ? draft.details.accountNumber : nil)
            groups[index].draft.details.accountNumber = try PortDetails(accountNumber: text).accountNumber
        }
    }
}

extension PortOrderDraft {
    /// Whether it asks for anything that a single port can't have.
    fileprivate var needsOrder: Bool {
        numbers?.count != 1 || dueAt != nil || reference != nil || remarks != nil || corrects != nil
            || routing.numbers.values.contains { $0.changes.edits.contains { !$0.text.isEmpty } }
    }
}

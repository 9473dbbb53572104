import Numbering
import Wire

/// What became of the numbers that failed in a port order.
public struct PortOrderCorrections: Sendable {
    /// The orders that correct the order, oldest first.
    package fileprivate(set) var orders: [PortRecord]
    /// The failed numbers that none of those orders has requested again and that the gaining carrier did not get in
    /// another way, such as a merger, in ascending order.
    public let uncorrected: [TelephoneNumber]

    /// The maximum number of corrections that are read for one order.
    private static let limit = 100

    init(of order: PortRecord, except ignored: Identifier? = nil, in view: any LocalView) {
        let prefix = RegistryIndex.corrections(of: order.id)
        let rows = view.index(prefix: prefix, from: prefix)
        var ids: [Identifier] = []
        while let row = rows.row, ids.count < Self.limit {
            let id = Identifier(base32: String(decoding: row.dropFirst(prefix.count), as: UTF8.self))
            if let id, id != ignored { ids.append(id) }
            rows.next()
        }
        orders = ids.compactMap { view.record(RegisterKeys.key(portOrder: $0)) as PortRecord? }
            .sorted { $0.placedAt < $1.placedAt }
        uncorrected = order.uncorrectedNumbers(after: orders).filter { number in
            (view.record(RegisterKeys.key(number)) as NumberRecord?)?.ocn != order.gaining
        }
    }
}

extension PortOrders {
    /// Returns the corrections of an order from the local replica. The caller must have read the order with `show`.
    package func corrections(of order: PortRecord, caller: Caller) async -> PortOrderCorrections {
        var corrections = await records.registers.reading { PortOrderCorrections(of: order, in: $0) }
        // A correction can have another losing carrier, which the first one must not learn about.
        corrections.orders = corrections.orders.filter { mayRead($0, caller) }.map { $0.visible(to: caller) }
        return corrections
    }

    /// Fills in what a correcting draft omits from the order that it corrects: the gaining carrier, the reference, the
    /// CSR details and, unless the draft has a PIN, the numbers that still need a correction.
    package func completing(_ draft: PortOrderDraft, _ request: RegistryRequest) async throws(RequestFailure)
        -> PortOrderDraft
    {
        guard let id = draft.corrects else { return draft }
        let original = try await self.original(id, gaining: draft.ocn ?? request.caller.ocn, request.caller)
        var draft = draft
        draft.ocn = original.gaining
        let readable = original.readable
        // Only values that the gaining carrier's own node can't read may be left behind.
        if (readable.details, readable.reference) != (original.details, original.reference),
            let refusal = records.refusalOfPrivateData(of: original.gaining)
        {
            throw .rejected(refusal)
        }
        draft.reference = draft.reference ?? readable.reference
        draft.details = draft.details.completed(from: readable.details)
        guard draft.numbers == nil, draft.pin == nil else { return draft }
        // If this node has missed another correction, placing the order reports that one's numbers as not portable.
        // A retry must arrive at the same numbers, so ignore the order that this request may already have placed.
        let own = Self.id(of: request)
        let open = await records.registers.reading { PortOrderCorrections(of: original, except: own, in: $0) }
        guard !open.uncorrected.isEmpty else {
            throw .invalid("numbers", rule: "have all been resubmitted or ported already")
        }
        draft.numbers = open.uncorrected
        return draft
    }

    /// Reads the order that a draft corrects. `gaining` is the draft's gaining carrier, if it is known.
    func original(_ id: Identifier, gaining: OCN?, _ caller: Caller) async throws(RequestFailure) -> PortRecord {
        do throws(RequestFailure) {
            let order = try await PortRecord.latest(id, in: records).record
            if order.gaining == gaining ?? order.gaining,
                records.denial(of: .requestPort, caller: caller, resource: .init(ocn: order.gaining)) == nil
            {
                return order
            }
        } catch {
            guard error == .rejected(.notFound) else { throw error }
        }
        let rule = "must be the ID of a port order of the same gaining carrier"
        throw .invalid("corrects", value: id.uuid, rule: rule)
    }

    /// Returns the time zone of the numbers that a draft orders, in which its due date is meant. The draft's own due
    /// date is ignored. A draft without numbers takes them from its PIN, and a wrong PIN counts as an attempt.
    package func zone(of draft: PortOrderDraft, _ request: RegistryRequest) async throws(RequestFailure) -> CivilZone {
        if let numbers = draft.numbers {
            return calendar(of: .sortedOnce(numbers)).zone
        }
        // On a retry, the PIN has already been used.
        if let placed = try? await show(Self.id(of: request), caller: request.caller) {
            return zone(of: placed.record)
        }
        var anytime = draft
        anytime.dueAt = nil
        return calendar(of: try await check(anytime, request).numbers).zone
    }
}

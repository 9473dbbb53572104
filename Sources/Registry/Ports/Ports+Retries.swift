import Numbering
import Paxos
import Wire

/// A step of a number's port is stored in the number or in its order. By the time of a retry, the number can be in another
/// port, which must not take the step too.
extension Ports {
    /// Takes a step in the record that remembers it, or else where the port is decided. `bound` is the number's order.
    func step(
        on number: TelephoneNumber,
        in bound: Identifier?,
        _ request: RegistryRequest,
        inOrder: (Identifier) async throws -> Versioned<NumberRecord>,
        alone: () async throws -> Versioned<NumberRecord>
    ) async throws(RequestFailure) -> Versioned<NumberRecord> {
        for (order, last) in await orders(of: number, remembering: request) where order != bound {
            let answer = await Answer.of { try await inOrder(order) }
            // A refusal means that the ID was used for something else. The number's next port is none of the caller's business.
            guard answer.refusal == nil else { continue }
            let entry = try answer.get()
            if entry.record.port?.order == order { return entry }
            return Versioned(last.record, version: last.version, isReplay: entry.isReplay)
        }
        return try await requesting {
            if let bound, !records.isRetry(request, on: number) { return try await inOrder(bound) }
            let answer = await Answer.of(alone)
            switch (answer.refusal, bound) {
            case (.portOrdered(let order)?, _), (.requestIDReused?, let order?): return try await inOrder(order)
            default: return try answer.get()
            }
        }
    }

    /// Returns the orders that remember a request, each with the number's last version in it.
    ///
    /// Reads the local replica, so a node that has missed the first attempt still treats the retry as a new request.
    func orders(of number: TelephoneNumber, remembering request: RegistryRequest) async -> [Identifier:
        Versioned<NumberRecord>]
    {
        let key = RegisterKeys.key(number)
        var earliest = records.now.adding(milliseconds: -RequestRing.retention)
        guard let entry = records.local(key, as: NumberRecord.self), entry.record.updatedAt > earliest else {
            return [:]
        }
        let first = entry.version - min(entry.version - 1, UInt64(RequestRing.maximumCount))
        var orders: [Identifier: Versioned<NumberRecord>] = [:]
        for version in await records.registers.history(key, first...entry.version) {
            guard let record = NumberRecord(content: version.content) else { continue }
            // Before that, the subscriber may have been somebody else.
            if request.caller.role == .subscriber, record.provenance.operation == .setPassword {
                earliest = max(earliest, record.updatedAt)
            }
            if let id = record.port?.order { orders[id] = Versioned(record, version: version.number) }
        }
        return orders.compactMapValues { last in
            guard let id = last.record.port?.order,
                let order = records.local(RegisterKeys.key(portOrder: id), as: PortRecord.self)?.record,
                order.requests.entry(for: request.id, of: Requester(request.caller))?.time ?? .epoch > earliest
            else { return nil }
            return Versioned(last.record.settled(at: records.now, under: order), version: last.version)
        }
    }
}

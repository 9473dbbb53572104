import Numbering
import Replication
import Wire

extension Ports {
    /// Runs a change to an order on behalf of one of its numbers, and returns that number's record.
    func throughOrder(
        _ number: TelephoneNumber,
        _ request: RegistryRequest,
        _ change: (RegistryRequest) async throws -> Versioned<PortRecord>
    ) async throws(RequestFailure) -> Versioned<NumberRecord> {
        var request = request
        var mismatch: Refusal?
        if request.expectedVersion != nil {
            let entry = try await numbers.held(number)
            mismatch = records.context(request).mismatch(with: entry.version, of: entry.record.provenance)
        }
        // The caller's expected version refers to the number, not to the port order. If the expected version is stale,
        // expect version 0, which no order has. The request then fails on the order, but only after the authorization
        // and retry checks have run.
        request.expectedVersion = mismatch == nil ? nil : 0
        let answer = await Answer.of { try await change(request) }
        if let mismatch, case .versionMismatch? = answer.refusal { throw .rejected(mismatch) }
        let changed = try answer.get()
        let key = RegisterKeys.key(portOrder: changed.record.id)
        // If a merger has taken the caller's place, its retry got the order as it was, so it gets the number as it was too.
        let isFormer =
            changed.isReplay && !request.caller.role.isServed
            && records.local(key, as: PortRecord.self)?.record.isReadable(by: request.caller) == false
        let then = changed.record.updatedAt
        let stored =
            try await isFormer ? numbers.standing(at: then, of: RegisterKeys.key(number)) : numbers.held(number)
        // A dry run does not write the port order, so the number's stored record does not reflect this action.
        return stored.map { held in
            var record = held.settled(at: isFormer ? then : records.now, under: changed.record).showing(
                changed.record
            )
            if record.boundOrder == nil, held.boundOrder != nil {
                record.port?.details = .none
                record.port?.routing = .none
            }
            return record
        }
    }
}

import Numbering
import Replication
import Synchronization
import Wire

/// Limits a carrier's wrong PINs without touching its record for a correct one.
///
/// Each comparison takes a slot in this node's memory, and a wrong PIN keeps its slot until the carrier's record counts
/// it. There are as many slots as the carrier has wrong PINs left. So one node never exceeds the limit, even if it lags
/// or can't write the count, and a crash leaves nothing behind. See rule K2 of `docs/reference/PORT-RULES.md`.
final class PINAllowance: Sendable {
    private struct Slots {
        var taken = 0
        /// The counts that could not be written. They keep their slots.
        var unwritten: [CountWrongPINs] = []
    }

    private let records: Records
    private let slots = Mutex<[OCN: Slots]>([:])

    init(records: Records) { self.records = records }

    /// How many more wrong PINs lock a carrier out, according to this node's copy of its record.
    func remaining(for carrier: OCN) -> Int {
        let attempts = attempts(of: carrier)
        return attempts?.lockedUntil != nil ? 0 : Int(PortAttempts.limit) - Int(attempts?.failures ?? 0)
    }

    /// Takes the slots that are free now, and returns how many.
    func takeFree(upTo wanted: Int, for carrier: OCN) -> Int {
        update(carrier) { slots in
            let count = max(0, min(wanted, remaining(for: carrier) - slots.taken))
            slots.taken += count
            return count
        }
    }

    /// Waits for at least one slot, and returns how many it took. The caller must not have any.
    @discardableResult
    func take(upTo wanted: Int, for carrier: OCN) async throws(RequestFailure) -> Int {
        try requireCounting()
        await retryUnwritten(of: carrier)
        var count = 0
        _ = await records.wait(upTo: records.limits.batchTimeout) {
            count = takeFree(upTo: wanted, for: carrier)
            return count > 0 || isExhausted(carrier)
        }
        if count > 0 { return count }
        if let until = attempts(of: carrier)?.lockedUntil { throw .rejected(.lockedOut(until: until)) }
        throw .rejected(.rateLimited(until: records.now.adding(milliseconds: 1_000)))
    }

    func release(_ count: Int, for carrier: OCN) { update(carrier) { $0.taken -= count } }

    /// Counts wrong PINs against a carrier, and releases the slots that the caller has `taken`.
    func count(wrong: Int, taken: Int, for carrier: OCN, by caller: Caller) async {
        update(carrier) { $0.taken += wrong - taken }
        guard wrong > 0 else { return }
        await write(CountWrongPINs(context: records.context(records.ownRequest(of: caller)), count: wrong), to: carrier)
    }

    @discardableResult
    private func write(_ count: CountWrongPINs, to carrier: OCN) async -> Bool {
        var current = count
        current.context.now = records.now
        // After an hour, the record would have forgotten these PINs too.
        if current.context.now < count.context.now.adding(milliseconds: PortAttempts.period) {
            do throws(RequestFailure) {
                try await records.run(RegisterKeys.key(carrier), current.decide)
            } catch {
                update(carrier) { $0.unwritten.append(count) }
                return false
            }
        }
        release(count.count, for: carrier)
        return true
    }

    /// A node that knows that it can't record a wrong PIN compares none.
    private func requireCounting() throws(RequestFailure) {
        if !records.isTimeCertain, records.knownCharter != nil { throw .rejected(.clockOff) }
        let status = records.status
        if status.storeTrouble == .full { throw .unavailable(.diskFull) }
        // Without a quorum, the read of the number fails.
        if status.isQuorumReachable, status.storingVoters < status.quorumSize { throw .unavailable(.noStorage) }
    }

    private func retryUnwritten(of carrier: OCN) async {
        while let count = update(carrier, { $0.unwritten.isEmpty ? nil : $0.unwritten.removeFirst() }) {
            guard await write(count, to: carrier) else { return }
        }
    }

    /// Whether no slot would be free even if all requests in progress ended.
    private func isExhausted(_ carrier: OCN) -> Bool {
        update(carrier) { $0.unwritten.map(\.count).reduce(0, +) } >= remaining(for: carrier)
    }

    private func attempts(of carrier: OCN) -> PortAttempts? {
        records.tables.ocn(carrier)?.record.wrongPINs(at: records.now)
    }

    private func update<Result: Sendable>(_ carrier: OCN, _ change: (inout Slots) -> Result) -> Result {
        slots.withLock { all in
            var own = all[carrier] ?? Slots()
            defer { all[carrier] = own.taken == 0 ? nil : own }
            return change(&own)
        }
    }
}

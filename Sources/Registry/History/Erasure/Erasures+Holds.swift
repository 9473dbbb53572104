import Algorithms
import Numbering
import Paxos
import Replication
import Wire

/// Keeps an erasure from missing a legal hold on another record. A hold on the record itself changes its version, which
/// every erasure checks.
extension Erasures {
    /// Returns for each record a failure unless it is free of legal holds now.
    typealias HoldCheck = ([RegisterKey]) async -> [RequestFailure?]

    /// Writes erasures. With a `check`, it writes a few at a time right after checking them, because a hold could be
    /// placed while a batch waits.
    func write(_ changes: [(key: RegisterKey, change: Change)], unlessHeld check: HoldCheck?) async -> [Answer<
        Version?
    >] {
        guard let check else { return await records.outcomes(ofProposing: changes).map(Self.version) }
        var answers: [Answer<Version?>] = []
        for part in changes.chunks(ofCount: Batch.few) {
            let failures = await check(part.map(\.key))
            let free = zip(part, failures).filter { $1 == nil }.map(\.0)
            var outcomes = await records.outcomes(ofProposingFew: free)[...]
            answers += failures.map { $0.map(Answer<Version?>.failure) ?? Self.version(after: outcomes.removeFirst()) }
            // Each further part would wait for its own timeout.
            if answers.suffix(part.count).allSatisfy({ $0.setback?.isTemporary == true }) { break }
        }
        return answers + changes.dropFirst(answers.count).map { _ in .failure(.unavailable(.overloaded)) }
    }

    private static func version(after outcome: Outcome) -> Answer<Version?> {
        Answer { () throws(RequestFailure) in try outcome.version() }
    }

    /// Refuses if a held number's history names one of these email addresses or customer codes. Otherwise, returns the
    /// same check for the writes.
    func checkHolds(naming people: [String], _ request: RegistryRequest) async throws(RequestFailure) -> HoldCheck? {
        guard request.respectsHolds else { return nil }
        let held = try await HeldPeople(holds)
        guard !held.include(any: people) else { throw .rejected(.locked(.holds)) }
        return held.check { _ in people }
    }

    /// Returns the check for records that belong to numbers.
    func holdCheck(on numbers: [RegisterKey: [TelephoneNumber]]) -> HoldCheck {
        { [self] keys in await checkHolds(onEach: keys.map { numbers[$0] ?? [] }) }
    }

    /// Returns for each group of numbers a failure unless it is free of legal holds. The numbers are read from a quorum,
    /// because an erasure can't be undone and this node may not have heard of a hold yet.
    func checkHolds(onEach groups: [[TelephoneNumber]]) async -> [RequestFailure?] {
        var failures = [RequestFailure?](repeating: nil, count: groups.count)
        var seen: [(group: Int, key: RegisterKey, version: UInt64)] = []
        let numbers = groups.indices.flatMap { group in groups[group].map { (group: group, number: $0) } }
        for part in numbers.chunks(ofCount: Records.batchSize) {
            let open = part.filter { failures[$0.group] == nil }.map { (group: $0, key: RegisterKeys.key($1)) }
            for ((group, key), outcome) in zip(open, await records.outcomes(ofReading: open.map(\.key)))
            where failures[group] == nil {
                do throws(RequestFailure) {
                    let current = try outcome.agreedVersion()
                    failures[group] = await checkHold(on: key, current)
                    seen.append((group, key, current?.number ?? 0))
                } catch {
                    failures[group] = error
                }
            }
        }
        guard numbers.count > Batch.few, failures.contains(nil) else { return failures }
        // The first numbers may have changed while the others waited to be read.
        guard await records.registers.catchUpWithMajority(timeout: records.limits.batchTimeout) else {
            return failures.map { $0 ?? .unavailable(.overloaded) }
        }
        for (group, key, version) in seen where failures[group] == nil && records.has(key, version: version + 1) {
            failures[group] = await checkHold(on: key, records.registers.local(key)?.version)
        }
        return failures
    }

    private func checkHold(on key: RegisterKey, _ current: Version?) async -> RequestFailure? {
        guard let current else { return nil }
        guard NumberRecord(content: current.content) != nil else { return .unreadable }
        // This node can read the history only up to its local version, and a gap could hide a hold.
        guard records.has(key, version: current.number - 1) else { return .unavailable(.overloaded) }
        return await Tenures.read(key, in: records, through: current).isOnHold ? .rejected(.locked(.holds)) : nil
    }
}

extension RegistryRequest {
    /// Runs an erasure, whose refusal names a legal hold only to a system administrator. A carrier also erases its part
    /// of numbers that it no longer has.
    func concealingHolds(_ erase: () async throws(RequestFailure) -> ErasureReport) async throws(RequestFailure)
        -> ErasureReport
    {
        do throws(RequestFailure) {
            return try await erase()
        } catch {
            guard error.refusal == .locked(.holds), caller.role != .systemAdministrator else { throw error }
            throw .rejected(.locked([]))
        }
    }
}

import Numbering
import Replication

/// Runs the work that decides from this node's copy of carriers, plans, area codes and blocks.
///
/// Those records can change meanwhile, and the copy can be stale. So a deactivation waits for the work, and a majority
/// confirms the records before they cause a refusal. The work must read them itself, and not before it starts.
extension Records {
    /// Each attempt can reveal one more stale record: the carrier, the plan, the area code or the block.
    private static let attempts = 5

    /// Runs work on one number, and runs it again if it was refused because of stale data.
    func deciding<Value>(about number: TelephoneNumber, _ attempt: () async throws -> Value)
        async throws(RequestFailure) -> Value
    {
        try await deciding(confirming: isBehind ? tables.blockKeys(of: number) : []) {
            () async throws(RequestFailure) in
            for _ in 1..<Self.attempts {
                do {
                    return try await attempt()
                } catch {
                    let failure = RequestFailure(error)
                    guard let refusal = failure.refusal else { throw failure }
                    switch await ask(for: refusal.grounds(number, tables)) {
                    case .news: continue
                    case .nothingNew: throw failure
                    case .impossible(let reason): throw .unavailable(reason)
                    }
                }
            }
            return try await requesting(attempt)
        }
    }

    /// Checks many numbers, by their positions, and checks again if any was refused because of stale data.
    func refusals(about numbers: [TelephoneNumber], _ check: (Int) -> Refusal?) async throws(RequestFailure)
        -> [Refusal?]
    {
        if isBehind { _ = await ask(for: Set(numbers.flatMap(tables.blockKeys))) }
        var refusals = numbers.indices.map(check)
        for _ in 1..<Self.attempts {
            switch await ask(for: Set(zip(numbers, refusals).flatMap { $1?.grounds($0, tables) ?? [] })) {
            case .news: refusals = numbers.indices.map(check)
            case .nothingNew: return refusals
            case .impossible(let reason): throw .unavailable(reason)
            }
        }
        return refusals
    }

    /// Runs work that needs a carrier to be active. It runs only once, because it can count an attempt at a PIN.
    func deciding<Value>(for carrier: OCN? = nil, _ work: () async throws -> Value) async throws(RequestFailure)
        -> Value
    {
        try await requesting { try await deciding(confirming: carrier.map(grounds) ?? [], work) }
    }

    /// Runs work that is too large to repeat. `doubtful` are the records that would refuse it.
    func deciding<Value, Failure>(confirming doubtful: Set<RegisterKey>, _ work: () async throws(Failure) -> Value)
        async throws(Failure) -> Value
    {
        let generation = inFlight.enter()
        defer { inFlight.leave(generation) }
        if !doubtful.isEmpty { _ = await ask(for: doubtful) }
        return try await work()
    }

    /// Whether a deactivation would have to wait for any work.
    package var isDeciding: Bool { !inFlight.isEmpty }

    /// Whether even a block that permits an allocation is doubtful. An import moves blocks without waiting for any node.
    var isBehind: Bool {
        let status = status
        return !status.isCaughtUp && status.isQuorumReachable
    }
}

import Numbering
import Replication

/// Runs the work that decides from this node's copy of carriers, plans, area codes and blocks.
///
/// Those records can change meanwhile, and the copy can be stale. So a deactivation waits for the work, and a majority
/// confirms the records before they cause a refusal. The work must read them itself, and not before it starts.
extension Records {
    /// Runs work on one number, and runs it again after a majority has confirmed the grounds of a refusal.
    func deciding<Value>(about number: TelephoneNumber, _ attempt: () async throws -> Value)
        async throws(RequestFailure) -> Value
    {
        try await deciding(confirming: []) { () async throws(RequestFailure) in
            var confirmed: Set<RegisterKey> = []
            while true {
                do {
                    return try await attempt()
                } catch {
                    let failure = RequestFailure(error)
                    let grounds: Set<RegisterKey> = failure.refusal?.grounds(number, tables) ?? []
                    guard try await confirm(grounds, besides: &confirmed) else { throw failure }
                }
            }
        }
    }

    /// Checks many numbers, by their positions, and checks again after a majority has confirmed the grounds of refusals.
    func refusals(about numbers: [TelephoneNumber], _ check: (Int) -> Refusal?) async throws(RequestFailure)
        -> [Refusal?]
    {
        var confirmed: Set<RegisterKey> = []
        while true {
            let refusals: [Refusal?] = numbers.indices.map(check)
            let grounds = Set(zip(numbers, refusals).flatMap { $1?.grounds($0, tables) ?? [] })
            guard try await confirm(grounds, besides: &confirmed) else { return refusals }
        }
    }

    /// Reads the grounds that aren't `confirmed` yet from a majority, and returns whether there were any.
    ///
    /// The caller then decides again even if the read brought nothing, because gossip may have brought it meanwhile.
    private func confirm(_ grounds: Set<RegisterKey>, besides confirmed: inout Set<RegisterKey>)
        async throws(RequestFailure) -> Bool
    {
        let open: Set<RegisterKey> = grounds.subtracting(confirmed)
        if let reason = await ask(for: open, isUrgent: true) { throw .unavailable(reason) }
        confirmed.formUnion(open)
        return !open.isEmpty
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
        if !doubtful.isEmpty { await ask(for: doubtful, isUrgent: true) }
        return try await work()
    }

    /// Whether a deactivation would have to wait for any work.
    package var isDeciding: Bool { !inFlight.isEmpty }
}

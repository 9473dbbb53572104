import Numbering
import Paxos
import Replication
import Wire

extension Records {
    /// Runs a command on one record. `decide` receives the current record and its version, and returns the next record
    /// or a refusal. `refusal` applies only if the command would write, so authorization and retries come first.
    ///
    /// `decide` must depend only on its arguments and captured values. `decide` may run on every attempt. If nothing was
    /// written, `decide` runs once more on the version that a quorum agreed on, to determine why the command wrote
    /// nothing.
    @discardableResult
    func run<Record: StoredRecord>(
        _ key: RegisterKey,
        unless refusal: Refusal? = nil,
        _ decide: @escaping @Sendable (Record?, UInt64) -> Decision<Record>
    ) async throws(RequestFailure) -> Versioned<Record> {
        let command = Command(key: key, decide: decide)
        return try await run(refusal == nil ? command : command.refusing { _, _ in refusal })
    }

    @discardableResult
    func run<Record>(_ command: Command<Record>) async throws(RequestFailure) -> Versioned<Record> {
        let answers = await guarding([command]) { guarded in [await Answer.of { try await resolving(guarded[0]) }] }
        return try answers[0].get()
    }

    /// Attempts a command, and again if it depends on another record.
    private func resolving<Record>(_ asked: Command<Record>) async throws(RequestFailure) -> Versioned<Record> {
        let command = restricted([asked])[0]
        var next = Record.guarding(command, at: now)
        // The record can come to depend on another one between attempts.
        for _ in 0..<3 {
            do {
                return try await attempt(next)
            } catch {
                guard let refusal = error.refusal,
                    let dependency = await Record.dependencies(of: [refusal], in: self)[refusal]
                else { throw error }
                next = try dependency.get()(command)
            }
        }
        return try await attempt(next)
    }

    /// Attempts many commands under all guards.
    private func running<Record, Result: CommandResult>(
        _ commands: [Command<Record>],
        isTrial: Bool = false,
        _ attempt: ([Command<Record>]) async -> [Result]
    ) async -> [Result] {
        await guarding(commands, isTrial: isTrial) { await resolving($0, attempt) }
    }

    /// Attempts many commands, and then once more those that depend on another record.
    private func resolving<Record, Result: CommandResult>(
        _ asked: [Command<Record>],
        _ attempt: ([Command<Record>]) async -> [Result]
    ) async -> [Result] {
        let (commands, start) = (restricted(asked), now)
        var results = await attempt(commands.map { Record.guarding($0, at: start) })
        let known = await Record.dependencies(of: results.compactMap(\.failure?.refusal), in: self)
        var open: [(index: Int, command: Command<Record>)] = []
        for (index, result) in results.enumerated() {
            guard let refusal = result.failure?.refusal else { continue }
            if case .success(let variant) = known[refusal] { open.append((index, variant(commands[index]))) }
        }
        guard !open.isEmpty else { return results }
        for (entry, result) in zip(open, await attempt(open.map(\.command))) { results[entry.index] = result }
        return results
    }

    /// Runs a command once, without reading any record that it depends on.
    @discardableResult
    func attempt<Record>(_ command: Command<Record>) async throws(RequestFailure) -> Versioned<Record> {
        let written = WrittenRecord<Record>()
        let change = command.observed.change(noting: written)
        let outcome = await registers.propose(command.key, change, timeout: limits.commandTimeout)
        let entry = try command.result(of: outcome, written: written)
        take(entry)
        await awaitOwn(CollectionOfOne((command.key, outcome)))
        guard case .unchanged(let base?) = outcome else { return entry }
        return try await firstResult(of: command, present: base.version) ?? entry
    }

    /// Runs commands concurrently and returns their answers in the same order.
    func run<Record>(_ commands: [Command<Record>]) async -> [Answer<Versioned<Record>>] {
        let answers = await running(commands) { commands in
            zip(commands, await outcomes(of: commands)).map { $0.answer($1) }
        }
        for case .success(let entry) in answers { take(entry) }
        return answers
    }

    /// Runs commands in bulk without reading the new records back, for callers that do not need them.
    func runInBulk<Record>(_ commands: [Command<Record>]) async -> [BulkAnswer<Record>] {
        await running(commands) { commands in
            zip(commands, await outcomes(of: commands)).map { command, outcome in
                guard case .chosen(let accepted) = outcome else { return .other(command.answer(outcome)) }
                return .written(version: accepted.version.number)
            }
        }
    }

    func outcomes<Record>(of commands: [Command<Record>]) async -> [Outcome] {
        guard !commands.isEmpty else { return [] }
        let changes = commands.map { (key: $0.key, change: $0.observed.change(clock: clock)) }
        let outcomes = await propose(changes)
        await awaitOwn(zip(changes.lazy.map(\.key), outcomes))
        return outcomes
    }

    /// Returns the result that a command would have, based on a quorum read. Nothing is written.
    ///
    /// If it `isPreempting`, it runs phase 1 where no record exists, which stops earlier proposals that are still on their way.
    func dryRun<Record>(_ commands: [Command<Record>], isPreempting: Bool = false) async -> [Answer<Versioned<Record>>]
    {
        await running(commands, isTrial: true) { commands in
            let keys = commands.map(\.key)
            let found = isPreempting ? await propose(keys.map { ($0, .identity) }) : await outcomes(ofReading: keys)
            return zip(commands, found).map { command, outcome in
                Answer { () throws(RequestFailure) in try command.observed.dryRun(outcome) }
            }
        }
    }

    /// Returns a command's answer if it would leave this version as it is. That answer is exact if this node has caught
    /// up with a majority since the request arrived, because the version was then the latest at some moment in between.
    func localReplay<Record>(of command: Command<Record>, on entry: Versioned<Record>) -> Versioned<Record>? {
        let guarded: Command<Record> = Record.guarding(restricted([command])[0], at: now)
        guard case .repeated(let record, _) = guarded.decide(entry.record, entry.version) else { return nil }
        return Versioned(record, version: entry.version, isReplay: true)
    }

    /// Returns the latest version in the local replica, or `nil` if it is missing or unreadable.
    func local<Record: StoredRecord>(_ key: RegisterKey, as type: Record.Type = Record.self) -> Versioned<Record>? {
        registers.local(key).flatMap { try? Versioned($0.version) }
    }

    /// Like `local`, for many records, which are quicker to read together.
    func local<Record: StoredRecord>(_ keys: [RegisterKey]) async -> [Versioned<Record>?] {
        await registers.reading { $0.registers(keys) }.map { $0.flatMap { try? Versioned($0.version) } }
    }

    /// Whether the local replica shows that a request has already changed a number.
    func isRetry(_ request: RegistryRequest, on number: TelephoneNumber) -> Bool {
        let known = local(RegisterKeys.key(number), as: NumberRecord.self)?.record
        return known?.requests.entry(for: request.id, of: context(request).requester) != nil
    }

    /// Reads a record from a quorum, unless `LocalFallback` applies. Returns `nil` if the record does not exist.
    func latest<Record: StoredRecord>(
        _ key: RegisterKey,
        as type: Record.Type = Record.self
    ) async throws(RequestFailure) -> Versioned<Record>? {
        if LocalFallback.takes(if: !status.isQuorumReachable) {
            return try Self.record(in: .unchanged(registers.local(key)))
        }
        return try Self.record(
            in: fallingBack(from: await registers.read(key, timeout: limits.commandTimeout), of: key)
        )
    }

    /// Replaces a failed read with the local version, if `LocalFallback` applies.
    func fallingBack(from outcome: Outcome, of key: RegisterKey) -> Outcome {
        switch outcome {
        case .chosen, .unchanged: outcome
        case .refused, .unknown: LocalFallback.takes(if: true) ? .unchanged(registers.local(key)) : outcome
        }
    }

    /// Like `latest`, without the version.
    func read<Record: StoredRecord>(_ key: RegisterKey, as type: Record.Type) async throws(RequestFailure) -> Record? {
        try await latest(key, as: type)?.record
    }

    /// Reads a record from a quorum, and refuses if it does not exist or is not one that `isWanted`.
    func existing<Record: StoredRecord>(
        _ key: RegisterKey,
        orElse refusal: Refusal = .notFound,
        where isWanted: (Record) -> Bool = { _ in true }
    ) async throws(RequestFailure) -> Versioned<Record> {
        guard let entry = try await latest(key, as: Record.self), isWanted(entry.record) else {
            throw .rejected(refusal)
        }
        return entry
    }

    /// Decodes the record that a read returned.
    static func record<Record: StoredRecord>(in outcome: Outcome) throws(RequestFailure) -> Versioned<Record>? {
        try outcome.agreedVersion().map(Versioned<Record>.init(_:))
    }
}

import Numbering
import Paxos
import Replication
import Wire

/// What the route guard does about a command.
enum RouteRule: Equatable, Sendable {
    case standard
    /// The command can't take a route, or is one step of a change that the guard has judged as a whole.
    case exempt
    /// Whatever the policy, the command gets this refusal if it changes a number's customer and takes its last route.
    indirect case keptForNewCustomer(Refusal)
}

/// Sees to it that a number in service loses its last route only with a warning, and applies `porting.requireRoute`.
///
/// Every command and dry run passes through here. A route depends on several records, so the guard reads the others
/// from a quorum after a write too. So one of two simultaneous changes warns. Under the policy, they take turns.
struct RouteGuard {
    /// A write is judged again whenever its record has changed since the last verdict.
    private static let attempts = 8

    private let records: Records
    private let watch: RouteWatch?
    private let isReal: Bool
    let isRouteRequired: Bool
    private var isCounting: Bool { watch?.isCounting == true }

    /// A trial may be only a step of a real request, so its findings are reported only to code that counts them.
    init(_ records: Records, isTrial: Bool = false) {
        self.records = records
        isReal = !isTrial && !records.isDryRun
        watch = RouteWatch.current.flatMap { isTrial && !$0.isCounting ? nil : $0 }
        isRouteRequired = records.tables.policy.porting.requiresRoute
    }

    /// Runs commands through `attempt`, refuses those that the policy forbids, and reports what the others do to calls.
    func run<Record, Result: CommandResult>(
        _ commands: [Command<Record>],
        _ attempt: ([Command<Record>]) async -> [Result]
    )
        async -> [Result]
    {
        guard commands.contains(where: \.isGuarded) else { return await attempt(commands) }
        let gate = RouteGate(isRouteRequired: isRouteRequired, isWatched: watch != nil, isCounting: isCounting)
        let gated = commands.enumerated().map { gate.wrapping($1, at: $0) }
        let claims = RouteClaims(records: isReal || !isRouteRequired ? records : Records(forDryRunsOf: records))
        var (findings, results, turn) = (RouteFindings(), [Result](), RouteClaims.Turn?.none)
        // The gate can only refuse, but clients and jobs must try these again.
        var postponed: [Int: RequestFailure] = [:]
        func judge(_ held: [RouteSurvey.Entry]) async {
            guard !held.isEmpty else { return }
            await claims.end(turn.take(), isUnknown: results.contains(where: \.isUnknown))
            do throws(RequestFailure) {
                if isRouteRequired {
                    turn = try await claims.take(RouteScope(covering: held.compactMap { RouteScope($0.write) }))
                }
            } catch {
                for entry in held where RouteScope(entry.write) != nil {
                    postponed[entry.cause] = error
                }
            }
            let verdict = await verdict(rule: { commands[$0].routeRule }) { refused in
                held.filter { refused[$0.cause] == nil && postponed[$0.cause] == nil }
            }
            for entry in held where !entry.write.isInherited && verdict.refusals[entry.cause] == Self.unlisted {
                postponed[entry.cause] = .unavailable(.overloaded)
            }
            gate.settle(held, refusing: verdict.refusals.merging(postponed.mapValues { _ in Self.unlisted }) { $1 })
            let causes = Set(held.map(\.cause))
            findings = findings.filter { !causes.contains($0) }
            findings.add(verdict.findings)
        }
        // Nearly every row of a list of blocks would be held, and a second round would double the time of an import.
        if Record.self == BlockRecord.self {
            for command in gated { _ = try? command.dryRun(.unchanged(records.registers.local(command.key))) }
            await judge(gate.writes(.held))
        }
        results = await attempt(gated)
        for _ in 0..<Self.attempts {
            let held = gate.writes(.held).filter { results[$0.cause].failure?.refusal != nil }
            guard !held.isEmpty else { break }
            await judge(held)
            for (entry, result) in zip(held, await attempt(held.map { gated[$0.cause] })) {
                results[entry.cause] = result
            }
        }
        for (cause, failure) in postponed where results[cause].failure == .rejected(Self.unlisted) {
            results[cause] = Result(failure)
        }
        if let turn { await claims.end(turn, isUnknown: results.contains(where: \.isUnknown)) }
        await report(gate, findings, of: commands) { results[$0].mayBeWritten }
        return results
    }

    /// Judges writes that are yet to be made. `writes` returns those that remain after some refusals, because refusing one
    /// can make another harmful.
    func verdict(rule: (Int) -> RouteRule = { _ in .standard }, on writes: ([Int: Refusal]) -> [RouteSurvey.Entry])
        async -> (
            refusals: [Int: Refusal], findings: RouteFindings
        )
    {
        var refusals: [Int: Refusal] = [:]
        while true {
            let entries = writes(refusals)
            var survey = RouteSurvey(records, isCounting: isCounting, isExhaustive: isRouteRequired)
            await survey.compare(entries)
            if isRouteRequired { await survey.recheck(survey.findings.exposed) }
            let findings = survey.findings
            let forbidden = Dictionary(grouping: findings.effects.filter(\.value.isForbidden), by: \.value.cause)
            let count = refusals.count
            for (cause, write) in entries where refusals[cause] == nil {
                refusals[cause] = forbidden[cause].flatMap { refusal(of: write, stranding: $0.map(\.key), rule(cause)) }
                if isRouteRequired, survey.unlisted.contains(cause) {
                    refusals[cause] = refusals[cause] ?? Self.unlisted
                }
            }
            if refusals.count == count { return (refusals, findings) }
        }
    }

    /// Judges a merger, whose own survey finds the numbers that it leaves without a route.
    func refusal(ofMergerStranding numbers: [TelephoneNumber]) -> Refusal? {
        if isRouteRequired { return Self.refusal(stranding: numbers) }
        report(stranded: numbers)
        return nil
    }

    func report(stranded numbers: [TelephoneNumber]) {
        let effect = RouteFindings.Effect(cause: 0, tally: .lost, warning: .noRoute)
        watch?.note(RouteFindings(effects: Dictionary(numbers.map { ($0, effect) }) { $1 }))
    }

    /// Says that the request may take routes that nobody has checked.
    func reportUnchecked() { watch?.note(RouteFindings(mayHideLosses: true)) }

    /// Gives the retry of a change of several records the warnings about the blocks that it moved.
    func reportAgain(_ blocks: [BlockPrefix]) async {
        guard isReal, let watch else { return }
        var survey = RouteSurvey(records, isAfterward: true)
        await survey.scan(blocks.map { (0, $0) })
        watch.note(survey.findings)
    }

    // MARK: - After the writes

    /// Reports the findings of a verdict, and the routes that a simultaneous change has taken together with this one.
    func report(_ findings: RouteFindings) async {
        guard let watch else { return }
        watch.note(findings)
        guard isReal, !findings.exposed.isEmpty else { return }
        var survey = RouteSurvey(records)
        await survey.recheck(findings.exposed)
        watch.note(survey.findings)
    }

    private func report<Record>(
        _ gate: RouteGate,
        _ findings: RouteFindings,
        of commands: [Command<Record>],
        isMade: (Int) -> Bool
    ) async {
        guard let watch else { return }
        let judged = gate.writes(.judged).filter { isMade($0.cause) }
        let causes = Set(judged.map(\.cause))
        if !judged.isEmpty { await report(findings.filter(causes.contains)) }
        var made = gate.writes(.passed).filter { isMade($0.cause) }
        if isReal {
            made += judged.filter { !$0.write.isInherited }
            // A retry gets the warnings of its first attempt, whose answer may have been lost.
            for (cause, version) in gate.retries where isMade(cause) {
                if let write = await write(of: commands[cause], in: version) { made.append((cause, write)) }
            }
        }
        guard !made.isEmpty else { return }
        var survey = RouteSurvey(records, isAfterward: true)
        await survey.compare(made)
        watch.note(survey.findings)
    }

    private func write<Record>(of command: Command<Record>, in version: UInt64) async -> RouteWrite? {
        let pair = await records.registers.history(command.key, max(version - 1, 1)...version).compactMap {
            Record(content: $0.content)
        }
        guard pair.count == min(version, 2) else { return nil }
        return pair.last?.routeWrite(replacing: pair.dropLast().first)
    }
}

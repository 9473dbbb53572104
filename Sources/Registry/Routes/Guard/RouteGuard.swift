import Numbering
import Paxos
import Replication
import Wire

/// Refuses every write that would take the last route from a number in service.
///
/// Every command and dry run passes through here. Most writes show by themselves that they are harmless, as does a port
/// that records the gaining carrier's default LRN. The others depend on several records, so they take turns.
struct RouteGuard {
    /// A write is judged again whenever its record has changed since the last verdict.
    private static let attempts = 8

    private let records: Records
    private let watch: RouteWatch?
    private let isReal: Bool
    private var isCounting: Bool { watch?.isCounting == true }

    /// A trial may be only a step of a real request, so its findings are reported only to code that counts them.
    init(_ records: Records, isTrial: Bool = false) {
        self.records = records
        isReal = !isTrial && !records.isDryRun
        watch = RouteWatch.current.flatMap { isTrial && !$0.isCounting ? nil : $0 }
    }

    /// This guard as an entry of `Registry.guards`.
    struct Entry: WriteGuard {
        func run<Record, Result: CommandResult>(
            _ commands: [Command<Record>],
            in records: Records,
            isTrial: Bool,
            _ attempt: ([Command<Record>]) async -> [Result]
        ) async -> [Result] {
            guard commands.contains(where: \.isGuarded) else { return await attempt(commands) }
            return await RouteGuard(records, isTrial: isTrial).run(commands, attempt)
        }
    }

    /// Runs commands through `attempt`, refuses those that take a last route, and reports what the others do to calls.
    private func run<Record, Result: CommandResult>(
        _ commands: [Command<Record>],
        _ attempt: ([Command<Record>]) async -> [Result]
    ) async -> [Result] {
        let gate = RouteGate(under: records.tables.policy, isWatched: watch != nil, isCounting: isCounting)
        let gated = commands.enumerated().map { gate.wrapping($1, at: $0) }
        let claims = RouteClaims(records: records)
        var (findings, results, turn) = (RouteFindings(), [Result](), RouteClaims.Turn?.none)
        // The gate can only refuse, but clients and jobs must try these again.
        var postponed: [Int: RequestFailure] = [:]
        func judge(_ held: [RouteSurvey.Entry]) async {
            guard !held.isEmpty else { return }
            await claims.end(turn.take(), isUnknown: results.contains(where: \.isUnknown))
            var verdict = Verdict()
            do throws(RequestFailure) {
                verdict = try await self.verdict(in: &turn, rule: { commands[$0].routeRule }) { refused in
                    held.filter { refused[$0.cause] == nil }
                }
                for (cause, refusal) in verdict.refusals where refusal == Self.unjudged {
                    postponed[cause] = records.unreachable
                }
            } catch {
                for entry in held { (verdict.refusals[entry.cause], postponed[entry.cause]) = (Self.unjudged, error) }
            }
            gate.settle(held, refusing: verdict.refusals)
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
        for (cause, failure) in postponed where results[cause].failure == .rejected(Self.unjudged) {
            results[cause] = Result(failure)
        }
        if let turn { await claims.end(turn, isUnknown: results.contains(where: \.isUnknown)) }
        await report(gate, findings, of: commands) { results[$0].mayBeWritten }
        return results
    }

    struct Verdict {
        /// By the position of the command. It is `unjudged` if this node could not check a write in full.
        var refusals: [Int: Refusal] = [:]
        var findings = RouteFindings()
    }

    /// Judges writes that are yet to be made, and takes a `turn` if they need one. The caller ends it after the writes.
    ///
    /// `writes` returns those that remain after some refusals, because refusing one can make another harmful.
    func verdict(
        in turn: inout RouteClaims.Turn?,
        rule: (Int) -> RouteRule = { _ in .standard },
        on writes: ([Int: Refusal]) -> [RouteSurvey.Entry]
    ) async throws(RequestFailure) -> Verdict {
        var refusals: [Int: Refusal] = [:]
        while true {
            let entries = writes(refusals)
            var survey = RouteSurvey(records, isCounting: isCounting)
            if isReal, turn == nil { turn = try await RouteClaims(records: records).take(survey.scope(of: entries)) }
            await survey.compare(entries)
            // The survey may have brought the first news of a block's numbers.
            if isReal, turn == nil, await survey.scope(of: entries) != nil { continue }
            await survey.recheck(survey.findings.exposed)
            let findings = survey.findings
            let forbidden = Dictionary(grouping: findings.effects.filter(\.value.isForbidden), by: \.value.cause)
            let count = refusals.count
            for (cause, write) in entries where refusals[cause] == nil {
                refusals[cause] =
                    forbidden[cause].flatMap {
                        Self.refusal(of: write, stranding: $0.map(\.key), rule(cause), in: records)
                    }
                    ?? (survey.merging.contains(cause) ? Self.merging : nil)
                    ?? (survey.unjudged.contains(cause) ? Self.unjudged : nil)
            }
            if refusals.count == count { return Verdict(refusals: refusals, findings: findings) }
        }
    }

    /// Returns what a write does to calls, for the one change that can't be refused: the end of a fork.
    func findings(of write: RouteWrite?) async -> RouteFindings {
        var survey = RouteSurvey(records, isCounting: isCounting)
        if let write { await survey.compare([(0, write)]) }
        return survey.findings
    }

    // MARK: - After the writes

    private func report<Record>(
        _ gate: RouteGate,
        _ findings: RouteFindings,
        of commands: [Command<Record>],
        isMade: (Int) -> Bool
    ) async {
        guard let watch else { return }
        let judged = gate.writes(.judged).filter { isMade($0.cause) }
        let causes = Set(judged.map(\.cause))
        if !judged.isEmpty { watch.note(findings.filter(causes.contains)) }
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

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

/// Sees to it that a number in service loses its last route only with a warning, and never under `porting.requireRoute`.
///
/// Every command and dry run passes through here. A route depends on several records, and only the written one is read
/// from a quorum, so two changes to different records at the same moment can each pass.
struct RouteGuard {
    /// A write is judged again whenever its record has changed since the last verdict.
    private static let attempts = 8

    private let records: Records
    private let watch: RouteWatch?
    let isRouteRequired: Bool
    private var isCounting: Bool { watch?.isCounting == true }

    /// A trial may be only a step of a real request, so its findings are reported only to code that counts them.
    init(_ records: Records, isTrial: Bool = false) {
        self.records = records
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
        var findings = RouteFindings()
        func judge(_ held: [RouteSurvey.Entry]) async {
            guard !held.isEmpty else { return }
            let verdict = await verdict(rule: { commands[$0].routeRule }) { refused in
                held.filter { refused[$0.cause] == nil }
            }
            gate.settle(held, refusing: verdict.refusals)
            let causes = Set(held.map(\.cause))
            findings = findings.filter { !causes.contains($0.cause) }
            findings.add(verdict.findings)
        }
        // Nearly every row of a list of blocks would be held, and a second round would double the time of an import.
        if Record.self == BlockRecord.self {
            for command in gated { _ = command.dryRun(.unchanged(records.registers.local(command.key))) }
            await judge(gate.writes(.held))
        }
        var results = await attempt(gated)
        for _ in 0..<Self.attempts {
            let held = gate.writes(.held).filter { results[$0.cause].refusal != nil }
            guard !held.isEmpty else { break }
            await judge(held)
            for (entry, result) in zip(held, await attempt(held.map { gated[$0.cause] })) {
                results[entry.cause] = result
            }
        }
        let written = Set(gate.writes(.judged).map(\.cause).filter { results[$0].mayBeWritten })
        if !written.isEmpty { report(findings.filter { written.contains($0.cause) }) }
        await report(gate.writes(.passed).filter { results[$0.cause].mayBeWritten })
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
            // A carrier may just have changed its default at another node.
            _ = await records.ask(for: Set(entries.compactMap(\.write.receiver).map { RegisterKeys.key($0) }))
            let findings = await RouteSurvey(
                of: entries,
                in: records,
                isCounting: isCounting,
                isExhaustive: isRouteRequired
            ).findings
            let forbidden = Dictionary(grouping: findings.effects.filter(\.value.isForbidden), by: \.value.cause)
            let count = refusals.count
            for (cause, write) in entries where refusals[cause] == nil {
                refusals[cause] = forbidden[cause].flatMap { refusal(of: write, stranding: $0.map(\.key), rule(cause)) }
            }
            if refusals.count == count { return (refusals, findings) }
        }
    }

    /// Judges a merger, whose own survey finds the numbers that it leaves without a route.
    func refusal(ofMergerStranding numbers: [TelephoneNumber]) -> Refusal? {
        if isRouteRequired { return Self.refusal(stranding: numbers) }
        let effect = RouteFindings.Effect(cause: 0, tally: .lost, warning: .noRoute)
        report(RouteFindings(effects: Dictionary(numbers.map { ($0, effect) }) { $1 }))
        return nil
    }

    func report(_ findings: RouteFindings) { watch?.note(findings) }

    /// Gives a retry the warnings of its first attempt, whose answer may have been lost.
    func reportAgain(_ record: NumberRecord, version: UInt64) async {
        guard watch != nil, !isCounting, version > 1,
            [.updateNumber, .reclaimNumber].contains(record.provenance.operation),
            let base = await records.registers.history(RegisterKeys.key(record.number), version - 1...version - 1)
                .first,
            let write = record.routeWrite(replacing: NumberRecord(content: base.content))
        else { return }
        await report([(0, write)])
    }

    private func report(_ made: [RouteSurvey.Entry]) async {
        guard !made.isEmpty else { return }
        report(await RouteSurvey(of: made, in: records, isCounting: isCounting, isExhaustive: false).findings)
    }

    // MARK: - Refusals

    private func refusal(of write: RouteWrite, stranding numbers: [TelephoneNumber], _ rule: RouteRule) -> Refusal? {
        if case .keptForNewCustomer(let refusal) = rule, write.changesCustomer { return refusal }
        guard isRouteRequired else { return nil }
        switch write {
        case .number(_, let new) where new.plansOwnPort:
            return write.receiver.flatMap { Self.refusal(porting: numbers, to: $0) }
        case .order(_, let new): return Self.refusal(porting: numbers, to: new.gaining)
        case .number(let old, let new) where write.changesCustomer && old?.ocn == new.ocn:
            return Self.refusal(
                stranding: numbers,
                advice: "Keep the SIP address for the new customer, or give another or an LRN"
            )
        case .number, .carrier, .plan: return Self.refusal(stranding: numbers)
        case .block:
            let rule =
                "has \(RouteImpact.numbers(numbers.count)) that would be left without a route; give the block or the carrier an LRN first"
            return .notYet("block", rule)
        }
    }

    private static func refusal(
        stranding numbers: [TelephoneNumber],
        advice: String = "Set another LRN or a SIP address first"
    ) -> Refusal? {
        numbers.min().map { first in
            let more = numbers.count > 1 ? " and \(numbers.count - 1) more" : ""
            return .notYet(
                "routing",
                "is required in this registry, and this change would leave \(first)\(more) without a route. \(advice)"
            )
        }
    }

    static func refusal(porting numbers: [TelephoneNumber], to gaining: OCN) -> Refusal? {
        numbers.min().map { number in
            let rule =
                "is required in this registry, and carrier \(gaining) has no default LRN for \(number). That carrier must set one, or request the port with an LRN or a SIP address"
            return .notYet("routing", rule)
        }
    }
}

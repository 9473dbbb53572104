import Numbering
import Paxos
import Replication
import Wire

/// Changes who holds some ranges, splitting and joining others as needed. Rule B4 of `docs/concepts/RULES.md`.
///
/// It claims all of its writes first, and starts over if a record turns out to have changed. If its node fails, a retry
/// finds the blocks that still overlap, and finishes the work.
struct RangeChange {
    typealias Result = Answer<Versioned<BlockRecord>>
    /// Returns a command for each of some blocks, in the same order.
    typealias Planner = ([BlockPrefix], BlockSurroundings) async -> [PutBlock]

    private static let attempts = 8
    /// What a write gets if its block doesn't have the claimed version.
    private static let overtaken = Refusal.versionMismatch(current: .max)

    private(set) var answers: [BlockPrefix: Result] = [:]
    private(set) var impact: RouteImpact?
    private let blocks: Blocks
    private var records: Records { blocks.records }
    private var claimed: [BlockPrefix: UInt64] = [:]
    private var turn: RouteClaims.Turn?
    private var stale: Set<BlockPrefix> = []

    init(_ wanted: [BlockPrefix], in blocks: Blocks, _ plan: Planner) async throws(RequestFailure) {
        self.blocks = blocks
        if wanted.count == 1 { stale = Set(wanted) }
        let claims = RouteClaims(records: records)
        var open = wanted
        for _ in 0..<Self.attempts where !open.isEmpty {
            do throws(RequestFailure) {
                open = try await attempt(open, plan)
            } catch {
                guard answers.isEmpty else { break }
                await claims.end(turn, isUnknown: false)
                throw error
            }
        }
        for block in open {
            answers[block] = answers[block] == nil ? .failure(.unavailable(.overloaded)) : .failure(.unknown)
        }
        await claims.end(turn, isUnknown: answers.values.contains(where: \.isUnknown))
    }

    /// Returns the blocks that need another attempt.
    private mutating func attempt(_ wanted: [BlockPrefix], _ plan: Planner) async throws(RequestFailure)
        -> [BlockPrefix]
    {
        let directory = records.tables.blocks
        let reach = { Set(wanted + wanted.flatMap { directory.occupying($0.numbers).map(\.prefix) }) }
        let area = reach()
        let place = try await blocks.claims.settle(around: Array(area))
        let around = try await BlockSurroundings(of: wanted, stale: stale, records)
        guard reach().isSubset(of: area) else { return wanted }
        let puts = refusingClashes(await plan(wanted, around), around)
        let byKey = Dictionary(uniqueKeysWithValues: puts.map { (RegisterKeys.key($0.prefix), $0) })
        func decision(_ command: Command<BlockRecord>, _ block: BlockPrefix) -> Decision<BlockRecord> {
            // A part that a split leaves over can have a free record, which keeps LRNs.
            let current = around[block] ?? records.local(command.key, as: BlockRecord.self)?.record
            return command.decide(current, around.version(of: block))
        }
        func replacements(after commands: [Command<BlockRecord>]) -> [BlockSurroundings.Replacement] {
            around.replacements(
                after: commands.compactMap { command in
                    guard let put = byKey[command.key], !put.replaced.isEmpty else { return nil }
                    switch decision(command, put.prefix) {
                    // The retry of a request must not undo what has happened to its block since.
                    case .write(let next), .repeated(let next, _): return next.holder == put.holder ? put : nil
                    case .refuse: return nil
                    }
                }
            )
        }
        // A split or a join takes several writes, which only make sense together.
        let (asked, routeGuard) = (puts.map(Blocks.command), RouteGuard(records))
        let positions = Dictionary(zip(wanted, wanted.indices), uniquingKeysWith: min)
        var turn = turn
        defer { self.turn = turn }
        let verdict = try await routeGuard.verdict(
            in: &turn,
            on: { refusals in
                var steps = wanted.indices.filter { refusals[$0] == nil }.map {
                    (cause: $0, block: wanted[$0], command: asked[$0])
                }
                for old in replacements(after: steps.map(\.command)) {
                    let cause = positions[old.successors[0]] ?? 0
                    steps += old.parts.map { (cause, $0.block, $0.command) } + [(cause, old.old, old.free([:]))]
                }
                return steps.compactMap { cause, block, command in
                    guard case .write(let next) = decision(command, block) else { return nil }
                    return (cause, .block(next))
                }
            }
        )
        guard !verdict.refusals.values.contains(RouteGuard.unjudged) else { throw records.unreachable }
        let commands = asked.enumerated().map { position, command in
            command.refusing { _, _ in verdict.refusals[position] }
        }
        let (writes, olds) = (Array(zip(wanted, commands)), replacements(after: commands))
        let changing = writes.filter { if case .write = decision($1, $0) { true } else { false } }.map(\.0)
        let claim = (changing + olds.flatMap { $0.parts.map(\.block) + [$0.old] }).map { ($0, around.version(of: $0)) }
        guard try await blocks.claims.add(claim, around: Array(area), from: place) else { return wanted }
        (claimed, impact) = (Dictionary(claim, uniquingKeysWith: min), impact ?? verdict.findings.impact)
        let open = await write(writes, replacing: olds)
        RouteWatch.current?.note(verdict.findings)
        return wanted.filter(open.contains)
    }

    /// Returns the new blocks that are not written yet, or that an old one still overlaps.
    private mutating func write(
        _ writes: [(BlockPrefix, Command<BlockRecord>)],
        replacing olds: [BlockSurroundings.Replacement]
    ) async -> Set<BlockPrefix> {
        var results = await run(writes)
        for (block, result) in results where result.refusal != Self.overtaken {
            if case .success = answers[block] { continue }
            answers[block] = result
        }
        func isDone(_ block: BlockPrefix) -> Bool { results[block]?.value != nil }
        var ready = olds.filter { $0.successors.allSatisfy(isDone) }
        let parts = await run(ready.flatMap(\.parts))
        ready = ready.filter { $0.parts.allSatisfy { parts[$0.block]?.value != nil } }
        let overtaken = results.filter { $1.refusal == Self.overtaken }.keys
        let written = results.merging(parts) { $1 }.compactMapValues { $0.value?.version }
        results.merge(await run(ready.map { ($0.old, $0.free(written)) })) { $1 }
        return Set(olds.filter { !isDone($0.old) }.flatMap(\.successors).filter(isDone) + overtaken)
    }

    private mutating func run(_ writes: [(BlockPrefix, Command<BlockRecord>)]) async -> [BlockPrefix: Result] {
        let commands = writes.map { block, command in
            Command<BlockRecord>(key: command.key, routeRule: .exempt) { [expected = claimed[block]] current, version in
                let decision = command.decide(current, version)
                if case .write = decision, version != expected { return .refuse(Self.overtaken) }
                return decision
            }
        }
        let answers = await records.run(oneOrMore: commands)
        let results = Dictionary(zip(writes.map(\.0), answers)) { $1 }
        stale.formUnion(results.filter { $1.value == nil }.keys)
        return results
    }

    /// Refuses to give a carrier numbers that begin another carrier's, or begin with them.
    private func refusingClashes(_ asked: [PutBlock], _ around: BlockSurroundings) -> [PutBlock] {
        var puts = asked.map { put in
            var put = put
            if case .refuse(let refusal) = Blocks.command(put).decide(
                around[put.prefix],
                around.version(of: put.prefix)
            ) {
                put.obstacle = refusal
            }
            return put
        }
        // A block that is refused keeps its holder, which can clash with one that had passed.
        while true {
            var planned = BlockMap<(block: BlockPrefix, holder: OCN?)>()
            for put in puts where put.obstacle == nil {
                planned.note(put.prefix, (put.prefix, put.holder), version: 1, occupies: true)
            }
            var isSettled = true
            for (index, put) in puts.enumerated()
            where put.obstacle == nil && put.holder != nil && around[put.prefix]?.holder != put.holder {
                let others = put.prefix.numbersOfOtherLengths.flatMap { numbers in
                    let new = planned.values(in: numbers)
                    let remaining = records.tables.blocks.occupying(numbers).filter { old in
                        old.prefix.subtracting(new.map(\.block)).contains { $0.numbers.overlaps(numbers) }
                    }
                    return new + remaining.map { (block: $0.prefix, holder: $0.holder) }
                }
                guard let other = others.first(where: { $0.holder != nil && $0.holder != put.holder }) else { continue }
                let detail =
                    "\(put.prefix.written) and \(other.block.written) must have the same holder, because the shorter numbers begin the longer ones; check the count of digits"
                (puts[index].obstacle, isSettled) = (.rule(RuleViolation(.blockExtent, detail)), false)
            }
            if isSettled { return puts }
        }
    }
}

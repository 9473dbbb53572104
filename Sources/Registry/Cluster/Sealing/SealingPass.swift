import Logging
import Numbering
import Paxos
import Replication
import Wire

/// Seals whatever this node's store has in plain text, and purges its files. Each node does that once in each `SealingRound`.
///
/// A current version can only be replaced by consensus. The new one says that the earlier ones are to be sealed, which each
/// node does in its own store. The first node writes those versions, and the others start once it is done. Each follows its
/// log and marks its place there, so the work resumes after a crash.
struct SealingPass: Sendable {
    /// What keeps a record from being sealed, until somebody acts.
    private struct Obstacle: Error {
        let sentence: String
    }

    let nodes: Nodes
    let logger: Logger?
    private var records: Records { nodes.records }
    private var stored: any Registers { records.stored }

    var task: BackgroundTask {
        BackgroundTask(
            "sealing",
            on: records,
            .init(every: .seconds(1), needsClock: false),
            list: .keys { [records] in SealingRound(records)?.hasWork == true ? [RegisterKeys.charter] : [] },
            due: { [records] _ in Due(since: records.now, by: .everyNode) },
            step: { _ in await Setback.of { try await work() } }
        )
    }

    private func work() async throws {
        while let round = SealingRound(records), round.hasWork {
            if let stage = round.nextStage {
                try await records.begin(stage)
            } else {
                try await pass(round.start)
            }
        }
    }

    private func pass(_ round: SealingProgress) async throws {
        // What this node has proposed without knowing of the round must be in its log, too.
        guard await stored.fence(through: 0, timeout: records.limits.batchTimeout),
            await stored.catchUpWithMajority(timeout: records.limits.batchTimeout)
        else { throw Setback(.unknown) }
        let unpurged: [UInt8] = NotePrefix.unpurged.note("\(records.node) ")
        var mustPurge: Bool = await !stored.scan(notes: unpurged).first(1).isEmpty
        guard records.hasRoom else { throw Setback.temporary("the node's store can't be written") }
        await stored.replaceNotes([], with: [unpurged])
        var progress: SealingProgress = round
        do {
            let (isRedacted, count) = try await follow(&progress)
            mustPurge = mustPurge || isRedacted
            if mustPurge {
                progress.percent = 95
                try await report(progress)
                guard await stored.purgeFiles() else {
                    throw Obstacle(
                        sentence: "It needs as much free disk space as its store takes, and no copy in progress."
                    )
                }
                logger?.notice("earlier data was sealed in this node's files", metadata: ["record.count": "\(count)"])
            }
        } catch let obstacle as Obstacle {
            progress.obstacle = obstacle.sentence
            try await report(progress)
            throw Setback.temporary(obstacle.sentence)
        }
        await stored.replaceNotes([unpurged], with: [])
        progress.percent = 100
        try await report(progress)
    }

    /// Reads the log to its end. Returns whether this node's history has changed, and how many records it wrote.
    private func follow(_ progress: inout SealingProgress) async throws -> (isRedacted: Bool, count: Int) {
        // A copy of the store has the marks of the node that it came from.
        let ownNotes: [UInt8] = NotePrefix.sealedThrough.note("\(records.node) ")
        let mark = LogMark(records: records, prefix: ownNotes + "\(progress.charter) ".utf8)
        var position: UInt64? = await mark.load(clearing: ownNotes)
        var (end, isRedacted, count): (UInt64?, Bool, Int) = (nil, false, 0)
        while position ?? 0 < end ?? .max {
            guard SealingRound(records)?.start.isOfRound(progress) == true, records.hasRoom else {
                throw Setback.temporary("the companies have changed, or the node's store can't be written")
            }
            let page: FeedPage = await stored.changes(after: position ?? 0, limit: Records.batchSize)
            let registers: [ScannedRegister] = page.entries.map(\.register)
            let written: Int = try await seal(registers)
            let ruled: [RegisterKey] = registers.filter { Redaction($0.key, current: $0.accepted.version).through > 0 }
                .map(\.key)
            if await stored.redactHistory(of: ruled) { isRedacted = true }
            count += written
            // The new versions are later in the log, and bring this node back to their histories.
            if written > 0 {
                guard await stored.fence(through: 0, timeout: records.limits.batchTimeout) else {
                    throw Setback(.unknown)
                }
            }
            if end == nil || written > 0 { end = await stored.changes(after: page.next, limit: 1).head }
            if page.next == position ?? 0, page.next < end ?? 0 { throw Setback(.unknown) }
            position = await mark.advance(from: position, to: page.next)
            // Each report is a version of the node's record.
            progress.percent = Int(19 * min(page.next, end ?? 0) / max(end ?? 0, 1)) * 5
            if page.hasMore { try await report(progress) }
        }
        return (isRedacted, count)
    }

    /// Returns how many records needed a write. One that has changed meanwhile is in the log again.
    private func seal(_ registers: [ScannedRegister]) async throws -> Int {
        let (sealer, timeout) = (records.sealer, records.limits.batchTimeout)
        let leaving: [RegisterKey] = registers.filter {
            RegisterKeys.plainAddress($0.key) != nil && !RegisterKeys.isVacated($0.key, $0.accepted.version)
        }.map(\.key)
        try refuseForks(among: registers, or: leaving)
        let move: AccountMove = records.accountMove
        guard await leaving.concurrentMap({ await move.move($0, timeout: timeout) }).allSatisfy(\.self) else {
            throw Setback(.unknown)
        }
        let due: [(key: RegisterKey, seen: Version, content: [UInt8])] = await stored.reading { view in
            registers.compactMap { register in
                let (key, version) = (register.key, register.accepted.version)
                return sealer.successor(of: version, at: key, in: view).map { (key, version, $0) }
            }
        }
        try refuseForks(among: [], or: due.map(\.key))
        if let large = due.first(where: { $0.content.count > RecordCodec.byteLimit }) {
            throw Obstacle(
                sentence: "The record \(large.key) is too large to seal. Shorten its notes or custom values."
            )
        }
        let changes: [(key: RegisterKey, change: Change)] = due.map { key, seen, content in
            (key, Change(remembered: nil) { $0?.hash == seen.hash ? content : nil })
        }
        if !changes.isEmpty {
            for outcome in await stored.propose(changes, timeout: timeout) { _ = try outcome.agreedVersion() }
        }
        return leaving.count + due.count
    }

    /// A displaced value is a copy that only the resolution erases.
    private func refuseForks(among registers: [ScannedRegister], or due: [RegisterKey]) throws(Obstacle) {
        guard !records.forks.isEmpty else { return }
        let displaced: [DisplacedValue] = registers.filter { $0.key.text.hasPrefix(RegisterKeys.displacedPrefix) }
            .compactMap { DisplacedValue(content: $0.accepted.version.content) }
        guard
            due.contains(where: { !records.forks.entries(of: $0).isEmpty })
                || displaced.contains(where: {
                    RegisterKeys.plainAddress($0.key) != nil
                        || records.sealer.sealing($0.version.content, of: $0.key) != nil
                })
        else { return }
        throw Obstacle(sentence: "A forked record must be resolved first.")
    }

    private func report(_ progress: SealingProgress) async throws(Setback) {
        guard await nodes.report(progress) else { throw .temporary("the node's record could not be written") }
    }
}

extension Sealer {
    /// Returns the version that seals a record and its history, or `nil` if neither has anything to seal.
    fileprivate func successor(of version: Version, at key: RegisterKey, in view: any LocalView) -> [UInt8]? {
        if RegisterKeys.isJob(key) { return sealing(version.content, of: key) }
        guard let type = RegisterKeys.recordType(of: key), RegisterKeys.plainAddress(key) == nil,
            !AccountMove.isInFlight(key, version),
            sealing(version.content, of: key) != nil || mayHavePlainHistory(before: version, at: key, in: view),
            let record = type.init(content: version.content)
        else { return nil }
        let content: [UInt8] = ExtensionField.sealedThrough.setting(
            version.number,
            in: record.resealed.content(over: version.content)
        )
        return sealing(content, of: key) ?? content
    }

    /// Another node may have a version that this one lacks.
    private func mayHavePlainHistory(before version: Version, at key: RegisterKey, in view: any LocalView) -> Bool {
        Records.versionPages(from: Redaction(key, current: version).sealedThrough + 1, to: version.number).contains {
            numbers in
            let found: [Version] = view.history(key, numbers)
            return found.count < numbers.count || found.contains { sealing($0.content, of: key) != nil }
        }
    }
}

import Numbering
import Paxos
import Replication
import Synchronization
import Wire

/// Decides by consensus between changes to ranges that overlap, which have no record in common.
///
/// As in a merger, a change claims what it needs before it writes. Claims are numbered registers that are written once,
/// and list blocks with the versions that the change expects. A claim needs no release: it ends when those blocks have
/// other versions. A node reads all earlier claims before it adds one, so even a lagging node knows every block that
/// could overlap.
final class BlockClaims: Sendable {
    typealias Claim = [(block: BlockPrefix, version: UInt64)]

    /// The most blocks in one register.
    private static let size = 1_000
    /// The most claims that a lagging node reads together.
    private static let longestRead: Int = 256

    private let records: Records
    /// The place of the first claim that this node has not read, and the claimed versions that may still be current.
    private let state = Mutex<(end: Int, open: [BlockPrefix: UInt64])>((1, [:]))

    init(records: Records) { self.records = records }

    /// Brings the directory up to date around some blocks, and returns the place for a claim that rests on it.
    func settle(around blocks: [BlockPrefix]) async throws(RequestFailure) -> Int {
        let end = try await catchUp()
        let open = state.withLock { state -> Claim in
            state.open = state.open.filter { isOpen(($0.key, $0.value)) }
            return state.open.map { ($0.key, $0.value) }
        }
        let rivals = Self.part(of: open, touching: blocks).sorted { $0.block < $1.block }
        _ = try await records.latest(blocks: rivals.map(\.block))
        guard !records.isDryRun,
            await !records.wait(upTo: records.limits.gossipDelay * 8, until: { !rivals.contains(where: isOpen) })
        else { return end }
        // Their node may have failed. If it is only slow, it finds other versions and starts over.
        let context = records.context(records.ownRequest)
        let endings = rivals.filter(isOpen).map { block, claimed in
            Command<BlockRecord>(key: RegisterKeys.key(block)) { current, version in
                if let current, version > claimed { return .repeated(current) }
                return .write(.unchanged(current, block, context))
            }
        }
        for case .failure(let failure) in await records.run(endings) { throw failure.unwritten }
        return end
    }

    /// Adds a claim at the first free place from `start`. Returns `false` if one that touches `blocks` came first.
    func add(_ claim: Claim, around blocks: [BlockPrefix], from start: Int) async throws(RequestFailure) -> Bool {
        var (rest, place) = (claim[...], start)
        while !rest.isEmpty, !records.isDryRun {
            // The first line tells this claim from an equal one.
            let lines = [records.identifiers.requestID().text] + rest.prefix(Self.size).map { "\($0) \($1)" }
            let content = Array(lines.joined(separator: "\n").utf8)
            let chosen: [UInt8]
            do throws(RequestFailure) {
                chosen = try await records.writeOnce(RegisterKeys.key(blockClaim: place), content, remembered: 1)
                    .content
            } catch {
                throw error.unwritten
            }
            if chosen == content {
                rest = rest.dropFirst(Self.size)
            } else if !Self.part(of: Self.claim(in: chosen), touching: blocks).isEmpty {
                return false
            }
            place += 1
        }
        return true
    }

    private func isOpen(_ entry: Claim.Element) -> Bool {
        records.tables.blocks.version(of: entry.block) <= entry.version
    }

    /// Reads the claims that this node has not read yet, and returns the first free place.
    private func catchUp() async throws(RequestFailure) -> Int {
        var end = state.withLock { $0.end }
        // A node is rarely behind, so it reads further ahead only as it finds claims that it had missed.
        var count = 1
        while true {
            while let known = records.registers.local(RegisterKeys.key(blockClaim: end)) {
                note(known.version, at: end)
                end += 1
            }
            let keys = (end..<end + count).map { RegisterKeys.key(blockClaim: $0) }
            for outcome in await records.outcomes(ofReading: keys) {
                guard let version = try outcome.agreedVersion() else { return end }
                note(version, at: end)
                end += 1
            }
            count = min(count * 16, Self.longestRead)
        }
    }

    private func note(_ version: Version, at place: Int) {
        let open = Self.claim(in: version.content).filter(isOpen)
        state.withLock {
            $0.open.merge(open.map { ($0.block, $0.version) }, uniquingKeysWith: max)
            $0.end = max($0.end, place + 1)
        }
    }

    private static func claim(in content: [UInt8]) -> Claim {
        content.split(separator: 0x0A).dropFirst().compactMap { line in
            let words = line.split(separator: 0x20)
            guard words.count == 2, let block = BlockPrefix(utf8: words[0]),
                let version = UInt64(String(decoding: words[1], as: UTF8.self))
            else { return nil }
            return (block, version)
        }
    }

    private static func part(of claim: Claim, touching blocks: [BlockPrefix]) -> Claim {
        let spans = blocks.map(\.span)
        guard let first = spans.map(\.lowerBound).min(), let last = spans.map(\.upperBound).max() else { return [] }
        return claim.filter {
            let span = $0.block.span
            return span.overlaps(first...last) && spans.contains { $0.overlaps(span) }
        }
    }
}

extension Records {
    /// Reads blocks from a quorum, and enters them in the directory.
    func latest(blocks: [BlockPrefix]) async throws(RequestFailure) -> [BlockPrefix: Versioned<BlockRecord>] {
        var found: [BlockPrefix: Versioned<BlockRecord>] = [:]
        for outcome in await outcomes(ofReading: blocks.map { RegisterKeys.key($0) }) {
            guard let entry: Versioned<BlockRecord> = try Self.record(in: outcome) else { continue }
            entry.record.enter(tables, version: entry.version)
            found[entry.record.prefix] = entry
        }
        return found
    }
}

import Numbering
import Wire

/// The records on which one attempt at changing some blocks rests.
struct BlockSurroundings {
    private let records: Records
    private var known: [BlockPrefix: Versioned<BlockRecord>] = [:]
    private var neighbors: [BlockPrefix: [BlockPrefix]] = [:]

    /// Reads what overlaps the blocks from a quorum, and so too what is `stale`. Each write checks its own block.
    init(of blocks: [BlockPrefix], stale: Set<BlockPrefix>, _ records: Records) async throws(RequestFailure) {
        self.records = records
        var doubtful = stale
        for block in blocks {
            let others = records.tables.blocks.overlapping(block)
            (known[block], neighbors[block]) = (records.local(RegisterKeys.key(block)), others)
            doubtful.formUnion(others)
            if known[block]?.version ?? 0 < records.tables.blocks.version(of: block) { doubtful.insert(block) }
        }
        known.merge(try await records.latest(blocks: doubtful.sorted())) { $1 }
    }

    subscript(block: BlockPrefix) -> BlockRecord? { known[block]?.record }

    func version(of block: BlockPrefix) -> UInt64 { known[block]?.version ?? records.tables.blocks.version(of: block) }

    /// Returns the other held or withheld ranges that share numbers with a block.
    func overlapping(_ block: BlockPrefix) -> [BlockRecord] {
        (neighbors[block] ?? []).compactMap { self[$0] }.filter { !$0.isFree }
    }

    /// The writes that remove one old block, in the order in which they must happen.
    struct Replacement {
        let successors: [BlockPrefix]
        let parts: [(block: BlockPrefix, command: Command<BlockRecord>)]
        let old: BlockPrefix
        /// Returns the command that frees the old block, given the versions that the writes before it have made.
        let free: ([BlockPrefix: UInt64]) -> Command<BlockRecord>
    }

    func replacements(after puts: [PutBlock]) -> [Replacement] {
        var successors: [BlockPrefix: [BlockPrefix]] = [:]
        for put in puts { for old in put.replaced { successors[old.prefix, default: []].append(put.prefix) } }
        let directory = records.tables.blocks
        return successors.sorted { $0.key < $1.key }.compactMap { block, successors in
            guard let old = self[block] else { return nil }
            // A narrower block already decides for its numbers, as after a split that was interrupted.
            let narrower = directory.occupying(block.numbers).filter {
                $0.holder != nil || $0.availability == .withheld
            }
            .map(\.prefix).filter { ($0.size, $0) < (block.size, block) }
            let times =
                directory.keptLRNs(in: block.numbers).map(\.since)
                + puts.filter { successors.contains($0.prefix) }.map(\.keptAfter)
            let replace = ReplaceBlock(
                context: puts[0].context,
                old: old,
                keptAt: times.reduce(puts[0].context.now, max).adding(milliseconds: 2)
            )
            let keepsLRN = puts.contains {
                successors.contains($0.prefix) && !block.encloses($0.prefix)
                    && ($0.holder != old.holder || $0.inheritedLRN == nil)
            }
            let parts = block.subtracting(successors + narrower).map { part in
                (
                    part,
                    Command<BlockRecord>(key: RegisterKeys.key(part)) { current, _ in
                        replace.keep(part, current: current)
                    }
                )
            }
            return Replacement(successors: successors, parts: parts, old: block) { written in
                let next = Set(successors + narrower + parts.map(\.0)).sorted().map {
                    BlockSuccession.Successor($0, version: written[$0] ?? version(of: $0))
                }
                return Command(key: RegisterKeys.key(block)) { _, _ in replace.free(for: next, keepingLRN: keepsLRN) }
            }
        }
    }
}

/// What a block keeps when a split or a join replaces it. Records reach a node or a route server in any order, so the old
/// block goes on routing a number there until that number's new block has arrived.
package struct BlockSuccession: Hashable, Sendable {
    package struct Successor: Hashable, Sendable {
        package let block: BlockPrefix
        /// A version that was chosen before the old block was freed.
        package let version: UInt64

        package init(_ block: BlockPrefix, version: UInt64) { (self.block, self.version) = (block, version) }
    }

    /// The old block's last holder and LRN.
    package let route: BlockRoute
    package let successors: [Successor]

    /// As many as fit in a record, with room to spare.
    private static let successorLimit = 2_001

    package init(route: BlockRoute, successors: [Successor]) {
        (self.route, self.successors) = (route, Array(successors.prefix(Self.successorLimit)))
    }
}

/// The blocks that splits and joins have replaced, in memory.
package struct ReplacedBlocks: Sendable {
    private var map = BlockMap<(block: BlockPrefix, succession: BlockSuccession?)>()

    package init() {}

    package subscript(block: BlockPrefix) -> BlockSuccession? { map.entries[block]?.value.succession }

    /// Applies a version of any block. Those that were never replaced take no room.
    package mutating func note(_ block: BlockPrefix, _ succession: BlockSuccession?, version: UInt64) {
        guard succession != nil || map.entries[block] != nil else { return }
        map.note(block, (block, succession), version: version, occupies: succession != nil)
    }

    /// Returns the replaced block that routes a number, if its new block is missing from `known`.
    package func standIn<Value>(for number: TelephoneNumber, among known: BlockMap<Value>) -> BlockPrefix? {
        map.values(in: number...number).first { _, succession in
            succession?.successors.contains {
                $0.block.contains(number) && known.entries[$0.block]?.version ?? 0 < $0.version
            } ?? false
        }?.block
    }
}

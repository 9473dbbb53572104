import Algorithms

/// The blocks outside +1, in memory. Their ranges are arbitrary, so a number's block can't be found by its key.
///
/// A block *occupies* its numbers unless it is free. Occupying blocks overlap only during a split or a join, or if an
/// earlier release granted them at once. Then the narrowest one decides.
package struct BlockMap<Value: Sendable>: Sendable {
    /// The occupying blocks that reach into one run of `bucketSize` numbers, in ascending order.
    private struct Bucket {
        var blocks: [BlockPrefix] = []
        /// No block in the bucket is larger.
        var widest: UInt64 = 0

        mutating func set(_ block: BlockPrefix, occupies: Bool) {
            let index = blocks.partitioningIndex { $0 >= block }
            guard occupies != (index < blocks.count && blocks[index] == block) else { return }
            if occupies { blocks.insert(block, at: index) } else { blocks.remove(at: index) }
            widest = max(widest, UInt64(block.size))
        }

        func blocks(near range: ClosedRange<TelephoneNumber>) -> ArraySlice<BlockPrefix> {
            let start = blocks.partitioningIndex { $0.numbers.lowerBound.value + widest > range.lowerBound.value }
            return blocks[start...].prefix { $0.numbers.lowerBound <= range.upperBound }
        }
    }

    /// Every block, including the free ones.
    package private(set) var entries: [BlockPrefix: (value: Value, version: UInt64)] = [:]
    private var buckets: [UInt64: Bucket] = [:]

    private static var bucketSize: UInt64 { 1_000_000 }

    package init() {}

    private static func keys(of range: ClosedRange<TelephoneNumber>) -> ClosedRange<UInt64> {
        range.lowerBound.value / bucketSize...range.upperBound.value / bucketSize
    }

    /// Applies a version of a block, unless a newer one is present.
    package mutating func note(_ block: BlockPrefix, _ value: Value, version: UInt64, occupies: Bool) {
        guard version > entries[block]?.version ?? 0 else { return }
        entries[block] = (value, version)
        for key in Self.keys(of: block.numbers) { buckets[key, default: Bucket()].set(block, occupies: occupies) }
    }

    /// Returns the value of the block that occupies a number.
    package subscript(number: TelephoneNumber) -> Value? {
        let near = buckets[number.value / Self.bucketSize]?.blocks(near: number...number)
        return near?.lazy.filter { $0.contains(number) }.min { $0.size < $1.size }.flatMap { entries[$0]?.value }
    }

    /// Returns the values of the blocks that occupy any of these numbers, in the order of the blocks.
    package func values(in range: ClosedRange<TelephoneNumber>) -> [Value] {
        let wanted = Self.keys(of: range)
        let keys = wanted.count <= buckets.count ? Array(wanted) : buckets.keys.filter(wanted.contains).sorted()
        var found: [BlockPrefix] = []
        for key in keys {
            // A block that reaches into several buckets is in each of them.
            for block in buckets[key]?.blocks(near: range) ?? []
            where block.numbers.overlaps(range) && found.last.map({ $0 < block }) ?? true {
                found.append(block)
            }
        }
        return found.compactMap { entries[$0]?.value }
    }
}

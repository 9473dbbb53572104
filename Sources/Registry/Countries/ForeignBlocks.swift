import Numbering
import Paxos
import Synchronization
import Wire

/// This node's table of the blocks outside +1. It is loaded before the node serves requests, and kept current.
final class ForeignBlocks: Sendable {
    /// The key prefixes of the blocks' records.
    static let keyPrefixes = (2...9).map { RegisterKeys.blockPrefix("\($0)") }

    private let map = Mutex(BlockMap<BlockListing>())
    private let kept = Mutex(BlockMap<[KeptLRN]>())
    let lrnUsers = LRNUsers()

    /// Applies a chosen version, unless a newer one is present or the block is under +1.
    func note(_ block: BlockListing, version: UInt64) {
        guard !block.prefix.isNorthAmerican else { return }
        map.withLock { map in
            let former = map.entries[block.prefix]
            guard version > former?.version ?? 0 else { return }
            kept.withLock { $0.note(block.prefix, keeping: block.keptLRNs, version: version) }
            lrnUsers.replace(former?.value.lrnUses ?? [], with: block.lrnUses)
            map.note(block.prefix, block, version: version, occupies: !block.isFree)
        }
    }

    /// Returns the LRNs that the blocks with any of these numbers keep, even if those blocks are free.
    func keptLRNs(in range: ClosedRange<TelephoneNumber>) -> [KeptLRN] {
        kept.withLock { $0.values(in: range).flatMap(\.self) }
    }

    /// Returns the block that a number is in, unless that block is free.
    subscript(number: TelephoneNumber) -> BlockListing? { map.withLock { $0[number] } }

    /// Returns the blocks that have any of these numbers and are not free, in ascending order.
    private func occupying(_ range: ClosedRange<TelephoneNumber>) -> [BlockListing] {
        map.withLock { $0.values(in: range) }
    }

    /// Returns another block that is not free and shares numbers with this one.
    func overlapping(_ block: BlockPrefix) -> BlockPrefix? {
        occupying(block.numbers).first { $0.prefix != block }?.prefix
    }

    /// Returns the blocks that are not free and have numbers that start with `digits`, each with those numbers.
    func occupying(startingWith digits: String, within bounds: BlockPrefix? = nil)
        -> [(block: BlockListing, numbers: ClosedRange<TelephoneNumber>)]
    {
        (1...TelephoneNumber.maximumDigitCount).compactMap { ClosedRange(startingWith: digits, length: $0) }
            .filter { bounds?.numbers.overlaps($0) ?? true }.map { $0.clamped(to: bounds?.numbers ?? $0) }
            .flatMap { range in occupying(range).map { ($0, $0.prefix.numbers.clamped(to: range)) } }
    }

    /// The count of numbers in each carrier's blocks.
    var capacities: [OCN: Int] {
        map.withLock { map in
            map.entries.values.reduce(into: [:]) { sizes, entry in
                if let holder = entry.value.holder { sizes[holder, default: 0] += entry.value.prefix.size }
            }
        }
    }

    /// Returns the recorded free blocks that have numbers that start with `digits`, in ascending order.
    func free(startingWith digits: String) -> [BlockPrefix] {
        map.withLock { $0.entries.values.compactMap { $0.value.isFree ? $0.value.prefix : nil } }
            .filter {
                ClosedRange(startingWith: digits, length: $0.numbers.lowerBound.digitCount)?.overlaps($0.numbers)
                    == true
            }.sorted()
    }
}

extension BlockListing {
    fileprivate var isFree: Bool { holder == nil && availability == .open && !isChanging }
}

extension ReferenceData {
    /// Returns a number's thousands-block under +1. Elsewhere, returns its block unless that is free.
    public func block(of number: TelephoneNumber) -> BlockPrefix? {
        BlockPrefix.thousandsBlock(of: number) ?? foreignBlocks[number]?.prefix
    }

    /// Returns the blocks whose records can decide who holds a number, narrowest first.
    func blocks(enclosing number: TelephoneNumber) -> [BlockPrefix] {
        number.nanp == nil ? foreignBlocks[number].map { [$0.prefix] } ?? [] : BlockPrefix.enclosing(number)
    }

    /// Returns the reference data about a number outside +1.
    func foreignFacts(about number: TelephoneNumber) -> CodeFacts {
        var facts = CodeFacts(areaCode: areaCode(of: number), thousandsBlock: nil, wholeCode: nil)
        if let block = foreignBlocks[number] {
            (facts.blockHolder, facts.isBlockChanging, facts.availability) = (
                block.holder, block.isChanging, block.availability
            )
        }
        return facts
    }
}

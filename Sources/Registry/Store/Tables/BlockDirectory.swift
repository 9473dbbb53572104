import Numbering
import Paxos
import Synchronization
import Wire

/// Finds the blocks of numbers in any country, in this node's replica.
///
/// Under +1, a number's digits give the keys of its CO code and thousands-block, so their records stay in the store.
/// Any other block is a range that no key leads to. The ranges are loaded before the node serves requests.
final class BlockDirectory: Sendable {
    /// The key prefixes of the ranges' records.
    static let rangePrefixes = (2...9).map { RegisterKeys.blockPrefix("\($0)") }

    let coCodes = COCodeHolders()
    private let map = Mutex(BlockMap<BlockListing>())
    private let kept = Mutex(BlockMap<[KeptLRN]>())
    private let replaced = Mutex(ReplacedBlocks())
    /// The carriers whose ranges have each LRN.
    let lrnUsers = LRNUsers()
    private let changes: Atomic<Int> = Atomic(0)

    /// It grows after each change of any block, so what is derived from the blocks can be kept until then.
    var edition: Int { changes.load(ordering: .acquiring) }

    /// Applies a chosen version, unless a newer one is present.
    func note(_ block: BlockListing, version: UInt64) {
        defer { changes.add(1, ordering: .releasing) }
        guard block.prefix.isRange else { return coCodes.note(block, version: version) }
        map.withLock { map in
            let former = map.entries[block.prefix]
            guard version > former?.version ?? 0 else { return }
            kept.withLock { $0.note(block.prefix, keeping: block.keptLRNs, version: version) }
            replaced.withLock { $0.note(block.prefix, block.succession, version: version) }
            lrnUsers.replace(former?.value.lrnUses ?? [], with: block.lrnUses)
            map.note(block.prefix, block, version: version, occupies: !block.isFree)
        }
    }

    // MARK: - Any block

    /// Returns a number's thousands-block, or its range unless that is free.
    func block(of number: TelephoneNumber) -> BlockPrefix? {
        BlockPrefix.thousandsBlock(of: number) ?? range(of: number)?.prefix
    }

    /// Returns the blocks whose records can decide who holds a number, narrowest first.
    func enclosing(_ number: TelephoneNumber) -> [BlockPrefix] {
        number.nanp == nil ? range(of: number).map { [$0.prefix] } ?? [] : BlockPrefix.enclosing(number)
    }

    /// Returns the blocks that route a number, followed by the other ranges that keep an LRN for it. Ranges never come
    /// from the store, which can be behind the directory.
    func routing(_ number: TelephoneNumber, stored: (BlockPrefix) -> BlockRecord?) -> [BlockListing] {
        guard number.nanp == nil else {
            return BlockPrefix.enclosing(number).compactMap { stored($0).map(BlockListing.init) }
        }
        return map.withLock { locked in
            let ranges = locked
            let range =
                ranges[number]
                ?? replaced.withLock { $0.standIn(for: number, among: ranges) }.flatMap {
                    ranges.entries[$0]?.value.beforeReplacement
                }
            let keeping = Set(keptLRNs(in: number...number).map(\.block)).filter { $0 != range?.prefix }
            return ([range] + keeping.sorted().map { ranges.entries[$0]?.value }).compactMap(\.self)
        }
    }

    // MARK: - Ranges

    /// Returns the LRNs that the ranges with any of these numbers keep, even if those ranges are free.
    func keptLRNs(in range: ClosedRange<TelephoneNumber>) -> [KeptLRN] {
        kept.withLock { $0.values(in: range).flatMap(\.self) }
    }

    /// Whether a range is free because a split or a join gave its numbers to others.
    func isReplaced(_ range: BlockPrefix) -> Bool { map.withLock { $0.entries[range]?.value.isReplaced ?? false } }

    func version(of range: BlockPrefix) -> UInt64 { map.withLock { $0.entries[range]?.version ?? 0 } }

    /// Returns the range that a number is in, unless that range is free.
    func range(of number: TelephoneNumber) -> BlockListing? { map.withLock { $0[number] } }

    /// Returns the blocks that have any of these numbers and are not free, in ascending order.
    func occupying(_ range: ClosedRange<TelephoneNumber>) -> [BlockListing] {
        map.withLock { $0.values(in: range) }
    }

    /// Returns the other blocks that are not free and share numbers with this one.
    func overlapping(_ block: BlockPrefix) -> [BlockPrefix] {
        occupying(block.numbers).map(\.prefix).filter { $0 != block }
    }

    /// Returns the ranges that are not free and have numbers that start with `digits`, each with those numbers.
    func ranges(startingWith digits: String, within bounds: BlockPrefix? = nil) -> [(
        block: BlockListing, numbers: ClosedRange<TelephoneNumber>
    )] {
        (1...TelephoneNumber.maximumDigitCount).compactMap { ClosedRange(startingWith: digits, length: $0) }
            .filter { bounds?.numbers.overlaps($0) ?? true }.map { $0.clamped(to: bounds?.numbers ?? $0) }
            .flatMap { range in occupying(range).map { ($0, $0.prefix.numbers.clamped(to: range)) } }
    }

    /// The count of numbers in each carrier's ranges.
    var rangeCapacities: [OCN: Int] {
        map.withLock { map in
            map.entries.values.reduce(into: [:]) { sizes, entry in
                if let holder = entry.value.holder { sizes[holder, default: 0] += entry.value.prefix.size }
            }
        }
    }

    /// Returns recorded ranges that can be granted and have numbers that start with `digits`, in ascending order.
    func freeRanges(startingWith digits: String, limit: Int) -> [BlockPrefix] {
        let free = map.withLock {
            $0.entries.values.compactMap { $0.value.isFree ? $0.value.prefix : nil }
        }.filter {
            ClosedRange(startingWith: digits, length: $0.numbers.lowerBound.digitCount)?.overlaps($0.numbers) == true
        }
        return Array(free.sorted().lazy.filter { self.overlapping($0).isEmpty }.prefix(limit))
    }
}

extension BlockListing {
    fileprivate var isFree: Bool { holder == nil && availability == .open && !isChanging }
    fileprivate var isReplaced: Bool { isFree && succession != nil }
}

extension ReferenceData {
    /// Returns a number's thousands-block, or its range unless that is free.
    public func block(of number: TelephoneNumber) -> BlockPrefix? { blocks.block(of: number) }

    /// Returns the reference data about a number in a country whose blocks are ranges.
    func rangeFacts(about number: TelephoneNumber) -> CodeFacts {
        var facts = CodeFacts(areaCode: areaCode(of: number), thousandsBlock: nil, wholeCode: nil)
        if let block = blocks.range(of: number) {
            (facts.blockHolder, facts.isBlockChanging, facts.availability) = (
                block.holder, block.isChanging, block.availability
            )
        }
        return facts
    }
}

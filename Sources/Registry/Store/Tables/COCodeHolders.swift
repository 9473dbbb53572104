import Numbering
import Paxos
import Replication
import Synchronization
import Wire

/// An in-memory table of who holds the CO codes and thousands-blocks, for searches and reports. Checking an area
/// code's 8,800 blocks in the table takes about as long as a few store lookups.
///
/// The table is loaded after startup and kept current. The table uses 88 kB per area code that has blocks. A search
/// that starts before the table is loaded loads the area code that it needs, which takes on the order of ten
/// milliseconds. Commands do not use this table; each command looks up the one block that it needs.
final class COCodeHolders: Sendable {
    /// A snapshot of one area code's blocks.
    struct Area: Sendable {
        /// The holder at each position: 0 for no record, 1 for the open pool, and otherwise the OCN. The `changing` bit
        /// is set while the holder is changing.
        fileprivate var holders = Area.zeros
        fileprivate var versions = Area.zeros
        fileprivate var isLoaded = false
        /// The count of numbers in the blocks of each carrier that can allocate.
        private(set) var capacities: [OCN: Int] = [:]

        /// The flag that marks a block whose holder is changing. This bit is never set in an encoded OCN.
        private static let changing: UInt32 = 0x8000_0000

        /// The number of slots in the table. Each of the 1,000 CO codes has one slot for itself and ten for its
        /// thousands-blocks.
        private static let count = 11_000
        /// An all-zero table of holders, shared by all area codes that have no blocks.
        private static let zeros = [UInt32](repeating: 0, count: count)

        fileprivate static func place(_ block: BlockPrefix) -> Int {
            Int(block.exchange) * 11 + (block.thousandsDigit.map { Int($0) + 1 } ?? 0)
        }

        /// Returns the holder of a thousands-block or CO code. The most specific block that has a record takes
        /// precedence.
        func holder(of block: BlockPrefix) -> OCN? {
            OCN(packed: entry(block) & ~Area.changing)
        }

        /// Whether the block is being transferred, so that its numbers cannot be allocated for now.
        func isChanging(_ block: BlockPrefix) -> Bool { entry(block) & Area.changing != 0 }

        private func entry(_ block: BlockPrefix) -> UInt32 {
            let own = holders[Area.place(block)]
            return own == 0 ? holders[Area.place(block.wholeCode)] : own
        }

        /// Whether a block has its own record, even one without a holder.
        func hasOwnRecord(_ block: BlockPrefix) -> Bool { holders[Area.place(block)] != 0 }

        /// Returns the numbers in the blocks of one carrier, or of any carrier that can allocate, in ascending order.
        func held(in code: UInt16, by ocn: OCN?) -> [ClosedRange<TelephoneNumber>] {
            let wanted = ocn.map(\.packed)
            // The runs of adjacent blocks, each by the four digits after the area code.
            var runs: [(first: UInt64, last: UInt64)] = []
            // A CO code's ten thousands-blocks usually have the same holder.
            var last: (entry: UInt32, counts: Bool) = (0, false)
            for exchange in 200..<1_000 {
                let whole = holders[exchange * 11]
                for digit in 1...10 {
                    let own = holders[exchange * 11 + digit]
                    let (entry, continues) = ((own == 0 ? whole : own) & ~Area.changing, last.counts)
                    if entry != last.entry {
                        let holder = OCN(packed: entry)
                        last = (entry, holder.map { $0.isAllocatable && (wanted ?? entry) == entry } ?? false)
                    }
                    guard last.counts else { continue }
                    let block = UInt64(exchange * 10 + digit - 1)
                    if continues { runs[runs.count - 1].last = block } else { runs.append((block, block)) }
                }
            }
            let start = (1_000 + UInt64(code)) * 10_000_000
            return runs.compactMap { run in
                guard let first = TelephoneNumber(value: start + run.first * 1_000),
                    let last = TelephoneNumber(value: start + run.last * 1_000 + 999)
                else { return nil }
                return first...last
            }
        }

        fileprivate mutating func note(_ block: BlockListing, version: UInt64) {
            let place = Area.place(block.prefix)
            let version = UInt32(clamping: version)
            guard versions[place] < version else { return }
            versions[place] = version
            addCapacity(-1_000, ofBlocksAt: place)
            holders[place] = (block.holder?.packed ?? 1) | (block.isChanging ? Area.changing : 0)
            addCapacity(1_000, ofBlocksAt: place)
        }

        /// Adds to the capacity of the holder of each thousands-block that a slot can decide.
        private mutating func addCapacity(_ size: Int, ofBlocksAt place: Int) {
            let code = place - place % 11
            guard code >= 200 * 11 else { return }
            for part in place == code ? code + 1...code + 10 : place...place {
                let entry = holders[part] == 0 ? holders[code] : holders[part]
                guard let holder = OCN(packed: entry & ~Area.changing), holder.isAllocatable else { continue }
                capacities[holder, default: 0] += size
            }
        }
    }

    private let areas = Mutex<[UInt16: Area]>([:])

    /// Loads all area codes one at a time, so that searches do not have to wait. Stops early if the task is canceled.
    func loadAll(from registers: any Registers) async {
        for code: UInt16 in 200...999 where !Task.isCancelled { _ = await area(code, from: registers) }
    }

    /// Returns the blocks of an area code, loading them if necessary.
    func area(_ code: UInt16, from registers: any Registers) async -> Area {
        // Register the area code before loading it, so that no concurrent change is missed.
        let loaded = areas.withLock { areas in
            if areas[code] == nil { areas[code] = Area() }
            return areas[code].flatMap { $0.isLoaded ? $0 : nil }
        }
        if let loaded { return loaded }
        // Decode outside the lock, because the replica's thread also takes the lock.
        let scan = registers.scan(records: RegisterKeys.blockPrefix("1\(code)")).inSteps(of: 2_000).reading { page, _ in
            page.map(\.accepted.version).compactMap { version in
                (try? RecordCodec.decodeBlockListing(version.content)).map { ($0, version.number) }
            }
        }
        for await blocks in scan.whole {
            areas.withLock { areas in
                for (block, version) in blocks { areas[code]?.note(block, version: version) }
            }
        }
        return areas.withLock { areas in
            areas[code]?.isLoaded = true
            return areas[code] ?? Area()
        }
    }

    /// Applies a chosen version if its area code is loaded.
    func note(_ block: BlockListing, version: UInt64) {
        areas.withLock { $0[block.prefix.areaCode]?.note(block, version: version) }
    }
}

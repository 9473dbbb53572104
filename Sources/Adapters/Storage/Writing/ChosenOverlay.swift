import Synchronization

/// Feed positions that are known to be chosen although neither the settled position nor their row shows it yet. This
/// makes an acknowledged change visible in the next local read.
///
/// The settled position covers nearly all of them a moment later, so most feed rows are written once instead of twice.
/// A reader checks here *before* it reads the feed row, so a mark written in between shows in the row. It then rechecks
/// the settled position, which is raised before positions are removed from here.
final class ChosenOverlay: Sendable {
    /// One bit per position, 64 per word, because positions tend to be consecutive.
    private let words = Mutex<[UInt64: UInt64]>([:])

    func insert(_ positions: [UInt64]) {
        guard let first = positions.first else { return }
        words.withLock { words in
            var word = (index: first / 64, bits: UInt64(0))
            for position in positions {
                if position / 64 != word.index {
                    words[word.index, default: 0] |= word.bits
                    word = (position / 64, 0)
                }
                word.bits |= Self.bit(position)
            }
            words[word.index, default: 0] |= word.bits
        }
    }

    func remove(_ positions: [UInt64]) {
        words.withLock { words in
            for position in positions { words[position / 64]? &= ~Self.bit(position) }
            words = words.filter { $0.value != 0 }
        }
    }

    func remove(through position: UInt64) {
        words.withLock { words in
            words[position / 64]? &= UInt64.max << (position % 64 + 1)
            words = words.filter { $0.key >= position / 64 && $0.value != 0 }
        }
    }

    func contains(_ position: UInt64) -> Bool {
        words.withLock { $0[position / 64, default: 0] & Self.bit(position) != 0 }
    }

    var count: Int { words.withLock { $0.values.reduce(0) { $0 + $1.nonzeroBitCount } } }

    /// Returns the marked positions through `last`, in ascending order.
    func positions(through last: UInt64) -> [UInt64] {
        let words = words.withLock { $0.filter { $0.key <= last / 64 } }
        return words.sorted { $0.key < $1.key }.flatMap { index, bits in
            (index * 64...min(index * 64 + 63, last)).filter { bits & Self.bit($0) != 0 }
        }
    }

    private static func bit(_ position: UInt64) -> UInt64 { 1 << (position % 64) }
}

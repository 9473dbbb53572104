import Glibc

/// Collects index rows to add and delete, in the order of the changes.
struct IndexChanges {
    private struct Change {
        /// The row's first 24 bytes, big-endian and zero-padded. They decide most comparisons without `memcmp`.
        let head: (UInt64, UInt64, UInt64)
        /// The row's location in `bytes`.
        let start: UInt32
        let length: UInt16
        let isDeletion: Bool

        func row(in bytes: UnsafeRawBufferPointer) -> UnsafeRawBufferPointer {
            UnsafeRawBufferPointer(start: bytes.baseAddress?.advanced(by: Int(start)), count: Int(length))
        }

        func compared(to other: Change, in bytes: UnsafeRawBufferPointer) -> Int {
            if head.0 != other.head.0 { return head.0 < other.head.0 ? -1 : 1 }
            if head.1 != other.head.1 { return head.1 < other.head.1 ? -1 : 1 }
            if head.2 != other.head.2 { return head.2 < other.head.2 ? -1 : 1 }
            return row(in: bytes).compared(to: other.row(in: bytes))
        }
    }

    private var bytes: [UInt8] = []
    private var changes: [Change] = []

    var count: Int { changes.count }

    mutating func put(_ row: UnsafeRawBufferPointer) { add(row, isDeletion: false) }

    mutating func put(_ row: [UInt8]) { row.withUnsafeBytes { put($0) } }

    mutating func delete(_ row: [UInt8]) { row.withUnsafeBytes { add($0, isDeletion: true) } }

    /// Returns the last change to each row, and forgets them all.
    mutating func takeRun() -> IndexRun {
        var (bytes, changes): ([UInt8], [Change]) = ([], [])
        swap(&bytes, &self.bytes)
        swap(&changes, &self.changes)
        var run = IndexRun.Builder()
        bytes.withUnsafeBytes { bytes in
            // The sort is stable.
            changes.sort { $0.compared(to: $1, in: bytes) < 0 }
            for (place, change) in changes.enumerated()
            where place + 1 == changes.count || change.compared(to: changes[place + 1], in: bytes) != 0 {
                run.append(change.row(in: bytes), isDeletion: change.isDeletion)
            }
        }
        return run.finish()
    }

    private mutating func add(_ row: UnsafeRawBufferPointer, isDeletion: Bool) {
        var head: (UInt64, UInt64, UInt64) = (0, 0, 0)
        withUnsafeMutableBytes(of: &head) {
            $0.copyMemory(from: UnsafeRawBufferPointer(rebasing: row.prefix($0.count)))
        }
        changes.append(
            Change(
                head: (UInt64(bigEndian: head.0), UInt64(bigEndian: head.1), UInt64(bigEndian: head.2)),
                start: UInt32(bytes.count),
                length: UInt16(row.count),
                isDeletion: isDeletion
            )
        )
        bytes.append(contentsOf: row)
    }
}

extension UnsafeRawBufferPointer {
    /// Returns a negative number, zero or a positive number if these bytes sort before, with or after the others.
    func compared(to other: UnsafeRawBufferPointer) -> Int {
        guard let one = baseAddress, let another = other.baseAddress else { return count - other.count }
        let order = memcmp(one, another, Swift.min(count, other.count))
        return order == 0 ? count - other.count : Int(order)
    }

    func precedes(_ other: [UInt8]) -> Bool { other.withUnsafeBytes { compared(to: $0) < 0 } }
}

extension [UInt8] {
    func precedes(_ other: [UInt8]) -> Bool { withUnsafeBytes { $0.precedes(other) } }
}

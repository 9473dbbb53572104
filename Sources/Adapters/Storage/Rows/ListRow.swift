/// A row of the `lists` column family, which holds a few dozen consecutive index rows.
///
/// Key: the ID of an `IndexRun.Part` in 8 bytes, and then the list's last index row. Value, for each index row:
///
///     head                         a variable-length integer; bit 0: the row is deleted; bit 1: it is a step
///     count, bytes                 only if it is no step: what follows the bytes that it shares with the row before
///
/// A step is the row before, with the rest of `head` added to its last decimal digits. So each further number of a term
/// takes about two bytes. In any other row, the rest of `head` is how many bytes it shares.
struct ListRow: Sendable {
    let last: [UInt8]
    let value: [UInt8]

    fileprivate static let isDeletion: UInt64 = 1
    fileprivate static let isStep: UInt64 = 2
    fileprivate static let zero: UInt8 = UInt8(ascii: "0")
}

/// Packs index rows, which must ascend, into lists.
struct ListWriter {
    /// A lookup decodes half a list in each run, and each list costs a key.
    private static let mostRows: Int = 64
    /// Steps of up to this many digits fit into `head`.
    private static let mostDigits: Int = 18

    private var value: [UInt8] = []
    private var last: [UInt8] = []
    private var count: Int = 0

    /// Returns the list if the row has filled it.
    mutating func append(_ row: UnsafeRawBufferPointer, isDeletion: Bool) -> ListRow? {
        let (shared, step) = last.withUnsafeBytes { Self.difference(from: $0, to: row) }
        let flags: UInt64 = isDeletion ? ListRow.isDeletion : 0
        if let step {
            value.appendVariable(step << 2 | ListRow.isStep | flags)
            last.withUnsafeMutableBytes { $0.copyMemory(from: row) }
        } else {
            let rest = UnsafeRawBufferPointer(rebasing: row[shared...])
            value.appendVariable(UInt64(shared) << 2 | flags)
            value.appendVariable(UInt64(rest.count))
            value.append(contentsOf: rest)
            last.replaceSubrange(shared..., with: rest)
        }
        count += 1
        return count == Self.mostRows ? finish() : nil
    }

    /// Returns the list so far, unless it is empty, and starts the next one.
    mutating func finish() -> ListRow? {
        guard count > 0 else { return nil }
        let list = ListRow(last: last, value: value)
        (value, last, count) = ([], [], 0)
        value.reserveCapacity(list.value.count)
        return list
    }

    private static func difference(from old: UnsafeRawBufferPointer, to new: UnsafeRawBufferPointer)
        -> (shared: Int, step: UInt64?)
    {
        var shared: Int = 0
        let most: Int = min(old.count, new.count)
        while shared + 8 <= most,
            old.loadUnaligned(fromByteOffset: shared, as: UInt64.self)
                == new.loadUnaligned(fromByteOffset: shared, as: UInt64.self)
        {
            shared += 8
        }
        while shared < most, old[shared] == new[shared] { shared += 1 }
        guard old.count == new.count, shared < most, most - shared <= mostDigits else { return (shared, nil) }
        var step: Int = 0
        for place in shared..<most {
            let (before, after) = (old[place] &- ListRow.zero, new[place] &- ListRow.zero)
            guard before < 10, after < 10 else { return (shared, nil) }
            step = step &* 10 &+ Int(after) &- Int(before)
        }
        return (shared, UInt64(step))
    }
}

/// Decodes a copy of one list, row by row. It counts no references, so its owner must call `deallocate`.
struct ListReader {
    /// The list's value, its last row and the current row.
    private var memory: UnsafeMutableRawBufferPointer = UnsafeMutableRawBufferPointer(start: nil, count: 0)
    private var rest: UnsafeRawBufferPointer = UnsafeRawBufferPointer(start: nil, count: 0)
    private var room: UnsafeMutableRawBufferPointer = UnsafeMutableRawBufferPointer(start: nil, count: 0)
    private var length: Int = 0
    private(set) var last: UnsafeRawBufferPointer = UnsafeRawBufferPointer(start: nil, count: 0)
    private(set) var isDeletion: Bool = false

    /// The current row, which is valid until the reader moves.
    var row: UnsafeRawBufferPointer { UnsafeRawBufferPointer(start: room.baseAddress, count: length) }

    func deallocate() { memory.deallocate() }

    /// Starts before the first row of a list.
    mutating func load(_ value: UnsafeRawBufferPointer, last: UnsafeRawBufferPointer) {
        // No row is longer than its list.
        let (middle, end) = (value.count, value.count + last.count)
        if memory.count < end + value.count {
            memory.deallocate()
            memory = .allocate(byteCount: 2 * (end + value.count), alignment: 1)
        }
        memory.copyMemory(from: value)
        UnsafeMutableRawBufferPointer(rebasing: memory[middle...]).copyMemory(from: last)
        rest = UnsafeRawBufferPointer(rebasing: memory[..<middle])
        self.last = UnsafeRawBufferPointer(rebasing: memory[middle..<end])
        (room, length) = (UnsafeMutableRawBufferPointer(rebasing: memory[end...]), 0)
    }

    /// Returns `false` at the end of the list.
    mutating func next() throws(MalformedRow) -> Bool {
        guard !rest.isEmpty else { return false }
        var reader = RowReader(rest, "index")
        let head: UInt64 = try reader.variable()
        isDeletion = head & ListRow.isDeletion != 0
        if head & ListRow.isStep != 0 {
            var (place, carry) = (length, head >> 2)
            while carry > 0 {
                guard place > 0 else { throw reader.malformed }
                place -= 1
                carry += UInt64(room[place] &- ListRow.zero)
                room[place] = UInt8(carry % 10) + ListRow.zero
                carry /= 10
            }
        } else {
            guard head >> 2 <= length else { throw reader.malformed }
            let (shared, bytes) = (Int(head >> 2), try reader.counted())
            UnsafeMutableRawBufferPointer(rebasing: room[shared...]).copyMemory(from: bytes)
            length = shared + bytes.count
        }
        rest = reader.remainder()
        return true
    }
}

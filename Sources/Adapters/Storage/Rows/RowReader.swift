import Paxos

/// A row that passed its checksum but can't be decoded.
package struct MalformedRow: Error {
    /// The kind of row.
    let what: String
}

/// Decodes a row from front to back.
package struct RowReader {
    private var rest: UnsafeRawBufferPointer
    private let what: String

    /// Creates a reader. `what` names the kind of row in error messages.
    package init(_ bytes: UnsafeRawBufferPointer, _ what: String) {
        self.rest = bytes
        self.what = what
    }

    var malformed: MalformedRow { MalformedRow(what: what) }

    mutating func byte() throws(MalformedRow) -> UInt8 {
        guard let first = rest.first else { throw malformed }
        rest = UnsafeRawBufferPointer(rebasing: rest[1...])
        return first
    }

    package mutating func variable() throws(MalformedRow) -> UInt64 {
        var value: UInt64 = 0
        for shift in stride(from: UInt64(0), to: 64, by: 7) {
            let byte = try byte()
            // The tenth byte of a 64-bit varint can hold only one bit.
            guard shift < 63 || byte <= 1 else { throw malformed }
            value |= UInt64(byte & 0x7f) << shift
            if byte < 0x80 { return value }
        }
        throw malformed
    }

    mutating func ordered() throws(MalformedRow) -> UInt64 {
        guard rest.count >= 8 else { throw malformed }
        let value = UInt64(bigEndian: rest.loadUnaligned(as: UInt64.self))
        rest = UnsafeRawBufferPointer(rebasing: rest[8...])
        return value
    }

    /// Reads a variable-length count, and that many bytes.
    mutating func counted() throws(MalformedRow) -> UnsafeRawBufferPointer {
        guard let count = Int(exactly: try variable()), count <= rest.count else { throw malformed }
        defer { rest = UnsafeRawBufferPointer(rebasing: rest[count...]) }
        return UnsafeRawBufferPointer(rebasing: rest[..<count])
    }

    mutating func hash() throws(MalformedRow) -> ValueHash {
        let high = try ordered()
        return ValueHash(high: high, low: try ordered())
    }

    mutating func ballot() throws(MalformedRow) -> Ballot {
        guard let epoch = UInt32(exactly: try variable()) else { throw malformed }
        let round = try variable()
        guard let last = UInt32(exactly: try variable()) else { throw malformed }
        return Ballot(
            epoch: epoch,
            round: round,
            rawNode: UInt16(truncatingIfNeeded: last),
            step: UInt16(truncatingIfNeeded: last >> 16)
        )
    }

    /// Returns the unread bytes.
    func remainder() -> UnsafeRawBufferPointer { rest }

    func end() throws(MalformedRow) {
        guard rest.isEmpty else { throw malformed }
    }
}

import Numbering
import Replication
import Wire

/// The numbers that a job picked, stored in their own record.
///
/// Without the plan, a retry would pick and allocate different numbers. The plan is append-only: if another caller
/// allocates a planned number first, a replacement is appended. The record contains a tag, the request digest and the
/// numbers in the sequence in which they were picked. Each number is stored as its difference from the previous number,
/// in base-128 zigzag encoding.
package struct JobPlan: Equatable {
    var digest: UInt32
    package var numbers: [TelephoneNumber]

    private static let tag = Array("plan1".utf8)

    /// Returns the record key of a job plan that belongs to one API key or account. `part` is 0 except for the parts
    /// of a job.
    static func key(_ request: RegistryRequest, part: Int) -> RegisterKey {
        key("\(request.caller.actor) \(request.id)" + (part == 0 ? "" : " \(part)"))
    }

    /// Returns the shared register key of a job's plan. All of the carrier's API keys and accounts share this
    /// register key, so any of them can retry the job.
    static func sharedKey(_ request: RegistryRequest) -> RegisterKey {
        key("\(request.caller.principal) \(request.id)")
    }

    static func key(_ name: String) -> RegisterKey {
        RegisterKey("q" + Hexadecimal.hash("order \(name)", bytes: 16))
    }

    package init(digest: UInt32, numbers: [TelephoneNumber]) {
        self.digest = digest
        self.numbers = numbers
    }

    /// Appends numbers, unless that would make the record too large for other nodes to receive.
    package mutating func add(_ more: [TelephoneNumber]) {
        numbers += more
        if content.count > RecordCodec.byteLimit { numbers.removeLast(more.count) }
    }

    /// Decodes a plan, or returns `nil` if this node cannot read it.
    init?(content: [UInt8]) {
        guard content.starts(with: Self.tag), content.count >= Self.tag.count + 4 else { return nil }
        var bytes = content[Self.tag.count...]
        digest = bytes.prefix(4).reduce(0) { $0 << 8 | UInt32($1) }
        bytes = bytes.dropFirst(4)
        numbers = []
        var previous: Int64 = 0
        while !bytes.isEmpty {
            guard let difference = Self.readDifference(&bytes) else { return nil }
            let (value, overflow) = previous.addingReportingOverflow(difference)
            guard !overflow, value > 0, let number = TelephoneNumber(value: UInt64(value)) else { return nil }
            numbers.append(number)
            previous = value
        }
    }

    var content: [UInt8] {
        var bytes = Self.tag
        withUnsafeBytes(of: digest.bigEndian) { bytes.append(contentsOf: $0) }
        var previous: Int64 = 0
        for number in numbers {
            let difference = Int64(number.value) - previous
            var rest = UInt64(bitPattern: difference << 1 ^ difference >> 63)
            while rest > 0x7F {
                bytes.append(UInt8(rest & 0x7F) | 0x80)
                rest >>= 7
            }
            bytes.append(UInt8(rest))
            previous = Int64(number.value)
        }
        return bytes
    }

    private static func readDifference(_ bytes: inout ArraySlice<UInt8>) -> Int64? {
        var value: UInt64 = 0
        for shift in stride(from: UInt64(0), to: 63, by: 7) {
            guard let byte = bytes.popFirst() else { return nil }
            value |= UInt64(byte & 0x7F) << shift
            if byte < 0x80 { return Int64(bitPattern: value >> 1) ^ -Int64(bitPattern: value & 1) }
        }
        return nil
    }
}

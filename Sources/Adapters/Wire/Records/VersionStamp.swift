import Numbering

/// What the index needs to know about who wrote a version, and when.
///
/// Every node reads this from every version, so reading it allocates nothing.
package struct VersionStamp: Sendable {
    package private(set) var time: Timestamp = .epoch
    /// A digest of the actor, because an address can be erased.
    package private(set) var author: UInt32 = 0
    package private(set) var role: Role = .carrier
    package private(set) var isByNode: Bool = false
    /// The operation's stored code.
    private var operationCode: UInt64 = 0
    /// A number's packed OCN, or 0.
    package private(set) var carrier: UInt32 = 0
    package private(set) var job: JobMark?

    package var operation: Operation? { Operation(wireCode: operationCode) }

    package static func author(named actor: String) -> UInt32 { Array(actor.utf8).withUnsafeBytes(digest) }

    /// Returns `nil` for versions that only count an attempt.
    package init?(content: [UInt8], isNumber: Bool) {
        guard content.withUnsafeBytes({ try? read(ProtobufReader($0), isNumber: isNumber) }) == true else { return nil }
    }

    private mutating func read(_ record: ProtobufReader, isNumber: Bool) throws(WireError) -> Bool {
        var reader = record
        var (isFound, hasOperation) = (false, false)
        var lastRequest: ProtobufReader?
        fields: while let tag = try reader.tag() {
            switch tag {
            case .bytes(1):
                isFound = try read(provenance: try reader.message(), hasOperation: &hasOperation)
                guard isFound else { return false }
            case .bytes(2): lastRequest = try reader.message()
            case .fixed32(8) where isNumber:
                carrier = try reader.fixed32()
                break fields
            default: try reader.skip(tag)
            }
        }
        if !hasOperation, let last = try lastRequest?.requestOperation() { operationCode = last }
        return isFound
    }

    private mutating func read(provenance: ProtobufReader, hasOperation: inout Bool) throws(WireError) -> Bool {
        var reader = provenance
        var actor = UnsafeRawBufferPointer(start: nil, count: 0)
        var jobAge: Int64 = 0
        while let tag = try reader.tag() {
            switch tag {
            case .varint(1): time = try reader.time("provenance.time")
            case .bytes(2): actor = try reader.bytes()
            case .varint(3): role = try reader.code("provenance.role")
            case .varint(5): operationCode = try reader.varint()
            case .bytes(6), .bytes(7):
                hasOperation = true
                try reader.skip(tag)
            case .varint(9): if try reader.flag() { return false }
            case .varint(11): jobAge = try reader.zigZag()
            case .fixed64(12): job = JobMark(age: jobAge, before: time, digest: try reader.fixed64())
            default: try reader.skip(tag)
            }
        }
        (author, isByNode) = (Self.digest(actor), actor.starts(with: "node:".utf8))
        return true
    }

    /// FNV-1a.
    private static func digest(_ actor: UnsafeRawBufferPointer) -> UInt32 {
        actor.reduce(0x811c_9dc5) { ($0 ^ UInt32($1)) &* 0x0100_0193 }
    }
}

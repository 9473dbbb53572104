import Numbering

/// What the index needs to know about a version that a system administrator wrote.
///
/// Every node looks for this in every version that it accepts, so reading it allocates nothing, and for any other
/// author ends at the role, which is a record's third value.
package struct AdministratorStamp: Sendable {
    package private(set) var time: Timestamp = .epoch
    /// A digest of the actor, because an address can be erased.
    package private(set) var author: UInt32 = 0
    /// The operation's stored code.
    package private(set) var operation: UInt64 = 0
    /// A number's packed OCN, or 0.
    package private(set) var carrier: UInt32 = 0

    private static let erasedAuthor: UInt32 = Array(MailAddress.erased.text.utf8).withUnsafeBytes(digest)

    package var isAuthorErased: Bool { author == Self.erasedAuthor }

    /// Whether the operation is one that adds numbers to an inventory.
    package var isAllocation: Bool {
        switch Operation(wireCode: operation) {
        case .allocateNumber, .reserveNumber, .importNumbers, .takeOverNumber: true
        default: false
        }
    }

    /// Returns `nil` for other roles' versions, for nodes' own work, and for versions that only count an attempt.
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
        if !hasOperation, let last = try lastRequest?.requestOperation() { operation = last }
        return isFound
    }

    private mutating func read(provenance: ProtobufReader, hasOperation: inout Bool) throws(WireError) -> Bool {
        var reader = provenance
        var actor = UnsafeRawBufferPointer(start: nil, count: 0)
        var role = Role.carrier.wireCode
        while let tag = try reader.tag() {
            switch tag {
            case .varint(1): time = try reader.time("provenance.time")
            case .bytes(2): actor = try reader.bytes()
            case .varint(3): role = try reader.varint()
            // A carrier's role is not written, so the node that follows it settles the question.
            case .varint(4) where role != Role.systemAdministrator.wireCode: return false
            case .varint(5): operation = try reader.varint()
            case .bytes(6), .bytes(7):
                hasOperation = true
                try reader.skip(tag)
            case .varint(9): if try reader.flag() { return false }
            default: try reader.skip(tag)
            }
        }
        guard role == Role.systemAdministrator.wireCode, !actor.starts(with: "node:".utf8) else { return false }
        author = Self.digest(actor)
        return true
    }

    /// FNV-1a.
    private static func digest(_ actor: UnsafeRawBufferPointer) -> UInt32 {
        actor.reduce(0x811c_9dc5) { ($0 ^ UInt32($1)) &* 0x0100_0193 }
    }
}

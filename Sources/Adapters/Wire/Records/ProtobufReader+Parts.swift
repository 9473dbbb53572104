import Numbering

/// The fields that every record begins with, as decoded so far.
struct RecordHead {
    private var provenance: ReadProvenance?
    private var requests: [ReadRequest] = []

    /// Reads field 1 or 2 of a record.
    ///
    /// - Returns: Whether the tag belongs to field 1 or 2.
    mutating func read(_ tag: ProtobufTag, _ reader: inout ProtobufReader) throws(WireError) -> Bool {
        switch tag {
        case .bytes(1): provenance = try reader.provenance()
        case .bytes(2): requests.append(try reader.request("requests"))
        default: return false
        }
        return true
    }

    func resolvedRequests() throws(WireError) -> RequestRing {
        try check(requests.count, "requests", limit: RequestRing.maximumCount)
        guard let present = provenance?.time else { throw .missing("provenance") }
        var entries: [RequestRing.Entry] = []
        entries.reserveCapacity(requests.count)
        for request in requests { entries.append(try request.entry(before: present)) }
        return RequestRing(entries)
    }

    func resolvedProvenance() throws(WireError) -> Provenance {
        guard let provenance else { throw .missing("provenance") }
        let isLast = provenance.requestID == nil
        guard let requestID = provenance.requestID ?? requests.last?.mark.id else {
            throw .missing("provenance.request_id")
        }
        var resolved = Provenance(
            time: provenance.time,
            actor: provenance.actor,
            role: provenance.role,
            node: provenance.node,
            operation: isLast ? requests.last?.operation ?? provenance.operation : provenance.operation,
            requestID: requestID,
            source: provenance.source
        )
        resolved.trailingAttempts = provenance.trailingAttempts
        resolved.isResealed = provenance.isResealed
        resolved.job = JobMark(age: provenance.jobAge, before: provenance.time, digest: provenance.jobDigest)
        return resolved
    }

    /// Returns the request at a one-based position, as used by `allocated_by_index`.
    func request(at place: UInt64) throws(WireError) -> RequestMark {
        guard let index = Int(exactly: place), index >= 1, index <= requests.count else {
            throw .invalid("allocated_by_index")
        }
        return requests[index - 1].mark
    }
}

/// A record's provenance in its encoded form. The request ID and the operation are omitted if they match the newest
/// entry in the record's list of recent requests.
struct ReadProvenance {
    var time = Timestamp.epoch
    var actor = ""
    var role = Role.carrier
    var node: UInt16 = 0
    var operation = Operation.allocateNumber
    var requestID: RequestID?
    var source: String?
    var trailingAttempts: UInt64 = 0
    var isResealed: Bool = false
    var jobAge: Int64 = 0
    var jobDigest: UInt64 = 0
}

extension JobMark {
    /// Reads the stored form, in which a version outside a job has no digest.
    init?(age: Int64, before time: Timestamp, digest: UInt64) {
        let (start, overflow) = Int64(time.millisecondsSinceEpoch).subtractingReportingOverflow(age)
        guard digest != 0, !overflow, (0...Int64(Timestamp.latest.millisecondsSinceEpoch)).contains(start) else {
            return nil
        }
        self.init(start: Timestamp(millisecondsSinceEpoch: UInt64(start)), digest: digest)
    }
}

/// A request in its encoded form, either on its own or in a record's list of recent requests.
struct ReadRequest {
    var mark: RequestMark
    var operation: Operation
    var version: UInt64
    /// The time in milliseconds from the request to the current version. The request's time comes from the clock of the
    /// node that handled it.
    var age: Int64
    /// The proposing node, or 0 if it is unknown.
    var node: UInt16
    var isAttempt: Bool

    /// Converts the request to a `RequestRing` entry, given the time of the current version.
    func entry(before present: Timestamp) throws(WireError) -> RequestRing.Entry {
        let (milliseconds, overflow) = Int64(present.millisecondsSinceEpoch).subtractingReportingOverflow(age)
        guard !overflow, let time = UInt64(exactly: milliseconds), time <= Timestamp.latest.millisecondsSinceEpoch
        else { throw .invalid("requests.age") }
        return RequestRing.Entry(
            request: mark,
            operation: operation,
            version: version,
            time: Timestamp(millisecondsSinceEpoch: time),
            node: node,
            isAttempt: isAttempt
        )
    }
}

extension ProtobufReader {
    fileprivate mutating func provenance() throws(WireError) -> ReadProvenance {
        var reader = try message()
        var provenance = ReadProvenance()
        while let tag = try reader.tag() {
            switch tag {
            case .varint(1): provenance.time = try reader.time("provenance.time")
            case .bytes(2): provenance.actor = try reader.string()
            case .varint(3): provenance.role = try reader.code("provenance.role")
            case .varint(4): provenance.node = try reader.number("provenance.node")
            case .varint(5): provenance.operation = try reader.code("provenance.operation")
            case .bytes(6): provenance.requestID = try reader.requestUUID("provenance.request_uuid")
            case .bytes(7): provenance.requestID = try reader.requestID("provenance.request_id")
            case .bytes(8): provenance.source = try reader.string()
            case .varint(9): provenance.trailingAttempts = try reader.varint()
            case .varint(10): provenance.isResealed = try reader.flag()
            case .varint(11): provenance.jobAge = try reader.zigZag()
            case .fixed64(12): provenance.jobDigest = try reader.fixed64()
            default: try reader.skip(tag)
            }
        }
        return provenance
    }

    mutating func request(_ name: String) throws(WireError) -> ReadRequest {
        var reader = try message()
        do throws(WireError) {
            return try reader.requestFields()
        } catch {
            throw error.inside(name)
        }
    }

    private mutating func requestFields() throws(WireError) -> ReadRequest {
        var id: RequestID?
        var digest: UInt32 = 0
        var operation = Operation.allocateNumber
        var version: UInt64 = 1
        var age: Int64 = 0
        var requester = Requester.unknown
        var isAttempt = false
        var node: UInt16 = 0
        while let tag = try tag() {
            switch tag {
            case .bytes(1): id = try requestUUID("uuid")
            case .bytes(2): id = try requestID("id")
            case .fixed32(3): digest = try fixed32()
            case .varint(4): operation = try code("operation")
            case .varint(5): version = try varint()
            case .varint(6): age = try zigZag()
            case .varint(7): requester = Requester(value: try varint())
            case .varint(8): isAttempt = try flag()
            case .varint(80): node = try number("node")
            default: try skip(tag)
            }
        }
        guard let id else { throw .missing("id") }
        let mark = RequestMark(id: id, digest: digest, requester: requester)
        return ReadRequest(
            mark: mark,
            operation: operation,
            version: version,
            age: age,
            node: node,
            isAttempt: isAttempt
        )
    }

    private mutating func requestUUID(_ name: String) throws(WireError) -> RequestID {
        RequestID(uuid: try identifier(name))
    }

    private mutating func requestID(_ name: String) throws(WireError) -> RequestID {
        guard let id = RequestID(try string()) else { throw .invalid(name) }
        return id
    }

    // MARK: - Values

    mutating func identifier(_ name: String) throws(WireError) -> Identifier {
        let bytes = try bytes()
        guard bytes.count == 16 else { throw .invalid(name) }
        return Identifier(
            high: UInt64(bigEndian: bytes.loadUnaligned(as: UInt64.self)),
            low: UInt64(bigEndian: bytes.loadUnaligned(fromByteOffset: 8, as: UInt64.self))
        )
    }

    mutating func time(_ name: String) throws(WireError) -> Timestamp {
        let milliseconds = try varint()
        guard milliseconds <= Timestamp.latest.millisecondsSinceEpoch else { throw .invalid(name) }
        return Timestamp(millisecondsSinceEpoch: milliseconds)
    }

    mutating func ocn(_ name: String) throws(WireError) -> OCN {
        guard let ocn = OCN(packed: try fixed32()) else { throw .invalid(name) }
        return ocn
    }

    /// Reads an optional OCN, where 0 means none.
    mutating func optionalOCN(_ name: String) throws(WireError) -> OCN? {
        let packed = try fixed32()
        guard packed != 0 else { return nil }
        guard let ocn = OCN(packed: packed) else { throw .invalid(name) }
        return ocn
    }

    mutating func mailAddress(_ name: String) throws(WireError) -> MailAddress {
        let text = try string()
        // Accept only the canonical form of an email address.
        guard let mail = MailAddress(text), mail.text == text else { throw .invalid(name) }
        return mail
    }

    mutating func customerID(_ name: String) throws(WireError) -> CustomerID {
        let text = try string()
        // Accept only the canonical form of the ID.
        guard let id = CustomerID(text), id.description == text else { throw .invalid(name) }
        return id
    }

    mutating func telephoneNumber(_ name: String) throws(WireError) -> TelephoneNumber {
        guard let number = TelephoneNumber(value: try varint()) else { throw .invalid(name) }
        return number
    }

    /// Reads a required enumeration value.
    mutating func code<Value: WireCoded>(_ name: String) throws(WireError) -> Value {
        guard let value = Value(wireCode: try varint()) else { throw .invalid(name) }
        return value
    }

    /// Reads an optional enumeration value, where 0 means none.
    mutating func optionalCode<Value: WireCoded>(_ name: String) throws(WireError) -> Value? {
        let code = try varint()
        guard code != 0 else { return nil }
        guard let value = Value(wireCode: code) else { throw .invalid(name) }
        return value
    }

    /// Reads a number, and throws if it does not fit in `Value`.
    mutating func number<Value: FixedWidthInteger>(_ name: String) throws(WireError) -> Value {
        guard let value = Value(exactly: try varint()) else { throw .invalid(name) }
        return value
    }

    mutating func byteArray() throws(WireError) -> [UInt8] {
        [UInt8](try bytes())
    }
}

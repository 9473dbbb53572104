public import Numbering

/// The fields of a number's record from which its index rows are built.
///
/// Every node builds index rows for every chosen version, so these fields are decoded without the rest of the
/// record.
public struct NumberListing: Hashable, Sendable {
    public let number: TelephoneNumber
    public let state: NumberState
    public let ocn: OCN?
    public let type: LineType?
    public let cnam: String?
    public let location: String?
    public let tags: [String]
    public let reference: String?
    public let customer: CustomerID?
    @Boxed package var port: NumberPort?
    @Boxed package var certificate: NumberCertificate?
    /// Whether the record needs a full decode. A full decode is needed if the record has PINs, ports, contacts or
    /// locks, or has just lost its last lock.
    public let hasProtection: Bool
}

extension NumberListing {
    /// Extracts the indexed fields from a fully decoded record.
    package init(_ record: NumberRecord) {
        self.init(
            number: record.number,
            state: record.state,
            ocn: record.ocn,
            type: record.type,
            cnam: record.cnam,
            location: record.location,
            tags: record.tags,
            reference: record.reference,
            customer: record.customer,
            hasProtection: record.pin != nil || record.portProtection != .none || record.port != nil
                || !record.locks.isEmpty || record.contacts != .none
                || record.requests.entries.last?.operation == .unlockNumber
        )
        (_port, _certificate) = (record.$port, record.$certificate)
    }
}

extension RecordCodec {
    /// Decodes only the carrier of a number's record.
    package static func carrier(ofNumber bytes: [UInt8]) throws(WireError) -> OCN? {
        try decode(bytes, "number") { (reader) throws(WireError) -> OCN? in
            while let tag = try reader.tag() {
                if case .fixed32(8) = tag { return try reader.ocn("ocn") }
                try reader.skip(tag)
            }
            return nil
        }
    }

    /// Decodes only the record's indexed fields.
    public static func decodeListing(_ bytes: [UInt8]) throws(WireError) -> NumberListing {
        try decode(bytes, "number") { (reader) throws(WireError) in try reader.numberListing() }
    }
}

extension ProtobufReader {
    fileprivate mutating func numberListing() throws(WireError) -> NumberListing {
        var number: TelephoneNumber?
        // If the record has no state field, the number's state is `assigned`.
        var state = NumberState.assigned
        var ocn: OCN?
        var type: LineType?
        var cnam: String?
        var location: String?
        var tags: [String] = []
        var reference: String?
        var customer: CustomerID?
        @Boxed var port: NumberPort?
        @Boxed var certificate: NumberCertificate?
        var hasProtection = false
        var lastRequest: ProtobufReader?
        while let tag = try tag() {
            switch tag {
            case .bytes(2): lastRequest = try message()
            case .varint(4): number = try telephoneNumber("number")
            case .varint(6): state = try code("state")
            case .fixed32(8): ocn = try self.ocn("ocn")
            case .varint(13): type = try optionalCode("type")
            case .bytes(14): cnam = try string()
            case .bytes(16): location = try string()
            case .bytes(19): certificate = try message("certificate", NumberCertificate.table)
            case .bytes(29): tags.append(try string())
            case .bytes(63): reference = try string()
            case .bytes(66): customer = try customerID("customer")
            case .bytes(62):
                port = try self.port()
                hasProtection = true
            case .varint(17), .bytes(51), .bytes(60), .bytes(61):
                hasProtection = true
                try skip(tag)
            default: try skip(tag)
            }
        }
        guard let number else { throw .missing("number") }
        if !hasProtection, let operation = try lastRequest?.requestOperation() {
            hasProtection = operation == Numbering.Operation.unlockNumber.wireCode
        }
        var listing = NumberListing(
            number: number,
            state: state,
            ocn: ocn,
            type: type,
            cnam: cnam,
            location: location,
            tags: tags,
            reference: reference,
            customer: customer,
            hasProtection: hasProtection
        )
        (listing.$port, listing.$certificate) = ($port, $certificate)
        return listing
    }

    /// Reads a request's operation as a raw number, so that an unknown operation is not an error.
    mutating func requestOperation() throws(WireError) -> UInt64 {
        var operation: UInt64 = 0
        while let tag = try tag() {
            switch tag {
            case .varint(4): operation = try varint()
            default: try skip(tag)
            }
        }
        return operation
    }
}

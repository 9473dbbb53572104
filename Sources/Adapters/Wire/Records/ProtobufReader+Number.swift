import Numbering

extension ProtobufReader {
    mutating func numberRecord() throws(WireError) -> NumberRecord {
        var fields = NumberFields()
        while let tag = try tag() {
            if try fields.head.read(tag, &self) { continue }
            if try fields.readFrequent(tag, &self) { continue }
            if try fields.readRare(tag, &self) { continue }
            try skip(tag)
        }
        try fields.finish()
        return fields.record
    }

    mutating func numberStanding() throws(WireError) -> (state: NumberState, until: Timestamp?) {
        // If the record has no state field, the number's state is `assigned`.
        var state = NumberState.assigned
        var until: Timestamp?
        var hasOpenPort = false
        while let tag = try tag() {
            switch tag {
            case .varint(6): state = try code("state")
            case .varint(7): until = try time("state_until")
            // Fields are written in ascending order, and most ported numbers have no end time.
            case .bytes(62) where until != nil: hasOpenPort = try port().isOpen
            default: try skip(tag)
            }
        }
        // A pending port outlasts the period in which it was requested.
        return (state, hasOpenPort ? nil : until)
    }

    mutating func reachabilityEntry() throws(WireError) -> ReachabilityEntry {
        var reader = try message()
        var entry = ReachabilityEntry(service: "", uri: "", order: 0, preference: 0)
        while let tag = try reader.tag() {
            switch tag {
            case .bytes(1): entry.service = try reader.string()
            case .bytes(2): entry.uri = try reader.string()
            case .varint(3): entry.order = try reader.number("reachability.order")
            case .varint(4): entry.preference = try reader.number("reachability.preference")
            default: try reader.skip(tag)
            }
        }
        return entry
    }
}

/// A number's record while it is decoded, with the fields that are required or depend on others.
private struct NumberFields {
    var record: NumberRecord = .blank
    var head = RecordHead()
    var id: Identifier?
    var number: TelephoneNumber?
    var gusi: Identifier?
    var createdAt: Timestamp?
    /// The number's original OCN. The value is `.some(nil)` if the field is explicitly empty, and `nil` if the field is
    /// absent. An absent field means that the original OCN equals `ocn`.
    var originalOCN: OCN??
    var allocatedByPlace: UInt64 = 0
    var arrival: (lrn: TelephoneNumber?, carrier: OCN?) = (nil, nil)

    /// Reads one of the fields that nearly every record has.
    ///
    /// - Returns: Whether the tag belongs to one of the common fields.
    mutating func readFrequent(_ tag: ProtobufTag, _ reader: inout ProtobufReader) throws(WireError) -> Bool {
        switch tag {
        case .bytes(3): id = try reader.identifier("id")
        case .varint(4): number = try reader.telephoneNumber("number")
        case .bytes(5): gusi = try reader.identifier("gusi")
        case .varint(6): record.state = try reader.code("state")
        case .varint(7): record.stateUntil = try reader.time("state_until")
        case .fixed32(8): record.ocn = try reader.ocn("ocn")
        case .varint(9): createdAt = try reader.time("created_at")
        case .fixed32(10): originalOCN = .some(try reader.optionalOCN("original_ocn"))
        case .varint(11): allocatedByPlace = try reader.varint()
        case .bytes(12): record.allocatedBy = try reader.request("allocated_by").mark
        case .varint(13): record.type = try reader.optionalCode("type")
        case .bytes(14): record.cnam = try reader.string()
        case .bytes(15): record.locationZIP = try reader.string()
        default: return false
        }
        return true
    }

    /// Reads one of the less common fields.
    ///
    /// - Returns: Whether the tag belongs to one of the less common fields.
    mutating func readRare(_ tag: ProtobufTag, _ reader: inout ProtobufReader) throws(WireError) -> Bool {
        switch tag {
        case .bytes(16): record.location = try reader.string()
        case .varint(17): record.locks = NumberLocks(rawValue: try reader.number("locks"))
        case .fixed32(18): record.portedFrom = try reader.ocn("ported_from")
        case .bytes(19): record.certificate = try reader.message("certificate", NumberCertificate.table)
        case .bytes(20): record.otc = try reader.string()
        case .bytes(21): record.rao = try reader.string()
        case .bytes(22): record.bsp = try reader.string()
        case .varint(23): record.collect = try reader.optionalCode("collect")
        case .fixed32(24): record.altSPID = try reader.ocn("alt_spid")
        case .varint(25): record.serviceIndicator = try reader.optionalCode("service_indicator")
        case .bytes(26): record.reachability.append(try reader.reachabilityEntry())
        case .varint(27): record.businessClass = try reader.optionalCode("business_class")
        case .bytes(28): record.notes = try reader.string()
        case .bytes(29): record.tags.append(try reader.string())
        case .bytes(31): record.password = try reader.byteArray()
        case .bytes(48): record.accessCode = try reader.message("access_code", OneTimeCode.table)
        case .bytes(49): record.passwordAttempts = try reader.message("password_attempts", AttemptCounter.table)
        case .varint(50): record.sessionGeneration = try reader.number("session_generation")
        case .bytes(51): record.contacts = try reader.subscriberContacts()
        case .bytes(60): record.pin = try reader.message("pin", PortingPIN.table)
        case .bytes(61): record.portProtection = try reader.message("port_protection", PortProtection.table)
        case .bytes(62): record.port = try reader.port()
        case .bytes(63): record.reference = try reader.string()
        case .varint(64): record.routingNumber = try reader.telephoneNumber("routing_number")
        case .varint(67): arrival.lrn = try reader.telephoneNumber("arrival_routing_number")
        case .fixed32(68): arrival.carrier = try reader.ocn("arrival_carrier")
        case .bytes(69): record.tenure = try reader.tenure()
        case .bytes(70): record.custom.append(try reader.customValue())
        case .varint(65): record.gainingRoutingNumber = try reader.telephoneNumber("gaining_routing_number")
        case .bytes(66): record.customer = try reader.customerID("customer")
        default: return false
        }
        return true
    }

    mutating func finish() throws(WireError) {
        guard let id else { throw .missing("id") }
        guard let number else { throw .missing("number") }
        guard let gusi else { throw .missing("gusi") }
        (record.id, record.number, record.gusi) = (id, number, gusi)
        record.provenance = try head.resolvedProvenance()
        record.requests = try head.resolvedRequests()
        record.createdAt = createdAt ?? record.provenance.time
        record.originalOCN = originalOCN ?? record.ocn
        if allocatedByPlace != 0 { record.allocatedBy = try head.request(at: allocatedByPlace) }
        if arrival.carrier == record.ocn { record.arrivalLRN = arrival.lrn }
    }
}

extension NumberRecord {
    /// If the record has no state field, the number's state is `assigned`.
    fileprivate static let blank: NumberRecord = {
        guard let number = TelephoneNumber(value: 1) else { preconditionFailure("one digit is enough") }
        let id = Identifier(high: 0, low: 0)
        return Self(id: id, number: number, gusi: id, state: .assigned, ocn: nil, createdAt: .epoch, provenance: .blank)
    }()
}

extension ProtobufReader {
    fileprivate mutating func tenure() throws(WireError) -> TenureMark {
        var (reader, mark) = (try message(), TenureMark())
        while let tag = try reader.tag() {
            switch tag {
            case .varint(1): mark.version = try reader.varint()
            // When in doubt, less is shown and less is erased.
            case .varint(2): mark.change = TenureMark.Change(rawValue: try reader.number("tenure.change")) ?? .doubtful
            case .varint(3): mark.storesPort = try reader.varint() != 0
            case .varint(4): mark.ownValues = try reader.number("tenure.own_values")
            default: try reader.skip(tag)
            }
        }
        return mark
    }
}

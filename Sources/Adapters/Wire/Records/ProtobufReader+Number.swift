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
        return try fields.record()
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

/// The fields of a number's record that have been decoded so far.
private struct NumberFields {
    var head = RecordHead()
    var id: Identifier?
    var number: TelephoneNumber?
    var gusi: Identifier?
    var state = NumberState.assigned
    var stateUntil: Timestamp?
    var createdAt: Timestamp?
    var ocn: OCN?
    var portedFrom: OCN?
    /// The number's original OCN. The value is `.some(nil)` if the field is explicitly empty, and `nil` if the field is
    /// absent. An absent field means that the original OCN equals `ocn`.
    var originalOCN: OCN??
    var allocatedByPlace: UInt64 = 0
    var allocatedBy: RequestMark?
    var locks: NumberLocks = []
    var certificate: NumberCertificate?
    var cnam: String?
    var locationZIP: String?
    var location: String?
    var otc: String?
    var rao: String?
    var bsp: String?
    var collect: CollectCalls?
    var altSPID: OCN?
    var serviceIndicator: ServiceIndicator?
    var reachability: [ReachabilityEntry] = []
    var type: LineType?
    var businessClass: BusinessClass?
    var notes: String?
    var tags: [String] = []
    var reference: String?
    var routingNumber: TelephoneNumber?
    var gainingRoutingNumber: TelephoneNumber?
    var tenure: TenureMark?
    var custom: [CustomValue] = []
    var arrival: (lrn: TelephoneNumber?, carrier: OCN?) = (nil, nil)
    var customer: CustomerID?
    var pin: PortingPIN?
    var portProtection: PortProtection?
    var port: NumberPort?
    var password: [UInt8]?
    var accessCode: OneTimeCode?
    var passwordAttempts = AttemptCounter.none
    var sessionGeneration: UInt32 = 0
    var contacts: SubscriberContacts?

    /// Reads one of the fields that nearly every record has.
    ///
    /// - Returns: Whether the tag belongs to one of the common fields.
    mutating func readFrequent(_ tag: ProtobufTag, _ reader: inout ProtobufReader) throws(WireError) -> Bool {
        switch tag {
        case .bytes(3): id = try reader.identifier("id")
        case .varint(4): number = try reader.telephoneNumber("number")
        case .bytes(5): gusi = try reader.identifier("gusi")
        case .varint(6): state = try reader.code("state")
        case .varint(7): stateUntil = try reader.time("state_until")
        case .fixed32(8): ocn = try reader.ocn("ocn")
        case .varint(9): createdAt = try reader.time("created_at")
        case .fixed32(10): originalOCN = .some(try reader.optionalOCN("original_ocn"))
        case .varint(11): allocatedByPlace = try reader.varint()
        case .bytes(12): allocatedBy = try reader.request("allocated_by").mark
        case .varint(13): type = try reader.optionalCode("type")
        case .bytes(14): cnam = try reader.string()
        case .bytes(15): locationZIP = try reader.string()
        default: return false
        }
        return true
    }

    /// Reads one of the less common fields.
    ///
    /// - Returns: Whether the tag belongs to one of the less common fields.
    mutating func readRare(_ tag: ProtobufTag, _ reader: inout ProtobufReader) throws(WireError) -> Bool {
        switch tag {
        case .bytes(16): location = try reader.string()
        case .varint(17): locks = NumberLocks(rawValue: try reader.number("locks"))
        case .fixed32(18): portedFrom = try reader.ocn("ported_from")
        case .bytes(19): certificate = try reader.message("certificate", NumberCertificate.table)
        case .bytes(20): otc = try reader.string()
        case .bytes(21): rao = try reader.string()
        case .bytes(22): bsp = try reader.string()
        case .varint(23): collect = try reader.optionalCode("collect")
        case .fixed32(24): altSPID = try reader.ocn("alt_spid")
        case .varint(25): serviceIndicator = try reader.optionalCode("service_indicator")
        case .bytes(26): reachability.append(try reader.reachabilityEntry())
        case .varint(27): businessClass = try reader.optionalCode("business_class")
        case .bytes(28): notes = try reader.string()
        case .bytes(29): tags.append(try reader.string())
        case .bytes(31): password = try reader.byteArray()
        case .bytes(48): accessCode = try reader.message("access_code", OneTimeCode.table)
        case .bytes(49): passwordAttempts = try reader.message("password_attempts", AttemptCounter.table)
        case .varint(50): sessionGeneration = try reader.number("session_generation")
        case .bytes(51): contacts = try reader.subscriberContacts()
        case .bytes(60): pin = try reader.message("pin", PortingPIN.table)
        case .bytes(61): portProtection = try reader.message("port_protection", PortProtection.table)
        case .bytes(62): port = try reader.port()
        case .bytes(63): reference = try reader.string()
        case .varint(64): routingNumber = try reader.telephoneNumber("routing_number")
        case .varint(67): arrival.lrn = try reader.telephoneNumber("arrival_routing_number")
        case .fixed32(68): arrival.carrier = try reader.ocn("arrival_carrier")
        case .bytes(69): tenure = try reader.tenure()
        case .bytes(70): custom.append(try reader.customValue())
        case .varint(65): gainingRoutingNumber = try reader.telephoneNumber("gaining_routing_number")
        case .bytes(66): customer = try reader.customerID("customer")
        default: return false
        }
        return true
    }

    func record() throws(WireError) -> NumberRecord {
        guard let id else { throw .missing("id") }
        guard let number else { throw .missing("number") }
        guard let gusi else { throw .missing("gusi") }
        let provenance = try head.resolvedProvenance()
        var record = NumberRecord(
            id: id,
            number: number,
            gusi: gusi,
            state: state,
            stateUntil: stateUntil,
            ocn: ocn,
            createdAt: createdAt ?? provenance.time,
            provenance: provenance,
            requests: try head.resolvedRequests()
        )
        record.locks = locks
        record.portedFrom = portedFrom
        record.originalOCN = originalOCN ?? ocn
        record.allocatedBy = allocatedByPlace == 0 ? allocatedBy : try head.request(at: allocatedByPlace)
        record.cnam = cnam
        if let certificate { record.certificate = certificate }
        record.locationZIP = locationZIP
        record.location = location
        record.otc = otc
        record.rao = rao
        record.bsp = bsp
        record.collect = collect
        record.altSPID = altSPID
        record.serviceIndicator = serviceIndicator
        record.reachability = reachability
        record.type = type
        record.businessClass = businessClass
        record.notes = notes
        record.tags = tags
        record.reference = reference
        record.routingNumber = routingNumber
        record.gainingRoutingNumber = gainingRoutingNumber
        record.tenure = tenure
        record.custom = custom
        if arrival.carrier == record.ocn { record.arrivalLRN = arrival.lrn }
        record.customer = customer
        if let pin { record.pin = pin }
        record.password = password
        if let accessCode { record.accessCode = accessCode }
        record.passwordAttempts = passwordAttempts
        record.sessionGeneration = sessionGeneration
        if let contacts { record.contacts = contacts }
        if let portProtection { record.portProtection = portProtection }
        if let port { record.port = port }
        return record
    }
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

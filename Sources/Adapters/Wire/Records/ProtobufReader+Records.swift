import Numbering

extension ProtobufReader {
    mutating func blockRecord() throws(WireError) -> BlockRecord {
        var head = RecordHead()
        var code: UInt32 = 0
        var thousandsDigit: UInt8?
        var range: BlockPrefix?
        var availability = BlockAvailability.open
        var holder: OCN?
        var companyType: CompanyType?
        var routingNumber: TelephoneNumber?
        var rateCenter: RateCenter?
        var kept: [(BlockPrefix) -> KeptLRN] = []
        var succession: BlockSuccession?
        var deactivation: Deactivation?
        while let tag = try tag() {
            if try head.read(tag, &self) { continue }
            switch tag {
            case .varint(3): code = try number("code")
            case .varint(4): thousandsDigit = try number("thousands_digit")
            case .fixed32(5): holder = try ocn("holder")
            case .varint(6): companyType = try optionalCode("company_type")
            case .bytes(7): deactivation = try self.deactivation()
            case .varint(8): routingNumber = try telephoneNumber("routing_number")
            case .bytes(9): rateCenter = try self.rateCenter()
            case .bytes(10): range = BlockPrefix(try string())
            case .varint(11): availability = try self.code("availability")
            case .bytes(12): kept.append(try keptLRN())
            case .bytes(13): succession = try self.succession()
            default: try skip(tag)
            }
        }
        guard let prefix = range ?? BlockPrefix(code: code, thousandsDigit: thousandsDigit) else {
            throw .invalid("code")
        }
        var record = BlockRecord(
            prefix: prefix,
            holder: holder,
            companyType: companyType,
            routingNumber: routingNumber,
            rateCenter: rateCenter,
            deactivation: deactivation,
            provenance: try head.resolvedProvenance(),
            requests: try head.resolvedRequests()
        )
        record.availability = availability
        record.keptLRNs = kept.map { $0(prefix) }
        record.succession = succession
        return record
    }

    mutating func areaCodeRecord() throws(WireError) -> AreaCodeRecord {
        var head = RecordHead()
        var fields = AreaCodeFields()
        while let tag = try tag() {
            if try head.read(tag, &self) { continue }
            switch tag {
            case .varint(3): fields.countryCode = try number("country_code")
            case .bytes(4): fields.digits = try string()
            case .varint(5): fields.status = try code("status")
            case .varint(6): fields.kind = try code("kind")
            case .bytes(7): fields.place = try string()
            case .bytes(8): fields.country = try string()
            case .bytes(9): fields.position = try geographicPosition()
            case .bytes(10): fields.timeZone = try string()
            case .bytes(11): fields.overlay = try string()
            case .varint(12): fields.residentialAgingDays = try number("residential_aging_days")
            case .varint(13): fields.businessAgingDays = try number("business_aging_days")
            case .bytes(14): fields.deactivation = try deactivation()
            default: try skip(tag)
            }
        }
        return try fields.record(head)
    }

    mutating func ocnRecord() throws(WireError) -> OCNRecord {
        var head = RecordHead()
        var ocn: OCN?
        var company = ""
        var state: String?
        var companyType = CompanyType.unknown
        var isInactive = false
        var contacts: [OCNRecord.Contact] = []
        var portAttempts: PortAttempts?
        var standardRouting: TelephoneNumber?
        var areaRouting: [CarrierRouting.Area] = []
        var poolUse: PoolUse?
        var mergers: [Identifier] = []
        var listedAs: [String] = []
        var declinesSubscriberPorts = false
        var deactivation: Deactivation?
        while let tag = try tag() {
            if try head.read(tag, &self) { continue }
            switch tag {
            case .fixed32(3): ocn = try self.ocn("ocn")
            case .bytes(4): company = try string()
            case .bytes(5): state = try string()
            case .varint(6): companyType = try code("company_type")
            case .varint(7): isInactive = try flag()
            case .bytes(8): contacts.append(try message("contacts", OCNRecord.Contact.table))
            case .bytes(9): deactivation = try self.deactivation()
            case .bytes(60): portAttempts = try message("port_attempts", PortAttempts.table)
            case .varint(61): standardRouting = try telephoneNumber("routing_number")
            case .bytes(62): areaRouting.append(try self.areaRouting())
            case .bytes(90): poolUse = try message("pool_use", PoolUse.table)
            case .bytes(91): mergers.append(try identifier("mergers"))
            case .bytes(92): listedAs.append(try string())
            case .varint(93): declinesSubscriberPorts = try flag()
            default: try skip(tag)
            }
        }
        guard let ocn else { throw .missing("ocn") }
        var record = OCNRecord(
            ocn: ocn,
            company: company,
            state: state,
            companyType: companyType,
            isActive: !isInactive,
            contacts: contacts,
            routing: CarrierRouting(standard: standardRouting, areas: areaRouting),
            deactivation: deactivation,
            portAttempts: portAttempts,
            poolUse: poolUse,
            provenance: try head.resolvedProvenance(),
            requests: try head.resolvedRequests()
        )
        record.mergers = mergers
        record.listedAs = listedAs
        record.declinesSubscriberPorts = declinesSubscriberPorts
        return record
    }

    // MARK: - Parts

    /// The entry is complete only with its block, whose fields can come later.
    mutating func keptLRN() throws(WireError) -> (BlockPrefix) -> KeptLRN {
        var reader = try message()
        var (carrier, lrn, since): (OCN?, TelephoneNumber?, Timestamp) = (nil, nil, .epoch)
        while let tag = try reader.tag() {
            switch tag {
            case .fixed32(1): carrier = try reader.ocn("kept_lrns.carrier")
            case .varint(2): lrn = try reader.telephoneNumber("kept_lrns.routing_number")
            case .varint(3): since = Timestamp(millisecondsSinceEpoch: try reader.varint())
            default: try reader.skip(tag)
            }
        }
        guard let carrier, let lrn else { throw .missing("kept_lrns") }
        return { [since] in KeptLRN(block: $0, carrier: carrier, lrn: lrn, since: since) }
    }

    mutating func rateCenter() throws(WireError) -> RateCenter {
        let text = try string()
        // Accept only the canonical form of a rate center.
        guard let center = RateCenter(text), center.text == text else { throw .invalid("rate_center") }
        return center
    }

    private mutating func geographicPosition() throws(WireError) -> GeographicPosition {
        var reader = try message()
        var latitude: Int64 = 0
        var longitude: Int64 = 0
        while let tag = try reader.tag() {
            switch tag {
            case .varint(1): latitude = try reader.zigZag()
            case .varint(2): longitude = try reader.zigZag()
            default: try reader.skip(tag)
            }
        }
        guard let latitude = Int32(exactly: latitude), let longitude = Int32(exactly: longitude),
            let position = GeographicPosition(latitudeMicrodegrees: latitude, longitudeMicrodegrees: longitude)
        else { throw .invalid("position") }
        return position
    }

    mutating func deactivation() throws(WireError) -> Deactivation {
        var reader = try message()
        var began: UInt64 = 0
        var confirmed: [UInt16] = []
        var fenced: [UInt16] = []
        var epoch: UInt32 = 0
        while let tag = try reader.tag() {
            switch tag {
            case .varint(1): began = try reader.varint()
            // Node IDs are written as a packed array, but protobuf also allows the unpacked encoding.
            case .bytes(2): try reader.appendNodes(to: &confirmed)
            case .varint(2): confirmed.append(try reader.number("deactivation.confirmed"))
            case .bytes(3): try reader.appendNodes(to: &fenced)
            case .varint(3): fenced.append(try reader.number("deactivation.fenced"))
            case .varint(80): epoch = try reader.number("deactivation.epoch")
            default: try reader.skip(tag)
            }
        }
        return Deactivation(began: began, confirmed: confirmed, fenced: fenced, epoch: epoch)
    }

    private mutating func appendNodes(to nodes: inout [UInt16]) throws(WireError) {
        var reader = try message()
        while reader.position < reader.byteCount {
            nodes.append(try reader.number("deactivation"))
        }
    }

    private mutating func areaRouting() throws(WireError) -> CarrierRouting.Area {
        var reader = try message()
        var countryCode: UInt16 = 0
        var digits = ""
        var routingNumber: TelephoneNumber?
        while let tag = try reader.tag() {
            switch tag {
            case .varint(1): countryCode = try reader.number("area_routing.country_code")
            case .bytes(2): digits = try reader.string()
            case .varint(3): routingNumber = try reader.telephoneNumber("area_routing.routing_number")
            default: try reader.skip(tag)
            }
        }
        guard let areaCode = AreaCode(countryCode: countryCode, digits: digits) else {
            throw .invalid("area_routing.digits")
        }
        guard let routingNumber else { throw .missing("area_routing.routing_number") }
        return CarrierRouting.Area(areaCode, routingNumber)
    }
}

/// The fields of an area code's record that have been decoded so far.
private struct AreaCodeFields {
    var countryCode: UInt16 = 0
    var digits = ""
    var status = AreaCodeStatus.open
    var kind = AreaCodeKind.geographic
    var place: String?
    var country: String?
    var position: GeographicPosition?
    var timeZone: String?
    var overlay: String?
    var residentialAgingDays = 0
    var businessAgingDays = 0
    var deactivation: Deactivation?

    func record(_ head: RecordHead) throws(WireError) -> AreaCodeRecord {
        guard let areaCode = AreaCode(countryCode: countryCode, digits: digits) else { throw .invalid("digits") }
        guard
            let policy = AgingPolicy(residentialDays: residentialAgingDays, businessDays: businessAgingDays)
        else { throw .invalid("residential_aging_days") }
        return AreaCodeRecord(
            areaCode: areaCode,
            status: status,
            kind: kind,
            place: place,
            country: country,
            position: position,
            timeZone: timeZone,
            overlay: overlay,
            agingPolicy: policy,
            deactivation: deactivation,
            provenance: try head.resolvedProvenance(),
            requests: try head.resolvedRequests()
        )
    }
}

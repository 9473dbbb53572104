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
            case .bytes(8): contacts.append(try contact())
            case .bytes(9): deactivation = try self.deactivation()
            case .bytes(60): portAttempts = try self.portAttempts()
            case .varint(61): standardRouting = try telephoneNumber("routing_number")
            case .bytes(62): areaRouting.append(try self.areaRouting())
            case .bytes(90): poolUse = try self.poolUse()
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

    mutating func carrierCertificate() throws(WireError) -> CarrierCertificate {
        var head = RecordHead()
        var ocn: OCN?
        var certificate: NumberCertificate?
        var removedAt: Timestamp?
        while let tag = try tag() {
            if try head.read(tag, &self) { continue }
            switch tag {
            case .fixed32(3): ocn = try self.ocn("ocn")
            case .bytes(4): certificate = try self.certificate()
            case .varint(5): removedAt = try time("removed_at")
            default: try skip(tag)
            }
        }
        guard let ocn else { throw .missing("ocn") }
        guard let certificate else { throw .missing("certificate") }
        return CarrierCertificate(
            ocn: ocn,
            certificate: certificate,
            removedAt: removedAt,
            provenance: try head.resolvedProvenance(),
            requests: try head.resolvedRequests()
        )
    }

    mutating func apiKeyRecord() throws(WireError) -> APIKeyRecord {
        var head = RecordHead()
        var fields = APIKeyFields()
        while let tag = try tag() {
            if try head.read(tag, &self) { continue }
            switch tag {
            case .bytes(3): fields.id = try string()
            case .bytes(4): fields.name = try string()
            case .varint(5): fields.role = try code("role")
            case .fixed32(6): fields.ocn = try ocn("ocn")
            case .bytes(7): fields.salt = try byteArray()
            case .bytes(8): fields.secretHash = try byteArray()
            // Scopes are written as a packed array, but protobuf also allows the unpacked encoding.
            case .bytes(9): try appendScopes(to: &fields.scopes)
            case .varint(9): fields.scopes.append(try code("scopes"))
            case .varint(10): fields.createdAt = try time("created_at")
            case .varint(11): fields.expiresAt = try time("expires_at")
            case .varint(12): fields.revokedAt = try time("revoked_at")
            case .bytes(13): fields.owner = try mailAddress("owner")
            case .varint(14): fields.lastUsedAt = try time("last_used_at")
            case .bytes(15): fields.makers.append(try string())
            case .bytes(16): try appendScopes(to: &fields.withheldScopes)
            case .varint(16): fields.withheldScopes.append(try code("withheld_scopes"))
            case .bytes(17): fields.company = try string()
            case .bytes(18): fields.sponsor = try string()
            default: try skip(tag)
            }
        }
        return try fields.record(head)
    }

    // MARK: - Parts

    private mutating func poolUse() throws(WireError) -> PoolUse {
        var reader = try message()
        var use = PoolUse(month: 0)
        while let tag = try reader.tag() {
            switch tag {
            case .varint(1): use.month = try reader.number("pool_use.month")
            case .varint(2): use.leased = try reader.number("pool_use.leased")
            case .varint(3): use.last = try reader.number("pool_use.last")
            default: try reader.skip(tag)
            }
        }
        return use
    }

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

    mutating func contact() throws(WireError) -> OCNRecord.Contact {
        var reader = try message()
        var contact = OCNRecord.Contact(name: "")
        while let tag = try reader.tag() {
            switch tag {
            case .bytes(1): contact.name = try reader.string()
            case .bytes(2): contact.mail = try reader.string()
            case .varint(3): contact.telephone = try reader.telephoneNumber("contacts.telephone")
            default: try reader.skip(tag)
            }
        }
        return contact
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

    private mutating func appendScopes(to scopes: inout [Operation]) throws(WireError) {
        var reader = try message()
        while reader.position < reader.byteCount {
            scopes.append(try reader.code("scopes"))
        }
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

/// The fields of an API key's record that have been decoded so far.
private struct APIKeyFields {
    var id = ""
    var name = ""
    var role = Role.carrier
    var ocn: OCN?
    var salt: [UInt8] = []
    var secretHash: [UInt8] = []
    var scopes: [Operation] = []
    var createdAt = Timestamp.epoch
    var expiresAt: Timestamp?
    var revokedAt: Timestamp?
    var owner: MailAddress?
    var lastUsedAt: Timestamp?
    var makers: [String] = []
    var withheldScopes: [Operation] = []
    var company: String?
    var sponsor: String?

    func record(_ head: RecordHead) throws(WireError) -> APIKeyRecord {
        guard !id.isEmpty else { throw .missing("id") }
        var record = APIKeyRecord(
            id: id,
            name: name,
            role: role,
            ocn: ocn,
            salt: salt,
            secretHash: secretHash,
            scopes: scopes,
            createdAt: createdAt,
            expiresAt: expiresAt,
            revokedAt: revokedAt,
            owner: owner,
            lastUsedAt: lastUsedAt,
            provenance: try head.resolvedProvenance(),
            requests: try head.resolvedRequests()
        )
        record.makers = makers
        record.withheldScopes = withheldScopes
        record.company = company
        record.sponsor = sponsor
        return record
    }
}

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
            case .bytes(7): deactivation = try message("deactivation", Deactivation.table)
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

    mutating func geographicPosition() throws(WireError) -> GeographicPosition {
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
}

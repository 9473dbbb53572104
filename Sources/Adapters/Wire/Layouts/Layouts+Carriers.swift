import Numbering

extension OCNRecord: WireRecord {
    package static let layout = RecordLayout<Self>("ocn", stored: StoredCarrier.table)
}

private struct StoredCarrier: StoredForm {
    var record: OCNRecord
    var areas: [CarrierRouting.Area]
    var declinesPorts: Bool
    var acceptsPorts: Bool

    static let table = FieldTable<Self>(
        Self(OCNRecord(ocn: .blank, company: "", provenance: .blank)),
        [
            Field(3, "ocn", required: \.record.ocn, .ocn),
            Field(4, "company", \.record.company, .string),
            Field(5, "state", optional: \.record.state, .string),
            Field(6, "company_type", \.record.companyType, .code),
            Field(7, "is_inactive", \.record.isActive, ValueCodec.flag.map({ !$0 }, { !$0 })),
            Field(8, "contacts", repeated: \.record.contacts, .message(OCNRecord.Contact.table)),
            Field(9, "deactivation", optional: \.record.deactivation, .message(Deactivation.table)),
            Field(60, "port_attempts", optional: \.record.portAttempts, .message(PortAttempts.table)),
            Field(61, "routing_number", optional: \.record.routing.standard, .telephoneNumber),
            Field(62, "area_routing", repeated: \.areas, StoredAreaRouting.type),
            Field(90, "pool_use", optional: \.record.poolUse, .message(PoolUse.table)),
            Field(91, "mergers", repeated: \.record.mergers, .identifier),
            Field(92, "listed_as", repeated: \.record.listedAs, .string),
            Field(93, "declines_subscriber_ports", \.declinesPorts, .flag),
            Field(94, "accepts_subscriber_ports", \.acceptsPorts, .flag),
        ]
    )

    init(_ record: OCNRecord) {
        self.record = record
        areas = record.routing.areas
        (declinesPorts, acceptsPorts) = (record.acceptsSubscriberPorts == false, record.acceptsSubscriberPorts == true)
    }

    func assembled() -> OCNRecord {
        var carrier = record
        carrier.routing = CarrierRouting(standard: record.routing.standard, areas: areas)
        // 0.6.0 knows only how to decline, and keeps the other field.
        carrier.acceptsSubscriberPorts = declinesPorts ? false : acceptsPorts ? true : nil
        return carrier
    }
}

private struct StoredAreaRouting {
    var countryCode: UInt16 = 0
    var digits = ""
    var lrn: TelephoneNumber?

    static let type: ValueCodec<CarrierRouting.Area> = ValueCodec.message(table).map(\.area) {
        Self(countryCode: $0.areaCode.countryCode, digits: $0.areaCode.digits, lrn: $0.routingNumber)
    }

    private static let table = FieldTable<Self>(
        Self(),
        [
            Field(1, "country_code", \.countryCode, .number),
            Field(2, "digits", \.digits, .string),
            Field(3, "routing_number", optional: \.lrn, .telephoneNumber),
        ]
    )

    private var area: CarrierRouting.Area? {
        guard let areaCode = AreaCode(countryCode: countryCode, digits: digits), let lrn else { return nil }
        return CarrierRouting.Area(areaCode, lrn)
    }
}

extension OCNRecord.Contact {
    static let table = FieldTable<Self>(
        Self(name: ""),
        [
            Field(1, "name", \.name, .string),
            Field(2, "mail", \.mail, .string),
            Field(3, "telephone", optional: \.telephone, .telephoneNumber),
        ]
    )
}

extension PoolUse {
    static let table = FieldTable<Self>(
        Self(month: 0),
        [
            Field(1, "month", \.month, .number),
            Field(2, "leased", \.leased, .number),
            Field(3, "last", \.last, .number),
        ]
    )
}

extension PortAttempts {
    static let table = FieldTable<Self>(
        Self(since: .epoch),
        [
            Field(1, "failures", \.failures, .number),
            Field(2, "in_flight", \.inFlight, .number),
            Field(3, "since", \.since, .time),
            Field(4, "locked_until", optional: \.lockedUntil, .time),
        ]
    )
}

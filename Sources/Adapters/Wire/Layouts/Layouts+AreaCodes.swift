import Numbering

extension AreaCodeRecord: WireRecord {
    package static let layout = RecordLayout<Self>("area_code", stored: StoredAreaCode.table)
}

private struct StoredAreaCode {
    var record = AreaCodeRecord(areaCode: AreaCode(nanp: 0), status: .open, kind: .geographic, provenance: .blank)
    var countryCode: UInt16 = 0
    var digits = ""
    var residentialDays = 0
    var businessDays = 0

    static let table = FieldTable<Self>(
        Self(),
        [
            Field(3, "country_code", \.countryCode, .number),
            Field(4, "digits", \.digits, .string),
            Field(5, "status", \.record.status, .code),
            Field(6, "kind", \.record.kind, .code),
            Field(7, "place", optional: \.record.place, .string),
            Field(8, "country", optional: \.record.country, .string),
            Field(9, "position", optional: \.record.position, position),
            Field(10, "time_zone", optional: \.record.timeZone, .string),
            Field(11, "overlay", optional: \.record.overlay, .string),
            Field(12, "residential_aging_days", \.residentialDays, .number),
            Field(13, "business_aging_days", \.businessDays, .number),
            Field(14, "deactivation", optional: \.record.deactivation, .message(Deactivation.table)),
        ]
    )

    private static let position = ValueCodec<GeographicPosition>.message(
        { $0.write($1) },
        { try $0.geographicPosition() }
    )
}

extension StoredAreaCode: StoredForm {
    init(_ record: AreaCodeRecord) {
        self.init(
            record: record,
            countryCode: record.areaCode.countryCode,
            digits: record.areaCode.digits,
            residentialDays: record.agingPolicy.residentialDays,
            businessDays: record.agingPolicy.businessDays
        )
    }

    func assembled() throws(WireError) -> AreaCodeRecord {
        guard let areaCode = AreaCode(countryCode: countryCode, digits: digits) else { throw .invalid("digits") }
        guard let policy = AgingPolicy(residentialDays: residentialDays, businessDays: businessDays) else {
            throw .invalid("residential_aging_days")
        }
        var area = record
        area.areaCode = areaCode
        area.agingPolicy = policy
        return area
    }
}

extension Deactivation {
    static let table = FieldTable<Self>(
        Self(began: 0),
        [
            Field(1, "began", \.storedBegan, .number),
            Field(2, "confirmed", packed: \.confirmed),
            Field(3, "fenced", packed: \.fenced),
            Field(80, "epoch", \.epoch, .number),
        ]
    )

    private var storedBegan: UInt64 {
        get { began }
        set { self = Self(began: newValue, confirmed: confirmed, fenced: fenced, epoch: epoch) }
    }
}

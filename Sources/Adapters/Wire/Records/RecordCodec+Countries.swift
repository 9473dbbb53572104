import Numbering

extension CountryRecord: WireRecord {
    package static let layout = RecordLayout<Self>(name: "country", lastField: 3) { writer, record in
        writer.write(record.provenance, record.requests)
        writer.message(3) { $0.write(record.plan.document, key: "") }
    } read: {
        try $0.countryRecord()
    }
}

extension ProtobufWriter {
    fileprivate mutating func write(_ value: PlanValue, key: String) {
        string(1, key)
        switch value {
        case .text(let text): presentString(2, text)
        case .list(let items): for item in items { message(4) { $0.write(item, key: "") } }
        case .map(let members):
            flag(3, true)
            for member in members { message(4) { $0.write(member.value, key: member.key) } }
        }
    }
}

extension ProtobufReader {
    fileprivate mutating func countryRecord() throws(WireError) -> CountryRecord {
        var head = RecordHead()
        var plan: NumberingPlan?
        while let tag = try tag() {
            if try head.read(tag, &self) { continue }
            switch tag {
            case .bytes(3): plan = try? NumberingPlan(planMember(depth: 0).value)
            default: try skip(tag)
            }
        }
        guard let plan else { throw .invalid("plan") }
        return CountryRecord(
            plan: plan,
            provenance: try head.resolvedProvenance(),
            requests: try head.resolvedRequests()
        )
    }

    private mutating func planMember(depth: Int) throws(WireError) -> PlanValue.Member {
        guard depth <= PlanValue.maximumDepth else { throw .invalid("plan") }
        var reader = try message()
        var (key, text, isMap, items) = ("", String?.none, false, [PlanValue.Member]())
        while let tag = try reader.tag() {
            switch tag {
            case .bytes(1): key = try reader.string()
            case .bytes(2): text = try reader.string()
            case .varint(3): isMap = try reader.flag()
            case .bytes(4): items.append(try reader.planMember(depth: depth + 1))
            default: try reader.skip(tag)
            }
        }
        return PlanValue.Member(key, text.map(PlanValue.text) ?? (isMap ? .map(items) : .list(items.map(\.value))))
    }
}

extension BlockAvailability: WireCoded {
    var wireCode: UInt64 {
        switch self {
        case .open: 0
        case .closed: 1
        case .withheld: 2
        }
    }
}

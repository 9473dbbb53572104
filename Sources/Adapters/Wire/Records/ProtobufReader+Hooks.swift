import Numbering

extension ProtobufReader {
    mutating func hookRecord() throws(WireError) -> HookRecord {
        var head = RecordHead()
        var fields = HookFields()
        while let tag = try tag() {
            if try head.read(tag, &self) { continue }
            switch tag {
            case .bytes(3): fields.id = try string()
            case .fixed32(4): fields.ocn = try ocn("ocn")
            case .bytes(5): fields.url = try string()
            case .bytes(6): fields.subscriptions.append(try hookSubscription())
            case .varint(7): fields.state = try code("state")
            case .bytes(8): fields.secret = try byteArray()
            case .bytes(9): fields.formerSecret = try byteArray()
            case .varint(10): fields.formerUntil = try time("former_secret_until")
            case .varint(11): fields.createdAt = try time("created_at")
            case .bytes(12): fields.madeBy = try string()
            case .bytes(13): fields.company = try string()
            default: try skip(tag)
            }
        }
        return try fields.record(head)
    }

    private mutating func hookSubscription() throws(WireError) -> HookRecord.Subscription {
        var reader = try message()
        var subscription = HookRecord.Subscription(.allocate, since: .epoch)
        while let tag = try reader.tag() {
            switch tag {
            case .varint(1): subscription.kind = try reader.code("subscriptions.kind")
            case .varint(2): subscription.since = try reader.time("subscriptions.since")
            default: try reader.skip(tag)
            }
        }
        return subscription
    }
}

/// The fields of a webhook's record that have been decoded so far.
private struct HookFields {
    var id = ""
    var ocn: OCN?
    var url = ""
    var subscriptions: [HookRecord.Subscription] = []
    var state = HookState.active
    var secret: [UInt8] = []
    var formerSecret: [UInt8]?
    var formerUntil = Timestamp.epoch
    var createdAt = Timestamp.epoch
    var madeBy = ""
    var company: String?

    func record(_ head: RecordHead) throws(WireError) -> HookRecord {
        guard !id.isEmpty else { throw .missing("id") }
        var record = HookRecord(
            id: id,
            ocn: ocn,
            url: url,
            subscriptions: subscriptions,
            state: state,
            secret: secret,
            formerSecret: formerSecret.map { .init(sealed: $0, until: formerUntil) },
            createdAt: createdAt,
            madeBy: madeBy,
            provenance: try head.resolvedProvenance(),
            requests: try head.resolvedRequests()
        )
        record.company = company
        return record
    }
}

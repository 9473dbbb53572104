import Numbering

extension ProtobufWriter {
    static let lastHookField: UInt32 = 13

    mutating func write(_ record: HookRecord) {
        write(record.provenance, record.requests)
        string(3, record.id)
        ocn(4, record.ocn)
        string(5, record.url)
        for subscription in record.subscriptions {
            message(6) { writer in
                writer.code(1, subscription.kind)
                writer.varint(2, subscription.since.millisecondsSinceEpoch)
            }
        }
        code(7, record.state)
        bytes(8, record.secret)
        if let former = record.formerSecret {
            presentBytes(9, former.sealed)
            varint(10, former.until.millisecondsSinceEpoch)
        }
        varint(11, record.createdAt.millisecondsSinceEpoch)
        string(12, record.madeBy)
        if let company = record.company { string(13, company) }
    }
}

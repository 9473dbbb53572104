import Numbering

extension PortReversalRecord: WireRecord {
    package static let layout = RecordLayout<Self>(name: "port_reversal", lastField: 17) { writer, record in
        writer.write(record.provenance, record.requests)
        writer.presentBytes(3, high: record.id.high, low: record.id.low)
        writer.ocn(4, record.port.firstGaining)
        writer.ocn(5, record.port.losing)
        if let order = record.port.order { writer.presentBytes(6, high: order.high, low: order.low) }
        writer.varint(7, record.port.portedAt.millisecondsSinceEpoch)
        writer.flag(8, record.isWholeOrder)
        writer.string(9, record.cause.rawValue)
        writer.string(10, record.state.rawValue)
        writer.numbers(11, record.numbers)
        for (code, numbers) in record.skipped.sorted(by: { $0.key < $1.key }) {
            writer.message(12) {
                $0.string(1, code)
                $0.numbers(2, numbers)
            }
        }
        writer.code(13, record.requestedBy)
        writer.varint(14, record.requestedAt.millisecondsSinceEpoch)
        writer.varint(15, record.respondBy.millisecondsSinceEpoch)
        writer.code(16, record.answeredBy)
        if record.port.gaining != record.port.firstGaining { writer.ocn(17, record.port.gaining) }
    } read: {
        try $0.portReversalRecord()
    }
}

extension ProtobufReader {
    fileprivate mutating func portReversalRecord() throws(WireError) -> PortReversalRecord {
        var head = RecordHead()
        var id: Identifier?
        var order: Identifier?
        var gaining: OCN?
        var successor: OCN?
        var losing: OCN?
        var (portedAt, requestedAt, respondBy) = (Timestamp.epoch, Timestamp.epoch, Timestamp.epoch)
        var isWholeOrder = false
        var cause: PortReversalRecord.Cause?
        var state: PortReversalRecord.State?
        var returned: [TelephoneNumber] = []
        var skipped: [String: [TelephoneNumber]] = [:]
        var requestedBy: PortParty?
        var answeredBy: PortParty?
        while let tag = try tag() {
            if try head.read(tag, &self) { continue }
            switch tag {
            case .bytes(3): id = try identifier("id")
            case .fixed32(4): gaining = try ocn("gaining")
            case .fixed32(5): losing = try ocn("losing")
            case .bytes(6): order = try identifier("order")
            case .varint(7): portedAt = try time("ported_at")
            case .varint(8): isWholeOrder = try flag()
            case .bytes(9): cause = PortReversalRecord.Cause(rawValue: try string())
            case .bytes(10): state = PortReversalRecord.State(rawValue: try string())
            case .bytes(11): returned = try numbers("numbers")
            case .bytes(12): try readSkipped(into: &skipped)
            case .varint(13): requestedBy = try optionalCode("requested_by")
            case .varint(14): requestedAt = try time("requested_at")
            case .varint(15): respondBy = try time("respond_by")
            case .varint(16): answeredBy = try optionalCode("answered_by")
            case .fixed32(17): successor = try ocn("gaining_successor")
            default: try skip(tag)
            }
        }
        guard let id else { throw .missing("id") }
        guard let gaining else { throw .missing("gaining") }
        guard let losing else { throw .missing("losing") }
        guard let cause else { throw .invalid("cause") }
        guard let state else { throw .invalid("state") }
        guard let requestedBy else { throw .missing("requested_by") }
        var record = PortReversalRecord(
            id: id,
            port: CompletedPort(gaining: gaining, losing: losing, order: order, portedAt: portedAt),
            isWholeOrder: isWholeOrder,
            cause: cause,
            state: state,
            numbers: returned,
            requestedBy: requestedBy,
            requestedAt: requestedAt,
            respondBy: respondBy,
            provenance: try head.resolvedProvenance()
        )
        record.requests = try head.resolvedRequests()
        record.skipped = skipped
        record.answeredBy = answeredBy
        if let successor { record.port.gaining = successor }
        return record
    }

    private mutating func readSkipped(into skipped: inout [String: [TelephoneNumber]]) throws(WireError) {
        var reader = try message()
        var code = ""
        var numbers: [TelephoneNumber] = []
        while let tag = try reader.tag() {
            switch tag {
            case .bytes(1): code = try reader.string()
            case .bytes(2): numbers = try reader.numbers("skipped.numbers")
            default: try reader.skip(tag)
            }
        }
        skipped[code] = numbers
    }
}

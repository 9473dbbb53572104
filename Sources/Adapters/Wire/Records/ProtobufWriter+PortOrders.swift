import Numbering

extension PortRecord: WireRecord {
    package static let layout = RecordLayout<Self>(name: "port_order", lastField: 39, write: { $0.write($1) }) {
        try $0.portOrderRecord()
    }
}

extension ProtobufWriter {
    mutating func write(_ record: PortRecord) {
        write(record.provenance, record.requests)
        presentBytes(3, high: record.id.high, low: record.id.low)
        ocn(4, record.gaining)
        ocn(5, record.losing)
        code(6, record.state)
        numbers(7, record.asked)
        numbers(8, record.agreed)
        for removal in record.removals { message(9, removal, PortRemoval.table) }
        string(10, record.reference ?? "")
        if record.details != .none { message(11) { $0.write(record.details) } }
        string(12, record.remarks ?? "")
        string(13, record.answer ?? "")
        varint(14, record.placedAt.millisecondsSinceEpoch)
        varint(15, record.respondBy.millisecondsSinceEpoch)
        varint(16, record.dueAt.millisecondsSinceEpoch)
        code(17, record.silence)
        varint(18, record.changedAt.millisecondsSinceEpoch)
        code(19, record.changedBy)
        flag(20, record.hasLooseEnds)
        if let pin = record.pin { message(21, pin, VerifiedPIN.table) }
        if let original = record.corrects { presentBytes(22, high: original.high, low: original.low) }
        flag(23, record.isDismissed)
        varint(24, UInt64(record.reschedulings))
        if record.routing.common != .none { message(25) { $0.write(record.routing.common) } }
        for column in record.routing.columns { message(26) { $0.write(column) } }
        flag(27, record.hasIdleNumbers)
        time(28, record.proposedDueAt)
        if record.proposedDueAt != nil { varint(29, UInt64(record.reschedulings)) }
        time(31, record.stoppableUntil)
        if record.stoppableUntil != nil { time(32, record.dueAt) }
        time(33, record.unroutedFrom)
        time(34, record.verdictBy)
        if !record.hasChosenDate { time(35, record.dueAt) }
        code(36, record.conflictCause)
        time(37, record.conflictUntil)
        flag(38, record.wasDisputed)
        if let list = record.list { presentBytes(39, high: list.high, low: list.low) }
    }

    /// Writes ascending numbers as a packed array of differences, so that consecutive numbers take one byte each.
    mutating func numbers(_ field: UInt32, _ numbers: [TelephoneNumber]) {
        var packed: [UInt8] = []
        packed.reserveCapacity(2 * numbers.count + 8)
        var last: UInt64 = 0
        for number in numbers {
            var rest = number.value - last
            while rest >= 0x80 {
                packed.append(UInt8(truncatingIfNeeded: rest) | 0x80)
                rest >>= 7
            }
            packed.append(UInt8(rest))
            last = number.value
        }
        bytes(field, packed)
    }
}

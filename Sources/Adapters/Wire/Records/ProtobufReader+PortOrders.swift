import Numbering

extension ProtobufReader {
    mutating func portOrderRecord() throws(WireError) -> PortOrderRecord {
        var head = RecordHead()
        var fields = PortOrderFields()
        while let tag = try tag() {
            if try head.read(tag, &self) { continue }
            switch tag {
            case .bytes(3): fields.id = try identifier("id")
            case .fixed32(4): fields.gaining = try ocn("gaining")
            case .fixed32(5): fields.losing = try ocn("losing")
            case .varint(6): fields.state = try code("state")
            case .bytes(7): fields.asked = try numbers("asked")
            case .bytes(8): fields.agreed = try numbers("agreed")
            case .bytes(9): fields.removals.append(try message("removals", PortOrderRemoval.table))
            case .bytes(10): fields.reference = try string()
            case .bytes(11): fields.details = try portDetails()
            case .bytes(12): fields.remarks = try string()
            case .bytes(13): fields.answer = try string()
            case .varint(14): fields.placedAt = try time("placed_at")
            case .varint(15): fields.respondBy = try time("respond_by")
            case .varint(16): fields.dueAt = try time("due_at")
            case .varint(17): fields.silence = try code("silence")
            case .varint(18): fields.changedAt = try time("changed_at")
            case .varint(19): fields.changedBy = try optionalCode("changed_by")
            case .varint(20): fields.hasLooseEnds = try flag()
            case .bytes(21): fields.pin = try message("pin", PortOrderPIN.table)
            case .bytes(22): fields.corrects = try identifier("corrects")
            case .varint(23): fields.isDismissed = try flag()
            case .varint(24): fields.reschedulings = try number("reschedulings")
            case .bytes(25): fields.routing = try portRouting()
            case .bytes(26): fields.routingColumns.append(try portRoutingColumn())
            case .varint(27): fields.hasIdleNumbers = try flag()
            case .varint(28): fields.proposedDueAt = try time("proposed_due_at")
            case .varint(29): fields.proposedIn = try number("proposed_in")
            case .varint(31): fields.stoppableUntil = try time("stoppable_until")
            case .varint(32): fields.stoppableFor = try time("stoppable_for")
            case .varint(33): fields.unroutedFrom = try time("unrouted_from")
            case .varint(34): fields.verdictBy = try time("verdict_by")
            default: try skip(tag)
            }
        }
        return try fields.record(head)
    }

    /// Reads an ascending list of telephone numbers, which `ProtobufWriter` encodes as the differences between
    /// consecutive numbers.
    mutating func numbers(_ name: String) throws(WireError) -> [TelephoneNumber] {
        var reader = try message()
        var numbers: [TelephoneNumber] = []
        numbers.reserveCapacity(reader.byteCount)
        var last: UInt64 = 0
        while reader.position < reader.byteCount {
            let difference = try reader.varint()
            let (value, isTooLarge) = last.addingReportingOverflow(difference)
            guard difference > 0, !isTooLarge, let number = TelephoneNumber(value: value) else { throw .invalid(name) }
            numbers.append(number)
            last = value
        }
        return numbers
    }
}

/// The fields of a port order that have been decoded so far.
private struct PortOrderFields {
    var id: Identifier?
    var gaining: OCN?
    var losing: OCN?
    var state = PortOrderState.placing
    var asked: [TelephoneNumber] = []
    var agreed: [TelephoneNumber] = []
    var removals: [PortOrderRemoval] = []
    var reference: String?
    var details = PortDetails.none
    var remarks: String?
    var answer: String?
    var placedAt = Timestamp.epoch
    var respondBy = Timestamp.epoch
    var dueAt = Timestamp.epoch
    var silence = PortSilence.approves
    var changedAt = Timestamp.epoch
    var changedBy: PortParty?
    var reschedulings: UInt32 = 0
    var hasLooseEnds = false
    var hasIdleNumbers = false
    var proposedDueAt: Timestamp?
    var proposedIn: UInt32 = 0
    var verdictBy: Timestamp?
    var stoppableUntil: Timestamp?
    var stoppableFor: Timestamp?
    var unroutedFrom: Timestamp?
    var pin: PortOrderPIN?
    var corrects: Identifier?
    var isDismissed = false
    var routing = PortRouting.none
    var routingColumns: [PortOrderRouting.Column] = []

    func record(_ head: RecordHead) throws(WireError) -> PortOrderRecord {
        guard let id else { throw .missing("id") }
        guard let gaining else { throw .missing("gaining") }
        guard let losing else { throw .missing("losing") }
        var record = PortOrderRecord(
            id: id,
            gaining: gaining,
            losing: losing,
            state: state,
            numbers: asked,
            details: details,
            placedAt: placedAt,
            respondBy: respondBy,
            dueAt: dueAt,
            silence: silence,
            provenance: try head.resolvedProvenance()
        )
        record.requests = try head.resolvedRequests()
        record.agreed = agreed
        record.removals = removals
        record.reference = reference
        record.remarks = remarks
        record.answer = answer
        record.changedAt = changedAt
        record.changedBy = changedBy
        record.reschedulings = reschedulings
        record.hasLooseEnds = hasLooseEnds
        record.hasIdleNumbers = hasIdleNumbers
        record.verdictBy = verdictBy
        // An older node keeps a proposal's bytes when it changes the date or closes the order.
        if proposedIn == reschedulings, state == .requested || state == .approved {
            record.proposedDueAt = proposedDueAt
        }
        // Its notice of a new date has named no earlier time either.
        if stoppableFor == dueAt { record.stoppableUntil = stoppableUntil }
        record.unroutedFrom = unroutedFrom
        record.pin = pin
        record.corrects = corrects
        record.isDismissed = isDismissed
        record.routing = PortOrderRouting(common: routing, columns: routingColumns)
        return record
    }
}

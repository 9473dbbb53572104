import Numbering

extension ProtobufReader {
    mutating func portOrderRecord() throws(WireError) -> PortRecord {
        var head = RecordHead()
        var port = PortRecord(
            id: Identifier(high: 0, low: 0),
            gaining: .blank,
            losing: .blank,
            numbers: [],
            placedAt: .epoch,
            respondBy: .epoch,
            dueAt: .epoch,
            silence: .approves,
            provenance: .blank
        )
        var (id, gaining, losing): (Identifier?, OCN?, OCN?) = (nil, nil, nil)
        var (proposedIn, stoppableFor, defaultDueAt): (UInt32, Timestamp?, Timestamp?) = (0, nil, nil)
        var (routing, routingColumns): (PortRouting, [PortOrderRouting.Column]) = (.none, [])
        while let tag = try tag() {
            if try head.read(tag, &self) { continue }
            switch tag {
            case .bytes(3): id = try identifier("id")
            case .fixed32(4): gaining = try ocn("gaining")
            case .fixed32(5): losing = try ocn("losing")
            case .varint(6): port.state = try code("state")
            case .bytes(7): port.asked = try numbers("asked")
            case .bytes(8): port.agreed = try numbers("agreed")
            case .bytes(9): port.removals.append(try message("removals", PortRemoval.table))
            case .bytes(10): port.reference = try string()
            case .bytes(11): port.details = try portDetails()
            case .bytes(12): port.remarks = try string()
            case .bytes(13): port.answer = try string()
            case .varint(14): port.placedAt = try time("placed_at")
            case .varint(15): port.respondBy = try time("respond_by")
            case .varint(16): port.dueAt = try time("due_at")
            case .varint(17): port.silence = try code("silence")
            case .varint(18): port.changedAt = try time("changed_at")
            case .varint(19): port.changedBy = try optionalCode("changed_by")
            case .varint(20): port.hasLooseEnds = try flag()
            case .bytes(21): port.pin = try message("pin", VerifiedPIN.table)
            case .bytes(22): port.corrects = try identifier("corrects")
            case .varint(23): port.isDismissed = try flag()
            case .varint(24): port.reschedulings = try number("reschedulings")
            case .bytes(25): routing = try portRouting()
            case .bytes(26): routingColumns.append(try portRoutingColumn())
            case .varint(27): port.hasIdleNumbers = try flag()
            case .varint(28): port.proposedDueAt = try time("proposed_due_at")
            case .varint(29): proposedIn = try number("proposed_in")
            case .varint(31): port.stoppableUntil = try time("stoppable_until")
            case .varint(32): stoppableFor = try time("stoppable_for")
            case .varint(33): port.unroutedFrom = try time("unrouted_from")
            case .varint(34): port.verdictBy = try time("verdict_by")
            case .varint(35): defaultDueAt = try time("default_due_at")
            case .varint(36): port.conflictCause = try optionalCode("conflict_cause")
            case .varint(37): port.conflictUntil = try time("conflict_until")
            case .varint(38): port.wasDisputed = try flag()
            case .bytes(39): port.list = try identifier("list")
            default: try skip(tag)
            }
        }
        guard let id else { throw .missing("id") }
        guard let gaining else { throw .missing("gaining") }
        guard let losing else { throw .missing("losing") }
        (port.id, port.gaining, port.losing) = (id, gaining, losing)
        (port.provenance, port.requests) = (try head.resolvedProvenance(), try head.resolvedRequests())
        port.routing = PortOrderRouting(common: routing, columns: routingColumns)
        // An older node keeps these fields' bytes when it changes the date or closes the order.
        if proposedIn != port.reschedulings || port.state != .requested && port.state != .approved {
            port.proposedDueAt = nil
        }
        if stoppableFor != port.dueAt { port.stoppableUntil = nil }
        port.hasChosenDate = defaultDueAt != port.dueAt
        return port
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

import Numbering

extension ProtobufReader {
    mutating func port() throws(WireError) -> NumberPort {
        var reader = try message()
        var fields = PortFields()
        while let tag = try reader.tag() {
            switch tag {
            case .varint(1): fields.state = try reader.code("port.state")
            case .fixed32(2): fields.gaining = try reader.ocn("port.gaining")
            case .fixed32(3): fields.losing = try reader.ocn("port.losing")
            case .varint(4): fields.hasPIN = try reader.flag()
            case .varint(5): fields.requestedAt = try reader.time("port.requested_at")
            case .varint(6): fields.respondBy = try reader.time("port.respond_by")
            case .varint(7): fields.dueAt = try reader.time("port.due_at")
            case .varint(8): fields.conflictUntil = try reader.time("port.conflict_until")
            case .varint(9): fields.silence = try reader.code("port.silence")
            case .varint(10): fields.approvedAt = try reader.time("port.approved_at")
            case .varint(11): fields.cause = try reader.optionalCode("port.cause")
            case .varint(12): fields.wasDisputed = try reader.flag()
            case .varint(13): fields.changedAt = try reader.time("port.changed_at")
            case .varint(14): fields.changedBy = try reader.optionalCode("port.changed_by")
            case .varint(15):
                let state: PortState = try reader.code("port.cancelled_in")
                fields.cancelledIn = state == .idle ? nil : state
            case .bytes(80): fields.order = try reader.identifier("port.order")
            case .bytes(81): fields.details = try reader.portDetails()
            case .varint(82): fields.formerCause = try reader.optionalCode("port.former_cause")
            case .varint(83): fields.isDismissed = try reader.flag()
            case .varint(85): fields.isSimple = try !reader.flag()
            case .varint(84): fields.orderReschedulings = try reader.number("port.order_reschedulings")
            case .bytes(86): fields.routing = try reader.portRouting()
            case .varint(87): fields.didSetCallerName = try reader.flag()
            case .varint(88): fields.proposedDueAt = try reader.time("port.proposed_due_at")
            case .varint(89): fields.stoppableUntil = try reader.time("port.stoppable_until")
            case .varint(90): fields.unroutedFrom = try reader.time("port.unrouted_from")
            case .varint(91): fields.verdictBy = try reader.time("port.verdict_by")
            default: try reader.skip(tag)
            }
        }
        return try fields.port()
    }

    mutating func portDetails() throws(WireError) -> PortDetails {
        var reader = try message()
        var texts = [String?](repeating: nil, count: 6)
        var (conversation, corrections): ([PortRemark], UInt32) = ([], 0)
        while let tag = try reader.tag() {
            switch tag {
            case .bytes(1): texts[0] = try reader.string()
            case .bytes(2): texts[1] = try reader.string()
            case .bytes(3): texts[2] = try reader.string()
            case .bytes(4): texts[3] = try reader.string()
            case .bytes(5): texts[4] = try reader.string()
            case .bytes(6): texts[5] = try reader.string()
            case .bytes(7): conversation.append(try reader.portRemark())
            case .varint(8): corrections = try reader.number("port_details.corrections")
            default: try reader.skip(tag)
            }
        }
        do throws(FieldError) {
            var details = try PortDetails(stored: texts)
            (details.conversation, details.corrections) = (conversation, corrections)
            return details
        } catch {
            throw .invalid("port_details." + error.field)
        }
    }

    private mutating func portRemark() throws(WireError) -> PortRemark {
        var reader = try message()
        var (party, time, text): (PortParty?, Timestamp, String) = (nil, .epoch, "")
        while let tag = try reader.tag() {
            switch tag {
            case .varint(1): party = try reader.optionalCode("remark.party")
            case .varint(2): time = try reader.time("remark.time")
            case .bytes(3): text = try reader.string()
            default: try reader.skip(tag)
            }
        }
        guard let party else { throw .missing("remark.party") }
        return PortRemark(party: party, time: time, text: text)
    }
}

/// The fields of a port that have been decoded so far.
private struct PortFields {
    var state = PortState.idle
    var gaining: OCN?
    var losing: OCN?
    var hasPIN = false
    var requestedAt = Timestamp.epoch
    var respondBy: Timestamp?
    var dueAt = Timestamp.epoch
    var conflictUntil: Timestamp?
    var silence = PortSilence.approves
    var approvedAt: Timestamp?
    var cause: PortCause?
    var wasDisputed = false
    var changedAt = Timestamp.epoch
    var changedBy: PortParty?
    var cancelledIn: PortState?
    var order: Identifier?
    var orderReschedulings: UInt32 = 0
    var proposedDueAt: Timestamp?
    var stoppableUntil: Timestamp?
    var unroutedFrom: Timestamp?
    var verdictBy: Timestamp?
    var details = PortDetails.none
    var formerCause: PortCause?
    var isDismissed = false
    var isSimple = true
    var routing = PortRouting.none
    var didSetCallerName = false

    func port() throws(WireError) -> NumberPort {
        guard let gaining else { throw .missing("port.gaining") }
        guard state != .idle else { throw .missing("port.state") }
        var port = NumberPort(
            state: state,
            gaining: gaining,
            losing: losing,
            hasPIN: hasPIN,
            requestedAt: requestedAt,
            respondBy: respondBy,
            dueAt: dueAt,
            conflictUntil: conflictUntil,
            silence: silence,
            approvedAt: approvedAt,
            cause: cause,
            wasDisputed: wasDisputed,
            changedAt: changedAt,
            changedBy: changedBy,
            cancelledIn: cancelledIn,
            order: order,
            orderReschedulings: orderReschedulings,
            details: details,
            formerCause: formerCause
        )
        port.isDismissed = isDismissed
        port.isSimple = isSimple
        port.routing = routing
        port.didSetCallerName = didSetCallerName
        port.proposedDueAt = proposedDueAt
        port.stoppableUntil = stoppableUntil
        port.unroutedFrom = unroutedFrom
        port.verdictBy = verdictBy
        return port
    }
}

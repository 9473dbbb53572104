import Numbering

extension ProtobufReader {
    mutating func port() throws(WireError) -> NumberPort {
        var reader = try message()
        var (gaining, port): (OCN?, NumberPort) = (
            nil,
            NumberPort(
                state: .idle,
                gaining: .blank,
                losing: nil,
                hasPIN: false,
                requestedAt: .epoch,
                dueAt: .epoch,
                changedAt: .epoch,
                changedBy: nil
            )
        )
        while let tag = try reader.tag() {
            switch tag {
            case .varint(1): port.state = try reader.code("port.state")
            case .fixed32(2): gaining = try reader.ocn("port.gaining")
            case .fixed32(3): port.losing = try reader.ocn("port.losing")
            case .varint(4): port.hasPIN = try reader.flag()
            case .varint(5): port.requestedAt = try reader.time("port.requested_at")
            case .varint(6): port.respondBy = try reader.time("port.respond_by")
            case .varint(7): port.dueAt = try reader.time("port.due_at")
            case .varint(8): port.conflictUntil = try reader.time("port.conflict_until")
            case .varint(9): port.silence = try reader.code("port.silence")
            case .varint(10): port.approvedAt = try reader.time("port.approved_at")
            case .varint(11): port.cause = try reader.optionalCode("port.cause")
            case .varint(12): port.wasDisputed = try reader.flag()
            case .varint(13): port.changedAt = try reader.time("port.changed_at")
            case .varint(14): port.changedBy = try reader.optionalCode("port.changed_by")
            case .varint(15):
                let state: PortState = try reader.code("port.cancelled_in")
                port.cancelledIn = state == .idle ? nil : state
            case .bytes(80): port.order = try reader.identifier("port.order")
            case .bytes(81): port.details = try reader.portDetails()
            case .varint(82): port.formerCause = try reader.optionalCode("port.former_cause")
            case .varint(83): port.isDismissed = try reader.flag()
            case .varint(85): port.isSimple = try !reader.flag()
            case .varint(84): port.orderReschedulings = try reader.number("port.order_reschedulings")
            case .bytes(86): port.routing = try reader.portRouting()
            case .varint(87): port.didSetCallerName = try reader.flag()
            case .varint(88): port.proposedDueAt = try reader.time("port.proposed_due_at")
            case .varint(89): port.stoppableUntil = try reader.time("port.stoppable_until")
            case .varint(90): port.unroutedFrom = try reader.time("port.unrouted_from")
            case .varint(91): port.verdictBy = try reader.time("port.verdict_by")
            case .varint(92): port.hasChosenDate = try reader.flag()
            case .varint(93): port.coolsUntil = try reader.time("port.cools_until")
            case .varint(94): port.resubmittedAt = try reader.time("port.resubmitted_at")
            case .bytes(95): port.list = try reader.identifier("port.list")
            default: try reader.skip(tag)
            }
        }
        guard let gaining else { throw .missing("port.gaining") }
        guard port.state != .idle else { throw .missing("port.state") }
        port.gaining = gaining
        return port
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

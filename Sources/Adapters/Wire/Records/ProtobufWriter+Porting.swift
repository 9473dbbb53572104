import Numbering

extension ProtobufWriter {
    mutating func write(_ port: NumberPort) {
        code(1, port.state)
        ocn(2, port.gaining)
        ocn(3, port.losing)
        flag(4, port.hasPIN)
        varint(5, port.requestedAt.millisecondsSinceEpoch)
        time(6, port.respondBy)
        varint(7, port.dueAt.millisecondsSinceEpoch)
        time(8, port.conflictUntil)
        code(9, port.silence)
        time(10, port.approvedAt)
        code(11, port.cause)
        flag(12, port.wasDisputed)
        varint(13, port.changedAt.millisecondsSinceEpoch)
        code(14, port.changedBy)
        code(15, port.cancelledIn)
        if let order = port.order { presentBytes(80, high: order.high, low: order.low) }
        if port.details != .none { message(81) { $0.write(port.details) } }
        code(82, port.formerCause)
        flag(83, port.isDismissed)
        varint(84, UInt64(port.orderReschedulings))
        flag(85, !port.isSimple)
        if port.routing != .none { message(86) { $0.write(port.routing) } }
        flag(87, port.didSetCallerName)
        time(88, port.proposedDueAt)
        time(89, port.stoppableUntil)
        time(90, port.unroutedFrom)
        time(91, port.verdictBy)
        flag(92, port.hasChosenDate)
        time(93, port.coolsUntil)
        time(94, port.resubmittedAt)
        if let list = port.list { presentBytes(95, high: list.high, low: list.low) }
    }

    mutating func write(_ details: PortDetails) {
        string(1, details.name ?? "")
        string(2, details.accountNumber ?? "")
        string(3, details.postalCode ?? "")
        string(4, details.authorizedOn ?? "")
        string(5, details.documentsURL ?? "")
        string(6, details.answer ?? "")
        for remark in details.conversation {
            message(7) {
                $0.code(1, remark.party)
                $0.varint(2, remark.time.millisecondsSinceEpoch)
                $0.string(3, remark.text)
            }
        }
        varint(8, UInt64(details.corrections))
    }
}

import Numbering
import Wire

/// A notice for one recipient.
public struct AddressedNotice: Hashable, Sendable {
    public let event: NotificationEvent
    /// An ID for the event that caused the notice. The ID is the same on every node, so a recipient gets only one
    /// message even if several nodes or versions report the event.
    public let cause: String
    public let address: ContactAddress
    /// The time before which the notice must not be sent, if there is one.
    package var notBefore: Timestamp?
    /// The only nodes that send the notice, if its address is sealed.
    package var senders: [UInt16]?
}

/// The notices that one version of a number or a port order causes.
public struct NoticeBatch: Sendable {
    /// The version's index row, which the caller includes in `seen` on the next call.
    public let row: [UInt8]
    public let provenance: Provenance
    public let notices: [AddressedNotice]
}

extension Messages {
    /// Returns the notices caused by record versions written since the given time, skipping the rows in `seen`. Notices
    /// for numbers come first, followed by those for port orders and reversals, each in time order, and for mergers.
    ///
    /// If `isPatient` is true, versions that this node lacks are fetched from peers.
    public func notices(since time: Timestamp, seen: Set<[UInt8]>, isPatient: Bool = true) async -> [NoticeBatch] {
        noticeSources.forget(at: records.now)
        var batches: [NoticeBatch] = []
        for cause in await noticeCauses(since: time, seen: seen, isPatient: isPatient) {
            batches.append(NoticeBatch(row: cause.row, provenance: cause.record.provenance, notices: notices(cause)))
        }
        for cause in await portOrderCauses(since: time, seen: seen, isPatient: isPatient) {
            let notices = await notices(cause)
            batches.append(NoticeBatch(row: cause.row, provenance: cause.order.provenance, notices: notices))
        }
        batches += await reversalNotices(since: time, seen: seen, isPatient: isPatient)
        return await batches + mergerNotices(since: time, seen: seen, isPatient: isPatient)
    }

    /// Returns the addresses that receive a carrier's notices.
    public func addresses(of ocn: OCN?) -> [ContactAddress] {
        ocn.map { Recipients(records).desk(of: $0).map { .mail($0.mail) } } ?? []
    }

    func company(_ ocn: OCN) -> String { records.tables.company(of: ocn) ?? "OCN \(ocn)" }

    /// Addresses a notice about a port. A call waits for the morning, unless a port that is `due` can't.
    func portNotice(
        _ event: NotificationEvent,
        cause: String,
        to addressee: Addressee,
        at time: Timestamp,
        due: Timestamp? = nil
    ) -> AddressedNotice {
        var notice = AddressedNotice(event: event, cause: cause, address: addressee.address, senders: addressee.senders)
        if case .voice(let line) = notice.address {
            notice.notBefore = TimeZones.zone(of: line, in: records).morning(forCallAt: time, due: due)
        }
        return notice
    }

    // MARK: - Numbers

    private func notices(_ cause: NoticeCause) -> [AddressedNotice] {
        cause.record.notices(after: cause.former, company: company).flatMap { notice in
            notice.audience.flatMap { addressees(of: $0, notice, cause) }.oncePerAddress { $0 }
                .map { addressee in
                    let (event, time) = (notice.event, cause.record.provenance.time)
                    return switch event {
                    case .portRequested, .portPending:
                        portNotice(event, cause: notice.cause, to: addressee, at: time, due: cause.record.port?.dueAt)
                    case .portCompleted, .portRejected, .portStopped:
                        portNotice(event, cause: notice.cause, to: addressee, at: time)
                    default:
                        AddressedNotice(
                            event: event,
                            cause: notice.cause,
                            address: addressee.address,
                            senders: addressee.senders
                        )
                    }
                }
        }
    }

    private func addressees(
        of audience: NumberNotice.Audience,
        _ notice: NumberNotice,
        _ cause: NoticeCause
    ) -> [Addressee] {
        // A port or a release removes the owner from the record, so find the owner to notify in the previous version.
        let owned = notice.concernsFormerOwner ? cause.former ?? cause.record : cause.record
        var found: [ContactAddress]
        switch audience {
        case .subscriber:
            if case .released = notice.event, !owned.hasSubscriber { return [] }
            found = [owned.lineAddress] + owned.contacts.addresses
            if case .contactChanged = notice.event, let former = owned.contacts.former { found.append(former) }
        case .customer: return owned.customer.map(Recipients(records).addressees) ?? []
        case .carrier: found = addresses(of: cause.record.ocn)
        case .losingCarrier: found = addresses(of: notice.losing)
        case .gainingCarrier: found = addresses(of: notice.gaining)
        }
        return found.map { Addressee(address: $0) }
    }

    // MARK: - Port orders

    private func notices(_ cause: PortOrderCause) async -> [AddressedNotice] {
        let order = cause.order
        let due = TimeZones.zone(of: order, in: records).words(order.dueAt)
        var addressed: [AddressedNotice] = []
        for notice in order.notices(after: cause.former) {
            let all = OrderedNumbers(
                first: notice.numbers[0],
                count: notice.numbers.count,
                order: order.id,
                reference: order.reference?.unlessSealed
            )
            let desks = notice.carriers.flatMap { addresses(of: $0) }.map { OrderListener(address: $0, numbers: all) }
            let owners = await listeners(to: notice.numbers, of: order, includingLines: notice.isForLines)
            let announced = notice.kind == .requested || notice.kind == .moved ? order.dueAt : nil
            for listener in (desks + owners).oncePerAddress(\.addressee) {
                let event = order.event(notice.kind, listener.numbers, due: due, company: company)
                addressed.append(
                    portNotice(event, cause: notice.cause, to: listener.addressee, at: order.updatedAt, due: announced)
                )
            }
        }
        return addressed
    }
}

import Numbering
import Wire

/// A notice for one recipient.
public struct AddressedNotice: Hashable, Sendable {
    package let event: NotificationEvent
    /// An ID for the event that caused the notice. The ID is the same on every node, so a recipient gets only one
    /// message even if several nodes or versions report the event.
    public let cause: String
    package let address: ContactAddress
    /// The time before which the notice must not be sent, if there is one.
    package var notBefore: Timestamp?
    /// The only nodes that send the notice, if its address is sealed.
    package var senders: [UInt16]?
    package var advice: PortAdvice?
    /// The carrier whose desk or customer reads the notice.
    package var carrier: OCN?
}

extension AddressedNotice {
    /// `holder` is the carrier of the numbers that the notice is about.
    init(_ event: NotificationEvent, cause: String, to addressee: Addressee, of holder: OCN?) {
        self.init(event: event, cause: cause, address: addressee.address, senders: addressee.senders)
        carrier = if case .desk(let ocn) = addressee.reader { ocn } else { holder }
    }
}

/// The notices that one version of a number or a port order causes.
public struct NoticeBatch: Sendable {
    /// The version's index row, which the caller includes in `seen` on the next call.
    public let row: [UInt8]
    package let provenance: Provenance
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
            let notices = notices(cause) + amendmentNotices(cause)
            batches.append(NoticeBatch(row: cause.row, provenance: cause.record.provenance, notices: notices))
        }
        for cause in await portOrderCauses(since: time, seen: seen, isPatient: isPatient) {
            let notices = await notices(cause)
            batches.append(NoticeBatch(row: cause.row, provenance: cause.order.provenance, notices: notices))
        }
        batches += await reversalNotices(since: time, seen: seen, isPatient: isPatient)
        return await batches + mergerNotices(since: time, seen: seen, isPatient: isPatient)
    }

    /// Addresses an event to the people who receive a carrier's notices.
    package func notices(of event: NotificationEvent, cause: String, to ocn: OCN) -> [AddressedNotice] {
        desk(of: ocn).map { AddressedNotice(event, cause: cause, to: $0, of: ocn) }
    }

    func desk(of ocn: OCN?) -> [Addressee] {
        guard let ocn else { return [] }
        return Recipients(records).desk(of: ocn).map { Addressee(address: .mail($0.mail), reader: .desk(ocn)) }
    }

    func company(_ ocn: OCN) -> String { records.tables.company(of: ocn) ?? "OCN \(ocn)" }

    /// Addresses a notice about a port. A call waits for the morning, unless a port that is `due` can't.
    func portNotice(
        _ event: NotificationEvent,
        cause: String,
        to addressee: Addressee,
        of holder: OCN?,
        advice: PortAdvice?,
        at time: Timestamp,
        due: Timestamp? = nil
    ) -> AddressedNotice {
        var notice = AddressedNotice(event, cause: cause, to: addressee, of: holder)
        notice.advice = advice
        if case .voice(let line) = notice.address {
            notice.notBefore = TimeZones.zone(of: line, in: records).morning(forCallAt: time, due: due)
        }
        return notice
    }

    // MARK: - Numbers

    private func notices(_ cause: NoticeCause) -> [AddressedNotice] {
        cause.record.notices(after: cause.former, company: company).flatMap { notice -> [AddressedNotice] in
            let (event, adviser) = (notice.event, PortAdviser(notice, of: cause.record, self))
            let announced: Timestamp? =
                switch event {
                case .portRequested, .portPending: cause.record.port.map { $0.portNowFrom ?? $0.dueAt }
                default: nil
                }
            let readers = notice.audience.flatMap { addressees(of: $0, notice, cause, isAboutPort: adviser != nil) }
            return readers.oncePerAddress { $0 }.map { addressee -> AddressedNotice in
                let holder: OCN? = cause.former?.ocn ?? cause.record.ocn
                guard let adviser else {
                    var plain = AddressedNotice(event, cause: notice.cause, to: addressee, of: holder)
                    if case .desk(let ocn) = addressee.reader {
                        plain.advice = PortAdvice(
                            .askCustomer,
                            link: link(to: "/numbers/\(cause.record.number)", for: ocn)
                        )
                    }
                    return plain
                }
                let (advice, time) = (adviser.advice(to: addressee.reader), cause.record.provenance.time)
                return portNotice(
                    event,
                    cause: notice.cause,
                    to: addressee,
                    of: holder,
                    advice: advice,
                    at: time,
                    due: announced
                )
            }
        }
    }

    private func amendmentNotices(_ cause: NoticeCause) -> [AddressedNotice] {
        let record = cause.record
        guard let notice = record.amendmentNotice(after: cause.former), let port = record.port else { return [] }
        let zone = records.calendar(of: record.number).zone
        let event = notice.kind.event(
            OrderedNumbers(first: record.number, count: 1, order: record.id),
            gaining: company(port.gaining),
            losing: port.losing.map(company) ?? "Its carrier",
            due: zone.words(deadline: notice.kind == .dateProposed ? port.proposedDueAt ?? port.dueAt : port.dueAt)
        )
        var readers = notice.carriers.flatMap(desk)
        if notice.isForOwners {
            readers.append(record.subscriber(at: record.portAddress))
            readers += Recipients(records).addressees(at: record.contacts.addresses, of: record)
            readers += record.customer.map(Recipients(records).addressees) ?? []
        }
        let adviser = PortAdviser(event, of: record, losing: port.losing, self)
        return readers.oncePerAddress { $0 }.map {
            let (advice, due) = (adviser?.advice(to: $0.reader), port.portNowFrom ?? port.dueAt)
            return portNotice(
                event,
                cause: notice.cause,
                to: $0,
                of: port.losing,
                advice: advice,
                at: record.updatedAt,
                due: due
            )
        }
    }

    private func addressees(
        of audience: NumberNotice.Audience,
        _ notice: NumberNotice,
        _ cause: NoticeCause,
        isAboutPort: Bool
    ) -> [Addressee] {
        // A port or a release removes the owner from the record, so find the owner to notify in the previous version.
        let owned = notice.concernsFormerOwner ? cause.former ?? cause.record : cause.record
        switch audience {
        case .subscriber:
            if case .released = notice.event, !owned.hasSubscriber { return [] }
            var contacts: [ContactAddress] = owned.contacts.addresses
            if case .contactChanged = notice.event, let former = owned.contacts.former { contacts.append(former) }
            return [owned.subscriber(at: isAboutPort ? owned.portAddress : owned.lineAddress)]
                + Recipients(records).addressees(at: contacts, of: owned)
        case .customer:
            guard let customer = owned.customer else { return [] }
            let people: [Addressee] = Recipients(records).addressees(of: customer)
            // Nobody else is told of a lock.
            guard case .portLockChanged = notice.event, people.isEmpty else { return people }
            return Recipients(records).telephone(of: customer)
        case .carrier: return desk(of: cause.record.ocn)
        case .losingCarrier: return desk(of: notice.losing)
        case .gainingCarrier: return desk(of: notice.gaining)
        }
    }

    // MARK: - Port orders

    private func notices(_ cause: PortOrderCause) async -> [AddressedNotice] {
        let order = cause.order
        let zone = TimeZones.zone(of: order, in: records)
        var addressed: [AddressedNotice] = []
        for notice in order.notices(after: cause.former) {
            let all = OrderedNumbers(
                first: notice.numbers[0],
                count: notice.numbers.count,
                order: order.id,
                reference: order.reference?.unlessSealed
            )
            let due = zone.words(notice.kind == .dateProposed ? order.proposedDueAt ?? order.dueAt : order.dueAt)
            let adviser = await PortAdviser(notice, of: order, self)
            let desks = notice.carriers.flatMap(desk).map { OrderListener(addressee: $0, numbers: all) }
            let owners = await listeners(
                to: notice.isForOwners ? notice.numbers : [],
                of: order,
                includingLines: notice.isForLines
            )
            let announced = notice.kind == .requested || notice.kind == .moved ? order.portNowFrom ?? order.dueAt : nil
            for listener in (desks + owners).oncePerAddress(\.addressee) {
                let event = order.event(notice.kind, listener.numbers, due: due, company: company)
                addressed.append(
                    portNotice(
                        event,
                        cause: notice.cause,
                        to: listener.addressee,
                        of: order.losing,
                        advice: adviser.advice(to: listener.addressee.reader),
                        at: order.updatedAt,
                        due: announced
                    )
                )
            }
        }
        return addressed
    }
}

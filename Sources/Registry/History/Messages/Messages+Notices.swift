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
            var notices: [AddressedNotice] = []
            for (port, former) in cause.record.portSteps(after: cause.former) {
                // A port removes the owner from the record.
                let owner: NumberRecord = port.state == .completed ? cause.former ?? cause.record : cause.record
                notices += await self.notices(of: port, after: former) { _ in [owner] }
            }
            notices += self.notices(cause)
            batches.append(NoticeBatch(row: cause.row, provenance: cause.record.provenance, notices: notices))
        }
        batches += await orderNotices(since: time, seen: seen, isPatient: isPatient)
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

    private func notices(_ cause: NoticeCause) -> [AddressedNotice] {
        cause.record.notices(after: cause.former).flatMap { notice -> [AddressedNotice] in
            notice.audience.flatMap { addressees(of: $0, notice, cause) }.oncePerAddress { $0 }.map { addressee in
                let holder: OCN? = cause.former?.ocn ?? cause.record.ocn
                var addressed = AddressedNotice(notice.event, cause: notice.cause, to: addressee, of: holder)
                if case .desk(let ocn) = addressee.reader {
                    addressed.advice = PortAdvice(
                        .askCustomer,
                        link: link(to: "/numbers/\(cause.record.number)", for: ocn)
                    )
                }
                return addressed
            }
        }
    }

    private func addressees(of audience: NumberNotice.Audience, _ notice: NumberNotice, _ cause: NoticeCause)
        -> [Addressee]
    {
        let owned = notice.concernsFormerOwner ? cause.former ?? cause.record : cause.record
        switch audience {
        case .subscriber:
            if case .released = notice.event, !owned.hasSubscriber { return [] }
            var contacts: [ContactAddress] = owned.contacts.addresses
            if case .contactChanged = notice.event, let former = owned.contacts.former { contacts.append(former) }
            return [owned.subscriber(at: owned.lineAddress)] + Recipients(records).addressees(at: contacts, of: owned)
        case .customer:
            guard let customer = owned.customer else { return [] }
            let people: [Addressee] = Recipients(records).addressees(of: customer)
            // Nobody else is told of a lock.
            guard case .portLockChanged = notice.event, people.isEmpty else { return people }
            return Recipients(records).telephone(of: customer)
        case .carrier: return desk(of: cause.record.ocn)
        }
    }
}

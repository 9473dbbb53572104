import Numbering
import Wire

/// A recipient of a notice about a port, with its numbers in that port.
struct PortListener {
    var addressee: Addressee
    let first: TelephoneNumber
    var count: Int = 1

    /// When an owner gets a text or a call at a number in the port.
    enum Lines { case never, ifUnreached, always }
}

extension Messages {
    /// Returns the versions of a number's record that name the people to notify.
    typealias Owners = (Versioned<NumberRecord>) async -> [NumberRecord]

    /// Returns the notices of the orders' versions since the given time, skipping the rows in `seen`.
    func orderNotices(since time: Timestamp, seen: Set<[UInt8]>, isPatient: Bool) async -> [NoticeBatch] {
        var batches: [NoticeBatch] = []
        let start = RegistryIndex.orderNotices(since: time)
        for await rows in records.registers.scan(index: RegistryIndex.orderNotices, after: start).whole {
            for row in rows where !seen.contains(row) {
                // An order's first version is written before the losing carrier is asked.
                guard let (id, number) = RegistryIndex.orderNoticeCause(row), number > 1 else { continue }
                let key = RegisterKeys.key(portOrder: id)
                guard let order: PortRecord = await version(number, key, isPatient: isPatient),
                    let former: PortRecord = await version(number - 1, key, isPatient: isPatient)
                else { continue }
                let notices = await notices(of: order, after: former) { await self.owners(of: $0, in: order) }
                batches.append(NoticeBatch(row: row, provenance: order.provenance, notices: notices))
            }
        }
        return batches
    }

    func notices(of port: PortRecord, after former: PortRecord?, _ owners: @escaping Owners) async -> [AddressedNotice]
    {
        var addressed: [AddressedNotice] = []
        for notice in port.notices(after: former) {
            let zone: CivilZone = TimeZones.zone(of: port.numbers.first ?? notice.numbers[0], in: records)
            let adviser = await PortAdviser(notice.kind, of: port, zone, self)
            let date: Timestamp = notice.kind == .dateProposed ? port.proposedDueAt ?? port.dueAt : port.dueAt
            var subject = PortSubject(
                first: notice.numbers[0],
                gaining: company(port.gaining),
                losing: company(port.losing)
            )
            (subject.due, subject.isInNumber) = (zone.words(port.shown(date, in: zone)), port.isInNumber)
            let lines: PortListener.Lines =
                port.allNumbers.count == 1 ? .always : notice.isForLines ? .ifUnreached : .never
            for listener in await listeners(
                notice.carriers,
                notice.numbers,
                notice.isForOwners ? owners : nil,
                lines
            ) {
                let reader: Addressee.Reader = listener.addressee.reader
                subject.reference = if case .desk = reader { port.reference?.unlessSealed } else { nil }
                (subject.first, subject.count) = (listener.first, listener.count)
                var own = AddressedNotice(
                    .port(notice.kind, subject),
                    cause: notice.cause,
                    to: listener.addressee,
                    of: port.losing
                )
                own.advice = adviser.advice(to: reader)
                own.notBefore = morning(for: own.address, at: port.updatedAt, due: adviser.urgentUntil)
                addressed.append(own)
            }
        }
        return addressed
    }

    /// A call waits for the morning, unless a port that is `due` can't.
    func morning(for address: ContactAddress, at time: Timestamp, due: Timestamp? = nil) -> Timestamp? {
        guard case .voice(let line) = address else { return nil }
        return TimeZones.zone(of: line, in: records).morning(forCallAt: time, due: due)
    }

    /// Returns the carriers' desks and the numbers' owners, each once. Without `owners`, no number is read.
    func listeners(_ carriers: [OCN], _ numbers: [TelephoneNumber], _ owners: Owners?, _ lines: PortListener.Lines)
        async
        -> [PortListener]
    {
        var people: [CustomerID: [Addressee]] = [:]
        var phones: [CustomerID: [Addressee]] = [:]
        var listeners: [PortListener] = []
        var places: [ContactAddress: Int] = [:]
        for number in numbers {
            guard let owners, let entry = records.local(RegisterKeys.key(number), as: NumberRecord.self) else {
                continue
            }
            var addressees: [Addressee] = []
            let owned: [NumberRecord] = await owners(entry)
            if lines == .always, let last = owned.last { addressees = [last.subscriber(at: last.portAddress)] }
            for record in owned {
                var own = Recipients(records).addressees(at: record.contacts.addresses, of: record)
                let line = record.subscriber(at: record.portAddress)
                // All nodes must agree whether the line is told, so a sealed address doesn't count.
                var isUnreached: Bool { own.allSatisfy { $0.senders != nil } }
                // A subscriber without contacts can be reached only at the number itself, even if the number belongs to a
                // customer.
                let needsLine = isUnreached && record.password != nil
                if let customer = record.customer {
                    if people[customer] == nil { people[customer] = Recipients(records).addressees(of: customer) }
                    own += people[customer] ?? []
                    if lines != .never, isUnreached, !needsLine, record.state == .assigned {
                        // One line hears about all of a customer's numbers. It may be a fax, so the contact hears too.
                        own =
                            phones[customer]
                            ?? (lines == .always ? [] : [line])
                            + (own.isEmpty ? Recipients(records).telephone(of: customer) : own)
                        phones[customer] = own
                    }
                }
                if lines == .ifUnreached, needsLine || isUnreached { own.append(line) }
                addressees += own
            }
            for addressee in addressees.oncePerAddress({ $0 }) {
                if let place = places[addressee.address] {
                    listeners[place].count += 1
                    if addressee.senders == nil { listeners[place].addressee = addressee }
                } else {
                    places[addressee.address] = listeners.count
                    listeners.append(PortListener(addressee: addressee, first: number))
                }
            }
        }
        let desks = carriers.flatMap(desk).map { PortListener(addressee: $0, first: numbers[0], count: numbers.count) }
        return (desks + listeners).oncePerAddress(\.addressee)
    }

    /// Returns the last version in which a number was in an order, because it may have had other owners since. The version
    /// at the time of the order's step is included too, so that replacing a contact doesn't divert the notice.
    private func owners(of entry: Versioned<NumberRecord>, in order: PortRecord) async -> [NumberRecord] {
        var bound = entry.record.boundOrder == order.id ? [entry.record] : []
        for earlier in (1..<entry.version).reversed().prefix(64)
        where bound.last?.updatedAt ?? .latest > order.updatedAt {
            guard let record = await version(earlier, of: entry.record.number, isPatient: false) else { break }
            if record.boundOrder == order.id { bound.append(record) } else if !bound.isEmpty { break }
        }
        return [bound.first ?? entry.record] + bound.dropFirst().suffix(1)
    }
}

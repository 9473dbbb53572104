import Numbering
import Wire

/// A version of a port order that may require notifications.
public struct PortOrderCause: Sendable {
    /// The index row, which is used to recognize changes that were already processed.
    public let row: [UInt8]
    package let order: PortRecord
    /// The previous version of the order.
    package let former: PortRecord
}

/// A recipient of port order notifications, together with the recipient's phone numbers that the port order contains.
public struct OrderListener: Sendable {
    var addressee: Addressee
    package var numbers: OrderedNumbers

    package var address: ContactAddress { addressee.address }
}

extension Messages {
    /// Returns the port order versions written since the given time, in time order, skipping rows that were already
    /// seen.
    ///
    /// `isPatient` says whether to ask peers for versions that this node lacks.
    public func portOrderCauses(
        since time: Timestamp,
        seen: Set<[UInt8]>,
        isPatient: Bool = true
    ) async -> [PortOrderCause] {
        var causes: [PortOrderCause] = []
        let start = RegistryIndex.orderNotices(since: time)
        for await rows in records.registers.scan(index: RegistryIndex.orderNotices, after: start).whole {
            for row in rows where !seen.contains(row) {
                // Skip a port order's first version, which is written before the losing carrier is asked.
                guard let (id, number) = RegistryIndex.orderNoticeCause(row), number > 1 else { continue }
                let key = RegisterKeys.key(portOrder: id)
                guard let order: PortRecord = await version(number, key, isPatient: isPatient),
                    let former: PortRecord = await version(number - 1, key, isPatient: isPatient)
                else { continue }
                causes.append(PortOrderCause(row: row, order: order, former: former))
            }
        }
        return causes
    }

    /// Returns the recipients for an order's numbers without duplicates: the customer's users and the verified
    /// contacts.
    ///
    /// `includingLines` says whether to text or call the owner of a number that has no other recipient.
    package func listeners(
        to numbers: [TelephoneNumber],
        of order: PortRecord,
        includingLines: Bool
    ) async -> [OrderListener] {
        await listeners(to: numbers, id: order.id, includingLines: includingLines) {
            await owners(of: $0, in: order)
        }
    }

    /// `id` identifies the order or reversal that the message is about. `owned` returns the versions of a number's
    /// record that name the people to notify.
    func listeners(
        to numbers: [TelephoneNumber],
        id: Identifier,
        includingLines: Bool,
        owned: (Versioned<NumberRecord>) async -> [NumberRecord]
    ) async -> [OrderListener] {
        var people: [CustomerID: [Addressee]] = [:]
        var lines: [CustomerID: [Addressee]] = [:]
        var listeners: [OrderListener] = []
        var places: [ContactAddress: Int] = [:]
        for number in numbers {
            guard let entry = records.local(RegisterKeys.key(number), as: NumberRecord.self) else { continue }
            var addressees: [Addressee] = []
            for record in await owned(entry) {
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
                    if includingLines, isUnreached, !needsLine, record.state == .assigned {
                        // One line hears about all of a customer's numbers. It may be a fax, so the contact hears too.
                        own =
                            lines[customer]
                            ?? [line] + (own.isEmpty ? Recipients(records).telephone(of: customer) : own)
                        lines[customer] = own
                    }
                }
                if includingLines, needsLine || isUnreached { own.append(line) }
                addressees += own
            }
            for addressee in addressees.oncePerAddress({ $0 }) {
                if let place = places[addressee.address] {
                    listeners[place].numbers.count += 1
                    if addressee.senders == nil { listeners[place].addressee = addressee }
                } else {
                    places[addressee.address] = listeners.count
                    listeners.append(.init(addressee: addressee, numbers: .init(first: number, count: 1, order: id)))
                }
            }
        }
        return listeners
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

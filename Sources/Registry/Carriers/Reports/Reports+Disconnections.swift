import Numbering
import Paxos
import Replication
import Wire

/// A disconnected number and the time of its latest disconnection, for checking whether it may have been reassigned.
///
/// Source: 47 CFR 52.15(f)(8), the Reassigned Numbers Database.
public struct Disconnection: Hashable, Sendable {
    public let number: TelephoneNumber
    /// The carrier that disconnected the number.
    public let ocn: OCN?
    public let time: Timestamp
    /// Whether the number has been reassigned.
    public let isReassigned: Bool
}

/// Selects the disconnected numbers to list.
public struct DisconnectionQuery: Hashable, Sendable {
    /// The carrier to report on. `nil` means the caller's carrier, or all carriers if the caller is a system
    /// administrator.
    public var ocn: OCN?
    /// The inclusive start of the period, or `nil` for no lower bound.
    public var since: Timestamp?
    /// The exclusive end of the period.
    public var before: Timestamp?
    /// The cursor from the previous page.
    public var after: DisconnectionCursor?
    public var limit: Int

    public init(limit: Int) {
        self.limit = limit
    }
}

/// A position in the list of disconnected numbers, which covers aging numbers first and then numbers that a carrier
/// or its customer formerly held.
public struct DisconnectionCursor: Hashable, Sendable, CustomStringConvertible {
    fileprivate var isPast: Bool
    /// The index row.
    fileprivate var row: [UInt8]

    public var description: String { (isPast ? "p" : "a") + Hexadecimal.encode(row) }
}

extension DisconnectionCursor {
    /// Parses the format that `description` produces.
    public init?(_ text: String) {
        guard let kind = text.first, "ap".contains(kind), let row = Hexadecimal.decode(text.dropFirst()),
            (1...64).contains(row.count)
        else { return nil }
        self.init(isPast: kind == "p", row: row)
    }
}

extension Reports {
    /// Lists disconnected numbers, each with the time of its latest disconnection.
    ///
    /// The list is read from the local index. The dates come from the numbers' histories.
    package func disconnections(
        _ query: DisconnectionQuery,
        caller: Caller
    ) async throws(RequestFailure) -> Page<Disconnection, DisconnectionCursor> {
        var query = query
        query.ocn = query.ocn ?? caller.ocn
        try records.authorize(.listHoldings, caller: caller, resource: .init(ocn: query.ocn))
        let limit = max(1, min(query.limit, records.limits.pageSize))
        var page = Page<Disconnection, DisconnectionCursor>(items: [], next: nil, asOf: records.now)
        var examined = 0
        for (isPast, prefix) in await remainingPrefixes(query, caller) {
            var last = query.after.flatMap { $0.row.starts(with: prefix) ? $0.row : nil }
            let step = min(limit, records.limits.examinedHistories) + 1
            for await rows in records.registers.scan(index: prefix, after: last).inSteps(of: step).whole {
                for row in rows {
                    guard page.items.count < limit, examined < records.limits.examinedHistories else {
                        page.next = DisconnectionCursor(isPast: isPast, row: last ?? prefix)
                        return page
                    }
                    last = row
                    examined += 1
                    guard let number = RegistryIndex.read(row)?.number,
                        let found = await disconnection(of: number, isPast: isPast, query, row: row),
                        !caller.isBarred(from: found.ocn)
                    else { continue }
                    page.items.append(found)
                }
            }
        }
        return page
    }

    /// Returns the index rows that are left to read. A company's administrator skips those of other members.
    private func remainingPrefixes(_ query: DisconnectionQuery, _ caller: Caller) async -> [(Bool, [UInt8])] {
        var prefixes: [(Bool, [UInt8])] = []
        for isPast in [false, true] where isPast || !(query.after?.isPast ?? false) {
            guard query.ocn == nil, let hidden = caller.enforcedBoundary?.otherCarriers else {
                prefixes.append((isPast, Self.prefix(isPast: isPast, query.ocn)))
                continue
            }
            let start = query.after.flatMap { $0.isPast == isPast ? $0.row : nil } ?? []
            let carriers = await records.registers.reading {
                $0.carriers(with: isPast ? .pastHolding : .holdingByState, besides: hidden)
            }
            for prefix in carriers.map({ Self.prefix(isPast: isPast, $0) })
            where start.lexicographicallyPrecedes(prefix + [0xFF]) {
                prefixes.append((isPast, prefix))
            }
        }
        return prefixes
    }

    private static func prefix(isPast: Bool, _ ocn: OCN?) -> [UInt8] {
        if isPast { return RegistryIndex.pastHoldings(of: ocn) }
        return ocn.map { RegistryIndex.holdings(of: $0, in: .aging, digits: "") }
            ?? RegistryIndex.numbers(in: .aging, digits: "")
    }

    /// Returns the number's latest disconnection, if it matches the query.
    private func disconnection(
        of number: TelephoneNumber,
        isPast: Bool,
        _ query: DisconnectionQuery,
        row: [UInt8]
    ) async -> Disconnection? {
        let key = RegisterKeys.key(number)
        let present = records.local(key, as: NumberRecord.self)?.record
        // Aging numbers were listed earlier in the report, so skip them here.
        if isPast, present?.state == .aging { return nil }
        // A number can have had several carriers. List it once, with the carrier that released it last.
        guard let last = await NumberRecord.lastDisconnection(of: key, since: query.since, in: records),
            query.ocn.map({ $0 == last.ocn }) ?? true
        else {
            return nil
        }
        if isPast, RegistryIndex.pastHolder(of: row) != last.ocn { return nil }
        guard query.before.map({ last.updatedAt < $0 }) ?? true else { return nil }
        return Disconnection(
            number: number,
            ocn: last.ocn,
            time: last.updatedAt,
            isReassigned: present.map { !$0.isAvailable(at: records.now) && $0.state != .aging } ?? false
        )
    }
}

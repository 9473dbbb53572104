import Numbering
import Paxos
import Replication
import Wire

/// A version of a number's record, together with the previous version.
public struct NumberVersion: Sendable {
    public let version: UInt64
    package let record: NumberRecord
    /// The previous version, or `nil` if this is the first.
    package let former: NumberRecord?
    /// The reference of the record's port order. Only the order's two carriers and system administrators may see it.
    public var orderReference: String?
}

/// Versions of numbers in the order in which this node learned of them.
public struct NumberVersionPage: Sendable {
    public var versions: [NumberVersion]
    /// The position of the next page.
    public var next: UInt64
    package var deskEvents: [PortDeskEvent] = []
}

extension Hooks {
    /// The maximum number of versions of one record that are fetched at once.
    private static let depth = 256
    private static let historyRetries: Int = 5

    /// The active webhooks that this node delivers.
    package var active: [HookRecord] {
        records.tables.hooks.map(\.record).filter(isDelivered)
    }

    /// The last position in this node's replication log.
    public var head: UInt64 { records.status.settledThrough }

    /// Returns the versions of number records that were decided since the given time, starting after the given position
    /// in this node's replication log.
    ///
    /// The replication log lists each number once, at its latest version. Earlier versions are included even if another
    /// page already returned them, because the webhook delivery queue removes duplicates.
    public func versions(after position: UInt64, since time: Timestamp, limit: Int) async -> NumberVersionPage {
        let page = await records.registers.changes(after: position, limit: limit)
        var (versions, deskEvents): ([NumberVersion], [PortDeskEvent]) = ([], [])
        for register in page.entries.map(\.register) {
            guard let numbers = await numberVersions(of: register, since: time),
                let others = await self.deskEvents(of: register, since: time)
            else { return NumberVersionPage(versions: [], next: position) }
            versions += numbers
            deskEvents += numbers.compactMap(PortDeskEvent.init) + others
        }
        await portOrderBook.fetchReferences(of: versions.map(\.record))
        for index in versions.indices {
            versions[index].orderReference = versions[index].record.port?.order.flatMap(portOrderBook.reference)
        }
        return NumberVersionPage(versions: versions, next: page.next, deskEvents: deskEvents)
    }

    private func numberVersions(of register: ScannedRegister, since time: Timestamp) async -> [NumberVersion]? {
        guard RegisterKeys.kind(of: register.key) == .number else { return [] }
        return await steps(of: register, while: { (record: NumberRecord) in record.provenance.time >= time })?.map {
            NumberVersion(version: $0.version, record: $0.record, former: $0.former)
        }
    }

    /// Returns the events of a port order or a reversal.
    private func deskEvents(of register: ScannedRegister, since time: Timestamp) async -> [PortDeskEvent]? {
        if register.key.text.hasPrefix(RegisterKeys.prefix(.portReversal)) {
            return await steps(of: register, while: { (record: PortReversalRecord) in record.provenance.time >= time })?
                .compactMap { PortDeskEvent($0.record, after: $0.former, version: $0.version) }
        }
        guard RegisterKeys.portOrder(register.key) != nil else { return [] }
        // An order can be large, so its history is read only back to its first recent remark.
        let isRemarked = { (order: PortRecord) in order.details.conversation.contains { $0.time >= time } }
        return await steps(of: register, while: isRemarked)?.compactMap {
            PortDeskEvent($0.record, after: $0.former, version: $0.version)
        }
    }

    /// Returns a record's latest versions, oldest first, or `nil` if they must wait for the peers.
    private func steps<Record: StoredRecord>(of register: ScannedRegister, while isRecent: (Record) -> Bool) async
        -> [(version: UInt64, record: Record, former: Record?)]?
    {
        guard var record = Record(content: register.accepted.version.content) else { return [] }
        var version = register.accepted.version.number
        var found: [(version: UInt64, record: Record, former: Record?)] = []
        while isRecent(record), found.count < Self.depth {
            guard version > 1 else {
                found.append((version, record, nil))
                break
            }
            // Building a webhook event requires the record's previous version. If this node lacks the previous version,
            // let a node that has that version send the event. With sealing, this may be the only node that sends.
            var earlier: Version? = await records.registers.version(version - 1, of: register.key)
            for _ in 0..<Self.historyRetries where earlier == nil && records.tables.companies.keys != nil {
                guard records.status.isQuorumReachable else { return nil }
                earlier = await records.registers.version(version - 1, of: register.key)
            }
            guard let former = earlier.flatMap({ Record(content: $0.content) }) else { break }
            found.append((version, record, former))
            (record, version) = (former, version - 1)
        }
        return found.reversed()
    }

    /// Returns a replication log position that precedes all number changes decided since the given time.
    ///
    /// This method uses binary search. The replication log is in time order except for changes that reached this node
    /// late. Another node has already reported those late changes.
    public func position(of time: Timestamp) async -> UInt64 {
        var (low, high) = (UInt64(0), head)
        while low < high {
            let middle = low + (high - low) / 2
            if let next = await number(after: middle, through: high), next.time < time {
                low = next.position
            } else {
                high = middle
            }
        }
        return low
    }

    /// Returns the replication log position of the next number, and the time of that number's latest change.
    private func number(after position: UInt64, through end: UInt64) async -> (position: UInt64, time: Timestamp)? {
        var position = position
        while position < end {
            let page = await records.stored.changes(after: position, limit: 64)
            for entry in page.entries where entry.position <= end {
                guard RegisterKeys.kind(of: entry.register.key) == .number,
                    let record = NumberRecord(content: entry.register.accepted.version.content),
                    // A resealed version has the time of an earlier one.
                    !record.provenance.isResealed
                else { continue }
                return (entry.position, record.provenance.time)
            }
            guard page.next > position else { return nil }
            position = page.next
        }
        return nil
    }
}

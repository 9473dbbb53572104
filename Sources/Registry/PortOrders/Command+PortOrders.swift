import Numbering
import Replication
import Wire

/// Makes every command on a number account for the number's port order, so that commands need not know about orders.
extension NumberRecord {
    static func guarding(_ command: Command<Self>, at now: Timestamp) -> Command<Self> { command.under(nil, at: now) }

    static func dependency(of refusal: Refusal, in records: Records) async -> Answer<Command<Self>.Variant>? {
        guard case .portOrderUnread(let id) = refusal else { return nil }
        return await PortOrderRecord.latest(id, in: records).map { order in
            { @Sendable in $0.under(order.record, at: records.now) }
        }
    }
}

extension Command<NumberRecord> {
    /// Wraps this command for one order. `order` is `nil` if the port order has not been read yet.
    func under(_ order: PortOrderRecord?, at now: Timestamp) -> Command {
        Command(key: key) { [decide] current, version in
            Record.decide(current, version, at: now, under: order, by: decide)
        }
    }
}

extension PortOrderRecord: StoredRecord {
    init?(content: [UInt8]) {
        guard let record = try? RecordCodec.decodePortOrder(content) else { return nil }
        self = record
    }

    func content(over base: [UInt8]?) -> [UInt8] { RecordCodec.encode(self, over: base) }

    func isOvertaken(by time: Timestamp) -> Bool { nextEventAt.map { $0 <= time } ?? false }

    /// Returns an order from a quorum read. Any time-based transitions that are due are written first, because they
    /// take effect only after they are written.
    static func latest(_ id: Identifier, in records: Records) async -> Answer<Versioned<PortOrderRecord>> {
        let key = RegisterKeys.key(portOrder: id)
        return await records.existing(key).flatMap { (entry: Versioned<PortOrderRecord>) in
            let isDue = entry.record.isOvertaken(by: records.now)
            // A node with a skewed clock cannot tell whether the numbers have been ported yet.
            guard records.isTimeCertain || !isDue && entry.record.state != .moving else { return .rejected(.clockOff) }
            guard isDue, !records.forks.freezes(key) else { return .done(entry, isReplay: false) }
            return await records.run(
                key,
                AdvancePortOrder(context: records.context(records.ownRequest), step: .settle).decide
            )
        }
    }
}

import Algorithms
import Numbering
import Paxos
import Replication
import Synchronization
import Wire

/// A version of a number's record that requires notifications.
public struct NoticeCause: Sendable {
    /// The index row, which is used to recognize changes that were already processed.
    public let row: [UInt8]
    package let record: NumberRecord
    /// The previous version, which identifies the former owner after a port or a release. The value is `nil` if no
    /// reachable node has that version.
    package let former: NumberRecord?
}

/// Finds pending notifications and tracks their delivery.
public final class Messages: Sendable {
    let records: Records
    let messenger: any Messenger
    let noticeSources: NoticeSources
    private let deliveries = Mutex<(any MessageDeliveries)?>(nil)

    init(records: Records, messenger: any Messenger, noticeSources: NoticeSources) {
        self.records = records
        self.noticeSources = noticeSources
        self.messenger = messenger
    }

    /// Returns the number versions that were written since the given time and require notifications, in time order,
    /// skipping rows that were already seen.
    ///
    /// `isPatient` says whether to ask peers for versions that this node lacks.
    public func noticeCauses(
        since time: Timestamp,
        seen: Set<[UInt8]>,
        isPatient: Bool = true
    ) async -> [NoticeCause] {
        var causes: [NoticeCause] = []
        let start = RegistryIndex.notices(since: time)
        for await rows in records.registers.scan(index: RegistryIndex.notices, after: start).whole {
            for row in rows where !seen.contains(row) {
                guard let (number, version) = RegistryIndex.noticeCause(row),
                    let record = await self.version(version, of: number, isPatient: isPatient),
                    record.causesNotices
                else { continue }
                let former = version > 1 ? await self.version(version - 1, of: number, isPatient: isPatient) : nil
                causes.append(NoticeCause(row: row, record: record, former: former))
            }
        }
        return causes
    }

    /// Removes the notice index rows of versions written before the given time, long after the notices were sent or
    /// abandoned.
    ///
    /// - Returns: The number of rows removed.
    @discardableResult
    public func forgetNotices(before time: Timestamp) async -> Int {
        await forgetRows(of: RegistryIndex.notices, before: RegistryIndex.notices(since: time))
            + forgetRows(of: RegistryIndex.orderNotices, before: RegistryIndex.orderNotices(since: time))
            + forgetRows(of: RegistryIndex.reversalNotices, before: RegistryIndex.reversalNotices(since: time))
    }

    private func forgetRows(of prefix: [UInt8], before end: [UInt8]) async -> Int {
        var count = 0
        for await rows in records.registers.scan(index: prefix, before: end).whole {
            await records.registers.forgetIndex(rows)
            count += rows.count
        }
        return count
    }

    func version(_ version: UInt64, of number: TelephoneNumber, isPatient: Bool) async -> NumberRecord? {
        await self.version(version, RegisterKeys.key(number), isPatient: isPatient)
    }

    /// Returns a chosen version of a record, or `nil` if it was not chosen or no reachable node has it.
    func version<Record: StoredRecord>(
        _ version: UInt64,
        _ key: RegisterKey,
        isPatient: Bool
    ) async -> Record? {
        var found = records.registers.local(key)?.version
        if found?.number != version {
            // A version that is not yet known locally to be chosen may be chosen later or may never be chosen.
            guard isPatient || found?.number ?? 0 > version else { return nil }
            found = await records.registers.version(version, of: key)
        }
        return found.flatMap { Record(content: noticeSources.content(of: key, version: version) ?? $0.content) }
    }

    /// A notice follows its event within minutes, so it needs only a number's latest versions.
    func recentTenures(of number: TelephoneNumber) async -> Tenures {
        await Tenures.read(RegisterKeys.key(number), in: records, depth: 64)
    }

    // MARK: - Delivery status

    /// Replicates a message's delivery progress. A finished message stays finished.
    ///
    /// - Returns: Whether a majority stored the mark. The result is also `false` if the message was already finished,
    ///   for example by another node.
    public func keep(_ mark: MessageMark) async -> Bool {
        guard let key = MessageMarks.key(of: mark.id) else { return false }
        let result = try? await records.update(key) { base in
            // Treat an unreadable record as having no message marks.
            var marks = base.flatMap { MessageMarks(content: $0.content) } ?? MessageMarks()
            if let present = marks[mark.id], present.isDone || present == mark { return nil }
            marks.keep(mark)
            return marks.content
        }
        guard let version = result?.version else { return false }
        let present = MessageMarks(content: version.content)?[mark.id]
        return present.map { !$0.isDone || $0 == mark } ?? true
    }

    /// Replicates the progress of many messages, as when they expire or change owner. Returns whether all were stored.
    package func keep(_ marks: [MessageMark]) async -> Bool {
        var kept = 0
        for part in marks.chunks(ofCount: Records.requestsAtOnce) {
            let count = await Array(part).concurrentMap { await self.keep($0) }.count { $0 }
            // One failure can mean that another node has finished that message.
            guard count > 0 else { break }
            kept += count
        }
        return kept == marks.count
    }

    /// Returns a message's delivery progress from the local replica.
    public func mark(_ id: String) -> MessageMark? {
        guard let key = MessageMarks.key(of: id), let accepted = records.registers.local(key) else { return nil }
        return MessageMarks(content: accepted.version.content)?[id]
    }

    /// Returns the messages of the last few days and their states, newest first. Throws `.notFound` if the node does
    /// not send messages.
    package func list(for caller: Caller) async throws(RequestFailure) -> [MessageState] {
        try await answer(to: caller) { await $0.messages.filter { !records.bars(caller, fromNode: $0.owner) } }
    }

    /// Returns the status of this node's messaging providers. Throws `.notFound` if the node has none.
    package func services(for caller: Caller) async throws(RequestFailure) -> [MessageServiceState] {
        try await answer(to: caller) { await $0.services }
    }

    /// Sends a test message and returns the result. Throws `.notFound` if this node sends no messages.
    package func test(_ address: ContactAddress, for caller: Caller) async throws(RequestFailure) -> MessageState {
        try await answer(to: caller) { await $0.test(address) }
    }

    private func answer<Value>(
        to caller: Caller,
        _ ask: (any MessageDeliveries) async -> Value?
    ) async throws(RequestFailure) -> Value {
        try refuse(records.denial(onThisNodeOf: .readOutbox, caller: caller))
        guard let deliveries = deliveries.withLock({ $0 }), let value = await ask(deliveries) else {
            throw .rejected(.notFound)
        }
        return value
    }

    /// Registers the source of delivery status.
    package func show(_ deliveries: any MessageDeliveries) {
        self.deliveries.withLock { $0 = deliveries }
        noticeSources.isSending.store(true, ordering: .relaxed)
    }

    /// The peers that can send their own messages. One that can't write can't mark them as being sent.
    public var workingNodes: [UInt16] { records.registers.status.workingPeers.map(\.rawValue) }

    /// A number that grows whenever this node accepts or settles a change.
    package var position: UInt64 {
        let status = records.status
        return status.feedPosition + status.settledThrough
    }
}

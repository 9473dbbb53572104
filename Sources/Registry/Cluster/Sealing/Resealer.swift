import Logging
import Numbering
import Paxos
import Replication
import Synchronization
import Wire

/// Reseals the private values that this node can read, for a company that has them now and can't.
///
/// It follows the replication log, and so finds a value whichever node or rule has moved it. A row in the index marks
/// how far it has come. It starts over when the charter or this node's keys change.
final class Resealer: Sendable {
    private let records: Records
    private let logger: Logger?
    /// The stored mark.
    private let mark: Mutex<(prefix: [UInt8], position: UInt64)?> = Mutex(nil)
    /// A version of the charter up to which no company has lost a carrier or a key.
    private let quietCharter: Atomic<UInt64> = Atomic(0)
    private let hasMoved: Atomic<Bool> = Atomic(false)

    init(records: Records, logger: Logger?) {
        (self.records, self.logger) = (records, logger)
    }

    var task: BackgroundTask {
        BackgroundTask(
            "handover",
            on: records,
            .init(every: .seconds(2), needsClock: false),
            list: .keys { [self] in await isBehind() ? [RegisterKeys.charter] : [] },
            due: { [records] _ in Due(since: records.now, by: .everyNode) },
            step: { [self] _ in await Setback.of { try await catchUp() } }
        )
    }

    private func isBehind() async -> Bool {
        guard !records.keyring.keys.isEmpty, let charter = records.tables.companies.charter,
            let directory = records.tables.companies.keys
        else { return false }
        guard hasMoved.load(ordering: .relaxed) else {
            let isNeeded = await mayHaveMoved(before: charter.version, directory)
            hasMoved.store(isNeeded, ordering: .relaxed)
            return isNeeded
        }
        guard let known = mark.withLock({ $0 }), known.prefix == prefix(under: charter.version) else { return true }
        return await records.stored.changes(after: known.position, limit: 1).next > known.position
    }

    private func mayHaveMoved(before version: UInt64, _ directory: KeyDirectory) async -> Bool {
        // A subscriber's values move with every port.
        if directory.sealsEverything { return true }
        if await !records.stored.scan(index: RegistryIndex.mergers).first(1).isEmpty { return true }
        guard quietCharter.load(ordering: .relaxed) != version, records.has(RegisterKeys.charter, version: version)
        else { return false }
        let charters = await records.stored.history(RegisterKeys.charter, 1...min(version, 1_000))
            .compactMap { Charter(content: $0.content) }
        guard charters.count == version,
            charters.compactMap({ KeyDirectory($0, .newValues) }).allSatisfy(directory.continues)
        else { return true }
        quietCharter.store(version, ordering: .relaxed)
        return false
    }

    private func catchUp() async throws {
        var count = 0
        while let charter = records.tables.companies.charter {
            let prefix = prefix(under: charter.version)
            guard records.hasRoom else { throw Setback.temporary("the node's store can't be written") }
            let position = await position(under: prefix)
            let page = await records.stored.changes(after: position, limit: Records.batchSize)
            count += try await reseal(page.entries.map(\.register), under: charter)
            for entry in page.entries { try await restoreEdits(entry.register.key, entry.register.accepted.version) }
            let stored = await LogMark(records: records, prefix: prefix).advance(from: position, to: page.next)
            mark.withLock { $0 = (prefix, stored ?? position) }
            guard page.hasMore else { break }
            // The pause lets requests come first.
            try await Task.sleep(for: .milliseconds(5))
        }
        if count > 0 { logger?.notice("private data was handed over", metadata: ["record.count": "\(count)"]) }
    }

    /// Returns how many records were written, apart from those that only follow a port. One that has changed meanwhile is
    /// in the log again, as is a forked one once it is resolved.
    private func reseal(_ registers: [ScannedRegister], under charter: Versioned<Charter>) async throws -> Int {
        let sealer = Sealer(records.addresses, directory: KeyDirectory(charter.record, records.tables.companies.stage))
        let due: [(register: ScannedRegister, isPort: Bool)] = registers.compactMap { register in
            let values: [PrivateValue] = sealer.handedOver(register.key, register.accepted.version)
            guard !values.isEmpty, !records.forks.freezes(register.key) else { return nil }
            return (register, RegisterKeys.kind(of: register.key) == .number && values.allSatisfy(\.slot.isPersonal))
        }
        guard !due.isEmpty else { return 0 }
        // A lagging node must not give values to a company that no longer has their carrier.
        guard try await records.charter() == charter.record else {
            throw Setback.temporary("the companies have changed")
        }
        let outcomes = await records.propose(due.map { (key: $0.register.key, change: Self.resealing($0.register)) })
        return try zip(due, outcomes).count { item, outcome in
            _ = try outcome.agreedVersion()
            return if case .chosen = outcome { !item.isPort } else { false }
        }
    }

    /// Writes the record again as it is, and leaves the rest to `SealedRegisters`.
    private static func resealing(_ seen: ScannedRegister) -> Change {
        Change(remembered: nil) { base in
            guard let base, base.hash == seen.accepted.version.hash,
                let record = RegisterKeys.recordType(of: seen.key)?.init(content: base.content)
            else { return nil }
            return record.resealed.content(over: base.content)
        }
    }

    /// Puts back a buyer's edits of a split customer where the seller's record only repeats a value that they replaced.
    private func restoreEdits(_ key: RegisterKey, _ version: Version) async throws {
        guard version.number > 2, RegisterKeys.recordType(of: key) == CustomerRecord.self, !records.forks.freezes(key),
            let seen = CustomerRecord(content: records.keyring.opened(key, version).content), !seen.isRemoved,
            !seen.name.isSealed,
            // Without the buyer's key, the result would be stored in plain text.
            let buyer = records.tables.companies.keys?.holder(of: seen.id.ocn), records.keyring.has(buyer.key)
        else { return }
        let numbers = version.number - min(version.number - 1, MergerInventory.historyDepth)...version.number - 1
        let history = await records.registers.fetchHistory(key, numbers)
        guard history.isFinal || !seen.isWholeCopy else {
            throw Setback.temporary("a node has not sent the history of \(seen.id)")
        }
        let earlier = history.versions.compactMap { CustomerRecord(content: $0.content) }
        let known = earlier.filter { !$0.name.isSealed && !$0.isErased } + [seen]
        func merged<Value: Hashable>(_ field: (CustomerRecord) -> Value) -> Value {
            var (value, replaced) = (field(known[0]), Set<Value>())
            for (old, new) in zip(known, known.dropFirst()) where field(old) != field(new) {
                if new.provenance.operation != .mergeCarriers { replaced.insert(field(old)) }
                if !new.isWholeCopy || !replaced.contains(field(new)) { value = field(new) }
            }
            return value
        }
        var next = seen
        (next.name, next.reference, next.contact) = (merged(\.name), merged(\.reference), merged(\.contact))
        // Even without an edit to put back, other companies' nodes need to see that none is missing.
        guard next != seen || seen.isWholeCopy, var author = known.last(where: \.isWholeCopy)?.provenance else {
            return
        }
        author.source?.removeLast(CustomerRecord.wholeMark.count)
        (author.time, author.isResealed, author.trailingAttempts) = (max(records.now, seen.updatedAt), false, 0)
        next.provenance = author
        let write = Command<CustomerRecord>(key: key) { [next] _, _ in .write(next) }
        try await records.finalRefusal(ofRunning: write.ifUnchanged(since: seen.provenance))
    }

    // MARK: - The mark

    /// A copy of the store has the marks of the node that it came from.
    private var ownNotes: [UInt8] { NotePrefix.handedOver.note("\(records.node) ") }

    private func prefix(under charter: UInt64) -> [UInt8] {
        ownNotes + "\(charter):\(records.keyring.keys.map(\.description).joined()) ".utf8
    }

    private func position(under prefix: [UInt8]) async -> UInt64 {
        if let known = mark.withLock({ $0 }), known.prefix == prefix { return known.position }
        return await LogMark(records: records, prefix: prefix).load(clearing: ownNotes) ?? 0
    }
}

extension Sealer {
    /// Returns the values of a stored version that a write at this node would reseal.
    fileprivate func handedOver(_ register: RegisterKey, _ version: Version) -> [PrivateValue] {
        guard version.mayHaveSealedValues, !AccountMove.isInFlight(register, version),
            let values = PrivateLayout.of(register)?.values(in: version.content)
        else { return [] }
        // Every change of a number comes here, and most need only its carrier.
        let isPlainNumber: Bool = RegisterKeys.kind(of: register) == .number && !values.contains(where: \.slot.isPorts)
        let parties: Parties? =
            isPlainNumber
            ? Parties(carrier: try? RecordCodec.carrier(ofNumber: version.content))
            : RegisterKeys.recordType(of: register)?.init(content: version.content)?.parties
        guard let parties else { return [] }
        return values.filter { !keys(for: $0, of: parties).isEmpty && keyring.opened($0) != nil }
    }
}

extension StoredRecord {
    /// The record as a version that changes nothing but how its private values are stored.
    var resealed: Self {
        var record: Self = self
        record.provenance.isResealed = true
        record.provenance.trailingAttempts += 1
        return record
    }
}

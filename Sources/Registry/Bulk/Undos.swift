import Algorithms
import Numbering
import Paxos
import Replication
import Wire

/// Builds the commands that return records to what they were before a job, from their histories.
struct Undos {
    private let numbers: Numbers
    private let request: RegistryRequest
    private let isTrial: Bool
    private let job: JobRecords

    /// What a record's history says about the job.
    private enum Past<Record: Sendable> {
        /// The job wrote the latest change. `former` is `nil` if it added the record.
        case changed(Versioned<Record>, former: Record?)
        case undone
        case refused(Refusal)
    }

    private var records: Records { numbers.records }

    init(_ id: RequestID, _ request: RegistryRequest, _ numbers: Numbers, isTrial: Bool) {
        (self.numbers, self.request, self.isTrial) = (numbers, request, isTrial)
        job = JobRecords(id, of: request.caller)
    }

    /// - Throws: An error if this node can't tell yet what to restore.
    func commands(for list: [TelephoneNumber]) async throws -> [Command<NumberRecord>] {
        let context: CommandContext = records.context(request)
        let pasts: [Past<NumberRecord>] = try await pasts(of: list.map { RegisterKeys.key($0) })
        var (released, owners): ([TelephoneNumber], Set<CustomerID>) = ([], [])
        for case .changed(let entry, let former?) in pasts {
            if Self.isRelease(from: former, to: entry.record) {
                released.append(former.number)
            } else if let owner = former.customer, owner != entry.record.customer {
                owners.insert(owner)
            }
        }
        let reclaims = Reclaims(numbers: numbers, context: context, ocn: request.caller.ocn, isTrial: isTrial)
        let reclaiming = Dictionary(zip(released, try await reclaims.commands(for: released))) { first, _ in first }
        let found = try await records.read(owners.map { RegisterKeys.key($0) }, as: CustomerRecord.self)
        let removed = owners.subtracting(found.compactMap { $0?.isRemoved == false ? $0?.id : nil })
        var rules: [TelephoneNumber?: LRNRule] = [:]
        var commands: [Command<NumberRecord>] = []
        for (number, past) in zip(list, pasts) {
            var command = Command<NumberRecord>(key: RegisterKeys.key(number)) { _, _ in .refuse(Self.changedSince) }
            switch past {
            case .undone: break
            case .refused(let refusal):
                commands.append(Command(key: command.key) { _, _ in .refuse(refusal) })
                continue
            case .changed(let entry, let former):
                let lrn: TelephoneNumber? =
                    former?.routingNumber == entry.record.routingNumber ? nil : former?.routingNumber
                if lrn != nil, rules[lrn] == nil, reclaiming[number] == nil {
                    rules[lrn] = await numbers.routes.rule(for: lrn, at: request.caller.carrier, routing: number)
                }
                command =
                    reclaiming[number] ?? undo(entry.record, to: former, without: removed, context).obeying(rules[lrn])
                command = command.ifUnchanged(since: entry.record.provenance)
            }
            commands.append(
                Command(key: command.key) { [decide = command.decide] current, version in
                    guard let current, current.requests.entry(for: context.requestID, of: context.requester) != nil
                    else { return decide(current, version) }
                    return .repeated(current)
                }
            )
        }
        return commands
    }

    private static func isRelease(from former: NumberRecord, to record: NumberRecord) -> Bool {
        former.id == record.id && ![.aging, .available].contains(former.state)
            && (record.state == .aging || record.isJustFreed)
    }

    private func undo(
        _ record: NumberRecord,
        to former: NumberRecord?,
        without removed: Set<CustomerID>,
        _ context: CommandContext
    ) -> Command<NumberRecord> {
        let aging: AgingPolicy = records.tables.aging(of: record.number) ?? records.tables.policy.numbering.aging
        var undo = UndoNumber(context: context, former: former, aging: aging, gusi: records.identifiers.gusi())
        if [record, former].contains(where: { $0?.sealedFields(for: request.caller).isEmpty == false }) {
            undo.obstacle =
                records.refusalOfPrivateData(of: record.ocn)
                ?? .notYet("number", "had values that this node can't read")
        }
        undo.isCustomerRemoved = former?.customer.map(removed.contains) == true
        return Command(key: RegisterKeys.key(record.number), decide: undo.decide).refusing { current, next in
            // A lock would stop the port.
            guard let port = current?.port, port.isOpen, next.port?.isOpen != true else { return nil }
            return .portPending(since: port.requestedAt)
        }
    }

    /// Restores the customers that an import changed, and removes those that it added. Returns how many that worked for.
    func undo(_ ids: [CustomerID]) async throws -> Int {
        let pasts: [Past<CustomerRecord>] = try await pasts(of: ids.map { RegisterKeys.key($0) })
        let answers: [Answer<Bool>] = await Array(zip(ids, pasts)).concurrentMap { [self] pair in
            let (id, past) = pair
            guard case .changed(let entry, let former) = past else {
                return if case .undone = past { .success(true) } else { .success(false) }
            }
            // A removal would disable the users that were invited since.
            guard !entry.record.isRemoved, former != nil || records.tables.accounts.ownUsers(of: id).isEmpty else {
                return .success(false)
            }
            guard !isTrial else { return .success(former != nil ? true : await !keepsNumbers(id)) }
            var request: RegistryRequest = request
            request.expectedVersion = entry.version
            return await Answer.of { [request] in
                if let former {
                    _ = try await numbers.customers.change(id, CustomerDraft(former), request)
                } else {
                    _ = try await numbers.customers.remove(id, request)
                }
                return true
            }
        }
        return try answers.count { try $0.refusal == nil && $0.get() }
    }

    /// Whether one of a customer's first numbers has changed since the job, so that it will stay with the customer.
    private func keepsNumbers(_ id: CustomerID) async -> Bool {
        let rows: [[UInt8]] = await records.registers.scan(index: RegistryIndex.numbers(of: id, digits: "")).first(
            1_000
        )
        let held: [Versioned<NumberRecord>?] = await records.local(
            rows.compactMap(RegistryIndex.read).map { RegisterKeys.key($0.number) }
        )
        return held.contains { $0.map { $0.record.customer == id && !job.includes($0.record.provenance) } ?? false }
    }

    // MARK: - Reading histories

    private static let changedSince: Refusal = .notYet(
        "number",
        "has changed again since the job, perhaps by an earlier undo, so it was left alone"
    )

    private func pasts<Record: StoredRecord>(of keys: [RegisterKey]) async throws -> [Past<Record>] {
        var pasts: [Past<Record>] = []
        for (key, outcome) in zip(keys, await records.outcomes(ofReading: keys)) {
            guard let version = try outcome.agreedVersion() else { throw RequestFailure.unavailable(.noQuorum) }
            pasts.append(try await past(of: key, Versioned(version)))
        }
        return pasts
    }

    /// Steps back over the job's versions, and over those that only count an attempt. An erasure is a change like any
    /// other, so erased data never comes back.
    private func past<Record: StoredRecord>(of key: RegisterKey, _ current: Versioned<Record>) async throws -> Past<
        Record
    > {
        let context: CommandContext = records.context(request)
        if let used = current.record.requests.entry(for: request.id, of: context.requester) {
            // The client may have given this ID to another request, which restored nothing.
            var author: Provenance = current.record.provenance
            if used.version < current.version {
                guard let own = await records.registers.version(used.version, of: key) else {
                    return try missingVersion(of: key, before: current.version)
                }
                author = try Versioned<Record>(own).record.provenance
            }
            return author.job == request.job ? .undone : .refused(.requestIDReused(used.operation))
        }
        var (number, record, isFound): (UInt64, Record, Bool) = (current.version, current.record, false)
        var former: Record?
        while number > 0 {
            let author: Provenance = record.provenance
            if author.trailingAttempts == 0 {
                // Administrators choose their IDs independently.
                guard job.includes(author), request.caller.carrier != nil || author.actor == request.caller.actor else {
                    break
                }
                guard author.operation != .takeOverNumber else {
                    return .refused(.notYet("number", "was migrated, which only another migration can correct"))
                }
                guard isFound || context.now < author.time.adding(days: JobSummary.keptDays) else {
                    return .refused(.notYet("number", "was changed over \(JobSummary.keptDays) days ago"))
                }
                (isFound, former) = (true, nil)
            }
            number -= min(number, max(author.trailingAttempts, 1))
            guard number > 0 else { break }
            let source: Records = records.source(ofValuesFor: (record as? NumberRecord)?.ocn ?? request.caller.carrier)
            guard let earlier = await source.registers.version(number, of: key) else {
                return try missingVersion(of: key, before: current.version)
            }
            record = try Versioned<Record>(earlier).record
            former = former ?? (isFound ? record : nil)
        }
        return isFound ? .changed(current, former: former) : .refused(Self.changedSince)
    }

    private func missingVersion<Record>(of key: RegisterKey, before current: UInt64) throws -> Past<Record> {
        guard records.has(key, version: current) else { throw RequestFailure.unavailable(.noQuorum) }
        return .refused(.notYet("number", "has an earlier version that no reachable node has; try again later"))
    }
}

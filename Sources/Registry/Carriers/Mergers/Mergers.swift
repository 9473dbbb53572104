import Formats
import Numbering
import Replication
import Wire

/// Runs carrier mergers (SPID migrations), which move one carrier's records to another. See `docs/guides/MERGERS.md`.
public final class Mergers: Sendable {
    let records: Records
    let erasures: Erasures
    private let counts: KeptCounts
    package let scheduler: Scheduler

    init(records: Records, erasures: Erasures, counts: KeptCounts, scheduler: Scheduler) {
        self.records = records
        self.erasures = erasures
        self.counts = counts
        self.scheduler = scheduler
    }

    /// Starts a merger in the background. In a dry run, returns the merger's counts and conflicts instead.
    ///
    /// If the same merger is already running, the result is that merger. If it has completed, a new one moves whatever
    /// the old carrier has gained since.
    @discardableResult
    package func start(_ scope: MergerScope, _ request: RegistryRequest) async throws(RequestFailure) -> Versioned<
        MergerRecord
    > {
        // A client may not wait as long as the survey of many blocks takes, and only a dry run is then in vain.
        if records.isDryRun { return try await begin(scope, request).shown(to: request.caller) }
        let answer = await Reading.withoutClient { await Answer.of { try await begin(scope, request) } }
        return try answer.get().shown(to: request.caller)
    }

    private func begin(_ scope: MergerScope, _ request: RegistryRequest) async throws(RequestFailure) -> Versioned<
        MergerRecord
    > {
        try refuse(denial(of: request.caller))
        let start = StartMerger(context: records.context(request), id: Identifier("merger", of: request), scope: scope)
        // Only a block that leaves its CO code can take routes with it. The wait for that turn overlaps the first reads.
        async let existing = Answer.of { try await self.existing(inPlaceOf: start) }
        let claims = RouteClaims(records: records)
        let turn = await Answer.of {
            try await claims.take(RouteScope(covering: scope.blocks.map(RouteScope.init(changing:))))
        }
        var isUnclaimed: Bool = false
        let found = await existing
        let answer = await Answer.of {
            if let earlier = try found.get() { return earlier }
            _ = try turn.get()
            return try await store(start, request, isUnclaimed: &isUnclaimed)
        }
        await claims.end(turn.value ?? nil, isUnknown: answer.isUnknown || isUnclaimed)
        let merger: Versioned<MergerRecord> = try answer.get()
        if case .success(nil) = found, !records.isDryRun, merger.record.id == start.id, let due = merger.record.due {
            scheduler.start(progress, RegisterKeys.key(merger: start.id), due)
        }
        return merger
    }

    /// Checks a merger's carriers and blocks, and returns the merger that already does its work, if there is one.
    private func existing(inPlaceOf start: StartMerger) async throws(RequestFailure) -> Versioned<MergerRecord>? {
        let (scope, key) = (start.scope, RegisterKeys.key(merger: start.id))
        if try await records.read(key, as: MergerRecord.self) != nil {
            return try await records.run(key, start.decide)
        }
        await records.ask(for: [RegisterKeys.key(scope.source), RegisterKeys.key(scope.target)], isUrgent: true)
        let (source, target) = (records.tables.ocn(scope.source), records.tables.ocn(scope.target))
        try refuse(scope.refusal(source: source?.record, target: target?.record))
        // Any other range would move numbers without their block. On a lagging node, the survey reports it as not held.
        for block in scope.blocks {
            guard let other = records.tables.blocks.overlapping(block).first else { continue }
            throw .invalid("blocks", value: block.written, rule: "must be whole blocks, such as \(other.written)")
        }
        let rival: Versioned<MergerRecord>?
        do { rival = try await CarrierMergers(records: records).rival(of: scope) } catch {
            throw .unavailable(.noQuorum)
        }
        guard let rival else { return nil }
        return try answer(to: scope, besides: rival)
    }

    private func answer(to scope: MergerScope, besides other: Versioned<MergerRecord>) throws(RequestFailure)
        -> Versioned<MergerRecord>
    {
        if other.record.scope == scope { return Versioned(other.record, version: other.version, isReplay: true) }
        let rule = "must wait until merger \(other.record.id.uuid) has completed"
        throw .invalid("from", value: "\(scope.source)", rule: rule)
    }

    /// Surveys and stores a new merger. `isUnclaimed` is set if it is left to the background to claim the carriers.
    private func store(_ asked: StartMerger, _ request: RegistryRequest, isUnclaimed: inout Bool) async throws
        -> Versioned<MergerRecord>
    {
        var start: StartMerger = asked
        let (scope, key) = (start.scope, RegisterKeys.key(merger: start.id))
        let inventory = MergerInventory(records: records, id: start.id, scope: scope)
        guard await records.catchUp(forWithdrawal: !scope.isWhole) else { throw records.unreachable }
        guard var survey = try? await firstSurvey(of: inventory) else {
            throw RequestFailure.unavailable(.stopping)
        }
        try refuse(RouteGuard.refusal(stranding: survey.stranded, at: scope.target))
        try refuse(await inventory.refusal(ofMoving: survey.customers))
        let fate = records.fate(
            ofPrivateDataOf: scope.source,
            at: records.knownCharter?.company(of: scope.target)
        )
        survey.note(fate, "\(scope.source)")
        start.planned = survey.counts
        // A blocking conflict is never stored, but the refusal quotes it.
        start.conflicts = survey.conflicts.compactMap {
            $0.kind.isBlocking ? $0.shown(to: request.caller, in: scope) : $0
        }
        if records.isDryRun { return Versioned(start.plan, version: 0) }
        start.conflicts.removeAll { records.confirmsGuess($0, in: scope) }
        let (command, notes) = (
            Command(key: key, decide: start.decide),
            records.notes(onPrivateData: fate?.explanation)
        )
        let started = try await records.run(command, orPropose: .merge(scope), noting: notes, request)
        guard started.record.due != nil else { return started }
        // The record comes first, so that every claim has a merger that some node will end. If the claim fails for now,
        // the run repeats it.
        var faster: Versioned<MergerRecord>?
        do { faster = try await MergerRun.claim(started.record, records: records) } catch { isUnclaimed = true }
        if let faster { return try answer(to: scope, besides: faster) }
        return started
    }

    /// Surveys a merger that is yet to start. A large carrier's numbers are not all read, so they come from the kept counts.
    private func firstSurvey(of inventory: MergerInventory) async throws -> MergerSurvey {
        var survey = try await inventory.survey(isQuick: true)
        guard survey.lacksNumbers else { return survey }
        survey.counts[.numbers] = try await counts.total(
            in: [Census.everything],
            carrier: inventory.scope.source,
            budget: .max
        )
        return survey
    }

    /// Stops a running merger. Its node finishes the records that it is writing, and moves no others.
    package func stop(_ id: Identifier, _ request: RegistryRequest) async throws(RequestFailure) -> Versioned<
        MergerRecord
    > {
        try refuse(denial(of: request.caller))
        return try await records.run(RegisterKeys.key(merger: id), StopMerger(context: records.context(request)).decide)
            .shown(to: request.caller)
    }

    /// Whether the caller could stop a merger that was just read.
    package func allowsStopping(_ entry: Versioned<MergerRecord>, caller: Caller) -> Bool {
        records.refusal(for: caller, on: entry) {
            Command(
                key: RegisterKeys.key(merger: entry.record.id),
                decide: StopMerger(context: records.context($0)).decide
            ).withinBoundary.decide
        } == nil
    }

    // MARK: - Reading

    /// Returns a merger's progress from a quorum read.
    package func show(_ id: Identifier, caller: Caller) async throws(RequestFailure) -> Versioned<MergerRecord> {
        try refuse(denial(of: caller))
        let entry: Versioned<MergerRecord> = try await records.existing(RegisterKeys.key(merger: id))
        return entry.shown(to: caller)
    }

    /// Lists mergers from the local replica, newest first.
    package func list(
        after last: Identifier? = nil,
        limit: Int,
        caller: Caller
    ) async throws(RequestFailure) -> Page<Versioned<MergerRecord>, Identifier> {
        try refuse(denial(of: caller))
        let limit = max(1, min(limit, records.limits.pageSize))
        let mergers = CarrierMergers(records: records)
        let after = last.flatMap(mergers.local).map { RegistryIndex.mergerRows(of: $0.record)[0] }
        let rows = await records.registers.scan(index: RegistryIndex.mergers, after: after).first(limit + 1)
        let items = rows.prefix(limit).compactMap(RegistryIndex.trailingID).compactMap(mergers.local).map {
            $0.shown(to: caller)
        }
        let next = rows.count > limit ? items.last?.record.id : nil
        return Page(items: items, next: next, asOf: records.now)
    }

    private func denial(of caller: Caller) -> Refusal? {
        records.denial(of: .mergeCarriers, caller: caller, resource: .common)
    }

    // MARK: - Running

    /// Returns the mergers that are running, or whose fence is not complete.
    func unfinished() async -> [RegisterKey] {
        await records.registers.scan(index: RegistryIndex.unfinishedMergers).whole.collected()
            .compactMap(RegistryIndex.trailingID).map { RegisterKeys.key(merger: $0) }
    }

    /// Moves what this node knows that a completed merger has left behind.
    func sweep(after key: RegisterKey) async throws {
        guard let entry = records.local(key, as: MergerRecord.self) else { return }
        try await MergerRun.sweep(after: entry, records: records, erasures: erasures)
    }

    /// Runs this node's mergers, and those whose node has gone silent.
    package var progress: BackgroundTask {
        BackgroundTask(
            "mergers",
            on: records,
            .init(every: .seconds(2), concurrency: 16, needsClock: false),
            list: .keys { [self] in await unfinished() },
            due: { $0.record(as: MergerRecord.self)?.due },
            step: { [records, erasures] item in
                await Setback.of { try await MergerRun.resume(item.key, records: records, erasures: erasures) }
            }
        )
    }

    /// Whether both carriers list every merger that is running, as far as this node knows.
    func areAllClaimed() async -> Bool {
        await unfinished().compactMap { records.local($0, as: MergerRecord.self)?.record }.allSatisfy { merger in
            merger.state != .running
                || [merger.scope.source, merger.scope.target].allSatisfy {
                    records.tables.ocn($0)?.record.mergers.contains(merger.id) == true
                }
        }
    }
}

extension Versioned<MergerRecord> {
    fileprivate func shown(to caller: Caller) -> Self { map { $0.shown(to: caller) } }
}

extension MergerRecord {
    var due: Due? { state == .running ? Due(since: updatedAt, by: .owner(provenance.node)) : nil }
}

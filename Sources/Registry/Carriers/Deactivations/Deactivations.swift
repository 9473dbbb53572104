import Numbering
import Paxos
import Replication
import Wire

/// A two-phase deactivation as this node sees it, with the node's next step.
private struct OpenDeactivation {
    let operation: Numbering.Operation
    let deactivation: Deactivation
    let step: DeactivationStep
    /// The round of the ballot under which this node holds the record. Each node confirms the deactivation with its own
    /// proposal after its older commands have finished. So once all nodes have confirmed, the value of `round` is
    /// higher than the round of any older command.
    let round: UInt64
    /// The membership epoch in which this state was observed.
    let epoch: UInt32
    /// When the record last changed.
    let since: Timestamp
}

/// Drives two-phase deactivations. Each node performs its steps when the record calls for them, regardless of which
/// node started the deactivation, and resumes after a restart. docs/internals/decisions/0006-closing.md explains why
/// these steps are sufficient.
public final class Deactivations: Sendable {
    let records: Records
    let mergers: Mergers
    package let scheduler: Scheduler

    init(records: Records, mergers: Mergers, scheduler: Scheduler) {
        self.records = records
        self.mergers = mergers
        self.scheduler = scheduler
    }

    /// Takes this node's steps of all open deactivations. `note` alone could miss a step, because a change can be
    /// announced before the store shows it or while a later change is pending.
    package var steps: BackgroundTask {
        BackgroundTask(
            "deactivations",
            on: records,
            .init(every: .seconds(1), concurrency: 256, needsClock: false),
            list: .keys { [self] in await deactivating() },
            due: { [self] item in due(item.key) },
            step: { [self] item in
                await Setback.of {
                    while let open = open(item.key) { try await take(open, item.key) }
                }
            }
        )
    }

    /// Starts this node's deactivation steps if the record is being deactivated.
    func note(_ key: RegisterKey) {
        if let due = due(key) { scheduler.start(steps, key, due) }
    }

    /// Returns the records that are being deactivated.
    func deactivating() async -> [RegisterKey] {
        let rows = await records.registers.scan(index: RegistryIndex.changingBlocks).whole.collected()
        let ocns = records.tables.ocns.filter { $0.record.deactivation != nil }
        let areaCodes = records.tables.areaCodes.filter { $0.record.deactivation != nil }
        var keys = ocns.map { RegisterKeys.key($0.record.ocn) }
        keys += areaCodes.map { RegisterKeys.key($0.record.areaCode) }
        keys += rows.compactMap(RegistryIndex.changingBlock).map { RegisterKeys.key($0) }
        return keys + (await mergers.unfinished())
    }

    private func due(_ key: RegisterKey) -> Due? {
        // Another node's clock may be ahead of this one.
        open(key).map { Due(since: min($0.since, records.now), by: .everyNode) }
    }

    private func open(_ key: RegisterKey) -> OpenDeactivation? {
        guard let accepted = records.registers.local(key) else { return nil }
        let content = accepted.version.content
        let (operation, state): (Numbering.Operation, (Deactivation?, Provenance)?) =
            switch RegisterKeys.kind(of: key) {
            case .ocn: (.manageOCNs, OCNRecord(content: content).map { ($0.deactivation, $0.provenance) })
            case .areaCode:
                (.manageAreaCodes, AreaCodeRecord(content: content).map { ($0.deactivation, $0.provenance) })
            case .block: (.manageBlocks, BlockRecord(content: content).map { ($0.deactivation, $0.provenance) })
            default: (.mergeCarriers, MergerRecord(content: content).map { ($0.deactivation, $0.provenance) })
            }
        let membership = records.registers.status.membership
        guard let state, var deactivation = state.0 else { return nil }
        deactivation.enter(membership.epoch)
        let voters = membership.quorum.voters.map(\.rawValue)
        guard voters.contains(records.node), let step = deactivation.next(for: records.node, voters: voters)
        else { return nil }
        // While a later version is pending, this version's ballot is unknown locally. The deactivation is checked again
        // once the later version is decided.
        guard step == .confirm || accepted.ballot > .zero else { return nil }
        return OpenDeactivation(
            operation: operation,
            deactivation: deactivation,
            step: step,
            round: accepted.ballot.round,
            epoch: membership.epoch,
            since: state.1.time
        )
    }

    /// Performs one step of a deactivation.
    private func take(_ open: OpenDeactivation, _ key: RegisterKey) async throws {
        try Task.checkCancellation()
        if let version = records.registers.local(key)?.version { records.tables.note(key, version) }
        if open.step == .confirm {
            // A merger changes other records, which this node must know of before it waits for its older commands.
            if RegisterKeys.kind(of: key) == .merger { try await mergers.sweep(after: key) }
            await records.inFlight.drained()
        }
        let round = open.step == .fence ? open.round : 0
        guard await records.registers.fence(through: round, timeout: records.limits.deactivationStep) else {
            throw Setback.temporary("earlier changes have not been decided yet")
        }
        switch RegisterKeys.kind(of: key) {
        case .ocn:
            // While a node is down, a port to this carrier can complete before this node performs its step. No port to
            // this carrier can complete once all nodes have fenced off older proposals.
            guard let ocn = records.local(key, as: OCNRecord.self)?.record.ocn, await stopPorts(to: ocn) else {
                throw Setback.temporary("some of the carrier's port-ins have not ended yet")
            }
            try await advance(open, key, OCNRecord.self)
        case .areaCode: try await advance(open, key, AreaCodeRecord.self)
        case .block: try await advance(open, key, BlockRecord.self)
        default:
            try await mergers.sweep(after: key)
            try await advance(open, key, MergerRecord.self)
        }
    }

    private func advance<Record: StoredRecord & DeactivatableRecord>(
        _ open: OpenDeactivation,
        _ key: RegisterKey,
        _ type: Record.Type
    ) async throws {
        let advance = AdvanceDeactivation(
            context: records.context(records.ownRequest),
            operation: open.operation,
            began: open.deactivation.began,
            step: open.step,
            voters: records.voters,
            epoch: open.epoch
        )
        let answer = await Answer<Versioned<Record>>.of { try await records.run(key, advance.decide) }
        // A refusal means that the deactivation was ended or restarted.
        guard try answer.finalRefusal() == nil else { return }
        // Wait for the chosen version to arrive locally. Otherwise this node would repeat the step.
        let version = try answer.get().version
        if await records.wait(upTo: .seconds(1), until: { records.has(key, version: version) }) { return }
        throw Setback.temporary("the node's replica is behind")
    }

    // MARK: - Waiting

    /// Waits for the deactivation that a command started, and returns the resulting record.
    func closed<Record: StoredRecord & DeactivatableRecord>(
        _ entry: Versioned<Record>,
        _ key: RegisterKey
    ) async -> Versioned<Record> {
        guard entry.record.deactivation != nil else { return entry }
        var latest = entry
        _ = await records.wait(upTo: records.limits.deactivationTimeout) {
            if let found = records.local(key, as: Record.self), found.version > latest.version { latest = found }
            return latest.record.deactivation == nil
        }
        // The store can show a version before the tables hear of it, and the caller's next request relies on them.
        records.take(latest)
        latest.isReplay = entry.isReplay
        return latest
    }
}

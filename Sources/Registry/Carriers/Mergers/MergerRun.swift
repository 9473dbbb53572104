import Numbering
import Replication
import Wire

/// One node's work on a merger, until the merger ends, another node takes it over, or a write fails.
///
/// A run makes passes over whatever the old carrier still has, because the carrier keeps working in the meantime. After
/// an interruption, the next run simply starts another pass. A run finds its work in the local replica, so it changes a
/// number, block or customer only if that record is still as it was found.
final class MergerRun {
    let records: Records
    let erasures: Erasures
    let inventory: MergerInventory
    var merger: MergerRecord
    private var version: UInt64
    private var savedAt = ContinuousClock.now
    /// The open orders in which the receiving carrier is the losing carrier.
    var movedOrders: Set<Identifier> = []
    /// The versions of the old carrier's customers that the receiving carrier is known to have.
    var copied: [CustomerID: Provenance] = [:]
    var counted: Set<CustomerID> = []
    /// Whether a record had changed when the current pass came to write it.
    private var wasOvertaken = false
    /// Whether the current pass has left out a port order that can't be changed right now.
    var isWaiting = false

    /// The maximum number of passes, so that a carrier that keeps allocating cannot keep a merger running.
    private static let passLimit = 10

    var scope: MergerScope { merger.scope }

    static func resume(_ key: RegisterKey, records: Records, erasures: Erasures) async throws {
        // The local replica may have missed the heartbeats of another node.
        guard let entry = try await records.latest(key, as: MergerRecord.self), let due = entry.record.due,
            Turns(records).turn(for: due) != nil
        else { return }
        guard try await claim(entry.record, records: records) == nil else { return }
        try await MergerRun(entry, records: records, erasures: erasures).run()
    }

    /// Claims the merger's carriers. If another merger was faster, stops this one and returns the other.
    static func claim(_ merger: MergerRecord, records: Records) async throws -> Versioned<MergerRecord>? {
        guard let rival = try await CarrierMergers(records: records).claim(for: merger) else { return nil }
        let stop = StopMerger(context: records.context(records.ownRequest))
        try await records.finalRefusal(
            ofRunning: Command(key: RegisterKeys.key(merger: merger.id), decide: stop.decide)
        )
        return rival
    }

    /// Moves what a completed merger has left behind according to the local replica, and throws unless the replica then
    /// shows nothing more. From then on, this node knows that the blocks and customers have moved.
    static func sweep(after entry: Versioned<MergerRecord>, records: Records, erasures: Erasures) async throws {
        try await records.catchUp()
        let run = MergerRun(entry, records: records, erasures: erasures)
        let survey = try await run.survey(recounting: false)
        guard survey.hasWork, try await !CarrierMergers(records: records).isSuperseded(entry.record) else { return }
        guard try await !run.move(survey, recounting: false).hasWork else {
            throw Setback.temporary("the node's replica still shows records that a merger has left behind")
        }
    }

    private init(_ entry: Versioned<MergerRecord>, records: Records, erasures: Erasures) {
        self.records = records
        self.erasures = erasures
        merger = entry.record
        version = entry.version
        inventory = MergerInventory(records: records, id: merger.id, scope: merger.scope, completedAt: merger.endedAt)
    }

    private func run() async throws {
        let isResumed = version > 1
        try await save()
        try await records.customFields.copy(for: scope)
        merger.remaining = try await move(survey(recounting: isResumed, isQuick: !isResumed), recounting: isResumed)
            .counts
        if scope.isWhole { try await moveListedNames() }
        merger.endedAt = try await CarrierMergers(records: records).earliestEnd(of: scope)
        merger.state = .completed
        try await save()
    }

    /// Makes passes for as long as they make progress, and returns what is left.
    private func move(_ first: MergerSurvey, recounting: Bool) async throws -> MergerSurvey {
        var survey = first
        for _ in 0..<Self.passLimit where survey.hasWork {
            let (before, moved) = (survey.counts, merger.moved)
            (wasOvertaken, isWaiting) = (false, false)
            try await movePortOrders()
            try await inventory.forPortIns(movePortIns)
            try await moveReversals()
            try await inventory.forSourceNumbers(moveNumbers)
            try await pinTargetPortIns()
            try await moveBlocks()
            try await finish(survey.customers)
            try await restore(survey.orphans)
            survey = try await self.survey(recounting: recounting)
            if survey.counts == before, merger.moved == moved, !wasOvertaken { break }
        }
        guard !isWaiting else { throw Setback.temporary("a port order must be placed or complete first") }
        try await unpinRoutes()
        return survey
    }

    /// Regulators go on listing a carrier that was bought, and importing such a list must not undo the merger.
    private func moveListedNames() async throws {
        let names = try await records.read(RegisterKeys.key(scope.source), as: OCNRecord.self)?.listedAs
        guard let names, !names.isEmpty else { return }
        // This finds out whether the merger was stopped.
        try await save()
        let add = OCNs.relisting(scope.target, context: records.context(records.ownRequest)) {
            $0.adding(listings: names)
        }
        // A carrier that has no room for the names leaves them with the old one.
        guard try await records.finalRefusal(ofRunning: add) == nil else { return }
        let remove = OCNs.relisting(scope.source, context: records.context(records.ownRequest)) {
            $0.filter { !names.contains($0) }
        }
        try await records.finalRefusal(ofRunning: remove)
    }

    /// An interrupted run loses the count of its last writes, so `recounting` derives it from what is left.
    private func survey(recounting: Bool, isQuick: Bool = false) async throws -> MergerSurvey {
        await awaitOwnWrites()
        let survey = try await inventory.survey(isQuick: isQuick, heartbeat: heartbeat)
        for kind in MergerCounts.Kind.allCases where recounting {
            merger.moved[kind] = max(merger.moved[kind], merger.planned[kind] - survey.counts[kind])
        }
        return survey
    }

    // MARK: - Writing

    /// Runs commands and returns their records afterward. A refused command is left to the next pass.
    ///
    /// A write that was retried reports a repetition, so only the record shows whether it has moved.
    func write<Record>(_ commands: [Command<Record>]) async throws -> [Record] {
        try await admitted(commands).compactMap { answer in
            if try answer.finalRefusal() != nil { wasOvertaken = true }
            return answer.value?.record
        }
    }

    /// Offers commands until the node has room for them, for as long as the merger is running here.
    private func admitted<Record>(_ commands: [Command<Record>]) async throws -> [Answer<Versioned<Record>>] {
        let deadline = ContinuousClock.now + records.limits.admissionTimeout
        repeat {
            // A node that was paused or busy finds out here that the merger is no longer its own.
            try await heartbeat()
            if let answers = await BatchAdmission.unlessRefused({ await records.run(commands) }) { return answers }
            try await Task.sleep(for: .milliseconds(250))
        } while ContinuousClock.now < deadline
        throw Setback.temporary("the node is too busy")
    }

    /// Waits until scans find the changes that this node knows to be chosen.
    func awaitOwnWrites() async {
        _ = await records.registers.fence(through: 0, timeout: records.limits.commandTimeout)
    }

    func heartbeat() async throws {
        if ContinuousClock.now > savedAt + records.limits.mergerHeartbeat { try await save() }
    }

    func save() async throws {
        guard inventory.completedAt == nil else { return }
        let save = SaveMerger(context: records.context(records.ownRequest), merger: merger, version: version)
        let answer = await Answer.of { try await records.run(RegisterKeys.key(merger: merger.id), save.decide) }
        guard try answer.finalRefusal() == nil, let saved = answer.value, saved.record.state != .stopped else {
            throw Setback.temporary("the merger was stopped, or another node has taken over")
        }
        version = saved.version
        savedAt = .now
    }
}

import Numbering
import Replication
import Wire

/// One node's work on a merger, until the merger ends, another node takes it over, or a write fails.
///
/// A run makes passes over whatever the old carrier still has, because the carrier keeps working in the meantime. After
/// an interruption, the next run simply starts another pass. A run finds its work in the local replica, so it changes a
/// number, block or customer only if that record is still as it was found.
final class MergerRun {
    private let records: Records
    private let erasures: Erasures
    private let inventory: MergerInventory
    private var merger: MergerRecord
    private var version: UInt64
    private var savedAt = ContinuousClock.now
    /// The open orders in which the receiving carrier is the losing carrier.
    private var movedOrders: Set<Identifier> = []
    /// The versions of the old carrier's customers that the receiving carrier is known to have.
    private var copied: [CustomerID: Provenance] = [:]
    private var counted: Set<CustomerID> = []
    /// Whether a record had changed when the current pass came to write it.
    private var wasOvertaken = false
    /// Whether the current pass has left out a port order that can't be changed right now.
    private var isWaiting = false

    /// The maximum number of passes, so that a carrier that keeps allocating cannot keep a merger running.
    private static let passLimit = 10
    private static let heartbeatInterval = Duration.seconds(2)
    /// How many customers are finished concurrently.
    private static let customersAtOnce = 32

    private var scope: MergerScope { merger.scope }

    static func resume(_ key: RegisterKey, records: Records, erasures: Erasures) async throws {
        // The local replica may have missed the heartbeats of another node.
        guard let entry = try await records.latest(key, as: MergerRecord.self).value(), let due = entry.record.due,
            Turns(records).turn(for: due) != nil
        else { return }
        guard try await claim(entry.record, records: records) == nil else { return }
        try await MergerRun(entry, records: records, erasures: erasures).run()
    }

    /// Claims the merger's carriers. If another merger was faster, stops this one and returns the other.
    static func claim(_ merger: MergerRecord, records: Records) async throws -> Versioned<MergerRecord>? {
        guard let rival = try await CarrierMergers(records: records).claim(for: merger) else { return nil }
        let stop = StopMerger(context: records.context(records.ownRequest))
        _ = try await records.run(RegisterKeys.key(merger: merger.id), stop.decide).finalRefusal()
        return rival
    }

    /// Moves what a completed merger has left behind according to the local replica, and throws unless the replica then
    /// shows nothing more. From then on, this node knows that the blocks and customers have moved.
    static func sweep(after entry: Versioned<MergerRecord>, records: Records, erasures: Erasures) async throws {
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
        merger.remaining = try await move(survey(recounting: isResumed), recounting: isResumed).counts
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
            try await moveBlocks()
            try await finish(survey.customers)
            survey = try await self.survey(recounting: recounting)
            if survey.counts == before, merger.moved == moved, !wasOvertaken { break }
        }
        guard !isWaiting else { throw Setback.temporary("a port order must be placed or complete first") }
        try await unpinRoutes()
        return survey
    }

    /// An interrupted run loses the count of its last writes, so `recounting` derives it from what is left.
    private func survey(recounting: Bool) async throws -> MergerSurvey {
        await catchUp()
        let survey = try await inventory.survey(heartbeat: heartbeat)
        for kind in MergerCounts.Kind.allCases where recounting {
            merger.moved[kind] = max(merger.moved[kind], merger.planned[kind] - survey.counts[kind])
        }
        return survey
    }

    // MARK: - Ports

    private func movePortOrders() async throws {
        let portOuts = RegistryIndex.portOrders(.losing, isEnded: false, of: scope.target)
        movedOrders = Set(try await inventory.orders(under: [portOuts]).map(\.id))
        for known in try await inventory.sourceOrders() {
            let (order, step) = (try await PortOrderRecord.latest(known.id, in: records).value().record, inventory.step)
            let fate = step.fate(of: order)
            guard fate == .moves || fate == .shrinks, inventory.predates(order) else { continue }
            // Binding compares each number's carrier with the order's. Both states end within a minute.
            guard order.state != .placing, order.state != .moving else {
                isWaiting = true
                continue
            }
            // The numbers come first, because they can be found only through an order that still names the old carrier.
            if fate == .moves, order.gaining == scope.source, try await !moveNumbers(in: order) { continue }
            let move = Command<PortOrderRecord>(key: RegisterKeys.key(portOrder: order.id)) { current, _ in
                step.move(current)
            }
            guard let next = try await write([move]).first else { continue }
            if next.losing == scope.target { movedOrders.insert(order.id) }
            if fate == .moves, next.provenance.operation == .mergeCarriers { merger.moved[.portOrders] += 1 }
        }
    }

    /// Returns whether all of the numbers in a port-in order now name the receiving carrier.
    private func moveNumbers(in order: PortOrderRecord) async throws -> Bool {
        for part in (order.numbers + order.failedNumbers).parts(of: MergerInventory.pageSize) {
            let listed = await inventory.numbers(Array(part)).filter { $0.port?.order == order.id }
            guard try await merge(listed).count == listed.count else { return false }
        }
        return true
    }

    private func movePortIns(_ page: [NumberRecord]) async throws {
        guard !page.isEmpty else { return }
        merger.moved[.ports] += try await merge(page).count { $0.port?.gaining == scope.target }
        try await save()
    }

    private func moveReversals() async throws {
        let step = inventory.step
        let moves = try await inventory.reversals().map {
            Command<PortReversalRecord>(key: RegisterKeys.key(portReversal: $0.id)) { current, _ in
                step.move(reversal: current)
            }
        }
        merger.moved[.ports] += try await write(moves).count { $0.port.losing == scope.target }
    }

    // MARK: - Numbers and blocks

    private func moveNumbers(_ page: [NumberRecord]) async throws {
        try await copy(Set(page.compactMap(\.customer)).subtracting(copied.keys))
        let moved = try await merge(page).filter { $0.ocn == scope.target }
        merger.moved[.numbers] += moved.count
        merger.moved[.ports] += moved.count(where: \.hasOpenSinglePort)
        try await save()
    }

    /// Applies the merger to numbers, and returns their records afterward.
    private func merge(_ page: [NumberRecord]) async throws -> [NumberRecord] {
        try await write(
            inventory.commands(for: page, movedOrders: movedOrders).map { record, merge in
                Command(key: RegisterKeys.key(record.number), decide: merge.decide).ifUnchanged(
                    since: record.provenance
                )
            }
        )
    }

    /// Runs `decide` on those of the receiving carrier's numbers in a block that it would change.
    private func adjustNumbers(
        in block: BlockPrefix,
        _ decide: (MergeNumber) -> @Sendable (NumberRecord?, UInt64) -> Decision<NumberRecord>
    ) async throws {
        try await inventory.forNumbers(of: scope.target, startingWith: block.digits) { page in
            _ = try await write(
                inventory.commands(for: page, movedOrders: movedOrders).compactMap {
                    record,
                    merge -> Command<NumberRecord>? in
                    guard case .write = decide(merge)(record, 0) else { return nil }
                    return Command(key: RegisterKeys.key(record.number), decide: decide(merge))
                }
            )
        }
    }

    /// Blocks move without a two-phase change of holder each. A number that the old carrier allocates at the last moment
    /// is moved by the next pass, or else during the fence that follows the merger.
    private func moveBlocks() async throws {
        let companyType = records.tables.ocn(scope.target)?.record.companyType
        for codes in try await inventory.codes().parts(of: MergerInventory.pageSize / 10) {
            let moves = codes.flatMap(inventory.moves)
            for code in Set(moves.map(\.prefix.wholeCode)).sorted() { try await adjustNumbers(in: code) { $0.decide } }
            let step = inventory.step
            // A code moves after its thousands-blocks, so that an interrupted run still finds all of them.
            for isCode in [false, true] {
                let part = moves.filter { ($0.prefix.thousandsDigit == nil) == isCode }
                let commands = part.map { move in
                    let rateCenter = inventory.block(move.prefix.wholeCode)?.rateCenter
                    return Command<BlockRecord>(key: RegisterKeys.key(move.prefix)) { current, _ in
                        step.move(
                            current,
                            seen: move.seen,
                            to: move.route,
                            prefix: move.prefix,
                            companyType: companyType,
                            rateCenter: rateCenter
                        )
                    }.ifUnchanged(since: move.seen?.provenance)
                }
                merger.moved[.blocks] += try await write(commands).count(where: step.hasMoved)
            }
            try await save()
        }
    }

    /// Lets numbers inherit their block's LRN again, now that the block has followed them.
    private func unpinRoutes() async throws {
        let step = inventory.step
        for prefix in try await inventory.blocks(of: scope.target) where scope.covers(prefix) {
            guard let block = inventory.block(prefix), step.hasMoved(block), block.routingNumber != nil else {
                continue
            }
            try await adjustNumbers(in: prefix) { $0.unpin }
        }
    }

    // MARK: - Customers

    private func copy(_ customers: Set<CustomerID>) async throws {
        try await heartbeat()
        copied.merge(try await inventory.copy(customers, known: copied)) { _, latest in latest }
    }

    /// Moves the users of each customer that has no numbers left at the old carrier, and removes that carrier's record.
    ///
    /// The old record is also erased. Otherwise, erasing the customer at its new carrier would leave a copy behind.
    private func finish(_ customers: [CustomerID]) async throws {
        await catchUp()
        let users = inventory.users
        for part in customers.parts(of: Self.customersAtOnce) {
            try await copy(Set(part))
            var leaving: [CustomerID] = []
            for id in part where try await !inventory.hasNumber(id, where: { _ in true }) { leaving.append(id) }
            let step = inventory.step
            let moves = leaving.flatMap { id in
                users[id, default: []].map { user in
                    Command<AccountRecord>(key: RegisterKeys.key(user.mail)) { current, _ in step.move(current, of: id)
                    }
                }
            }
            merger.moved[.users] += try await write(moves).count { $0.ocn == scope.target }
            let fresh = part.filter { inventory.customer($0)?.isRemoved == false && counted.insert($0).inserted }
            _ = try await write(
                leaving.map {
                    Command<CustomerRecord>(key: RegisterKeys.key($0)) { current, _ in step.remove(current) }
                        .ifUnchanged(since: copied[$0])
                }
            )
            merger.moved[.customers] += fresh.count
            await withDiscardingTaskGroup { [erasures, records] group in
                // The next survey finds a record whose erasure failed.
                for id in leaving { group.addTask { _ = await erasures.erase(.id(id), records.ownRequest) } }
            }
            try await save()
        }
    }

    // MARK: - Writing

    /// Runs commands and returns their records afterward. A refused command is left to the next pass.
    ///
    /// A write that was retried reports a repetition, so only the record shows whether it has moved.
    private func write<Record>(_ commands: [Command<Record>]) async throws -> [Record] {
        // A node that was paused finds out here that the merger is no longer its own.
        try await heartbeat()
        return try await records.run(commands).compactMap { answer in
            guard try answer.finalRefusal() != nil else { return try answer.value().record }
            wasOvertaken = true
            return nil
        }
    }

    /// Waits until the local replica shows the writes that this node has accepted, including those of a node that died.
    private func catchUp() async {
        _ = await records.registers.fence(through: 0, timeout: records.limits.commandTimeout)
    }

    private func heartbeat() async throws {
        if ContinuousClock.now > savedAt + Self.heartbeatInterval { try await save() }
    }

    private func save() async throws {
        guard inventory.completedAt == nil else { return }
        let save = SaveMerger(context: records.context(records.ownRequest), merger: merger, version: version)
        let answer = await records.run(RegisterKeys.key(merger: merger.id), save.decide)
        guard try answer.finalRefusal() == nil, try answer.value().record.state != .stopped else {
            throw Setback.temporary("the merger was stopped, or another node has taken over")
        }
        version = try answer.value().version
        savedAt = .now
    }
}

import Numbering
import Paxos
import Replication
import Wire

/// Finds the records that a merger still has to move, in the local replica. A dry run and the merger itself both use
/// this type, so they agree.
struct MergerInventory {
    let records: Records
    let id: Identifier
    let scope: MergerScope
    /// When the merger completed, if it has. The inventory then has only what was left behind.
    var completedAt: Timestamp?

    /// The merger's commands, as of the current time.
    var step: MergerStep { MergerStep(context: records.context(records.ownRequest), id: id, scope: scope) }

    // MARK: - After the merger

    /// Whether a record is older than the merger's end. What the old carrier gets later is its own.
    func predates(_ record: some RegistryRecord) -> Bool { record.updatedAt <= completedAt ?? .latest }

    /// A port that a lagging node missed may have taken further steps since the merger.
    func predates(_ order: PortRecord) -> Bool { order.placedAt <= completedAt ?? .latest }

    func predates(_ number: NumberRecord) -> Bool {
        number.port.flatMap { $0.isOpen ? $0.requestedAt : nil } ?? number.updatedAt <= completedAt ?? .latest
    }

    /// Whether one of the old carrier's numbers is to move. That includes a number that a lagging node allocated in a
    /// block, or gave to a customer, that had already moved.
    func takes(_ record: NumberRecord) -> Bool {
        guard scope.covers(record.number) else { return false }
        if predates(record) { return true }
        if let id = record.customer, customer(id)?.isRemoved == true, customer(scope.successor(of: id)) != nil {
            return true
        }
        guard record.portedFrom == nil, record.originalOCN == scope.source,
            let prefix = records.tables.block(of: record.number)
        else { return false }
        return (block(prefix) ?? block(prefix.wholeCode))?.holder == scope.target
    }

    // MARK: - Numbers

    /// Visits the numbers that the old carrier holds in the merger's scope, a page at a time.
    func forSourceNumbers(_ body: ([NumberRecord]) async throws -> Void) async throws {
        try await forNumbers(of: scope.source, inAll: scope.isWhole ? [nil] : scope.blocks) {
            try await body($0.filter(takes))
        }
    }

    /// Visits a carrier's numbers in many blocks. Small blocks share a page, because each page costs round trips.
    func forNumbers(of ocn: OCN, inAll blocks: [BlockPrefix?], _ body: ([NumberRecord]) async throws -> Void)
        async throws
    {
        var page: [NumberRecord] = []
        for block in blocks {
            try await forNumbers(of: ocn, in: block) { found in
                page += found
                guard page.count > Records.batchSize / 2 else { return }
                try await body(page)
                page = []
            }
        }
        if !page.isEmpty { try await body(page) }
    }

    /// Visits the numbers that a carrier holds in any state, a page at a time.
    func forNumbers(
        of ocn: OCN,
        in block: BlockPrefix?,
        _ body: ([NumberRecord]) async throws -> Void
    ) async throws {
        try await forRows(RegistryIndex.holdings(of: ocn, digits: block?.numbers.commonDigits ?? "")) { rows in
            let listed = rows.compactMap { RegistryIndex.read($0)?.number }.filter { block?.contains($0) ?? true }
            try await body(await numbers(listed).filter { $0.ocn == ocn })
        }
    }

    /// Visits the numbers in the merger's scope with a single-number port to the old carrier that is pending or can be
    /// tried again.
    func forPortIns(_ body: ([NumberRecord]) async throws -> Void) async throws {
        func isWanted(_ record: NumberRecord) -> Bool {
            guard let port = record.port, port.order == nil, port.gaining == scope.source, predates(record) else {
                return false
            }
            let isBetweenCarriers = record.ocn == scope.source || record.ocn == scope.target
            return port.isOpen || revivable.isRevivable(port) && !isBetweenCarriers
        }
        let source = scope.source
        for prefix in [
            RegistryIndex.ports(.gaining, isEnded: false, of: source), RegistryIndex.failedPorts(of: source),
        ] {
            try await forPorts(under: prefix) { try await body($0.filter(isWanted)) }
        }
        let ended = RegistryIndex.ports(.gaining, isEnded: true, of: source)
        try await forPorts(under: ended, before: RegistryIndex.newestFirst(revivable.recentSince)) { page in
            try await body(page.filter { isWanted($0) && $0.port?.needsCorrection == false })
        }
    }

    /// Visits the numbers in the merger's scope with a pending single-number port from a third carrier to the buyer.
    func forTargetPortIns(_ body: ([NumberRecord]) async throws -> Void) async throws {
        try await forPorts(under: RegistryIndex.ports(.gaining, isEnded: false, of: scope.target)) {
            try await body($0.filter { $0.ocn != scope.source })
        }
    }

    func forPorts(
        under prefix: [UInt8],
        before end: [UInt8] = [0xFF],
        _ body: ([NumberRecord]) async throws -> Void
    ) async throws {
        try await forRows(prefix) { rows in
            let listed = rows.prefix { $0.dropFirst(prefix.count).lexicographicallyPrecedes(end) }.compactMap {
                TelephoneNumber(utf8: $0.dropFirst(prefix.count + RegistryIndex.timeLength))
            }
            try await body(await numbers(listed.filter(scope.covers)))
        }
    }

    private var revivable: RevivablePorts { RevivablePorts(records: records) }

    /// Returns the records of the numbers that are not available.
    func numbers(_ numbers: [TelephoneNumber]) async -> [NumberRecord] {
        // A long scan can find a number before and after a change.
        let keys = [TelephoneNumber].sortedOnce(numbers).map { RegisterKeys.key($0) }
        let now = records.now
        return await records.registers.reading { view in
            view.registers(keys).compactMap { $0.flatMap { NumberRecord(content: $0.version.content) } }
                .filter { !$0.isAvailable(at: now) }
        }
    }

    /// Returns each number with the command that applies the merger to it.
    func commands(
        for numbers: [NumberRecord],
        movedOrders: Set<Identifier>
    ) -> [(record: NumberRecord, merge: MergeNumber)] {
        let step = step
        return zip(numbers, routings(of: numbers.map(\.number))).map {
            ($0, MergeNumber(step: step, routing: $1, movedOrders: movedOrders))
        }
    }

    func routings(of numbers: [TelephoneNumber]) -> [MergerRouting] {
        let step = step
        var known: [BlockPrefix?: MergerRouting] = [:]
        return numbers.map { number in
            let prefix = records.tables.block(of: number)
            var routing = known[prefix] ?? routing(prefix, step)
            known[prefix] = routing
            routing.kept += records.tables.blocks.keptLRNs(in: number...number)
            routing.plan = records.tables.policy.planWithKinds(of: number)
            return routing
        }
    }

    // MARK: - Blocks

    /// A change to one block's record.
    struct BlockMove {
        let prefix: BlockPrefix
        let seen: BlockRecord?
        let route: BlockRoute
    }

    /// Returns the CO codes in which a block may have to move, and the blocks outside +1, in ascending order.
    func codes() async throws -> [BlockPrefix] {
        guard scope.isWhole else { return Set(scope.blocks.map(\.wholeCode)).sorted() }
        return Set(try await blocks(of: scope.source).map(\.wholeCode)).sorted()
    }

    func blocks(of ocn: OCN) async throws -> [BlockPrefix] {
        var blocks: [BlockPrefix] = []
        try await forRows(RegistryIndex.blocks(of: ocn, prefix: "")) { blocks += $0.compactMap(RegistryIndex.prefix) }
        return blocks
    }

    /// Returns the changes to a CO code's thousands-blocks, followed by the change to the code itself.
    func moves(in code: BlockPrefix) -> [BlockMove] {
        let step = step
        var moves = code.parts.compactMap { prefix -> BlockMove? in
            guard scope.covers(prefix),
                let route = routing(prefix, step).changedThousandsBlock
            else { return nil }
            return BlockMove(prefix: prefix, seen: block(prefix), route: route)
        }
        if let record = block(code), record.holder == scope.source, scope.covers(code) {
            let route = BlockRoute(holder: scope.target, routingNumber: record.routingNumber)
            moves.append(BlockMove(prefix: code, seen: record, route: route))
        }
        guard completedAt != nil else { return moves }
        let missed = moves.filter { ($0.seen ?? block(code)).map(predates) ?? false }
        // The LRNs of blocks that have already moved are the receiving carrier's business now.
        return missed.contains { $0.seen?.holder != scope.target } ? missed : []
    }

    func block(_ prefix: BlockPrefix) -> BlockRecord? { records.block(RegisterKeys.key(prefix))?.record }

    private func routing(_ prefix: BlockPrefix?, _ step: MergerStep) -> MergerRouting {
        MergerRouting(
            step,
            prefix: prefix,
            thousands: prefix.flatMap { $0.thousandsDigit == nil ? nil : block($0) },
            code: prefix.flatMap { block($0.wholeCode) },
            source: records.tables.ocn(scope.source)?.record.routing ?? .none,
            target: records.tables.ocn(scope.target)?.record.routing ?? .none
        )
    }

    // MARK: - Port orders and reversals

    /// Returns the old carrier's open port orders, and its failed port-ins that it could still correct.
    func sourceOrders() async throws -> [PortRecord] {
        let open = PortSide.allCases.map { RegistryIndex.portOrders($0, isEnded: false, of: scope.source) }
        return try await orders(under: open + [RegistryIndex.failedPortOrders(of: scope.source)]).filter {
            predates($0) && ($0.state.isOpen || revivable.isRevivable($0))
        }
    }

    func orders(under prefixes: [[UInt8]]) async throws -> [PortRecord] {
        try await ids(under: prefixes).compactMap {
            records.local(RegisterKeys.key(portOrder: $0), as: PortRecord.self)?.record
        }
    }

    /// Returns the unanswered reversals in which the old carrier takes part.
    func reversals() async throws -> [PortReversalRecord] {
        try await ids(under: [RegistryIndex.openReversals(of: scope.source)])
            .compactMap { records.local(RegisterKeys.key(portReversal: $0), as: PortReversalRecord.self)?.record }
            .filter { step.moves($0) && $0.port.portedAt <= completedAt ?? .latest }
    }

    private func ids(under prefixes: [[UInt8]]) async throws -> [Identifier] {
        var ids: Set<Identifier> = []
        for prefix in prefixes {
            try await forRows(prefix) { ids.formUnion($0.compactMap(RegistryIndex.trailingID)) }
        }
        return ids.sorted { $0.uuid < $1.uuid }
    }

    func forRows(_ prefix: [UInt8], _ body: ([[UInt8]]) async throws -> Void) async throws {
        for try await rows in records.registers.scan(index: prefix).inSteps(of: Records.batchSize).within(rows: .max) {
            try Task.checkCancellation()
            try await body(rows)
        }
    }
}

extension NumberRecord {
    var hasOpenSinglePort: Bool { port.map { $0.isOpen && $0.order == nil } ?? false }
}

import Algorithms
import Numbering
import Paxos
import Replication
import Wire

/// Answers what mergers mean for a carrier: which merger has claimed it, and who its successor is. The answers rest on
/// quorum reads, so they also hold on a lagging node.
struct CarrierMergers {
    let records: Records

    /// How often a claim is tried while other mergers claim the same carrier.
    private static let attempts = 5

    // MARK: - Claims

    /// Claims both carriers for a merger, or returns the running merger that excludes it.
    func claim(for merger: MergerRecord) async throws -> Versioned<MergerRecord>? {
        // With a fixed order, one of two opposite mergers always wins.
        let carriers = [merger.scope.source, merger.scope.target].sorted()
        carriers: for ocn in carriers {
            // If this node has missed a claim, the command refuses, and the next attempt asks a quorum.
            let seen: [Identifier] = records.tables.ocn(ocn)?.record.mergers ?? []
            for attempt in 0..<Self.attempts {
                let ids = attempt == 0 ? seen : try await claims(on: [ocn])[0]
                if ids.contains(merger.id) { continue carriers }
                let others = try await read(ids)
                if let rival = others.first(where: { $0.record.excludes(merger.scope) }) { return rival }
                let claim = ClaimCarrier(
                    context: records.context(records.ownRequest),
                    merger: merger.id,
                    checked: ids.reduce(into: [:]) { checked, id in
                        checked[id] = others.contains { $0.record.id == id && $0.record.state == .running }
                    }
                )
                let command = Command(key: RegisterKeys.key(ocn), decide: claim.decide)
                if try await records.finalRefusal(ofRunning: command) == nil { continue carriers }
            }
            throw Setback.temporary("other mergers keep claiming a carrier")
        }
        return nil
    }

    /// Returns a running merger that would keep a new one from starting.
    func rival(of scope: MergerScope) async throws -> Versioned<MergerRecord>? {
        try await all(of: scope.source, scope.target).first { $0.record.excludes(scope) }
    }

    /// Whether a later merger has given the old carrier of a completed merger something again.
    func isSuperseded(_ merger: MergerRecord) async throws -> Bool {
        try await all(of: merger.scope.source).map(\.record).contains {
            $0.scope.target == merger.scope.source && $0.end >= merger.end && ($0.state != .stopped || !$0.moved.isZero)
        }
    }

    // MARK: - Successors

    /// Returns for each number the mergers that would have moved it if its carrier had kept it at the time of a port, in
    /// order. The last one names the carrier's successor, and may still be running.
    func successions(
        at port: CompletedPort,
        of numbers: [(number: TelephoneNumber, carrier: OCN)]
    ) async throws -> [[MergerRecord]] {
        var known: [OCN: [MergerRecord]] = [:]
        var chains: [[MergerRecord]] = []
        for (number, carrier) in numbers {
            var chain: [MergerRecord] = []
            while chain.last?.state != .running {
                let (holder, time) = (chain.last?.scope.target ?? carrier, chain.last?.end ?? port.portedAt)
                if known[holder] == nil {
                    // A stopped merger counts only if it got as far as the port's order or reversal.
                    known[holder] = try await all(of: holder).map(\.record).filter {
                        $0.scope.source == holder && ($0.state != .stopped || $0.scope.target == port.losing)
                    }
                }
                let next = known[holder]?.first { merger in
                    let hasMovedOrder = merger.state == .stopped && port.order != nil && chain.isEmpty
                    return (merger.end >= time || hasMovedOrder) && merger.scope.covers(number)
                        && !chain.contains { $0.id == merger.id }
                }
                guard let next else { break }
                chain.append(next)
            }
            chains.append(chain)
        }
        return chains
    }

    /// Returns the merger that wrote a version of one of a carrier's numbers.
    func merger(of carrier: OCN, thatWrote version: Provenance) async throws -> MergerRecord? {
        try await all(of: carrier).map(\.record).last {
            $0.scope.source == carrier && version.source?.contains($0.id.uuid.prefix(8)) == true
        }
    }

    /// Prepares earlier versions of numbers for a reversal or a reclaim. Returns each as it would be after its chain of
    /// mergers, and whether its customer still exists. Unless this `isTrial`, the carrier gets a record of that customer.
    func restorable(_ formers: [NumberRecord], after chains: [[MergerRecord]], isTrial: Bool = false) async throws
        -> [(record: NumberRecord, hasCustomer: Bool)]
    {
        guard !chains.contains(where: { $0.last?.state == .running }) else {
            throw Setback.temporary("a merger must end first")
        }
        var restored = formers.map { (record: $0, hasCustomer: false) }
        for group in Dictionary(grouping: formers.indices, by: { chains[$0].map(\.id) }).values {
            let chain = chains[group[0]]
            let numbers = try await follow(chain, with: group.map { formers[$0] }, isTrial)
            // A trial has copied no customer, so a seller's record stands for the copy.
            let sellers = isTrial ? chain.map(\.scope.source) : []
            let customers = try await existing(
                numbers.compactMap(\.customer).uniqued(on: \.self),
                orAt: sellers,
                isTrial
            )
            for (index, record) in zip(group, numbers) {
                restored[index] = (record, record.customer.map(customers.contains) ?? false)
            }
        }
        return restored
    }

    private func existing(_ ids: [CustomerID], orAt sellers: [OCN], _ isTrial: Bool) async throws -> Set<CustomerID> {
        let copies = ids.flatMap { id in
            sellers.map { (id: id, copy: MergerScope(source: id.ocn, target: $0).successor(of: id)) }
        }
        let sold = try await records.read(copies.map { RegisterKeys.key($0.copy) }, as: CustomerRecord.self)
        let found = Set(zip(copies, sold).compactMap { $1?.isRemoved == false ? $0.id : nil })
        let keys = ids.filter { !found.contains($0) }.map { RegisterKeys.key($0) }
        let own = try await records.latest(keys, as: CustomerRecord.self).compactMap { try $0.get() }
        return found.union(own.filter { !$0.record.isRemoved }.map(\.record.id))
            .union(try await restore(own.filter(\.record.isRemoved), isTrial))
    }

    private func follow(_ chain: [MergerRecord], with formers: [NumberRecord], _ isTrial: Bool) async throws
        -> [NumberRecord]
    {
        var numbers = formers
        for merger in chain {
            let inventory = MergerInventory(records: records, id: merger.id, scope: merger.scope)
            let owners = Set(numbers.compactMap(\.customer)).filter { $0.ocn == merger.scope.source }
            // A carrier in the middle of the chain has sold the number, and needs no record.
            if !isTrial, let last = chain.last?.scope.target, last != merger.scope.source {
                let direct = MergerInventory(
                    records: records,
                    id: merger.id,
                    scope: .init(source: merger.scope.source, target: last)
                )
                _ = try await direct.copy(owners, known: [:])
            }
            for index in numbers.indices { numbers[index].port = nil }
            numbers = inventory.commands(for: numbers, movedOrders: []).map { record, merge in
                if case .write(let merged) = merge.decide(current: record, version: 0) { merged } else { record }
            }
        }
        return numbers
    }

    /// Gives carriers their records of the customers back that a merger has moved, and returns those customers.
    private func restore(_ removed: [Versioned<CustomerRecord>], _ isTrial: Bool) async throws -> [CustomerID] {
        let mergers = removed.isEmpty ? [] : await known()
        var returns: [(back: MergerInventory, moved: CustomerID)] = []
        for customer in removed {
            if let found = await wayBack(for: customer, after: mergers) { returns.append(found) }
        }
        var restored: [CustomerID] = []
        for scope in returns.map(\.back.scope).uniqued() {
            let group = returns.filter { $0.back.scope == scope }
            let moved = Set(group.map(\.moved))
            let copied = isTrial ? moved : Set(try await group[0].back.copy(moved, known: [:]).keys)
            restored += copied.map(scope.successor)
        }
        return restored
    }

    /// Returns the record that a merger has moved a customer to, and what copies it back.
    private func wayBack(for removed: Versioned<CustomerRecord>, after mergers: [MergerRecord]) async -> (
        back: MergerInventory, moved: CustomerID
    )? {
        let id = removed.record.id
        let versions = await records.registers.history(
            RegisterKeys.key(id),
            removed.version - min(removed.version - 1, 8)...removed.version
        )
        let removal = versions.compactMap { CustomerRecord(content: $0.content)?.provenance }.last {
            $0.operation != .eraseData
        }
        guard removal?.operation == .mergeCarriers, let merger = mergers.first(where: { $0.scope.source == id.ocn })
        else { return nil }
        for buyer in mergers.buyers(of: [id.ocn]) {
            let back = MergerInventory(records: records, id: merger.id, scope: .init(source: buyer, target: id.ocn))
            let moved = MergerScope(source: id.ocn, target: buyer).successor(of: id)
            if back.customer(moved)?.isRemoved == false { return (back, moved) }
        }
        return nil
    }

    /// Returns the earliest time at which a merger can count as ended. Mergers that share a carrier are ordered by their
    /// ends, and the clocks of the nodes that ran them can differ.
    func earliestEnd(of scope: MergerScope) async throws -> Timestamp? {
        let others = try await all(of: scope.source, scope.target)
        return others.filter { $0.record.state != .running }.map(\.record.end).max()?.adding(milliseconds: 1)
    }

    // MARK: - Reading

    /// Returns the latest mergers in the local replica, newest first. They are large, so only those whose index rows are
    /// wanted are decoded.
    func known(limit: Int? = nil, whereRow isWanted: ([UInt8]) -> Bool = { _ in true }) async -> [MergerRecord] {
        await records.registers.scan(index: RegistryIndex.mergers).first(limit ?? records.limits.pageSize)
            .filter(isWanted).compactMap(RegistryIndex.trailingID).compactMap { local($0)?.record }
    }

    private func claims(on carriers: [OCN]) async throws -> [[Identifier]] {
        try await records.read(carriers.map { RegisterKeys.key($0) }, as: OCNRecord.self).map { $0?.mergers ?? [] }
    }

    /// Returns the carriers' mergers in the order in which they ended. A record names only the latest ones, and none that
    /// an earlier release ran, so the local replica adds the others.
    private func all(of carriers: OCN...) async throws -> [Versioned<MergerRecord>] {
        let claimed = try await claims(on: carriers).joined().uniqued(on: \.self)
        let limit = records.limits.pageSize
        let listed = await records.registers.scan(index: RegistryIndex.mergers).first(limit)
            .compactMap(RegistryIndex.trailingID).filter { id in
                guard !claimed.contains(id), let scope = local(id)?.record.scope else { return false }
                return carriers.contains(scope.source) || carriers.contains(scope.target)
            }
        return try await read(listed.reversed() + claimed).sorted { $0.record.end < $1.record.end }
    }

    private func read(_ ids: [Identifier]) async throws -> [Versioned<MergerRecord>] {
        var found = ids.map(local)
        // A merger that has ended never runs again.
        let open = ids.indices.filter { found[$0]?.record.state ?? .running == .running }
        let keys = open.map { RegisterKeys.key(merger: ids[$0]) }
        for (index, answer) in zip(open, await records.latest(keys, as: MergerRecord.self)) {
            found[index] = try answer.get()
        }
        return found.compactMap(\.self)
    }

    func local(_ id: Identifier) -> Versioned<MergerRecord>? { records.local(RegisterKeys.key(merger: id)) }
}

extension MergerRecord {
    /// When the merger ended. Earlier releases didn't store the time.
    var end: Timestamp { state == .running ? .latest : endedAt ?? updatedAt }

    fileprivate func excludes(_ other: MergerScope) -> Bool { state == .running && scope.interferes(with: other) }
}

extension [MergerRecord] {
    /// Returns who has bought from these carriers, also through others. With a `block`, only its mergers count.
    func buyers(of sellers: [OCN], covering block: BlockPrefix? = nil) -> [OCN] {
        var all = sellers
        for merger in reversed() where merger.state != .stopped || !merger.moved.isZero {
            if all.contains(merger.scope.source), block.map(merger.scope.covers) ?? true {
                all.append(merger.scope.target)
            }
        }
        return [OCN](all.dropFirst(sellers.count))
    }
}

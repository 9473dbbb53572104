import Numbering
import Paxos
import Replication
import Wire

/// Compares the routes before and after some writes, in the local replica and, where a last route is at stake, a quorum.
struct RouteSurvey: Sendable {
    /// A write, and the position of the command that causes it.
    typealias Entry = (cause: Int, write: RouteWrite)

    private typealias ChangedBlock = (cause: Int, block: BlockPrefix, isRisky: Bool)

    private(set) var findings = RouteFindings()
    /// The writes whose numbers this node could not check in full.
    private(set) var unjudged: Set<Int> = []
    /// The writes that must wait for a merger.
    private(set) var merging: Set<Int> = []
    private let routes: Routes
    private var records: Records { routes.records }
    private var blocks = BlockMap<BlockRecord>()
    private var carriers: [OCN: CarrierRouting] = [:]
    private var plan: NumberingPlan?
    /// How many more numbers may be read only because they inherit a route.
    private var budget = 100_000
    /// The writes that take a route. Only the others are followed past the budget, in search of one that they take.
    private var forbidden: Set<Int> = []
    private let isCounting: Bool
    /// Whether the writes were made already. What a number inherited before them is then unknown.
    private let isAfterward: Bool

    init(_ records: Records, isCounting: Bool = false, isAfterward: Bool = false) {
        // A new order book has no outdated copies of orders.
        routes = Routes(records: records, portOrderBook: PortOrderBook(records: records))
        (self.isCounting, self.isAfterward) = (isCounting, isAfterward)
    }

    /// Returns the routes for which some writes need a turn. A block without numbers has none to lose.
    func scope(of entries: [Entry]) async -> RouteScope? {
        var (scopes, withdrawn, isNeeded) = ([RouteScope](), [BlockPrefix](), false)
        for (_, write) in entries {
            guard let scope = RouteScope(write, under: records.tables.policy) else { continue }
            scopes.append(scope)
            guard case .block(let new) = write else {
                isNeeded = true
                continue
            }
            if withdrawsRoute(write) { withdrawn.append(new.prefix) }
        }
        if !isNeeded, !withdrawn.isEmpty {
            isNeeded = await records.stored.reading { [withdrawn] view in withdrawn.contains { view.hasNumbers(in: $0) }
            }
        }
        return isNeeded ? RouteScope(covering: scopes) : nil
    }

    mutating func compare(_ entries: [Entry]) async {
        let relying = entries.map { ($0.cause, sources(for: $0.write)) }.filter { !$1.isEmpty }
        await refresh(relying.flatMap(\.1), for: relying.map(\.0))
        await catchUp(for: entries.filter(\.write.isInherited))
        var changedBlocks: [ChangedBlock] = []
        for (cause, write) in entries {
            let isRisky = withdrawsRoute(write)
            if isRisky, routes.isAwaitedByMerger(write) { merging.insert(cause) }
            switch write {
            case .number(let old, let new): compare(old, with: new, cause)
            case .order(let old, let new): compare(old, with: new, cause)
            case .block(let new):
                if !isAfterward { blocks.note(new.prefix, new, version: 1, occupies: true) }
                changedBlocks.append((cause, new.prefix, isRisky))
            case .carrier(let ocn, _, let new):
                if !isAfterward { carriers[ocn] = new }
                if isRisky || isCounting { await scan(ocn, isRisky: isRisky, cause) }
            case .plan(let new):
                if !isAfterward { plan = new.plan }
                await compare(
                    inheriting: records.registers.scan(records: RegisterKeys.numberPrefix("\(new.plan.code)")),
                    cause
                )
            }
        }
        if !changedBlocks.isEmpty { await scan(changedBlocks) }
    }

    // MARK: - Quorum reads

    /// Only the local replica can list the numbers that inherit a route.
    private mutating func catchUp(for entries: [Entry]) async {
        guard !entries.isEmpty else { return }
        let risky = entries.filter { withdrawsRoute($0.write) }
        let isCurrent = await records.catchUp(forWithdrawal: !risky.isEmpty)
        if !isCurrent { (findings.isExact, unjudged) = (false, unjudged.union(risky.map(\.cause))) }
    }

    /// Whether a write takes away an LRN or a block that a carrier may rely on. Other writes are too frequent to wait for a majority's logs.
    private func withdrawsRoute(_ write: RouteWrite) -> Bool {
        switch write {
        case .number, .order: return false
        case .carrier, .plan: return RouteScope(write, under: records.tables.policy) != nil
        case .block(let new):
            let around = records.tables.blocks.routing(new.prefix.numbers.lowerBound) {
                records.block(RegisterKeys.key($0))?.record
            }
            // Numbers in the open pool are routed by their digits too.
            if new.holder != nil, around.allSatisfy({ $0.holder == nil }) { return true }
            // A CO code that gets a holder makes other carriers' thousands-blocks in it pooled.
            if new.holder != nil, !around.contains(where: { $0.prefix.encloses(new.prefix) && $0.holder != nil }) {
                return true
            }
            return around.contains { old in
                old.holder != nil && old.holder != new.holder
                    || old.prefix == new.prefix
                        && (old.routingNumber != nil && new.routingNumber == nil || old.keptLRNs != new.keptLRNs)
            }
        }
    }

    /// Reads exposed numbers and what they inherit from a quorum, and notes those that have no route after all.
    mutating func recheck(_ exposed: [TelephoneNumber: Int]) async {
        guard let found = try? await routes.portOrderBook.latest(exposed.keys.sorted()) else {
            return unjudged.formUnion(exposed.values)
        }
        let latest = found.compactMap { $0.map(routes.settled) }
        await refresh(latest.flatMap(sources), for: Array(exposed.values))
        for record in latest where target(after: record)?.isReachable == false {
            findings.effects[record.number] = exposed[record.number].map {
                .init(cause: $0, tally: .lost, warning: .noRoute, isForbidden: true)
            }
        }
    }

    private mutating func refresh(_ keys: [RegisterKey], for causes: [Int]) async {
        if await !routes.refresh(keys) { unjudged.formUnion(causes) }
    }

    /// The records from which a number would have to get its route.
    private func sources(of record: NumberRecord) -> [RegisterKey] {
        guard record.reliesOnOthers(under: records.tables.policy), let ocn = record.ocn else { return [] }
        return routes.sources(of: [record.number], at: ocn)
    }

    private func sources(for write: RouteWrite) -> [RegisterKey] {
        guard !isAfterward, RouteScope(write, under: records.tables.policy) != nil else { return [] }
        return write.receiver.map { routes.sources(of: write.numbers, at: $0) } ?? []
    }

    // MARK: - Numbers and ports

    private mutating func compare(_ stored: NumberRecord?, with next: NumberRecord, _ cause: Int) {
        let (old, operation) = (stored.map(routes.settled), next.provenance.operation)
        // The dry run of an approval hides the port's routing from the losing carrier.
        let planned = operation == .approvePort ? stored : next.plansOwnPort || next.port != old?.port ? next : nil
        let new = planned.flatMap(routes.ported) ?? routes.settled(next)
        if new.ocn != old?.ocn, operation != .reversePort, operation != .resolveFork, !next.isTakenBack {
            return notePort(from: old, to: new, isPlanned: next.schedulesPort(after: old), cause)
        }
        var effect = effect(from: old, to: new, cause)
        // Refusing would keep the number out of service, where it can't be given a route.
        if next.isBackInService(after: old), target(after: new)?.isReachable == false {
            (effect.tally, effect.warning) = (.lost, .noRoute)
        }
        if effect.tally == .changed, routes.isStrandedByMerger(new, target: target(after: new)) {
            effect.isForbidden = true
        }
        note(effect, on: new.number)
    }

    private mutating func compare(_ old: PortRecord, with new: PortRecord, _ cause: Int) {
        let isRerouted = new.routing != old.routing
        for number in isRerouted ? Set(new.numbers) : Set(new.agreed).subtracting(old.agreed) {
            if case .left = new.fate(of: number) { continue }
            guard let record = local(number) else { continue }
            var ported = record.ported(to: new.gaining, with: new.routing.routing(of: number))
            if record.boundOrder == new.id { ported.arrivalLRN = record.gainingRoutingNumber }
            notePort(from: record, to: ported, isPlanned: isRerouted, cause)
        }
    }

    /// A port is refused when it is planned. Its other steps can't give it a route, so they pass.
    private mutating func notePort(from old: NumberRecord?, to new: NumberRecord, isPlanned: Bool, _ cause: Int) {
        var effect = effect(from: old, to: new, cause)
        let after: CallTarget? = target(after: new)
        effect.warning = nil
        effect.isForbidden = isPlanned && (after?.isReachable == false || routes.isStrandedByMerger(new, target: after))
        note(effect, on: new.number)
    }

    // MARK: - Inherited routes

    private mutating func scan(_ ocn: OCN, isRisky: Bool, _ cause: Int) async {
        let (registers, orders) = (records.registers, routes.portOrderBook)
        func numbers(under prefix: [UInt8], _ listed: @escaping @Sendable ([UInt8]) -> [TelephoneNumber]) -> Scan<
            [ScannedRegister]
        > {
            registers.scan(index: prefix).reading { rows, view in
                let keys = rows.flatMap(listed).map { RegisterKeys.key($0) }
                return zip(keys, view.registers(keys)).compactMap { key, found in
                    found.map { ScannedRegister(key: key, accepted: $0) }
                }
            }
        }
        let held = numbers(under: RegistryIndex.holdings(of: ocn, digits: "")) {
            RegistryIndex.read($0).map { [$0.number] } ?? []
        }
        await compare(inheriting: held, isRisky: isRisky, cause)
        guard isRisky else { return }
        let single = numbers(under: RegistryIndex.ports(.gaining, isEnded: false, of: ocn)) {
            RegistryIndex.portNumber(of: $0).map { [$0] } ?? []
        }
        await compare(inheriting: single, cause)
        let ordered = numbers(under: RegistryIndex.portOrders(.gaining, isEnded: false, of: ocn)) {
            RegistryIndex.portOrder(of: $0).flatMap(orders.localPortOrder)?.numbers ?? []
        }
        await compare(inheriting: ordered.inSteps(of: 1), cause)
    }

    private mutating func scan(_ changed: [ChangedBlock]) async {
        // Most blocks of a long list have no numbers, and one step on a reader thread finds that out for them all.
        let occupied = await records.stored.reading { view in changed.filter { view.hasNumbers(in: $0.block) } }
        for (cause, block, isRisky) in occupied {
            guard goesOn(with: cause, isRisky: isRisky) else { continue }
            await compare(inheriting: records.registers.scan(numbersIn: block), isRisky: isRisky, cause)
        }
    }

    private mutating func goesOn(with cause: Int, isRisky: Bool) -> Bool {
        if budget < 0 { findings.isExact = false }
        return budget >= 0 || isRisky && !isAfterward && !forbidden.contains(cause)
    }

    /// What a write does to a number whose own record stays the same.
    private struct Inherited: Sendable {
        var effect: RouteFindings.Effect
        /// Whether the number keeps a route only through another record.
        var isExposed = false
    }

    /// Compares numbers whose own records stay the same, as far as the budget allows.
    private mutating func compare(inheriting numbers: Scan<[ScannedRegister]>, isRisky: Bool = true, _ cause: Int) async
    {
        var reader = self
        reader.findings = RouteFindings()
        let judged = numbers.reading { [reader] page, _ in (page.count, reader.judge(page, isRisky: isRisky, cause)) }
        for await (count, found) in judged.whole {
            budget -= count
            guard goesOn(with: cause, isRisky: isRisky) else { return }
            for (number, inherited) in found where budget >= 0 || inherited.effect.isForbidden {
                if budget >= 0, inherited.isExposed { findings.exposed[number] = cause }
                note(inherited.effect, on: number)
            }
        }
    }

    /// Most numbers of a thousands-block have the same few routes, so each of those is judged once.
    private func judge(_ page: [ScannedRegister], isRisky: Bool, _ cause: Int) -> [(TelephoneNumber, Inherited)] {
        var known: [BlockPrefix: [RouteProfile.Destination?: Inherited]] = [:]
        return page.compactMap { register in
            let content = register.accepted.version.content
            guard let routing = content.withUnsafeBytes({ try? RecordCodec.decodeRouting($0) }) else { return nil }
            let block =
                routing.hasOpenPort || routing.withholdsAddresses ? nil : BlockPrefix.thousandsBlock(of: routing.number)
            var inherited = block.flatMap { known[$0]?[routing.destination] }
            if inherited == nil, let record = NumberRecord(content: content) {
                inherited = judge(routes.settled(record), isRisky: isRisky, cause)
                if let block { known[block, default: [:]][routing.destination] = inherited }
            }
            return inherited.flatMap { $0.isExposed || $0.effect.isNews ? (routing.number, $0) : nil }
        }
    }

    private func judge(_ record: NumberRecord, isRisky: Bool, _ cause: Int) -> Inherited {
        var found = Inherited(effect: effect(from: record, to: record, cause))
        let ported = routes.ported(record, in: record.boundOrder.flatMap(routes.portOrderBook.localPortOrder))
        if let ported, effect(from: ported, to: ported, cause).isForbidden {
            (found.effect.warning, found.effect.isForbidden) = (.noRoute, true)
        }
        guard isRisky else { return found }
        if let after = target(after: record) {
            found.isExposed = after.isReachable && after.needsRouting
            if isAfterward, !after.isReachable { found.effect.warning = .noRoute }
        }
        if isAfterward, ported.flatMap(target(after:))?.isReachable == false { found.effect.warning = .noRoute }
        return found
    }

    // MARK: - One number

    private func local(_ number: TelephoneNumber) -> NumberRecord? {
        records.local(RegisterKeys.key(number)).map { routes.settled($0.record) }
    }

    private mutating func note(_ effect: RouteFindings.Effect, on number: TelephoneNumber) {
        guard effect.isNews, findings.effects[number] == nil else { return }
        findings.effects[number] = effect
        if effect.isForbidden { forbidden.insert(effect.cause) }
    }

    private func effect(from old: NumberRecord?, to new: NumberRecord, _ cause: Int) -> RouteFindings.Effect {
        var effect = RouteFindings.Effect(cause: cause)
        guard let old, let before = CallTarget(routes.route(of: old), old) else { return effect }
        let after = target(after: new)
        guard let after, after.isReachable else {
            guard before.isReachable else { return effect }
            // A number that leaves service is meant to lose its calls.
            return .init(cause: cause, tally: .lost, warning: after == nil ? nil : .noRoute, isForbidden: after != nil)
        }
        guard (after.lrn, after.addresses, true) != (before.lrn, before.addresses, before.isReachable) else {
            return effect
        }
        effect.tally = .changed
        guard old.ocn == new.ocn else { return effect }
        if after.addresses.isEmpty, !before.addresses.isEmpty, old.customer != new.customer {
            effect.warning = .addressRemoved
        } else if after.lrn != nil, after.lrn != before.lrn, after.lrn == OwnRoute(new)?.portRoutingNumber {
            var unported = new
            (unported.port, unported.arrivalLRN) = (nil, nil)
            if target(after: unported)?.lrn == nil { effect.warning = .formerLRN }
        }
        return effect
    }

    /// Where a number's calls go once the writes are made.
    private func target(after record: NumberRecord) -> CallTarget? {
        guard let own = OwnRoute(record) else { return nil }
        let number = record.number
        let around =
            blocks.values(in: number...number).map(BlockListing.init)
            + records.tables.blocks.routing(number) { records.block(RegisterKeys.key($0))?.record }.filter {
                blocks.entries[$0.prefix] == nil
            }
        let heldFirst = around.filter { $0.holder != nil } + around.filter { $0.holder == nil }
        let plan = plan ?? records.tables.policy.planWithKinds(of: number)
        let route = NumberRoute(of: number, own: own, blocks: heldFirst, plan: plan, routesByBlock: true) { ocn in
            var carrier = records.tables.ocn(ocn)?.record
            if let routing = carriers[ocn] { carrier?.routing = routing }
            return carrier
        }
        return CallTarget(route, record)
    }
}

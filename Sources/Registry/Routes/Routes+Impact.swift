import Numbering
import Paxos
import Replication
import Wire

extension Routes {
    /// Compares the routes before and after the changes that a dry run has decided. A pending port counts as completed.
    package func impact(of preview: ChangePreview) async -> RouteImpact {
        var survey = RouteSurvey(routes: self, preview)
        await survey.run()
        return survey.impact
    }

    /// Runs commands and, if they are a dry run, returns what they would do to calls.
    package func surveying<Value, Failure>(
        if isDryRun: Bool,
        for caller: Caller,
        _ commands: () async throws(Failure) -> Value
    ) async throws(Failure) -> (Value, RouteImpact?) {
        guard isDryRun else { return (try await commands(), nil) }
        let preview = ChangePreview(for: caller)
        return (try await preview.observing(commands), await impact(of: preview))
    }
}

private struct RouteSurvey {
    private(set) var impact = RouteImpact()
    private let routes: Routes
    private let preview: ChangePreview
    private var blocks = BlockMap<BlockRecord>()
    private var carriers: [OCN: OCNRecord] = [:]
    private var seen: Set<TelephoneNumber> = []
    /// How many more numbers may be read only because they inherit a route.
    private var budget = 100_000

    init(routes: Routes, _ preview: ChangePreview) {
        (self.routes, self.preview) = (routes, preview)
        for (_, new) in preview.writes(of: BlockRecord.self) {
            blocks.note(new.prefix, new, version: 1, occupies: true)
        }
        for case (let old?, let new) in preview.writes(of: OCNRecord.self) where old.routing != new.routing {
            carriers[new.ocn] = new
        }
    }

    mutating func run() async {
        for case (let old?, let new) in preview.writes(of: NumberRecord.self) {
            // The dry run of an approval hides the port's routing from the losing carrier.
            let isApproval = new.provenance.operation == .approvePort
            compare(
                old,
                with: (isApproval ? routes.ported(old) : new.port != old.port ? routes.ported(new) : nil) ?? new
            )
        }
        for case (let old?, let new) in preview.writes(of: PortOrderRecord.self) {
            for number in new.routing == old.routing ? Set(new.agreed).subtracting(old.agreed) : Set(new.numbers) {
                guard let record = local(number) else { continue }
                compare(record, with: record.ported(to: new.gaining, with: new.routing.routing(of: number)))
            }
        }
        let registers = routes.records.registers
        // Most blocks of a long list have no numbers, and one step on a reader thread finds that out for them all.
        let occupied = await registers.reading { [prefixes = Array(blocks.entries.keys)] view in
            prefixes.filter { block in
                let prefix = RegisterKeys.numberPrefix(block.numbers.commonDigits)
                return !block.ends(
                    before: view.scan(prefix: prefix, after: block.keyBeforeNumbers, limit: 1).first?.key
                )
            }
        }
        for block in occupied {
            for await page in registers.pages(
                prefix: RegisterKeys.numberPrefix(block.numbers.commonDigits),
                after: block.keyBeforeNumbers
            ) {
                guard !block.ends(before: page.first?.key),
                    compare(page.compactMap { RegisterKeys.number($0.key) }.filter(block.contains))
                else { break }
            }
        }
        for ocn in carriers.keys {
            for await rows in registers.indexPages(prefix: RegistryIndex.holdings(of: ocn, digits: "")) {
                guard compare(rows.compactMap { RegistryIndex.read($0)?.number }) else { break }
            }
        }
    }

    private func local(_ number: TelephoneNumber) -> NumberRecord? {
        routes.records.local(RegisterKeys.key(number))?.record
    }

    /// Compares numbers whose own records stay the same, and returns whether the budget allowed that.
    private mutating func compare(_ numbers: [TelephoneNumber]) -> Bool {
        budget -= numbers.count
        impact.isExact = budget >= 0
        for record in impact.isExact ? numbers.compactMap(local) : [] { compare(record, with: record) }
        return impact.isExact
    }

    private mutating func compare(_ stored: NumberRecord, with next: NumberRecord) {
        let (number, old, new, records) = (stored.number, routes.settled(stored), routes.settled(next), routes.records)
        guard seen.insert(number).inserted, let before = CallTarget(routes.route(of: old), old) else { return }
        let around =
            blocks.values(in: number...number).map(BlockListing.init)
            + routes.blocks(around: number).filter { blocks.entries[$0.prefix] == nil }
        let heldFirst = around.filter { $0.holder != nil } + around.filter { $0.holder == nil }
        let plan = records.tables.policy.planWithKinds(of: number)
        let route = NumberRoute(of: number, own: OwnRoute(new), blocks: heldFirst, plan: plan, routesByBlock: true) {
            carriers[$0] ?? records.tables.ocn($0)?.record
        }
        impact.note(from: before, to: CallTarget(route, new))
    }
}

extension RouteImpact {
    mutating func note(from before: CallTarget, to after: CallTarget?) {
        if let after, after.isReachable {
            if after != before { changed += 1 }
        } else if before.isReachable {
            lost += 1
        }
    }
}

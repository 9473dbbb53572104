import Numbering
import Paxos
import Replication
import Wire

/// Says what a preview's losses don't show: whom a new home country or plan affects, and who has the parts of a split block.
extension Routes {
    /// The most numbers that the preview of a plan reads.
    private static let surveyLimit = 100_000

    package func warnings(beyondLossesOf preview: ChangePreview) async -> [String] {
        var warnings = preview.writes(of: PolicyRecord.self).flatMap {
            self.warnings(home: $1.policy.numbering.homeCountry, to: preview.caller)
        }
        // The counts of routes already say the rest.
        warnings += preview.routes.warnings.filter { $0.kind == .formerLRN }.map { $0.detail() }
        for case (let old?, let new) in preview.writes(of: CountryRecord.self) {
            warnings += await self.warnings(replacing: old.plan, with: new.plan)
        }
        let blocks = preview.writes(of: BlockRecord.self).map(\.new).sorted { $0.prefix < $1.prefix }
        if let whole = blocks.first, whole.isFree, blocks.count > 1,
            blocks.allSatisfy({ whole.prefix.encloses($0.prefix) })
        {
            let parts = blocks.dropFirst().map {
                "\($0.prefix.written) (\($0.holder.flatMap(records.tables.company) ?? "no holder"))"
            }
            warnings.append("Block \(whole.prefix.written) is split into \(parts.joined(separator: " and ")).")
        }
        return warnings + preview.remarks
    }

    private func warnings(home country: String, to caller: Caller) -> [String] {
        let numbering = records.tables.policy.numbering
        guard let old = numbering.homePlan, let new = numbering.plans.named(country), new.code != old.code else {
            return []
        }
        let keys = records.tables.apiKeys.map(\.record).filter { $0.revokedAt == nil && !caller.isBarred(from: $0.ocn) }
        let carriers = Set(keys.compactMap(\.ocn)).sorted().map { records.tables.company(of: $0) ?? "\($0)" }
        let names =
            carriers.prefix(10).joined(separator: "; ")
            + (carriers.count > 10 ? "; and \(carriers.count - 10) more" : "")
        return [
            "Numbers without a country code will be read as \(new.title) instead of \(old.title). That affects everybody in the console, and every switch, file and program that sends such numbers.",
            "A program keeps its reading if it sends the header E164-Country: \(old.country).",
        ] + (carriers.isEmpty ? [] : ["Tell the carriers that have API keys: \(names)"])
    }

    private func warnings(replacing old: NumberingPlan, with new: NumberingPlan) async -> [String] {
        func isDropped(_ number: TelephoneNumber) -> Bool { old.kind(of: number) != nil && new.kind(of: number) == nil }
        let blocks = records.tables.blocks.ranges(startingWith: "\(new.code)").count {
            isDropped($0.numbers.lowerBound)
        }
        var (read, dropped, impact) = (0, 0, RouteImpact())
        for await page in records.registers.scan(records: RegisterKeys.numberPrefix("\(new.code)")).whole {
            impact.isExact = read < Self.surveyLimit
            guard impact.isExact else { break }
            read += page.count
            for record in page.compactMap({ NumberRecord(content: $0.accepted.version.content) }).map(settled) {
                guard let before = CallTarget(route(of: record), record) else { continue }
                if isDropped(record.number) { dropped += 1 }
                let prefixes = [old, new].map { plan in
                    before.lrn.flatMap { RoutingPrefix($0, forms: plan.routingForms) }
                }
                if prefixes[0] != prefixes[1] { impact.changed += 1 }
            }
        }
        let outside =
            "\(blocks) block\(blocks == 1 ? "" : "s") and \(impact.isExact ? "" : "at least ")\(RouteImpact.numbers(dropped)) fall outside the new plan. They keep their carriers and routes, but are not renumbered, and those blocks give out no more numbers."
        return (blocks + dropped > 0 ? [outside] : []) + impact.sentences
    }
}

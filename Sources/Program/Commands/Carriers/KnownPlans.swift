import CPublishedTables
import Numbering

/// The numbering plans that the program can supply.
package enum KnownPlans {
    /// The plans that ship with the program.
    package static func shipped() throws -> [NumberingPlan] {
        try String(cString: ctable_plans).split(separator: "\u{C}").map {
            try PlanFile.read(String($0), name: "a shipped plan")
        }
    }

    /// Returns a country's shipped plan, or else a basic plan from libphonenumber's data. Regions that share a calling code
    /// share the main region's plan.
    static func plan(of country: String) throws -> NumberingPlan {
        let (region, shipped) = (country.uppercased(), try shipped())
        if let plan = shipped.named(region) { return plan }
        guard let known = CallingCode.of(region: region), let facts = RegionFacts(known.regions[0]) else {
            throw UsageProblem(
                "'\(country)' is not a known country. Use its two-letter ISO code, such as GB for the United Kingdom."
            )
        }
        guard NumberingPlan.builtIn.named("\(known.code)") == nil else {
            throw UsageProblem(
                "The plan of +1 is built in. To open its area codes, run `e164 area import --country \(region)`."
            )
        }
        let numbers: PlanValue = [
            [
                "prefix": known.trunkPrefix == "0" ? "[1-9]" : "X", "digits": .list(known.lengths.map { "\($0)" }),
                "kind": "other",
            ]
        ]
        var members = [PlanValue.Member("country", .text(known.regions[0])), .init("name", .text(facts.name))]
        members.append(.init("code", "\(known.code)"))
        if let prefix = known.trunkPrefix { members.append(.init("trunkPrefix", .text(prefix))) }
        members.append(.init("timeZone", .text(facts.timeZone)))
        var sources: [PlanValue] = [
            "Lengths and dialing rules from \(CallingCode.source)", "Time zone from the tz database",
        ]
        if let zones = facts.otherTimeZones {
            members.append(.init("otherTimeZones", zones))
            sources.append("Other time zones from \(CallingCode.source), with corrections")
        }
        members.append(.init("numbers", numbers))
        members.append(.init("sources", .list(sources)))
        return try NumberingPlan(.map(members))
    }

    /// Refuses letters and a calling code that don't belong together, because a stored plan keeps both forever.
    static func checkCode(of plan: NumberingPlan) throws {
        if let known = CallingCode.of(region: plan.country) {
            guard known.code != plan.code else { return }
            throw UsageProblem(
                "The plan's code is \(plan.code), but \(plan.country) has the calling code \(known.code)."
            )
        }
        let owners = CallingCode.of(plan.code)?.regions ?? []
        guard !owners.isEmpty else { return }
        throw UsageProblem(
            "The plan's country is \(plan.country), but +\(plan.code) belongs to \(owners.joined(separator: ", "))."
        )
    }

    /// Returns what a plan leaves out, and what applies instead.
    static func gaps(in plan: NumberingPlan) -> [String] {
        let document = plan.document
        let defaults = [
            ("fictional", "no numbers are kept for fiction"), ("blocks", "blocks can have any size"),
            ("aging", "the cluster's aging periods apply"), ("porting", "the US porting intervals apply"),
            ("holidays", "every weekday is a business day"), ("routing", "LRNs are returned as full numbers"),
            ("blockLists", "only lists with the columns block and holder can be imported"),
        ]
        let sections = [document] + (document["kinds"]?.members.map(\.value) ?? [])
        var gaps = defaults.filter { key, _ in sections.allSatisfy { $0[key] == nil } }.map { "\($0): \($1)" }
        if case .list(let ranges) = document["numbers"], ranges.allSatisfy({ $0["kind"] ?? "other" == "other" }) {
            gaps.insert("kinds and withheld ranges: any number of the right length is valid", at: 0)
            if RegionFacts(plan.country)?.hasOtherTimeZones ?? true, document["otherTimeZones"] == nil {
                gaps.append("otherTimeZones: all deadlines follow \(document["timeZone"] ?? "")")
            }
        }
        return gaps
    }
}

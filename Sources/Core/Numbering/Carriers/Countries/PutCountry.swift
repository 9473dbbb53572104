/// Adds a country's numbering plan, or replaces it. Numbers and blocks that exist are not checked again.
package struct PutCountry: Sendable {
    package var context: CommandContext
    package var plan: NumberingPlan
    /// The plans in force.
    package var plans: [NumberingPlan]

    package init(context: CommandContext, plan: NumberingPlan, plans: [NumberingPlan]) {
        self.context = context
        self.plan = plan
        self.plans = plans
    }

    /// Decides the outcome from the current record and version (`nil` and 0 if there is no record).
    package func decide(current: CountryRecord?, version: UInt64) -> Decision<CountryRecord> {
        var digest = context.digest(of: .managePolicy)
        digest.combine(plan.document.description)
        return context.decideOnce(.managePolicy, digest, in: current, version: version) { () throws(Refusal) in
            try context.require(.managePolicy, on: .common)
            try refuse(refusal ?? context.mismatch(with: version))
            // The home country and carriers' listed names refer to the plan by its letters.
            if let country = current?.plan.country, country != plan.country {
                throw .invalid("country", plan.country, "must remain \(country) for +\(plan.code)")
            }
            let stored = plan.completed(after: current?.plan)
            if let current, current.plan == stored { return .repeated(current) }
            let record = CountryRecord(
                plan: stored,
                provenance: context.provenance(of: .managePolicy, after: current?.provenance),
                requests: current?.requests ?? RequestRing()
            )
            return .write(record)
        }
    }

    private var refusal: Refusal? {
        guard !plan.has(.builtIn) else {
            return .invalid("code", "1", "must not be 1, because the plan of +1 is built in")
        }
        return plans.first { $0.country == plan.country && $0.code != plan.code }.map {
            .invalid("country", plan.country, "already names the plan of +\($0.code)")
        }
    }
}

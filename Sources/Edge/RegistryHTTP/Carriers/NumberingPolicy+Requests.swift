import Numbering
import Registry

extension NumberingPolicy {
    /// Returns the plan that a request's field names, or `nil` if the field is absent.
    package func plan(named name: String?, field: String = "country") throws(Problem) -> NumberingPlan? {
        guard let name else { return nil }
        guard let plan = plans.named(name) else {
            throw .field(
                field,
                "must be a country with a numbering plan: " + plans.map(\.country).joined(separator: ", "),
                value: name
            )
        }
        return plan
    }

    /// Refuses an area code such as `44-020` or `020`, which no number could have.
    package func requireNoTrunkPrefix(in areaCode: AreaCode?, field: String = "areaCode") throws(Problem) {
        guard let areaCode, areaCode.digits.hasPrefix("0") else { return }
        if (areaCode.isDialable ? plan(code: areaCode.countryCode) : homePlan)?.trunkPrefix == "0" {
            throw .field(field, "must be written without the leading 0, as in 44-20", value: areaCode.description)
        }
    }

    /// Checks that an area code in a request is in a country that has blocks.
    package func planned(_ areaCode: AreaCode?, field: String = "areaCode") throws(Problem) -> AreaCode? {
        try requireNoTrunkPrefix(in: areaCode, field: field)
        guard let areaCode, !areaCode.isWellFormed || plan(code: areaCode.countryCode) == nil
        else { return areaCode }
        throw .field(
            field,
            "must be an area code under +1, or in a country that has a numbering plan",
            value: areaCode.description
        )
    }
}

extension Countries {
    /// Returns the plan that an import names, or `nil` if it names none.
    package func plan(ofImport name: String?) async throws(Problem) -> NumberingPlan? {
        if let name, let entry = await named(name) { return entry.record.plan }
        return try policy.plan(named: name)
    }
}

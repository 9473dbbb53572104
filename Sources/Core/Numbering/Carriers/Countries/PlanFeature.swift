/// What a numbering plan can have that a plan file can't state. Code asks for the feature that it depends on, and never
/// which country it is in.
package enum PlanFeature: CaseIterable, Sendable {
    /// The plan is part of the program. It has no record, never changes, and its regulator's lists have own readers.
    case builtIn
    /// The registry knows the country's towns, states, postal codes and rate centers.
    case places
    /// Every block is a CO code or one of its thousands-blocks.
    case coCodes
    /// Every area code in service has a record.
    case listedAreaCodes
    /// All numbers are written in one notation, such as (212) 555-0123.
    case fixedNotation
    /// Carriers have an OCN before they join, so the registry generates none.
    case issuedOCNs
    /// The FCC's limits on utilization and on toll-free reservations apply.
    case fccRules
    /// People use the American trade's terms, billing fields and date format.
    case americanTerms
}

extension NumberingPlan {
    package func has(_ feature: PlanFeature) -> Bool { Self.features(of: code).contains(feature) }
}

extension NumberingPlan? {
    /// A country without a plan has no features.
    package func has(_ feature: PlanFeature) -> Bool { self?.has(feature) ?? false }
}

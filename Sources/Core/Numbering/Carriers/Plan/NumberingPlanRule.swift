/// A rule of a numbering plan that a number or a block can break. N1 to N9 are described as they apply under +1.
///
/// `docs/concepts/RULES.md` lists the rules and their sources.
package enum NumberingPlanRule: String, CaseIterable, Sendable {
    /// A number has ten digits after the country code, in the form `NXX NXX XXXX`, where N is 2 to 9 and X is 0 to 9.
    case form = "N1"
    /// An area code's second digit is never 9. The 80 codes with 9 as their second digit are reserved for expansion of
    /// the plan.
    case expansionCode = "N2"
    /// Area codes that are never assigned: N11, 37X, 96X, 555, 950, 880 to 887 and 889.
    case unassignableAreaCode = "N3"
    /// The area code must be in service.
    case areaCodeInService = "N4"
    /// Easily recognizable area codes, such as 800, are set aside for services. Area code 710 belongs to the United
    /// States government.
    case serviceAreaCode = "N5"
    /// Central office codes of the form N11 are not assigned, apart from some historical exceptions.
    case serviceExchange = "N6"
    /// Central office code 555 is never allocated. The numbers 555-0100 to 555-0199 are reserved for fictional use.
    case fictionalExchange = "N7"
    /// Central office codes with a special use: 950, 958, 959, 976 and any others that the policy lists.
    case reservedExchange = "N8"
    /// The central office codes 911 and 555 are reserved in toll-free area codes.
    case tollFreeReserved = "N9"
    /// No number is allocated from a closed or withheld block, or outside a block in a country without an open pool.
    case blockNotOpen = "B3"
    /// A block outside +1 has a size that its country's plan allows, and overlaps no held or withheld block.
    case blockExtent = "B4"
}

/// The reason that a number cannot be allocated to any carrier. HTTP 422, code `rule`.
package struct RuleViolation: Error, Hashable, Sendable {
    package var rule: NumberingPlanRule
    /// A message that names the offending digits, such as "area code 911 is a service code".
    package var detail: String

    package init(_ rule: NumberingPlanRule, _ detail: String) {
        self.rule = rule
        self.detail = detail
    }

    package static func noPlan(_ code: UInt16) -> RuleViolation {
        RuleViolation(
            .blockExtent,
            "+\(code) has no numbering plan, so it has no blocks; an administrator can add the country"
        )
    }
}

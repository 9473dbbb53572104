/// The rules of one country code. `docs/reference/PLANS.md` describes the file that they are read from.
package final class NumberingPlan: Sendable {
    /// What a range of numbers is for.
    package enum Kind: String, CaseIterable, Sendable {
        case geographic, mobile, nongeographic, tollFree, premium, other
    }

    struct NumberForm {
        /// The possible counts of digits after the country code.
        let lengths: [Int]
        let kind: Kind
    }

    package let document: PlanValue
    /// The ISO 3166 code, such as `GB`.
    package let country: String
    package let name: String
    /// The country calling code, such as 44.
    package let code: UInt16
    /// What callers in the country dial before a number.
    package let trunkPrefix: String?
    /// The sizes that a block can have, or none if it can have any.
    package let blockSizes: [Int]
    /// Whether any carrier can allocate numbers that are in no carrier's block.
    package let hasOpenPool: Bool
    /// The aging periods, or `nil` if area codes and the cluster's policy set them.
    package let aging: AgingPolicy?
    /// The forms of routing prefixes, followed by those that only existing routes can have.
    package let routingForms: [RoutingPrefixForm]
    /// What the country calls a porting PIN, such as `PAC`.
    package let pinWord: String
    /// What the country calls a postal code, such as `postcode`.
    package let postalCodeWord: String
    package let blockLists: [BlockListLayout]
    package let areaCodeLists: [AreaCodeListLayout]
    let dialing: DialingRules
    let routing: RoutingForms
    let forms: PrefixTable<NumberForm>
    let withheld: PrefixTable<Withholding>
    private let porting: PortingRules
    private let portingByKind: [Kind: PortingRules]
    let businessDays: BusinessDays
    private let mainTimeZone: String
    private let otherTimeZones: PrefixTable<String>

    package static let keys = [
        "country", "name", "code", "trunkPrefix", "timeZone", "otherTimeZones", "numbers", "withheld", "fictional",
        "blocks", "aging", "porting", "weekend", "holidays", "routing", "words", "blockLists", "areaCodeLists",
        "sources", "kinds", "formerRouting", "dialing",
    ]
    /// The maximum size of a plan's keys and values, which keeps it within one record and one request.
    package static let byteLimit = 20_000

    /// Reads a plan. `isTimeZone` checks a name against the tz database, which a stored plan must not depend on.
    package init(_ document: PlanValue, isTimeZone: (String) -> Bool = { _ in true }) throws(PlanError) {
        let plan = try PlanReader(value: document).limited(to: Self.keys)
        guard document.description.utf8.count <= Self.byteLimit else {
            throw plan.error("must be at most \(Self.byteLimit) bytes, not counting comments")
        }
        self.document = document
        country = try plan.required("country").one("must be a two-letter country code, such as GB") {
            $0.utf8.count == 2 && $0.utf8.allSatisfy(FieldText.isLetter) ? $0.uppercased() : nil
        }
        name = try plan["name"]?.text() ?? country
        let code = try plan.required("code").countryCode()
        self.code = code
        trunkPrefix = try plan["trunkPrefix"]?.one("must be 1 to 4 digits, such as \"0\"") {
            $0.utf8.count <= 4 && $0.utf8.allSatisfy(FieldText.isDigit) ? $0 : nil
        }
        dialing = try DialingRules(
            plan["dialing"],
            defaults: CallingCode.of(code)?.rules ?? ["exitCodes": "00"],
            trunkPrefix: trunkPrefix
        )
        mainTimeZone = try plan.required("timeZone").one(Self.zoneRule) { isTimeZone($0) ? $0 : nil }
        otherTimeZones = try Self.timeZones(plan["otherTimeZones"], isTimeZone)
        forms = try Self.forms(plan.required("numbers"), code: code, trunkPrefix: trunkPrefix)
        withheld = try Withholding.table(of: plan)
        let blocks = try plan["blocks"]?.limited(to: ["sizes", "openPool"])
        blockSizes = try blocks?["sizes"]?.integers(in: 1...BlockPrefix.maximumSize) ?? []
        hasOpenPool = try blocks?["openPool"]?.flag() ?? false
        aging = try plan["aging"].map(AgingPolicy.init)
        porting = try PortingRules([plan])
        var byKind: [Kind: PortingRules] = [:]
        for (kind, rules) in try plan.kinds() { byKind[kind] = try PortingRules([rules, plan]) }
        portingByKind = byKind
        businessDays = try BusinessDays(weekend: plan["weekend"], holidays: plan["holidays"])
        routing = try RoutingForms(plan)
        routingForms = routing.current + routing.former
        let words = try plan["words"]?.limited(to: ["pin", "postalCode"])
        pinWord = porting.pinWord
        postalCodeWord = try words?["postalCode"]?.word() ?? "postal code"
        blockLists = try plan["blockLists"]?.items.map(BlockListLayout.init) ?? []
        areaCodeLists = try plan["areaCodeLists"]?.items.map(AreaCodeListLayout.init) ?? []
        _ = try plan["sources"]?.texts()
    }

    /// The name with the calling code, such as `United Kingdom (+44)`.
    package var title: String { "\(name) (+\(code))" }

    /// The count of digits after the country code in the plan's widest range, or the greatest if it has several.
    package var usualLength: Int { forms.values.last?.lengths.max() ?? 0 }

    /// Returns the counts of digits that can follow the country code in numbers that start like this one.
    package func lengths(like number: TelephoneNumber) -> [Int] {
        forms.first(for: digits(of: number)).value?.lengths ?? []
    }

    /// Returns a number's kind, or `nil` if the plan has no such number.
    package func kind(of number: TelephoneNumber) -> Kind? {
        let digits = digits(of: number)
        return forms.first(for: digits).value.flatMap { $0.lengths.contains(digits.count) ? $0.kind : nil }
    }

    /// Returns the name of a number's time zone in the tz database.
    package func timeZone(of number: TelephoneNumber) -> String {
        otherTimeZones.first(for: digits(of: number)).value ?? mainTimeZone
    }

    /// The time zone of all numbers, or `nil` if the plan has several.
    package var onlyTimeZone: String? { otherTimeZones.values.isEmpty ? mainTimeZone : nil }

    package func porting(of kind: Kind?) -> PortingRules { kind.flatMap { portingByKind[$0] } ?? porting }

    /// What the country calls the porting PIN of a number.
    package func pinWord(of number: TelephoneNumber?) -> String { porting(of: number.flatMap(kind)).pinWord }

    /// Whether any rule differs by the kind of number.
    package var hasRulesByKind: Bool { !portingByKind.isEmpty }

    /// Whether every LRN suits the same numbers under another plan, or without one.
    package func suitsSameLRNs(as other: NumberingPlan?) -> Bool {
        guard let other, other.hasRulesByKind else { return !hasRulesByKind }
        return hasRulesByKind && document["numbers"] == other.document["numbers"]
            && routing.entries.elementsEqual(other.routing.entries) { $0.kind == $1.kind && $0.form == $1.form }
    }

    func digits(of number: TelephoneNumber) -> NationalDigits { NationalDigits(number, countryCode: code) }

    // MARK: - Reading

    private static let zoneRule = "must be a zone of the tz database, such as Europe/London"

    private static func timeZones(_ zones: PlanReader?, _ isTimeZone: (String) -> Bool) throws(PlanError)
        -> PrefixTable<String>
    {
        var entries: [(prefix: [DigitPlace], value: String)] = []
        for (name, prefixes) in try zones?.members() ?? [] {
            guard isTimeZone(name) else { throw prefixes.error(zoneRule) }
            entries += try prefixes.prefixes(for: name)
        }
        return PrefixTable(longestFirst: entries)
    }

    private static func forms(_ numbers: PlanReader, code: UInt16, trunkPrefix: String?) throws(PlanError)
        -> PrefixTable<NumberForm>
    {
        var entries: [(prefix: [DigitPlace], value: NumberForm)] = []
        for item in numbers.items {
            try item.limited(to: ["prefix", "digits", "kind"])
            let form = NumberForm(
                lengths: try item.required("digits").integers(
                    in: 4...TelephoneNumber.maximumDigitCount - "\(code)".count
                ),
                kind: try item["kind"]?.choice(Kind.self) ?? .other
            )
            let prefixes = try item.required("prefix")
            for (entry, place) in zip(try prefixes.prefixes(for: form), prefixes.items) {
                guard !entries.contains(where: { $0.prefix == entry.prefix }) else {
                    throw place.error("is given more than once; list all of a prefix's lengths in one entry")
                }
                if trunkPrefix == "0", entry.prefix[0] == DigitPlace(0) {
                    throw place.error("must not start with the trunk prefix")
                }
                entries.append(entry)
            }
        }
        return PrefixTable(longestFirst: entries)
    }
}

extension NumberingPlan: Hashable {
    package static func == (one: NumberingPlan, other: NumberingPlan) -> Bool { one.document == other.document }
    package func hash(into hasher: inout Hasher) { hasher.combine(code) }
}

extension [NumberingPlan] {
    /// Returns the plan that people call `GB`, `gb`, `44` or `+44`, or by another region with its code, such as `JE`.
    package func named(_ text: String) -> NumberingPlan? {
        first { $0.country == text.uppercased() || $0.code == UInt16(text) }
            ?? CallingCode.of(region: text.uppercased()).flatMap { known in first { $0.code == known.code } }
    }
}

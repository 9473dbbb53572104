import Formats
import Hummingbird
import Numbering
import Registry

/// `/countries`: the numbering plans and their rules.
struct CountryPages: Sendable {
    var handlers: [PageHandler] {
        [
            PageHandler(.get, "/countries", .anybody) { request in
                let rows = request.country.policy.plans.map { Self.summary($0, request) }
                return request.page("countries", title: "Countries", ["rows": rows])
            },
            PageHandler(.get, "/countries/{code}", .anybody) { request in try Self.show(request) },
        ]
    }

    private static func summary(_ plan: NumberingPlan, _ request: PageRequest) -> Display {
        [
            "name": plan.title, "letters": plan.country, "isHomeCountry": plan.code == request.country.home.code,
            "sizes": plan.blockSizes.map { ProgressText.grouped($0) }.joined(separator: " · "),
            "pool": plan.hasOpenPool ? "Yes" : "No", "zone": text(plan.document["timeZone"]),
        ]
    }

    private static func show(_ request: PageRequest) throws -> Response {
        guard let plan = request.country.policy.plans.named(try request.parameter("code")) else {
            throw Explanation.notFound
        }
        request.country.follow(plan.code)
        var display = summary(plan, request)
        for key in ["trunkPrefix", "fictional"] { display[key] = text(plan.document[key]) }
        display["holidays"] = BusinessCalendar(zone: .utc, plan: plan).holidays(from: request.now).map {
            TimeWords.date($0, .utc)
        }
        .joined(separator: " · ")
        let kinds = (plan.document["kinds"]?.members ?? []).compactMap { NumberingPlan.Kind(rawValue: $0.key) }
        display["kinds"] = (kinds + (kinds.count < NumberingPlan.Kind.allCases.count ? [nil] : [])).map {
            porting(of: $0, plan, request)
        }
        display["aging"] = plan.aging.map { "\($0.residentialDays) days, business \($0.businessDays) days" } ?? ""
        for key in ["numbers", "withheld"] {
            display[key] = items(plan.document[key]).map { entry -> Display in
                [
                    "prefix": text(entry["prefix"]), "digits": text(entry["digits"]),
                    "kind": text(entry["kind"] ?? "other").replacing("tollFree", with: "toll-free"),
                    "reason": text(entry["reason"]).replacing(/\{[\d-]+\}/, with: "…").capitalizedFirst,
                    "unless": exceptions[text(entry["unless"]).lowercased()] ?? "",
                ]
            }
        }
        display["hasWithheld"] = !items(plan.document["withheld"]).isEmpty
        display["hasSources"] = !items(plan.document["sources"]).isEmpty
        display["sources"] = items(plan.document["sources"]).map { ["text": $0.description] as Display }
        return request.page("country", title: plan.title, display)
    }

    /// One row of the table of porting rules. Without a `kind`, it is for all other numbers.
    private static func porting(of kind: NumberingPlan.Kind?, _ plan: NumberingPlan, _ request: PageRequest) -> Display
    {
        var calendar = BusinessCalendar(zone: .utc, plan: plan)
        calendar.kind = kind
        let (rules, own) = (
            request.site.ports.policy.following(calendar), plan.document["kinds"]?[kind?.rawValue ?? ""]
        )
        let afterRelease = plan.porting(of: kind).afterReleaseDays
        return [
            "kind": kind?.rawValue.replacing("tollFree", with: "toll-free")
                ?? (plan.hasRulesByKind ? "all others" : "all"),
            "response": "\(rules.responseDays)", "simple": "\(rules.simpleDays)", "other": "\(rules.otherDays)",
            "pin": "\(plan.porting(of: kind).pinWord), \(rules.pinDays) days",
            "afterRelease": afterRelease == 0 ? "No" : "For \(afterRelease) days",
            "routing": text(.list(items(own?["routing"]) + items(plan.document["routing"]))),
        ]
    }

    private static let exceptions = [
        "arealisted": "Its area code is recorded", "areaopen": "Its area code is open",
        "nongeographic": "Its area code is non-geographic", "held": "A carrier holds its block",
        "fictional": "The policy allows fictional numbers",
    ]

    private static func items(_ value: PlanValue?) -> [PlanValue] {
        if case .list(let items) = value { items } else { value.map { [$0] } ?? [] }
    }

    private static func text(_ value: PlanValue?) -> String { items(value).map(\.description).joined(separator: ", ") }
}

/// Keeps a plan's meaning the same for programs of different releases.
extension NumberingPlan {
    /// Returns the plan with all of its dialing rules stated, and with the routing forms that only `previous` has.
    func completed(after previous: NumberingPlan?) -> NumberingPlan {
        // An empty list clears the forms once, and must not come back with an exported plan.
        var whole = PlanValue.map(document.members.filter { $0 != .init("formerRouting", []) })
        let dropped = (previous?.routingForms ?? []).filter { !routingForms.contains($0) }
        if !dropped.isEmpty, document["formerRouting"] != [] {
            whole = whole.setting("formerRouting", .list((routing.former + dropped).map { .text($0.description) }))
        }
        // A plan near the size limit has no room for them.
        return (try? NumberingPlan(whole.setting("dialing", dialing.document))) ?? (try? NumberingPlan(whole)) ?? self
    }

    /// The level that a node needs to read the plan, because it refuses any key that it doesn't know.
    package var featureLevel: FeatureLevel {
        let plan = PlanReader(value: document)
        let layouts = (plan["blockLists"]?.items ?? []) + (plan["areaCodeLists"]?.items ?? [])
        let keys = ([plan, plan["porting"]] + layouts).flatMap { $0?.value.members.map(\.key) ?? [] }
        return keys.contains(where: Self.fifthLevelKeys.contains) ? .fifth : .fourth
    }

    private static let fifthLevelKeys: Set<String> = [
        "dialing", "formerRouting", "kinds", "pinDays", "silence", "afterReleaseDays", "unregistered", "encoding",
        "range",
        "pad", "holderID", "kind", "add", "through", "ignore",
    ]

    /// The part that a route server needs. Without the other keys, one of an earlier release can read it too.
    package var routeServerPart: PlanValue {
        let keys = ["country", "name", "code", "trunkPrefix", "timeZone", "numbers", "routing", "formerRouting"]
        let kinds = (document["kinds"]?.members ?? []).map {
            PlanValue.Member($0.key, ["routing": $0.value["routing"] ?? []])
        }
        return PlanValue.map(document.members.filter { keys.contains($0.key) }).setting("kinds", .map(kinds))
            .setting("dialing", dialing.document)
    }
}

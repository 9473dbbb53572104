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

    /// The part that a route server needs. Without the other keys, one of the previous release can read it too.
    package var routeServerPart: PlanValue {
        let keys = ["country", "name", "code", "trunkPrefix", "timeZone", "numbers", "routing", "formerRouting"]
        let kinds = (document["kinds"]?.members ?? []).map {
            PlanValue.Member($0.key, ["routing": $0.value["routing"] ?? []])
        }
        return PlanValue.map(document.members.filter { keys.contains($0.key) }).setting("kinds", .map(kinds))
            .setting("dialing", dialing.document)
    }
}

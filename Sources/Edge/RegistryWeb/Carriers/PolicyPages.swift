import Hummingbird
import Numbering
import Registry

/// `/policy`: the rules that every node applies, their history, and a form that changes them after a review.
struct PolicyPages: Sendable {
    let policies: Policies
    /// Evaluates a change without making it.
    let dryRun: Policies

    var handlers: [PageHandler] {
        [
            PageHandler(.get, "/policy", .operation(.showCluster)) { try await show($0) },
            PageHandler(.post, "/policy/review", .operation(.managePolicy), failingOn: show, handle: review),
            PageHandler(.post, "/policy", .operation(.managePolicy), failingOn: show, handle: save),
        ]
    }

    private func show(_ request: PageRequest, problem: Explanation? = nil) async throws -> Response {
        let caller = try request.person()
        let report = try await policies.show(to: caller)
        var display: Display = [
            "version": "\(report.version)",
            "canManage": request.may(.managePolicy, .common),
            "sections": PolicySetting.sections.map { section -> Display in
                ["heading": section.title, "settings": section.settings.map { row($0, report, request) }]
            },
        ]
        if report.record != nil, let history = try? await policies.history(caller: caller) {
            display["history"] = HistoryDisplay.make(history, request.site, limit: 12)
            display["chain"] = HistoryDisplay.chain(history)
        }
        return request.page("policy", title: "Policy", display, problem: problem)
    }

    private func row(_ setting: PolicySetting, _ report: PolicyReport, _ request: PageRequest) -> Display {
        PolicyField(setting: setting, form: request.form).display(value: setting.value(in: report.policy))
    }

    /// Returns the settings that the user changed.
    private func changes(_ request: PageRequest) -> [String: String] {
        var changes: [String: String] = [:]
        for setting in PolicySetting.all {
            changes[setting.name] = PolicyField(setting: setting, form: request.form).change
        }
        return changes
    }

    private func review(_ request: PageRequest) async throws -> Response {
        let changes = changes(request)
        let before = try await policies.show(to: try request.person())
        let after = try await dryRun.set(changes, request.command())
        let rows = PolicySetting.all.filter { changes[$0.name] != nil }.map { setting -> Display in
            let (old, new) = (setting.value(in: before.policy), setting.value(in: after.policy))
            return [
                "name": setting.name, "label": setting.label, "value": new, "was": old,
                "old": setting.words(old), "new": setting.words(new),
            ]
        }
        guard !rows.isEmpty else {
            return request.redirect("/policy", notice: "Nothing was changed.")
        }
        let erasesAfter = changes[PolicySetting.retention.name] == nil ? nil : after.policy.retentionDays
        return request.page(
            "policy-review",
            title: "Review policy changes",
            [
                "changes": rows, "version": "\(before.version)", "erasesAfter": erasesAfter.map(String.init) ?? "",
            ]
        )
    }

    private func save(_ request: PageRequest) async throws -> Response {
        let start = ContinuousClock.now
        let report = try await policies.set(changes(request), request.command())
        let notice = "Saved. The policy applies on every node."
        return request.redirect("/policy", notice: notice, decided: report.version, since: start)
    }
}

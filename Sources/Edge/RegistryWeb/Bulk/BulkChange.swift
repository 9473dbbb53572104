import Hummingbird
import Numbering
import Registry
import RegistryHTTP
import Replication

/// Says what a bulk action does: as a whole, and to each number, with old and new values.
struct BulkChange {
    private let spec: JobSpec
    private let request: PageRequest
    private let words: LossWords
    /// What the registry decided for each record, by the record's name.
    private var entries: [String: ChangePreview.Entry] = [:]

    private(set) var routes = RouteImpact()

    init(_ spec: JobSpec, _ request: PageRequest) {
        self.spec = spec
        self.request = request
        words = LossWords(request: request)
    }

    /// Runs or previews the action, and notes what it does to each record.
    mutating func observing<Value>(_ action: () async throws -> Value) async rethrows -> Value {
        guard let caller = request.caller, !spec.operation.isTaking else { return try await action() }
        let preview = ChangePreview(for: caller)
        let value = try await preview.observing(action)
        if spec.isDryRun { routes = preview.routes.impact }
        for entry in preview.entries { entries[entry.record] = entry }
        return value
    }

    /// Notes what a background job would do to some of its numbers.
    mutating func read(_ selected: [TelephoneNumber]) async throws {
        guard !spec.operation.isTaking, let command = try? request.command() else { return }
        var trial = spec
        (trial.selection, trial.isDryRun) = (.numbers(selected), true)
        let (jobs, queue) = (request.site.jobs, request.site.configuration.api.orderQueue)
        do {
            _ = try await observing { [trial] in try await jobs.place(trial, command, through: queue) }
        } catch {
            // Without the old values, the page would suggest that the job loses nothing.
            if case RequestFailure.unavailable(.overloaded) = error { throw error }
        }
    }

    /// The action for a count of numbers, such as “Release 7 numbers”.
    func label(_ count: Int) -> String {
        let verb: String = spec.operation == .undo ? "Restore" : spec.operation.rawValue.capitalizedFirst
        return count == 0 ? spec.operation.verb : "\(verb) \(CountWords.counted(count, "number"))"
    }

    /// What happens to each field, and what else follows from the action.
    var effects: [Display] {
        let edits = spec.changes.texts.map { edit -> String in
            if let kind = TagEdit(rawValue: edit.name) {
                return "\(kind == .add ? "Add" : "Remove") “\(edit.text)” and keep all other tags."
            }
            let (label, value) = (FieldWords.label(edit.name), words.shown(edit.text, in: edit.name))
            return value.isEmpty ? "Erase the \(label) field." : "Set \(label) to “\(value)”."
        }
        return (edits + (consequence.map { [$0] } ?? [])).map { ["text": $0] }
    }

    private var consequence: String? {
        switch spec.operation {
        case .release:
            "The numbers are disconnected and start aging. They lose their \(fields(resetOn: .release)). "
                + "While they age, you can undo the release, which brings back all but credentials and contacts."
        case .reclaim:
            "The numbers get their state, route, customer, fields and locks back, but not their credentials or erased data."
        case .undo:
            "Each number returns to what it was before the job, unless it has changed again since. \(PageCountry.pin)s, "
                + "passwords, certificates, stopped ports and erased data don't come back."
        case .reserve:
            "The numbers are held for \(ReserveNumber.standardDays) days, unless you allocate or release them."
        case .suspend: "The numbers are out of service until you resume them."
        case .lock: "Locked numbers can't be ported."
        case .unlock: "Your port lock is removed. Locks set by others stay in place."
        case .update where spec.changes.customer != nil:
            "A number that leaves a customer loses its \(fields(resetOn: .customerChange))."
                + (spec.changes.correctsCustomer
                    ? "" : " It is reported as disconnected, unless this is a correction.")
        default: nil
        }
    }

    /// Lists the fields that the rules reset when a number changes hands.
    private func fields(resetOn transition: NumberTransition) -> String {
        let fields = NumberField.allCases.filter { $0 != .gusi && $0.property.fate(on: transition) == .reset }
            .filter { $0 != .reachability || !spec.changes.keepsReachability }
        let custom = request.customFields.active.filter { !$0.handling.survives(transition) }
        return (fields.map(\.name) + custom.map(\.key)).map(FieldWords.label).joined(separator: ", ") + " and Contacts"
    }

    /// For each field, how many of the numbers lose their value.
    func losses(among numbers: [TelephoneNumber]) -> [Display] {
        numbers.compactMap { entries[$0.description] }.lossCounts.map { total in
            ["label": FieldWords.label(total.field), "numbers": CountWords.counted(total.count, "number")]
        }
    }

    /// Each number's outcome, with its old and new values.
    func rows(_ results: [JobReport.Result], isDryRun: Bool) -> [OutcomeRow] {
        let isListed =
            PageHandler.admits(request.caller, .operation(.listHoldings)) && !(isDryRun && spec.operation.isTaking)
        return results.map { result in
            var row = BulkPages.row(result, isDryRun: isDryRun, request.site)
            guard result.isDone else { return row }
            row.isListed = isListed
            row.changes = (entries[result.number.description]?.changes ?? []).map { change in
                let (old, new) = words.values(of: change.whole)
                return ["label": FieldWords.label(change.field), "old": old, "new": new]
            }
            return row
        }
    }
}

extension BulkPages {
    /// Previews or runs a job, and shows its results on a page that leads `back`.
    func page(for spec: JobSpec, unread: [String] = [], back: String, _ request: PageRequest) async throws -> Response {
        let display: Display = ["results": try await results(of: spec, unread: unread, request), "back": back]
        return request.page("number-actions", title: spec.operation.verb, display)
    }

    /// Previews or runs a job, and returns the display of the `bulk-results` partial.
    ///
    /// A preview ends with a button that submits exactly the previewed form again, this time for real.
    func results(of spec: JobSpec, unread: [String] = [], _ request: PageRequest) async throws -> Display {
        var change = BulkChange(spec, request)
        let report = try await change.observing { try await run(spec, request) }
        let done = report.results.filter(\.isDone).map(\.number)
        let outcomes = change.rows(report.results, isDryRun: spec.isDryRun)
        let rows =
            unread.prefix(50).map { OutcomeRow.invalid($0, "This is not a valid telephone number.") }
            + request.site.folded(outcomes)
        let counts = Dictionary(grouping: outcomes.map(\.outcome) + unread.map { _ in "invalid" }) { $0 }
        var display: Display = [
            "isDryRun": spec.isDryRun, "rows": Array(rows.prefix(Self.shownResults)),
            "isShortened": rows.count > Self.shownResults,
            "isNotDone": report.state == .notDone && !spec.isDryRun, "isUndone": report.state == .undone,
            "counts": counts.sorted { $0.key < $1.key }.map {
                ["name": $0.key, "count": "\($0.value.count)"] as Display
            },
        ]
        if spec.operation.isTaking, !spec.isDryRun {
            let owner =
                spec.operation == .reserve ? "reserved" : request.caller?.carrier == nil ? "allocated" : "yours"
            display["allocated"] =
                "\(CountWords.counted(done.count, "number")) \(done.count == 1 ? "is" : "are") \(owner)."
        }
        if spec.operation == .allocate, !spec.isDryRun {
            display["offer"] = await request.addressOffer(for: done, of: spec.changes.customer)
        }
        if !spec.isDryRun, outcomes.contains(where: \.isListed), (2...100).contains(done.runs.count) {
            display["together"] = "/numbers?paste=" + done.runs.map(\.typed).joined(separator: "\n").percentEncoded
        }
        display["effects"] = change.effects
        if !spec.isDryRun, !done.isEmpty, request.caller?.role.isServed == false {
            display["undo"] = Self.undoPath(try request.command().id)
        }
        display["shortfall"] = ReclaimWarning(partlyRestored: jobs.partlyRestored(by: spec, report.results))?.text
        display["label"] = change.label(done.count)
        let losses = change.losses(among: done)
        display["losses"] = losses
        let carriers = jobs.sentences(naming: report.carriers, to: try request.person())
        display["routes"] = (carriers + change.routes.sentences).map { ["text": $0] as Display }
        if spec.isDryRun, !done.isEmpty {
            var fields = request.form.pairs.filter { !["token", "request", "run"].contains($0.name) }
            // Another search could find other numbers.
            if case .matching = spec.selection {
                fields =
                    fields.filter { !["count", "number"].contains($0.name) } + done.map { ("number", $0.description) }
            }
            display["apply"] =
                [
                    "action": request.http.uri.path, "isDangerous": !losses.isEmpty,
                    "fields": fields.map { ["name": $0.name, "value": $0.value] as Display },
                ] as Display
        }
        return display
    }
}

import Hummingbird
import Numbering
import Registry
import RegistryHTTP

/// `/numbers/actions`: bulk actions on the selected or pasted numbers, or on all numbers that match the list's filters.
struct HoldingsActionPages: Sendable {
    let bulkPages: BulkPages
    /// The number list, which is shown again with the error if an action fails.
    let list: HoldingsPages

    var handlers: [PageHandler] {
        [PageHandler(.post, "/numbers/actions", .operation(.listHoldings), formLimit: 2 << 20, handle: act)]
    }

    private static let maximumListed = 10_000

    /// The actions available for a carrier's numbers. An allocation is for those that it has reserved.
    static let operations: [JobSpec.Operation] = [
        .update, .lock, .unlock, .suspend, .resume, .release, .reclaim, .allocate,
    ]

    /// The names of the fields that can be set in bulk, followed by those of the edits to single tags.
    static func fields(_ request: PageRequest) -> [String] {
        let plain = PlainField.all.filter { if case .lines = $0.type { false } else { true } }.map(\.field)
        let fields: [NumberField] =
            [.cnam, .businessClass, .locationZIP, .tags, .customer, .altSPID, .routingNumber, .reachability] + plain
        return fields.filter(PageCountry.current.uses).filter { $0.access != .own || request.caller?.ocn != nil }.map(
            \.name
        )
            + TagEdit.allCases.map(\.rawValue) + request.customFields.map(\.key)
    }

    private func act(_ request: PageRequest) async throws -> Response {
        let back = "/numbers?" + request.form.query(without: Self.own)
        return try await request.ofPage(with: HoldingsPages.address).failing(on: list.list) {
            var (spec, unread) = try await Self.spec(request)
            if case .holdings = spec.selection {
                // Start with a dry run, so that the job's page shows the count and the outcomes first.
                spec.isDryRun = true
                return try await bulkPages.submit(spec, request)
            }
            return try await bulkPages.page(for: spec, unread: unread, back: back, request)
        }
    }

    /// The form fields that are not filters.
    private static let own: Set<String> = [
        "token", "request", "number", "all", "operation", "field", "value",
        "run", "csv", "listColumn", NumberChanges.keepingName, NumberChanges.correctingName,
    ]

    private static func spec(_ request: PageRequest) async throws -> (JobSpec, unread: [String]) {
        let form = request.form
        let operation = try form.choice("operation", among: operations)
        let selection: JobSpec.Selection
        var unread: [String] = []
        let isForAll = form.flag("all")
        if form["csv"] != nil {
            guard !isForAll, form["number"] == nil else {
                throw Explanation.field("csv", "must be either selected or pasted, but not both")
            }
            let texts = try request.numberTexts(limit: maximumListed)
            guard let list = try? ListedNumbers(texts, request.site.configuration.api), !list.numbers.isEmpty else {
                throw Explanation.field("csv", "must contain a telephone number")
            }
            (selection, unread) = (.numbers(list.numbers), list.unread.map(\.text))
        } else if isForAll {
            guard !operation.isTaking else {
                throw Explanation.field("number", "must be selected one by one or pasted, to be allocated")
            }
            selection = .holdings(try await HoldingsPages.filters(form, request, limit: 1))
        } else {
            selection = .numbers(try form.tickedNumbers())
        }
        var spec = JobSpec(operation: operation, selection: selection)
        spec.isDryRun = form["run"] != "real"
        // An administrator who is looking at one carrier means no other's numbers.
        if form["csv"] != nil || operation.isTaking { spec.ocn = try request.ocn("ocn") }
        if operation == .update {
            spec.changes = try await request.numberChanges(
                [form["field"] ?? "": form["value"] ?? ""],
                plan: selection.plan(under: request.country.policy)
            )
            spec.changes.keepsReachability = form.flag(NumberChanges.keepingName)
            spec.changes.correctsCustomer = form.flag(NumberChanges.correctingName)
        }
        return (spec, unread)
    }
}

extension JobSpec.Operation {
    /// The options of a bulk action menu.
    static func menu(_ operations: [JobSpec.Operation], chosen: String?) -> [Display] {
        Choices.display(operations.map { ($0.rawValue, $0.verb) }, chosen: chosen)
    }

    /// The action's label.
    var verb: String {
        switch self {
        case .allocate: "Allocate numbers"
        case .reserve: "Reserve numbers"
        case .release: "Release numbers"
        case .reclaim: "Reclaim numbers"
        case .update: "Update a field"
        case .lock: "Turn on port lock"
        case .unlock: "Turn off port lock"
        case .suspend: "Suspend numbers"
        case .resume: "Resume numbers"
        case .undo: "Undo a job"
        }
    }
}

import HTTPTypes
import Hummingbird
import Numbering
import Registry
import RegistryHTTP

/// `/numbers`: a carrier's inventory as a filtered, sorted and paged table, and as a download.
struct HoldingsPages: Sendable {
    let numbers: Numbers

    var handlers: [PageHandler] {
        [
            PageHandler(.get, "/numbers", .operation(.listHoldings)) { request in
                request.query["format"] == nil ? try await list(request) : try await export(request, isWhole: false)
            },
            PageHandler(.get, "/numbers.csv", .operation(.listHoldings)) { request in
                try await export(request, isWhole: true)
            },
        ]
    }

    /// Renders the list. If `problem` is set, the page shows the error and keeps the form's values.
    func list(_ request: PageRequest, problem: Explanation? = nil) async throws -> Response {
        let query = request.query
        var display: Display = [
            "areaCode": query["areaCode"] ?? "", "q": query["q"] ?? "", "block": query["block"] ?? "",
            "ocn": query["ocn"] ?? "", "reference": query["reference"] ?? "",
            "customer": query["customer"] ?? "", "tagFilter": query["tag"] ?? "", "lacksRoute": query["route"] != nil,
            "isAdministrator": request.caller?.role.isForAllCarriers ?? false,
            "states": Choices.display(NumberState.self, chosen: query["state"]).filter {
                $0["value"] as? String != "available"
            },
            "types": Choices.display(LineType.self, chosen: query["type"]),
            "isFiltered": !query.keeping(Self.filterNames).query().isEmpty,
            "hasRareFilters": !query.keeping(["areaCode", "type", "block", "reference", "route", "customField"]).query()
                .isEmpty,
            "canChange": PageHandler.admits(request.caller, .operation(.importNumbers)),
        ]
        func hidden(_ names: Set<String>) -> [Display] {
            query.keeping(names).pairs.map { ["name": $0.name, "value": $0.value] }
        }
        let columns = HoldingsColumns(request)
        let view =
            ([query.keeping(Self.address).query(without: Table.place)] + columns.remembered.map { "column=" + $0 })
            .filter { !$0.isEmpty }.joined(separator: "&")
        display["filters"] = hidden(Self.address)
        display["keptFilters"] = hidden(Self.filterNames.union(["sort"]))
        display["keptColumns"] = hidden([HoldingsColumns.parameter])
        display["columnChoices"] = columns.choices
        display["shows"] = columns.flags
        display["customFields"] = Choices.display(
            request.customFields.map { ($0.name, FieldWords.label($0.key)) },
            chosen: query["customField"]
        )
        display["hasCustomFields"] = !request.customFields.isEmpty
        display["customValue"] = query["customValue"] ?? ""
        display["wholeFile"] = "/numbers.csv?" + query.keeping(Self.filterNames).query()
        display["viewLink"] = view.isEmpty ? "" : "/numbers?" + view
        display["operations"] = JobSpec.Operation.menu(
            HoldingsActionPages.operations,
            chosen: request.form["operation"]
        )
        display["fields"] = Choices.display(
            HoldingsActionPages.fields(request).map { ($0, FieldWords.label($0)) },
            chosen: request.form["field"]
        ).map { choice in
            let kinds = [NumberField.customer.name: "customers", NumberField.altSPID.name: "carriers"]
            return choice.merging(["pick": kinds[choice["value"] as? String ?? ""] ?? ""]) { $1 }
        }
        display["listColumns"] = request.listColumns(after: problem)
        display["pasted"] = request.form["csv"] ?? query["paste"] ?? ""
        let ticked = Set(request.form.all("number"))
        if let ocn = request.caller?.ocn { display["carrier"] = request.site.carrierDisplay(ocn) }
        do {
            let (filters, caller) = (try await Self.filters(query, request, limit: 1), try request.person())
            let (entries, list) = try await Self.table(columns, filters).page(
                request,
                isReversible: filters.text == nil,
                read: reader(filters, caller),
                count: { try await numbers.count(filters, caller: caller) }
            )
            display["list"] = list
            var selection = filters
            selection.limit(toCompanyOf: caller)
            if selection != filters {
                display["ownTotal"] = try await numbers.count(selection, caller: caller).words("number").lowercased()
            }
            display["rows"] = entries.map { entry -> Display in
                var row = request.site.rowDisplay(entry, now: request.now, caller: caller)
                row["isTicked"] = ticked.contains(entry.record.number.description)
                row["cells"] = columns.additional.map {
                    ["label": HoldingsColumns.title($0), "text": columns.text($0, of: entry)] as Display
                }
                return row
            }
            if entries.isEmpty, let text = query["q"], case .id(let id)? = try? await request.customer(named: text) {
                display["namedCustomer"] = "\(id)"
            }
        } catch {
            display["problem"] = AlertDisplay.make(try request.explanation(of: error))
        }
        var response = request.page("holdings", title: "Numbers", display, problem: problem)
        columns.remember(in: &response)
        return response
    }

    /// All query parameters that the page accepts.
    static let address = filterNames.union(Table.place).union(["sort", "thorough", HoldingsColumns.parameter])

    private typealias Table = SortedList<Versioned<NumberRecord>>

    private static func table(_ columns: HoldingsColumns, _ filters: HoldingsQuery) -> Table {
        func column(_ name: String) -> Table.Column {
            Table.Column(key: name == NumberField.version.name ? "" : name, title: HoldingsColumns.title(name)) {
                columns.text(name, of: $0)
            }
        }
        // A word search is sorted by the word that matched.
        let hasWords = filters.text?.text.contains(where: \.isLetter) ?? false
        return Table(
            path: "/numbers",
            noun: "number",
            natural: hasWords ? "" : NumberField.number.name,
            columns: ([NumberField.number.name] + columns.shown).map(column)
        )
    }

    func reader(_ filters: HoldingsQuery, _ caller: Caller) -> SortedList<Versioned<NumberRecord>>.Reader {
        { cursor, limit, isReversed in
            var query = filters
            (query.limit, query.isDescending) = (limit, isReversed)
            query.after = cursor.flatMap { HoldingsCursor($0) }
            guard (cursor == nil) == (query.after == nil) else { throw Explanation.invalidCursor }
            let page = try await numbers.list(query, caller: caller)
            return (page.items, page.next?.description)
        }
    }

    /// Reads the filters from the page's query or from one of its forms.
    static func filters(_ values: FormValues, _ request: PageRequest, limit: Int) async throws
        -> HoldingsQuery
    {
        var holdings = HoldingsQuery(limit: limit)
        if let text = values["ocn"] { holdings.ocn = try request.carrier(named: text, field: "ocn") }
        holdings.areaCode = try request.areaCode(values)
        holdings.block = try values.read("block", PageCountry.current.blockRule) { PageCountry.current.block($0) }
        holdings.state = try values.choice("state")
        holdings.type = try values.choice("type")
        holdings.text = try values.read("q", "must be at most 100 characters, with a letter or digit") {
            SearchText($0)
        }
        holdings.reference = values["reference"]
        holdings.tag = values["tag"]
        holdings.custom = values["customField"].map { name in
            CustomFilter(name + (values["customValue"].map { "=" + $0 } ?? ""))
        }
        if holdings.custom == nil, values["customValue"] != nil {
            throw Explanation.field("field", "must be selected for that value")
        }
        try holdings.readRange(request.site.configuration.api)
        holdings.lacksRoute = try values.read("route", "must be none") { $0 == "none" ? true : nil } ?? false
        if let text = values["customer"] { holdings.customer = try await request.customer(named: text) }
        return holdings
    }

    /// The names of the filters.
    static let filterNames: Set<String> = [
        "ocn", "areaCode", "block", "state", "type", "q", "reference", "customer", "tag", "route", "customField",
        "customValue",
    ]

    /// Streams every field or the shown columns of the matching numbers, in the format that imports accept.
    private func export(_ request: PageRequest, isWhole: Bool) async throws -> Response {
        let caller = try request.person()
        let filters = try await Self.filters(request.query, request, limit: 1)
        let (read, step) = (reader(filters, caller), numbers.exportStep(for: filters, caller: caller))
        // Report a refusal as a page, before the download starts.
        _ = try await read(nil, 1, false)
        let columns = HoldingsColumns(request)
        let names = isWhole ? columns.exported : columns.downloaded
        return TableDownload("numbers", columns: names.map { CustomField.name(inKey: $0) ?? $0 }, request).response(
            from: String?.none
        ) {
            cursor in
            let (entries, next) = try await read(cursor, step, false)
            let rows = entries.map { entry in
                names.map { columns.stored($0, of: entry) }
            }
            return (rows, next.map { .some($0) })
        }
    }
}

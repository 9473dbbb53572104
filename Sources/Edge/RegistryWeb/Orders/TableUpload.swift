import Formats
import HTTPTypes
import Numbering
import NumberingLists
import Registry

/// The table that was submitted to the import or migration page, with the guesses about its columns.
struct TableUpload<List: MappableList> {
    let request: PageRequest
    let sketch: TableSketch?
    private let bytes: [UInt8]
    private let moreTargets: [String]
    /// The line at which the table starts in its file. The browser's script sends a large file in batches.
    private let firstLine: Int

    init(_ request: PageRequest) {
        self.request = request
        // `table()` reports an unknown country.
        _ = try? request.chooseCountry(request.form)
        bytes = Array((request.form.raw("csv") ?? "").utf8)
        firstLine = request.form["firstLine"].flatMap { Int32($0) }.map { max(Int($0), 1) } ?? 1
        // Later batches, and the import itself, get the guesses that the first batch of the preview made.
        let suggests = TableForm.isDryRun(request) && firstLine == 1
        let mapping = (try? Self.mapping(request)) ?? ColumnMapping()
        moreTargets = mapping.moreTargets
        sketch = TableSketch(bytes, as: List.self, mapping: mapping, suggests: suggests)
    }

    /// Reads an upload after looking for new custom fields, whose columns would otherwise be ignored.
    static func latest(_ request: PageRequest) async -> TableUpload {
        _ = await request.records.customFields.latest(for: request.caller)
        return TableUpload(request)
    }

    private static func mapping(_ request: PageRequest, guesses: [String] = []) throws(Explanation) -> ColumnMapping {
        var mapping = try TableForm.mapping(request, guesses: guesses)
        (mapping.customFields, mapping.addsCustomers) = (request.customFields, request.form.flag("addCustomers"))
        return mapping
    }

    var guesses: [String] { sketch?.guesses ?? [] }

    /// How many rows of the file follow this batch.
    var remainingRows: Int { request.form["remaining"].flatMap { Int32($0) }.map { max(Int($0), 0) } ?? 0 }

    func table() throws(Explanation) -> ListTable<List> {
        try request.chooseCountry(request.form)
        var mapping = try Self.mapping(request, guesses: guesses)
        if List.importsAllStates { mapping.carriers = request.records.carrierNames(in: mapping.plan.country) }
        do throws(ListProblem) {
            let limit = request.records.limits.importRows
            return try ListTable(bytes, firstLine: firstLine, limit: limit, mapping: mapping)
        } catch {
            throw explanation(of: error)
        }
    }

    /// Says how the table's numbers without a country code are read. The text is empty if there are none.
    func reading(of table: ListTable<List>, number: @escaping (List.Entry) -> String?) -> String {
        let texts = table.records.lazy.map { record -> String in
            guard case .entry(let entry) = table.list.read(record) else { return "" }
            return number(entry) ?? ""
        }
        return NationalReading(texts, in: request.country.plan, request)?.warning ?? ""
    }

    /// The values that the import and migration pages share.
    func model(problem: Explanation?, results: Model?) -> Model {
        var model: Model = ["csv": request.form.raw("csv") ?? "", "part": "\(TableForm.rowsOfPart)"]
        model["problem"] = problem.map { AlertModel.make($0) }
        model["results"] = results
        model["mapping"] = sketch.map { MappingModel.make($0, as: List.self, with: moreTargets, request.form) }
        model["isMappingOpen"] = problem != nil || TableForm.isDryRun(request)
        return model
    }

    private func explanation(of problem: ListProblem) -> Explanation {
        var (title, detail) = ("The table can't be read.", problem.description.capitalizedFirst + ".")
        switch problem {
        case .table(.noHeading), .heading(NumberColumnList.noColumn, _):
            title = "Which column has the numbers?"
            detail =
                sketch == nil
                ? "Start the table with a header row, such as number,cnam,type."
                : "Choose “Number or range” for that column below, then update the preview."
        case .heading(let error, _):
            title = "Check the columns below."
            // The menus call the `state` field Status.
            detail =
                "The column \(error.field) \(error.rule.replacing("to state, or to ignore", with: "to Status, or ignore it"))."
        case .table, .tooManyRows: break
        }
        return Explanation(.unprocessableContent, "field", title, detail: detail, advice: "Nothing was changed.")
    }
}

import Formats
import HTTPTypes
import Hummingbird
import NIOCore
import Numbering
import NumberingLists
import Registry
import RegistryHTTP
import Workbooks

/// A form that uploads a table, and the results for its rows.
enum TableForm {
    /// The number of rows per batch when the browser's script uploads a large file in batches.
    static let rowsOfPart = 2_000
    static let sizeLimit = 8 << 20

    /// The extra column in a file of rejected rows. Imports accept this column, so a corrected file can be uploaded as
    /// is.
    private static let reason = "reason"

    /// What the form's menus say, and the `guesses` about other columns.
    static func mapping(_ request: PageRequest, columns field: String = "column", guesses: [String] = [])
        throws(Explanation) -> ColumnMapping
    {
        let pairs = { (name: String) in request.form.all(name).filter { !$0.isEmpty } }
        do {
            let columns = guesses + pairs(field)
            var mapping = try ColumnMapping(columns: columns, states: pairs("status"), lineTypes: pairs("lineType"))
            (mapping.plan, mapping.otherPlans) = (request.country.plan, request.country.policy.plans)
            return mapping
        } catch {
            let advice = "Nothing was changed. Choose from the menus."
            throw Explanation(.unprocessableContent, "field", "A choice is not valid.", advice: advice)
        }
    }

    /// Whether this is a dry run. Only the button under a preview asks for a real one.
    static func isDryRun(_ request: PageRequest) -> Bool { request.form["run"] != "real" }

    // MARK: - Results

    /// Builds the results. `report` and `problems` refer to the rows of `table.indexed`, and `changed` divides the
    /// changed rows into named counts.
    static func results<List: MappableList>(
        _ report: ImportReport,
        _ problems: [ImportReport.RowFailure],
        changed: [(name: String, count: Int)]? = nil,
        nothing: (name: String, count: Int)? = nil,
        of table: ListTable<List>,
        _ upload: TableUpload<List>
    ) -> Model {
        let request = upload.request
        let isDryRun = isDryRun(request)
        let problems = (report.problems + problems).sorted { $0.line < $1.line }
        let routes =
            report.routes.map { [("with another route", $0.changed), ("left without a route", $0.lost)] } ?? []
        let changed = (changed ?? [(isDryRun ? "would change" : "changed", report.changed)]) + routes
        let counts =
            changed + [("unchanged", report.unchanged), ("rejected", problems.count)] + (nothing.map { [$0] } ?? [])
        let header = table.list.places.header
        let reasonColumn = header.index(of: reason)
        let rejections = problems.map { problem in
            let row = text(without(reasonColumn, table.records[problem.line].fields))
            return RejectionModel(problem, text: row, in: table.records, request.site)
        }
        // The button under a preview submits exactly what was previewed.
        let own = [FormToken.field, "request", "run", "firstLine", "remaining"]
        var previewed = request.form.pairs.filter { !own.contains($0.name) && !$0.value.isEmpty }
        for guess in upload.guesses { previewed.append((name: "column", value: guess)) }
        var model: Model = [
            "isDryRun": isDryRun, "action": request.http.uri.path, "headingLine": "\(table.headingLine ?? 0)",
            "counts": figures(counts), "summary": figures(changed),
            "problems": rejections.map(\.row), "reasons": RejectionModel.groups(rejections),
            "hasProblems": !problems.isEmpty,
            "head": text(without(reasonColumn, header.columns) + [reason]),
            "previewed": previewed.map { ["name": $0.name, "value": $0.value] as Model },
        ]
        let unused = table.list.unusedColumns
        if !unused.isEmpty { model["unused"] = unused.joined(separator: ", ") }
        return model
    }

    private static func figures(_ counts: [(name: String, count: Int)]) -> [Model] {
        counts.enumerated().map { index, entry in
            [
                "name": entry.name, "count": "\(entry.count)", "figure": CountWords.grouped(entry.count),
                "mark": index == counts.count - 1 ? "." : ",",
            ]
        }
    }

    private static func without(_ column: Int?, _ fields: [String]) -> [String] {
        fields.indices.filter { $0 != column }.map { fields[$0] }
    }

    /// A row encoded as CSV.
    private static func text(_ fields: [String]) -> String {
        var writer = CSVWriter()
        writer.write(fields)
        return String(decoding: writer.bytes.dropLast(), as: UTF8.self)
    }

    // MARK: - Files

    /// Converts a file that the browser sends in base64 to UTF-8 text. If a workbook has several lists, the response has
    /// the names of their sheets, one per line, so that the user can choose one.
    static func read(_ request: PageRequest) -> Response {
        let (bytes, sheet) = (URLSafeBase64.decode(request.form["csv"] ?? "") ?? [], request.form.raw("sheet"))
        do {
            let contents = try TableContents(bytes, sizeLimit: sizeLimit, sheet: sheet, isList: NumberTexts.isList)
            var decoder = TextDecoder()
            let text = decoder.decode(try contents.readAll()) + decoder.finish()
            guard !text.contains(0) else { throw TableProblem.notText }
            return response(text, .ok)
        } catch WorkbookProblem.severalSheets(let names) {
            return response(Array(names.joined(separator: "\n").utf8), .conflict)
        } catch {
            return response(Array("This file can't be read: \(error).".utf8), .unprocessableContent)
        }
    }

    private static func response(_ bytes: [UInt8], _ status: HTTPResponse.Status) -> Response {
        let headers: HTTPFields = [.contentType: "text/plain; charset=utf-8"]
        return Response(status: status, headers: headers, body: .init(byteBuffer: ByteBuffer(bytes: bytes)))
    }
}

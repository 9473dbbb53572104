import Formats
import HTTPTypes
import Hummingbird
import NIOCore
import Numbering
import NumberingLists
import Registry
import RegistryHTTP
import Workbooks

/// A form that uploads a table.
enum TableForm {
    /// The fewest rows per batch when the browser's script imports a large file in batches.
    static let rowsOfPart = 2_000
    static let sizeLimit = 8 << 20
    /// The largest file that fits into a form in base64, with room for the other fields.
    static let largestFile: Int = (sizeLimit - 2_048) / 4 * 3
    private static let warningField = HTTPField.Name("E164-File-Warning")

    /// What the form's menus say, and the `guesses` about other columns.
    static func mapping(_ request: PageRequest, columns field: String = "column", guesses: [String] = [])
        throws(Explanation) -> ColumnMapping
    {
        let pairs = { (name: String) in request.form.all(name).filter { !$0.isEmpty } }
        do {
            let columns = guesses + pairs(field)
            var mapping = try ColumnMapping(columns: columns, states: pairs("status"), lineTypes: pairs("lineType"))
            (mapping.plan, mapping.otherPlans) = (request.country.plan, request.country.policy.plans)
            mapping.now = request.now
            return mapping
        } catch {
            let advice = "Nothing was changed. Choose from the menus."
            throw Explanation(.unprocessableContent, "field", "A choice is not valid.", advice: advice)
        }
    }

    /// Whether this is a dry run. Only the button under a preview asks for a real one.
    static func isDryRun(_ request: PageRequest) -> Bool { request.form["run"] != "real" }

    /// Converts a file that the browser sends in base64 to UTF-8 text. If a workbook has several lists, the response has
    /// the names of their sheets, one per line, so that the user can choose one.
    static func read(_ request: PageRequest) -> Response {
        let (bytes, sheet) = (URLSafeBase64.decode(request.form["csv"] ?? "") ?? [], request.form.raw("sheet"))
        do {
            let contents = try TableContents(
                bytes,
                sizeLimit: sizeLimit,
                sheet: sheet,
                knows: NumberList.knownHeadings(ColumnMapping()),
                isList: NumberTexts.isList
            )
            var decoder = TextDecoder()
            let text = decoder.decode(try contents.readAll()) + decoder.finish()
            guard !text.contains(0) else { throw TableProblem.notText }
            let warnings =
                contents.warnings + (decoder.encoding == .windows1252 ? [TextEncoding.windows1252.warningAsGuess] : [])
            var response = response(text, .ok)
            if let warningField, !warnings.isEmpty {
                response.headers[warningField] = warnings.joined(separator: " ").percentEncoded
            }
            return response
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

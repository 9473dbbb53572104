import Formats
import HTTPTypes
import Hummingbird
import NIOCore
import Numbering
import NumberingLists
import RegistryHTTP
import TextDecoding
import Workbooks

/// Converts a file that the user chose or dropped to the text that a form then shows.
///
/// The request's body is the file itself. Its query may name the `sheet` and the `encoding`.
enum ChosenFile {
    static let path: String = "/import/file"
    /// The header for the form token, which has no place in the body and must stay out of the URL.
    static let tokenField: HTTPField.Name = .known("E164-Form-Token")
    private static let warningField: HTTPField.Name = .known("E164-File-Warning")

    /// The status 409 asks for a sheet, and comes with their names, one per line. The status 415 asks for the encoding.
    static func read(_ request: PageRequest) async throws -> Response {
        let bytes = [UInt8](
            try await PageResponder.body(of: request.http, limit: TableForm.sizeLimit).readableBytesView
        )
        let (encoding, choice): (String?, String) = (request.query["encoding"], "choose its encoding below")
        // A customer's list is short, and is no reason to expose the readers of archives and workbooks to the public.
        guard PageHandler.admits(request.caller, .operation(.importNumbers)) else {
            do {
                let text: String = try TextDecoder.text(of: bytes, encoding: encoding)
                guard !text.utf8.contains(0) else { throw TableProblem.notText }
                return response(text, .ok)
            } catch {
                return refusal("\(error). Save the file as \"CSV UTF-8\", or \(choice).", .unsupportedMediaType)
            }
        }
        do {
            let contents = try TableContents(
                bytes,
                sizeLimit: TableForm.sizeLimit,
                sheet: request.query.raw("sheet"),
                encoding: encoding,
                knows: NumberList.knownHeadings(ColumnMapping()),
                isList: NumberTexts.isList
            )
            var response: Response = response(try contents.readList(), .ok)
            if !contents.warnings.isEmpty {
                response.headers[warningField] = contents.warnings.joined(separator: " ").percentEncoded
            }
            return response
        } catch WorkbookProblem.severalSheets(let names) {
            return response(names.joined(separator: "\n"), .conflict)
        } catch let problem as TextProblem {
            return refusal(problem.advice(choice: choice), .unsupportedMediaType)
        } catch TableProblem.notText {
            // UTF-16 without a byte order mark looks like binary data.
            return refusal("\(TableProblem.notText). " + TextProblem.cures(choice: choice), .unsupportedMediaType)
        } catch {
            return refusal("\(error).", .unprocessableContent)
        }
    }

    private static func refusal(_ reason: String, _ status: HTTPResponse.Status) -> Response {
        response("This file can't be read: " + reason, status)
    }

    private static func response(_ text: String, _ status: HTTPResponse.Status) -> Response {
        let headers: HTTPFields = [.contentType: "text/plain; charset=utf-8"]
        return Response(status: status, headers: headers, body: .init(byteBuffer: ByteBuffer(string: text)))
    }
}

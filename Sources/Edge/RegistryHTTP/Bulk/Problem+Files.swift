import Formats
import Numbering
import NumberingLists
import RegistryContract
import TextDecoding
import Workbooks

extension Problem {
    /// Creates the problem for a file that can't be read as a list. Each interface adds how to apply its remedy.
    init<List: NumberingList>(reading error: any Error, as _: List.Type, usualEncoding: String?) {
        self = error as? Problem ?? Problem(.malformedCSV, "The file can't be read: \(error).")
        switch error {
        case ListProblem.tooManyRows(let limit):
            let detail =
                "The file has more than \(ProgressText.grouped(limit)) rows, with its ranges expanded. Split it."
            self.init(.bodyTooLarge, detail, [.init("limit", .number("\(limit)"))])
        case ListProblem.heading(let error, _):
            self.init(error)
            remedy = (.columns, [])
        case TableProblem.noHeading(_, let text) where text.hasPrefix("{") || text.hasPrefix("["):
            detail += " JSON can't be imported, so export the records as CSV or as a workbook."
        case TableProblem.noHeading:
            switch List.self {
            case is BlockList.Type, is AreaCodeList.Type: remedy = (.country, [])
            case is CountryBlockList.Type:
                detail += " Describe its columns under blockLists in the country's plan."
                remedy = (.layout, [])
            case is CountryAreaCodeList.Type:
                detail += " Describe its columns under areaCodeLists in the country's plan."
            default: remedy = (.columns, [])
            }
        case WorkbookProblem.severalSheets(let names), WorkbookProblem.noSuchSheet(_, let names):
            remedy = (.sheet, names)
        case TextProblem.unknownEncoding: self.init(.unsupportedMediaType, "The encoding \(error).")
        case TextProblem.invalid(let line, _, let isMarked):
            detail += " " + TextProblem.cures(choice: nil)
            members = [.init("line", .number("\(line)"))]
            // A name would not override the mark.
            if !isMarked { remedy = (.encoding, usualEncoding.map { [$0] } ?? []) }
        // UTF-16 without a byte order mark looks like binary data.
        case TableProblem.notText:
            detail += " " + TextProblem.cures(choice: nil)
            remedy = (.encoding, ["utf-16le"])
        default: break
        }
    }
}

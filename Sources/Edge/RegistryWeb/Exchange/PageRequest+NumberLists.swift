import HTTPTypes
import Numbering
import NumberingLists

extension PageRequest {
    /// The name `column` belongs to the columns that Numbers shows.
    private static let columnField = "listColumn"

    /// Reads the form's list of telephone numbers, with its ranges expanded. The numbers are not parsed yet.
    ///
    /// If it is not certain which column of a table has the numbers, this throws, and the form asks with `listColumns`.
    func numberTexts(limit: Int) throws(Explanation) -> [String] {
        let mapping = try TableForm.mapping(self, columns: Self.columnField)
        let texts: [String]
        var isDoubtful = false
        do throws(NumberTexts.Problem) {
            texts = try NumberTexts.read(form.raw("csv") ?? "", limit: limit, mapping: mapping) { _ in isDoubtful = true
            }
        } catch {
            throw Self.explanation(of: error)
        }
        guard !isDoubtful else { throw Self.whichColumn }
        country.reading = NationalReading(texts, self)
        return texts
    }

    /// Like `numberTexts`, for a port order, whose rows can also give their numbers a routing.
    func routedNumbers(in text: String? = nil, limit: Int) throws(Explanation) -> RoutedNumbers {
        let mapping = try TableForm.mapping(self, columns: Self.columnField)
        let list: RoutedNumbers
        do throws(NumberTexts.Problem) {
            list = try RoutedNumbers(text ?? form.raw("csv") ?? "", limit: limit, mapping: mapping)
        } catch {
            throw Self.explanation(of: error)
        }
        guard list.doubt == nil else { throw Self.whichColumn }
        country.reading = NationalReading(list.texts, self)
        return list
    }

    /// The menu of the columns that have telephone numbers, if the list was refused or a column has been chosen.
    func listColumns(of text: String? = nil, after problem: Explanation?) -> Model? {
        let chosen = form[Self.columnField]
        guard chosen != nil || problem?.field == "csv" || problem?.field == Self.columnField else { return nil }
        let choices = NumberGrid(text ?? form.raw("csv") ?? "").columns.map { column -> Model in
            // Browsers change line breaks in form values, and a mapping ignores them anyway.
            let value = column.name.filter { !$0.isNewline } + "=number"
            let text = (column.heading == nil ? "Column " : "") + column.description
            return ["value": value, "text": text, "isChosen": value == chosen]
        }
        return choices.isEmpty ? nil : ["choices": choices]
    }

    private static func explanation(of problem: NumberTexts.Problem) -> Explanation {
        if case .tooMany(let limit) = problem { return .field("csv", "can have at most \(limit) numbers") }
        if case .whichColumn = problem { return whichColumn }
        return .field("csv", "can't be read: \(problem)")
    }

    private static var whichColumn: Explanation {
        var question = Explanation(
            .unprocessableContent,
            "field",
            "Which column has the numbers?",
            detail: "Choose the column below the list, then submit the form again.",
            advice: "Nothing was changed."
        )
        question.field = columnField
        return question
    }
}

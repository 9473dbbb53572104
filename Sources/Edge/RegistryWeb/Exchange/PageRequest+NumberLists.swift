import HTTPTypes
import Numbering
import NumberingLists

extension PageRequest {
    /// The name `column` belongs to the columns that Numbers shows.
    private static let columnField = "listColumn"

    /// Reads the form's list of telephone numbers, with its ranges expanded. The numbers are not parsed yet.
    ///
    /// If there is a doubt about a column of a table, this throws, and the form asks with `listColumns`.
    func numberTexts(for use: TableUse = .order, limit: Int) throws(Explanation) -> [String] {
        let mapping = try listMapping(for: use)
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
    func routedNumbers(in text: String? = nil, for use: TableUse = .lookUp, limit: Int) throws(Explanation)
        -> RoutedNumbers
    {
        let mapping = try listMapping(for: use)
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

    /// What the form's menus say about the columns.
    private func listMapping(for use: TableUse) throws(Explanation) -> ColumnMapping {
        let pairs: [String] = form.all(Self.columnField).filter { !$0.isEmpty }
        guard var mapping = try? ColumnMapping(columns: pairs, states: []) else {
            let advice = "Nothing was changed. Choose from the menus."
            throw Explanation(.unprocessableContent, "field", "A choice is not valid.", advice: advice)
        }
        (mapping.plan, mapping.otherPlans) = (country.plan, country.policy.plans)
        (mapping.listUse, mapping.now) = (use, now)
        return mapping
    }

    /// The menu of the columns that have telephone numbers, and a checkbox for each column that has to be ignored.
    func listColumns(of text: String? = nil, after problem: Explanation?) -> Display? {
        let (pairs, suffix) = (form.all(Self.columnField).filter { !$0.isEmpty }, "=" + ColumnMapping.ignore)
        let doubted = (problem?.doubtedColumns ?? []).map { $0.filter { !$0.isNewline } + suffix }
        let boxes = (pairs.filter { $0.hasSuffix(suffix) } + doubted).map { value -> Display in
            ["value": value, "text": String(value.dropLast(suffix.count)), "isChosen": pairs.contains(value)]
        }
        let chosen = pairs.first { !$0.hasSuffix(suffix) }
        let isAsked = doubted.isEmpty && (problem?.field == "csv" || problem?.field == Self.columnField)
        let columns = chosen != nil || isAsked ? NumberGrid.columns(of: text ?? form.raw("csv") ?? "") : []
        let choices = columns.map { column -> Display in
            // Browsers change line breaks in form values, and a mapping ignores them anyway.
            let value = column.name.filter { !$0.isNewline } + "=number"
            let text = (column.heading == nil ? "Column " : "") + column.description
            return ["value": value, "text": text, "isChosen": value == chosen]
        }
        return choices.isEmpty && boxes.isEmpty
            ? nil : ["choices": choices, "hasChoices": !choices.isEmpty, "ignorable": boxes]
    }

    static func explanation(of problem: NumberTexts.Problem) -> Explanation {
        if case .tooMany(let limit) = problem { return .field("csv", "can have at most \(limit) numbers") }
        if case .whichColumn = problem { return whichColumn }
        if case .doubts(let doubts) = problem {
            return doubts.contains(where: \.isAboutNumbers) ? whichColumn : question(about: doubts.prefix(20))
        }
        return .field("csv", "can't be read: \(problem)")
    }

    private static func question(about doubts: ArraySlice<ColumnDoubt>) -> Explanation {
        var question = Explanation(
            .unprocessableContent,
            "field",
            "A column that isn't read may matter.",
            detail: doubts.map { "The column \($0.error.field) \($0.error.rule)." }.joined(separator: " "),
            advice: "Nothing was changed. To ignore a column, select it below the list."
        )
        (question.field, question.doubtedColumns) = (columnField, doubts.map(\.column))
        return question
    }

    private static var whichColumn: Explanation {
        .invalid(
            "Which column has the numbers?",
            detail: "Choose the column below the list, then submit the form again.",
            field: columnField
        )
    }
}

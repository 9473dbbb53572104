import Formats
import Numbering

/// A regulator's list of area codes, as its country's plan describes it.
package struct CountryAreaCodeList: NumberingList {
    package static let columnNames: Set<String> = []

    package let places: ColumnPlaces
    package var survey: ColumnSurvey?
    private let plan: NumberingPlan
    private let layout: AreaCodeListLayout
    private let columns: [String?: Int]

    package static func vocabulary(_ mapping: ColumnMapping) -> TableVocabulary {
        TableVocabulary(mapping.plan.areaCodeLists.map { ($0.shape, $0.headings) }, others: Array(mapping.columns.keys))
    }

    package init(_ header: CSVHeader, mapping: ColumnMapping) throws(FieldError) {
        let plan = mapping.plan
        var places = try ColumnPlaces(header, mapping: mapping, targets: plan.areaCodeLists.flatMap(\.headings))
        guard let layout = places.closest(of: plan.areaCodeLists, headings: \.headings) else {
            throw FieldError(field: "country", value: "", rule: "must have a plan with areaCodeLists")
        }
        columns = try places.take(headings: layout.headings)
        (self.places, self.plan, self.layout) = (places, plan, layout)
        if layout.shape.status == nil { survey = ColumnSurvey(ofBlocks: places, hasStatus: false, mapping) }
    }

    package func entry(_ record: CSVRecord) throws(FieldError) -> AreaCodeList.Entry? {
        let status = try layout.shape.status(columns[layout.shape.status], record, places)
        guard status != .skip, let column = columns[layout.areaCode] else { return nil }
        guard let digits = layout.shape.digits(in: try layout.shape.digitCell(column, record, places)),
            let areaCode = AreaCode(countryCode: plan.code, digits: plan.national(digits))
        else {
            throw places.problem(column, record, "must be an area code of 1 to 6 digits")
        }
        let place = places.text(columns[layout.place], record)
        return AreaCodeList.Entry(
            areaCode: areaCode,
            status: status.map { $0 == .open ? .open : .closed },
            place: place.isEmpty ? nil : place,
            country: plan.country
        )
    }
}

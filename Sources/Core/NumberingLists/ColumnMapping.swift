import Formats
import Numbering

/// What the user says about another system's columns, status values and line types. It overrides what is recognized.
public struct ColumnMapping: Hashable, Sendable {
    /// The target for a column that is not to be imported.
    public static let ignore = "ignore"
    /// The target for a status value whose rows are not to be imported. It is another name for `available`.
    public static let skip = "skip"
    /// The states that a status value can be mapped to. Numbers that are mapped to `available` are not imported.
    public static let states = NumberState.allCases.map(\.rawValue)

    /// The targets for a line type. `none` stands for a blank cell.
    public static let lineTypes = LineType.allCases.map(\.rawValue) + ["none"]

    /// The field for each column, and the target for each status value and line type, by normalized text.
    private(set) var columns: [String: String] = [:]
    private(set) var states: [String: String] = [:]
    private(set) var lineTypes: [String: String] = [:]
    /// Whether the column of the numbers was guessed, and not chosen by the user.
    private(set) var isNumberGuessed = false

    /// The plan of the country that the file is from.
    package var plan = NumberingPlan.builtIn[0]
    /// The plans of the other country codes that the file can have.
    package var otherPlans = NumberingPlan.builtIn
    /// Which of the plan's layouts a list of blocks has, starting at 1, if that can't be detected.
    package var layout: Int?
    /// The name of a text file's encoding, if the user gave one.
    package var encoding: String?
    /// The carriers that an inventory can give by name.
    package var carriers: CarrierNames?
    /// Whether all numbers of an inventory are ported.
    package var isPorted = false
    /// The custom fields that a list of numbers can have columns for.
    package var customFields: [CustomField] = []
    /// Whether a list of numbers can describe customers that don't exist yet.
    package var addsCustomers = false
    /// The time that tells past dates from future ones. Without it, any date may be either.
    package var now: Timestamp?
    /// What a list of numbers is read for.
    package var listUse: TableUse = .lookUp
    /// The columns whose cells contradict their headings. They are not read, but they are still judged.
    var unread: Set<Int> = []

    /// The fields that a list of numbers has only with this mapping.
    package var moreTargets: [String] {
        (addsCustomers ? CustomerColumns.Column.allCases.map(\.rawValue) : []) + customFields.active.map(\.key)
    }

    public init() {}

    /// Parses pairs such as `Line Usage=state`, `Spare=available` and `Centrex=landline`.
    package init(columns: [String], states: [String], lineTypes: [String] = []) throws(FieldError) {
        for pair in columns {
            guard let (name, field) = Self.sides(pair), !name.isEmpty, !field.isEmpty else {
                throw FieldError(
                    field: "column",
                    value: pair,
                    rule: "must be a column and a field, such as Usage=state"
                )
            }
            self.columns[name] = field
        }
        for pair in states {
            guard let (value, word) = Self.sides(pair),
                let state = word == Self.skip ? InventoryState.notHeld : InventoryState(word)
            else {
                let rule = "must be a value and a state, such as Spare=available or Spare=skip; the states are "
                throw FieldError(field: "status", value: pair, rule: rule + Self.states.joined(separator: ", "))
            }
            self.states[value] = state.name
        }
        for pair in lineTypes {
            guard let (value, type) = Self.sides(pair), Self.lineTypes.contains(type) else {
                let rule = "must be a value and a line type, such as Centrex=landline; the types are "
                throw FieldError(field: "line-type", value: pair, rule: rule + Self.lineTypes.joined(separator: ", "))
            }
            self.lineTypes[value] = LineType(rawValue: type)?.rawValue ?? ""
        }
    }

    func adding(guesses: [(name: String, field: String)]) -> ColumnMapping {
        var mapping = self
        for (name, field) in guesses { mapping.columns[name] = field }
        mapping.isNumberGuessed = guesses.contains { $0.field == NumberField.number.name }
        return mapping
    }

    /// Returns this mapping for a reader that has a use for only these fields.
    func keeping(_ fields: [String]) -> ColumnMapping {
        var mapping = self
        mapping.columns = columns.mapValues { fields.contains($0) ? $0 : Self.ignore }
        return mapping
    }

    /// Returns this mapping with the numbers in the column at a position, starting at 1.
    func choosing(_ position: Int) -> ColumnMapping {
        var mapping: ColumnMapping = self
        mapping.columns["\(position)"] = NumberField.number.name
        return mapping
    }

    /// Returns the field that each column is mapped to. Digits mean a position, unless they are a heading.
    func fields(in header: CSVHeader) -> [Int: String] {
        guard !columns.isEmpty else { return [:] }
        let names: [String] = header.columns.map(\.listKey)
        var fields: [Int: String] = [:]
        for (place, name) in names.enumerated() {
            fields[place] =
                columns["\(place + 1)"].flatMap { names.contains("\(place + 1)") ? nil : $0 } ?? columns[name]
        }
        return fields
    }

    /// The state that the user chose for a status value.
    func state(for value: String) -> String? { states.isEmpty ? nil : states[value.listKey] }

    /// The index of the numbers' column, if it is named by position, as in `2=number`. That needs no header row.
    var numberPlace: Int? {
        columns.compactMap { ["number", "from"].contains($1) ? Int($0) : nil }.filter { $0 > 0 }.min().map { $0 - 1 }
    }

    /// Whether the user said which columns to use, and not only which to ignore.
    var choosesColumns: Bool { columns.values.contains { $0 != Self.ignore } }

    /// Whether the user says anything about columns or their values.
    var mapsAnything: Bool { !(columns.isEmpty && states.isEmpty && lineTypes.isEmpty) }

    /// Reads the numbers in the file.
    package var reader: NumberReader { NumberReader(plans: otherPlans, home: plan) }

    private static func sides(_ pair: String) -> (String, String)? {
        pair.lastIndex(of: "=").map {
            (String(pair[..<$0]).listKey, String(pair[$0...]).listKey)
        }
    }
}

/// A list of numbers whose columns and status values the user can map.
package protocol MappableList: NumberingList {
    /// The names of the fields that a column can be mapped to.
    static var targets: [String] { get }

    /// The name of the field that each used column is read as, by the column's index.
    var targets: [Int: String] { get }
}

extension MappableList {
    public static var isAboutNumbers: Bool { true }

    /// The field that a heading names, regardless of the other columns.
    static func field(of heading: String) -> String? {
        let field = { (headings: [String]) in (try? Self(CSVHeader(headings), mapping: ColumnMapping()))?.targets[0] }
        return field([heading]) ?? field([heading, "number"])
    }
}

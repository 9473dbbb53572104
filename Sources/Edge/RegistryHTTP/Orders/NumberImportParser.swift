import Formats
import Numbering
import NumberingLists
import Registry
import RegistryContract

/// Converts the rows of a number list into allocations and updates.
///
/// Read-only columns are validated if they affect the import and are otherwise ignored, so an export can be imported
/// unchanged.
package struct NumberImportParser {
    package private(set) var rows: [NumberImportRow] = []
    package private(set) var problems: [ImportReport.RowFailure] = []
    /// The number of rows whose status is mapped to `skip`.
    package private(set) var skipped = 0

    private let configuration: APIConfiguration
    private let keepsBlank: Bool
    private let addsCustomers: Bool
    private let fields: [CustomField]

    /// With `keepsBlank`, a blank cell leaves the stored value as it is. Otherwise, it clears the value.
    package init(
        _ table: ListTable<NumberList>,
        keepsBlank: Bool = false,
        addsCustomers: Bool,
        fields: [CustomField],
        configuration: APIConfiguration
    ) {
        self.configuration = configuration
        self.keepsBlank = keepsBlank
        self.addsCustomers = addsCustomers
        self.fields = fields
        for record in table.records {
            switch table.list.read(record) {
            case .entry(let entry):
                do throws(FieldError) {
                    rows.append(try row(entry, line: record.line))
                } catch {
                    add(.rejected(.field(error)), record)
                }
            case .wrong(let error): add(.rejected(.field(error)), record)
            case .malformed(let problem): add(.malformed(problem), record)
            case .nothing: skipped += 1
            }
        }
    }

    private mutating func add(_ reason: ImportReport.Reason, _ record: CSVRecord) {
        problems.append(.init(line: record.line, reason: reason))
    }

    private func row(_ entry: NumberList.Entry, line: Int) throws(FieldError) -> NumberImportRow {
        let number = try configuration.listedNumber(entry.number)
        let plan = configuration.numbering().plan(of: number)
        var ocn: OCN?
        var changes = entry.custom.filter { !keepsBlank || !$0.value.allSatisfy(\.isWhitespace) }
        var padded: [NumberField: FieldError] = [:]
        for value in entry.values {
            let text = value.text
            switch value.field {
            case .number: break
            case .ocn where !text.isEmpty:
                guard let code = OCN(written: text) else {
                    throw FieldError(field: "ocn", value: text, rule: "must be 4 digits or capital letters")
                }
                ocn = code
            case .state where !text.isEmpty && text != NumberState.assigned.rawValue:
                throw NumberList.problem(state: text)
            case let field where field.editors != .registry:
                if keepsBlank, text.allSatisfy(\.isWhitespace) { break }
                let whole =
                    !plan.has(.places) && field == .locationZIP ? nil : SpreadsheetDigits.padded(text, as: field)
                changes[field.name] = whole ?? text
                guard let whole else { break }
                let rule = "is too short: a spreadsheet may have dropped the leading zero of \(whole)"
                padded[field] = FieldError(field: field.name, value: text, rule: rule)
            default:
                break
            }
        }

        let described = addsCustomers ? entry.describedCustomer : nil
        if let text = described?.text { changes[NumberField.customer.name] = keepsBlank && text.isEmpty ? nil : text }
        var retired: [(name: String, text: String, error: FieldError)] = []
        for field in fields where field.kind == .choice {
            guard let text = changes[field.key] else { continue }
            do throws(FieldError) { _ = try field.stored(text) } catch {
                retired.append((field.name, text, error))
                changes[field.key] = nil
            }
        }
        var row = NumberImportRow(
            line: line,
            number: number,
            ocn: ocn,
            changes: try NumberChanges(changes, plan: plan, fields: fields)
        )
        (row.padded, row.retired, row.customer) = (padded, retired, described?.customer)
        row.lacksAccount = described?.text.isEmpty == false && row.customer == nil
        return row
    }
}

extension APIConfiguration {
    /// Parses a phone number from a CSV cell.
    func listedNumber(_ text: String) throws(FieldError) -> TelephoneNumber {
        do throws(Problem) {
            return try number(text)
        } catch {
            // Reword the error message so that it can be appended to a field validation message.
            var reason = error.detail
            if reason.hasSuffix(".") { reason.removeLast() }
            let rule = "must be a telephone number; " + reason.prefix(1).lowercased() + reason.dropFirst()
            throw FieldError(field: "number", value: text, rule: rule)
        }
    }
}

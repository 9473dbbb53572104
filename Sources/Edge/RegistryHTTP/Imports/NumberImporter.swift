import Formats
import Numbering
import NumberingLists
import Registry
import RegistryContract

/// Makes a carrier's numbers and customers match a list.
///
/// Read-only columns are validated if they affect the import and are otherwise ignored, so an export can be imported
/// unchanged.
struct NumberImporter: RowImporter {
    private struct Options {
        let keepsBlank: Bool
        let addsCustomers: Bool
        let keepsCustomers: Bool
        let keepsReachability: Bool
        let correctsCustomers: Bool
        /// The carrier of the rows that name none.
        let ocn: OCN?
        let fields: [CustomField]
    }

    /// Below this many rows, asking a quorum about each is quicker than catching up.
    private static let rowsForCatchingUp: Int = 1_000

    private let context: ImportContext
    private let comparison: RowComparison
    private let options: Options
    private let now: Timestamp
    private let numbering: NumberingPolicy
    private let isCaughtUp: Bool

    init(_ list: NumberList, _ context: ImportContext, _ outcome: inout ImportOutcome, pass: @escaping Pass)
        async throws
    {
        let query: Model<API.ImportQuery> = context.settings.query
        (self.context, now) = (context, context.registry.records.now)
        numbering = context.configuration.numbering()
        let reader: NumberReader = context.configuration.reader
        options = Options(
            keepsBlank: query.blankCells == .keep,
            addsCustomers: query.addCustomers ?? false,
            keepsCustomers: query.keepCustomers ?? false,
            keepsReachability: query.keepReachability ?? false,
            correctsCustomers: query.correctCustomer ?? false,
            ocn: query.ocn,
            fields: context.mapping.customFields
        )
        var count: Int = 0
        comparison = try RowComparison(list, reader: reader, addsCustomers: options.addsCustomers, at: now) { body in
            try pass { record in
                count += 1
                body(record)
            }
        }
        if query.unknownColumns == .reject {
            if let name = list.places.unknown.first { throw Problem(FieldError(unknownField: name)) }
            if let name = list.secretColumns.first { throw Problem.field(name, "cannot be imported") }
        }
        if !options.keepsCustomers {
            do { try comparison.requireAgreement() } catch { throw ListProblem.heading(error, line: 1) }
            outcome.warnings += comparison.warnings
        }
        isCaughtUp = count > Self.rowsForCatchingUp ? await context.registry.orders.catchUpForImport() : false
    }

    func row(_ entry: NumberList.Entry, line: Int) throws(FieldError) -> ComparedRow<NumberImportRow> {
        let number: TelephoneNumber = try context.configuration.listedNumber(entry.number)
        switch comparison.conflicts[number, line] {
        case .superseded: return .skip
        case .repeats(let line): return .reject(.duplicate(of: line))
        case .contradicts(let line): return .reject(.contradicts(line))
        case nil:
            var row: NumberImportRow = try row(entry, of: number)
            row.keepsCustomer = options.keepsCustomers || comparison.conflicts.disputesCustomer(of: entry)
            return .apply(row)
        }
    }

    func apply(_ rows: [(line: Int, entry: NumberImportRow)]) async throws(RequestFailure) -> ImportReport {
        let placed: [NumberImportRow] = rows.map { line, entry in
            var row: NumberImportRow = entry
            row.line = line
            return row
        }
        return try await context.registry.orders.importNumbers(placed, isCaughtUp: isCaughtUp, context.request)
    }

    func finish(_ outcome: inout ImportOutcome) async {
        // A program that syncs a few rows at a time has no use for this.
        guard context.settings.isDryRun || !context.settings.isAwaited else { return }
        let caller: Caller = context.request.caller
        outcome.absent = await context.registry.numbers.absent(
            of: options.ocn,
            caller: caller,
            isListed: comparison.lists
        )
    }

    private func row(_ entry: NumberList.Entry, of number: TelephoneNumber) throws(FieldError) -> NumberImportRow {
        let plan = numbering.plan(of: number)
        var row = NumberImportRow(line: 0, number: number, ocn: options.ocn, changes: .none)
        (row.state, row.disconnectedAt) = (try entry.state(at: now), entry.disconnectedAt)
        var texts = try texts(of: entry, plan, for: &row)
        let customer = NumberField.customer.name
        row.hasCustomerColumn = texts[customer] != nil || !entry.customer.isEmpty
        if options.addsCustomers, row.state != .reserved, let described = entry.describedCustomer {
            (texts[customer], row.customer) = (described.text, described.customer)
            row.lacksAccount = !described.text.isEmpty && row.customer == nil
        }
        if options.keepsBlank { texts = texts.filter { !$0.value.allSatisfy(\.isWhitespace) } }
        // Neither state takes fields. The customer and the reference tell whose line has ended.
        if row.state == .aging || row.state == .reserved {
            (texts, row.padded) = (
                texts.filter { [customer, NumberField.reference.name].contains($0.key) && row.state == .aging }, [:]
            )
        }
        let choices = options.fields.filter { $0.kind == .choice }.map { (name: $0.name, key: $0.key) }
        for (name, key) in choices + [(NumberField.certificate.name, NumberField.certificate.name)] {
            guard let text = texts[key] else { continue }
            do throws(FieldError) { _ = try NumberChanges([key: text], plan: plan, fields: options.fields) } catch {
                row.unsettable.append((name, text, error))
                texts[key] = nil
            }
        }
        row.changes = try NumberChanges(texts, plan: plan, fields: options.fields)
        row.changes.keepsReachability = options.keepsReachability
        row.changes.correctsCustomer = options.correctsCustomers
        return row
    }

    /// Returns the cells of the fields that a carrier can set, and notes in `row` what the other cells say.
    private func texts(of entry: NumberList.Entry, _ plan: NumberingPlan?, for row: inout NumberImportRow)
        throws(FieldError) -> [String: String]
    {
        var changes = entry.custom
        for value in entry.values {
            let text = value.text
            switch value.field {
            case .number: break
            case .ocn where !text.isEmpty:
                guard let code = OCN(written: text) else {
                    throw FieldError(field: "ocn", value: text, rule: "must be 4 digits or capital letters")
                }
                row.ocn = code
            // Another system's column of that name counts something else.
            case .version where entry.number.hasPrefix("+") || entry.values.contains { $0.field == .updatedAt }:
                row.version = UInt64(text).flatMap { $0 > 0 ? $0 : nil }
            case let field where field.editors != .registry:
                let whole =
                    !plan.has(.places) && field == .locationZIP ? nil : SpreadsheetDigits.padded(text, as: field)
                changes[field.name] = whole ?? text
                guard let whole else { break }
                let rule = "is too short: a spreadsheet may have dropped the leading zero of \(whole)"
                row.padded[field] = FieldError(field: field.name, value: text, rule: rule)
            default:
                break
            }
        }

        return changes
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

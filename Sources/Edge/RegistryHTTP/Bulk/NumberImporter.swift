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

    private var context: ImportContext
    private let comparison: RowComparison
    private let options: Options
    private let now: Timestamp
    private let numbering: NumberingPolicy
    private let reader: @Sendable () -> NumberReader
    private let isCaughtUp: Bool
    private let previewedAt: Timestamp?
    /// A row usually repeats most cells of the one before, and those need not be checked again.
    private var previous: (code: UInt16, changes: NumberChanges) = (0, .none)
    private var customer: (cells: CustomerCells, described: CustomerCells.Description?) = (.none, nil)

    init(_ list: NumberList, _ context: ImportContext, _ outcome: inout ImportOutcome, pass: @escaping Pass)
        async throws
    {
        let query: Model<API.ImportQuery> = context.settings.query
        (self.context, now) = (context, context.registry.records.now)
        (numbering, previewedAt) = (context.configuration.numbering(), context.settings.preview?.time)
        reader = context.configuration.readers
        options = Options(
            keepsBlank: query.blankCells == .keep,
            addsCustomers: query.addCustomers ?? false,
            keepsCustomers: query.keepCustomers ?? false,
            keepsReachability: query.keepReachability ?? false,
            correctsCustomers: query.correctCustomer ?? false,
            ocn: query.ocn,
            fields: context.mapping.customFields.active
        )
        var count: Int = 0
        comparison = try RowComparison(list, reader: reader(), addsCustomers: options.addsCustomers, at: now) { body in
            try pass { record in
                count += 1
                body(record)
            }
        }
        if query.unknownColumns == .reject {
            if let name = list.places.unknown.first {
                var problem = Problem(FieldError(unknownField: name))
                problem.detail += (problem.detail.hasSuffix(".") ? "" : ".") + " To skip it, add unknownColumns=ignore."
                throw problem
            }
            if let name = list.secretColumns.first { throw Problem.field(name, "cannot be imported") }
        }
        if !options.keepsCustomers {
            do { try comparison.requireAgreement() } catch { throw ListProblem.heading(error, line: 1) }
            outcome.warnings += comparison.warnings
        }
        isCaughtUp = count > Self.rowsForCatchingUp ? await context.registry.jobs.catchUpForImport() : false
    }

    mutating func row(_ entry: NumberList.Entry, line: Int) throws(FieldError) -> ComparedRow<NumberImportRow> {
        let number: TelephoneNumber = try reader().listedNumber(entry.number)
        switch comparison.conflicts[number, line] {
        case .superseded: return .skip
        case .repeats(let line): return .reject(.duplicate(of: line))
        case .contradicts(let line): return .reject(.contradicts(line))
        case nil:
            var row: NumberImportRow = try row(entry, of: number)
            row.previewedAt = previewedAt
            row.keepsCustomer = options.keepsCustomers || row.customer.map(comparison.conflicts.disputes) == true
            return .apply(row)
        }
    }

    func apply(_ rows: [(line: Int, entry: NumberImportRow)]) async throws(RequestFailure) -> ImportReport {
        let placed: [NumberImportRow] = rows.map { line, entry in
            var row: NumberImportRow = entry
            row.line = line
            return row
        }
        return try await context.registry.jobs.importNumbers(placed, isCaughtUp: isCaughtUp, context.request)
    }

    var trial: NumberImporter? {
        let settings: ImportSettings = context.settings
        // A confirmed preview has given the warning.
        guard !settings.isDryRun, settings.preview == nil, settings.query.massChange != true else { return nil }
        var trial: NumberImporter = self
        trial.context.registry = context.registry.dryRun()
        return trial
    }

    func finish(_ outcome: inout ImportOutcome) async {
        if context.settings.isDryRun, let finding = MassChange(outcome).finding { outcome.warnings.append(finding) }
        // A program that syncs a few rows at a time has no use for this.
        guard context.settings.isDryRun || !context.settings.isAwaited else { return }
        let caller: Caller = context.request.caller
        outcome.absent = await context.registry.numbers.absent(
            of: options.ocn,
            caller: caller,
            isListed: comparison.lists
        )
    }

    private mutating func row(_ entry: NumberList.Entry, of number: TelephoneNumber) throws(FieldError)
        -> NumberImportRow
    {
        let plan: NumberingPlan? = numbering.plan(of: number)
        if previous.code != number.callingCode { previous = (number.callingCode, .none) }
        var row = NumberImportRow(line: 0, number: number, ocn: options.ocn, changes: .none)
        (row.state, row.disconnectedAt) = (try entry.state(at: now), entry.disconnectedAt)
        for value in entry.values {
            let text: String = value.text
            switch value.field {
            case .ocn where !text.isEmpty:
                guard let code = OCN(written: text) else {
                    throw FieldError(field: "ocn", value: text, rule: "must be 4 digits or capital letters")
                }
                row.ocn = code
            // Another system's column of that name counts something else.
            case .version where entry.number.hasPrefix("+") || entry.values.contains { $0.field == .updatedAt }:
                row.version = UInt64(text).flatMap { $0 > 0 ? $0 : nil }
            case let field where field.editors != .registry && field != .customer: try set(field, text, plan, in: &row)
            default: break
            }
        }
        if let text = customerText(in: entry.customer, for: &row) { try set(.customer, text, plan, in: &row) }
        for field in entry.custom.isEmpty ? [] : options.fields {
            guard let text = entry.custom[field.key], takes(text, as: nil, in: row.state) else { continue }
            do throws(FieldError) { try row.changes.set(field, to: text) } catch {
                guard field.kind == .choice else { throw error }
                row.unsettable.append((field.name, text, error))
            }
        }
        row.changes.keepsReachability = options.keepsReachability
        row.changes.correctsCustomer = options.correctsCustomers
        previous.changes = row.changes
        return row
    }

    /// Returns the text for the number's `customer` field, and notes in `row` what else the cells say.
    private mutating func customerText(in cells: CustomerCells, for row: inout NumberImportRow) -> String? {
        row.hasCustomerColumn = cells != .none
        guard options.addsCustomers, row.state != .reserved else { return cells.own }
        if customer.cells != cells { customer = (cells, cells.described) }
        guard let described = customer.described else { return cells.own }
        (row.customer, row.lacksAccount) = (described.customer, !described.text.isEmpty && described.customer == nil)
        return described.text
    }

    /// Whether a cell counts. A reserved or aging number has no fields, but two of them tell whose line has ended.
    private func takes(_ text: String, as field: NumberField?, in state: NumberState?) -> Bool {
        guard !options.keepsBlank || !text.allSatisfy(\.isWhitespace) else { return false }
        return state == .aging ? field == .customer || field == .reference : state != .reserved
    }

    private func set(_ field: NumberField, _ text: String, _ plan: NumberingPlan?, in row: inout NumberImportRow)
        throws(FieldError)
    {
        guard takes(text, as: field, in: row.state) else { return }
        let whole: String? =
            field == .locationZIP && !plan.has(.places) ? nil : SpreadsheetDigits.padded(text, as: field)
        if let whole {
            let rule: String = "is too short: a spreadsheet may have dropped the leading zero of \(whole)"
            row.padded[field] = FieldError(field: field.name, value: text, rule: rule)
        }
        do { try row.changes.set(field, to: whole ?? text, plan: plan, after: previous.changes) } catch {
            guard field == .certificate else { throw error }
            row.unsettable.append((field.name, text, error))
        }
    }
}

extension NumberReader {
    /// Parses a phone number from a CSV cell.
    func listedNumber(_ text: String) throws(FieldError) -> TelephoneNumber {
        do throws(PhoneNumberError) {
            return try number(text)
        } catch {
            // Reword the error message so that it can be appended to a field validation message.
            var reason = Problem(error, in: text).detail
            if reason.hasSuffix(".") { reason.removeLast() }
            let rule = "must be a telephone number; " + reason.prefix(1).lowercased() + reason.dropFirst()
            throw FieldError(field: "number", value: text, rule: rule)
        }
    }
}

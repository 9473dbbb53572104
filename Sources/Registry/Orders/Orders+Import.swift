import Numbering
import Wire

/// One row of a list of numbers.
public struct NumberImportRow: Sendable {
    public var line: Int
    public var number: TelephoneNumber
    /// The carrier, or `nil` for the caller's carrier.
    public var ocn: OCN?
    public var changes: NumberChanges
    /// The fields whose values were too short and were padded with zeros, each with the error for the short value. The
    /// row is accepted only if the number already has the padded values.
    public var padded: [NumberField: FieldError] = [:]
    /// Cells whose choice is not offered, by the name of their custom field. A number that has that value can keep it.
    package var retired: [(name: String, text: String, error: FieldError)] = []

    /// The customer, if it is to be added unless the carrier has it.
    package var customer: ListedCustomer?
    /// Whether the row names a customer, but its cell for the account number is blank.
    package var lacksAccount = false

    public init(line: Int, number: TelephoneNumber, ocn: OCN?, changes: NumberChanges) {
        self.line = line
        self.number = number
        self.ocn = ocn
        self.changes = changes
    }
}

extension Orders {
    /// Allocates many numbers, and updates those that the carrier already holds.
    ///
    /// Rows that match the existing records change nothing, so it is safe to repeat an import.
    ///
    /// With `listsOverwrites`, the report has the old and new values of each update. For a preview, set it and call this
    /// method on `Registry.dryRun()`.
    public func importNumbers(_ rows: [NumberImportRow], listsOverwrites: Bool = false, _ request: RegistryRequest)
        async -> Answer<ImportReport>
    {
        let resource = AuthorizationTable.Resource(ocn: request.caller.ocn)
        if let denial = records.denial(of: .importNumbers, caller: request.caller, resource: resource) {
            return .rejected(denial)
        }
        let doubts = numbers.doubts(
            about: rows.lazy.map { ($0.number, $0.ocn ?? request.caller.ocn) },
            rows.compactMap(\.changes.alternativeProvider)
        )
        return await records.deciding(confirming: doubts) {
            await .of { try await write(rows, listsOverwrites: listsOverwrites, request) }
        }
    }

    private func write(_ rows: [NumberImportRow], listsOverwrites: Bool, _ request: RegistryRequest)
        async throws(RequestFailure) -> Answer<
            ImportReport
        >
    {
        let customers = try await ImportedCustomers(rows, numbers.customers, request)
        let context = records.context(request)
        var report = ImportReport()
        let overwrites = ImportOverwrites(
            caller: request.caller,
            newCustomers: listsOverwrites ? customers.labels : [:]
        )
        var firstLines: [TelephoneNumber: Int] = [:]
        var facts: [BlockPrefix: CodeFacts] = [:]
        var rules: [TelephoneNumber?: LRNRule] = [:]
        var lines: [Int] = []
        var items: [Item] = []
        for row in rows {
            guard let ocn = row.ocn ?? request.caller.ocn else {
                report.problems.append(.init(line: row.line, reason: .rejected(.field(.missingOCN))))
                continue
            }
            var changes = row.changes.imported(by: request.caller, for: ocn)
            let customer = customers.id(in: row, at: ocn)
            if case .success(let id)? = customer { changes = changes.naming(id) }
            if case .failure(let error)? = customer {
                guard records.isRetry(request, on: row.number) else {
                    report.problems.append(.init(line: row.line, reason: .rejected(.field(error))))
                    continue
                }
                changes = changes.naming(nil)
            }
            if let refusal = numbers.refusal(of: changes) {
                report.problems.append(.init(line: row.line, reason: .rejected(refusal)))
                continue
            }
            if let first = firstLines[row.number] {
                report.problems.append(.init(line: row.line, reason: .duplicate(of: first)))
                continue
            }
            firstLines[row.number] = row.line
            let allocate = numbers.allocation(
                of: row.number,
                to: ocn,
                changes: numbers.locatedHere(changes, for: row.number),
                context: context,
                facts: numbers.facts(about: row.number, knowing: &facts)
            )
            // A row that is refused based on the numbering plan or the reference tables needs no consensus round,
            // unless the carrier may already hold the number.
            let refusal = numbers.earlyRefusal(allocate)
            if let refusal, records.registers.local(RegisterKeys.key(row.number)) == nil {
                report.problems.append(.init(line: row.line, reason: .rejected(refusal)))
                continue
            }
            if let lrn = changes.routingNumber, rules[lrn] == nil {
                rules[lrn] = await numbers.routes.rule(for: lrn, at: request.caller.carrier, routing: row.number)
            }
            lines.append(row.line)
            items.append(
                Item(
                    number: row.number,
                    command: Self.importCommand(allocate, row, noting: overwrites).obeying(
                        rules[changes.routingNumber]
                    ),
                    // A row whose allocation is refused must not use any quota, especially not another carrier's quota.
                    countedFor: refusal == nil
                        ? numbers.quotaHolder(row.number, ocn, allocate.facts, context) : nil
                )
            )
        }
        items = await counted(items)
        var open = zip(lines, items).filter { $0.1.earlyOutcome == nil }
        let stopped = await customers.add(for: open.map { ($0, $1.command) }, noting: &report)
        for (line, item) in open {
            guard let reason = stopped[line] else { continue }
            report.problems.append(.init(line: line, reason: reason))
            if let ocn = item.countedFor { await numbers.refund(1, to: ocn) }
        }
        open.removeAll { stopped[$0.0] != nil }
        for (line, item) in zip(lines, items) {
            if let refusal = item.refusal { report.problems.append(.init(line: line, reason: .rejected(refusal))) }
            if item.isUnavailable { report.problems.append(.init(line: line, reason: .unavailable)) }
        }
        let (answers, routes) = await numbers.routes.surveying(if: records.isDryRun, for: request.caller) {
            await records.runInBulk(open.map(\.1.command))
        }
        report.routes = routes
        for (row, answer) in zip(open, answers) {
            let changedBefore = report.changed
            report.note(answer, line: row.0, request: request)
            if report.changed > changedBefore, let found = overwrites.overwrite(of: row.1.number) {
                report.cleared += found.clearedCount
                if listsOverwrites { report.overwrites.append(found) }
            }
            if case .other(.rejected) = answer, let ocn = row.1.countedFor { await numbers.refund(1, to: ocn) }
        }
        report.problems.sort { $0.line < $1.line }
        return .done(report, isReplay: false)
    }

    /// Returns a command that allocates the number if it is available, or updates it if the carrier already has it.
    private static func importCommand(
        _ allocate: AllocateNumber,
        _ row: NumberImportRow,
        noting overwrites: ImportOverwrites
    ) -> Command<NumberRecord> {
        Command(key: RegisterKeys.key(allocate.number)) {
            [line = row.line, padded = row.padded, retired = row.retired] current, version in
            // As in single requests, a port that is due counts as having changed the number's carrier, and a reserved
            // number is allocated rather than updated.
            guard let current, !current.isAvailable(at: allocate.context.now), current.state != .reserved,
                current.settled(at: allocate.context.now).ocn == allocate.ocn
            else {
                if let short = padded.min(by: { $0.key.name < $1.key.name }) { return .refuse(.field(short.value)) }
                if let cell = retired.first { return .refuse(.field(cell.error)) }
                return allocate.decide(current: current, version: version)
            }
            let shown = current.custom(shownTo: allocate.context.caller)
            for cell in retired where !shown.contains(where: { $0.name == cell.name && $0.text == cell.text }) {
                return .refuse(.field(cell.error))
            }
            let update = UpdateNumber(
                context: allocate.context,
                number: allocate.number,
                changes: allocate.changes.keepingDigits(of: current),
                gusi: allocate.gusi
            )
            // A retry must repeat the command of the first attempt, because the record remembers that command's digest.
            let first = current.requests.entry(for: allocate.context.requestID, of: allocate.context.requester)
            if first?.operation == .allocateNumber {
                return allocate.decide(current: current, version: version)
            }
            let decision = update.decide(current: current, version: version)
            guard case .write(let next) = decision else { return decision }
            let changes = differences(from: current, to: next)
            if let short = changes.lazy.compactMap({ padded[$0.field] }).first { return .refuse(.field(short)) }
            guard !changes.isEmpty || current.custom != next.custom else { return .repeated(current) }
            overwrites.note(line: line, changes, from: current, to: next)
            return decision
        }
    }
}

import Numbering
import Paxos
import Replication
import Wire

extension Jobs {
    private typealias OpenRow = (row: ImportedRow, item: Item)
    private typealias AnsweredRow = (row: ImportedRow, answer: BulkAnswer<NumberRecord>)

    /// Gives numbers the states, fields and customers of their rows. No two rows have the same `line` or number.
    ///
    /// Rows that match the existing records change nothing, so it is safe to repeat an import.
    ///
    /// In a dry run, the report has the old and new values of each update. Set `isCaughtUp` after `catchUpForImport`.
    package func importNumbers(_ rows: [NumberImportRow], isCaughtUp: Bool = false, _ request: RegistryRequest)
        async throws(RequestFailure) -> ImportReport
    {
        try records.authorize(.importNumbers, caller: request.caller, resource: .init(ocn: request.caller.ocn))
        var pool = OpenPoolGuard(records)
        let poolDoubts = await pool.doubts(about: rows, of: request.caller, numbers)
        let doubts = numbers.doubts(
            about: rows.indices.lazy.map { (rows[$0].number, rows[$0].ocn ?? request.caller.ocn) },
            rows.compactMap(\.changes.alternativeProvider)
        )
        return try await records.deciding(confirming: doubts.union(poolDoubts)) { () async throws(RequestFailure) in
            try await write(rows, isCaughtUp: isCaughtUp, request)
        }
    }

    private func write(_ rows: [NumberImportRow], isCaughtUp: Bool, _ request: RegistryRequest)
        async throws(RequestFailure) -> ImportReport
    {
        let known: [Versioned<NumberRecord>?] = await records.local(rows.map { RegisterKeys.key($0.number) })
        let owners: [CustomerID?] = known.map { $0?.record.customer }
        let customers = try await ImportedCustomers(
            rows,
            owners: owners,
            numbers.customers,
            isCaughtUp: isCaughtUp,
            request
        )
        var report = ImportReport()
        if records.isDryRun {
            report.warnings = records.warnings(
                aboutPrivateDataOf: rows.filter(\.needsCompanyKey).compactMap { $0.ocn ?? request.caller.ocn }
            )
        }
        var (open, answered, accepted) = await prepare(rows, known, isExact: isCaughtUp, customers, request, &report)
        for (index, item) in await counted(open.map(\.item)).enumerated() { open[index].item = item }
        let ready = open.filter { $0.item.earlyOutcome == nil }
        var stopped = await customers.add(for: ready.map { ($0.row.line, $0.item.command) }, noting: &report)
        for (row, item) in open {
            if stopped[row.line] != nil, let ocn = item.countedFor { await numbers.refund(1, to: ocn) }
            if let refusal = item.refusal { stopped[row.line] = .rejected(refusal) }
            if item.isUnavailable { stopped[row.line] = .unavailable }
        }
        report.problems += stopped.map { ImportReport.RowFailure(line: $0, reason: $1) }
        open.removeAll { stopped[$0.row.line] != nil }
        let answers = await run(open, noting: &report)
        for ((row, item), answer) in zip(open, answers) {
            answered.append((row, answer))
            if !answer.mayBeWritten, let ocn = item.countedFor { await numbers.refund(1, to: ocn) }
        }
        let restated: [Int] = accepted
        accepted += answered.filter { $0.answer.failure == nil }.map(\.row.line)
        let unfinished = await customers.update(for: accepted.sorted(), noting: &report)
        for line in restated {
            if unfinished.contains(line) {
                report.problems.append(.init(line: line, reason: .unknown))
            } else {
                report.unchanged += 1
            }
        }
        for (row, answer) in answered {
            if unfinished.contains(row.line) {
                report.problems.append(.init(line: row.line, reason: .unknown))
            } else {
                row.note(answer, in: &report, records)
            }
        }
        report.overwrites = records.isDryRun ? report.overwrites.map(customers.naming) : []
        if !records.isDryRun, !report.released.isEmpty { report.releasedBy = request.id }
        for (index, problem) in report.problems.enumerated() {
            if case .rejected(let refusal) = problem.reason { report.problems[index].advice = Self.advice(on: refusal) }
        }
        report.problems.sort { $0.line < $1.line }
        return report
    }

    private static func advice(on refusal: Refusal) -> String? {
        switch refusal {
        case .blockHeldBy:
            "If you ported this line in before it was in this registry, ask a system administrator to migrate this row as ported. Then import the file again."
        case .taken: "If the line has ported out, remove its row. To port it in, request a port."
        case .aging:
            "If you released the number by mistake, reclaim it, which restores its former customer. A new customer must wait until it has aged."
        default: nil
        }
    }

    /// Returns the rows that need a consensus round, those that an exact local copy answers, and the lines that only
    /// repeat that copy. It reports the rows that are refused.
    private func prepare(
        _ rows: [NumberImportRow],
        _ known: [Versioned<NumberRecord>?],
        isExact: Bool,
        _ customers: ImportedCustomers,
        _ request: RegistryRequest,
        _ report: inout ImportReport
    ) async -> ([OpenRow], [AnsweredRow], [Int]) {
        let context = records.context(request)
        var facts: [BlockPrefix: CodeFacts] = [:]
        var rules: [TelephoneNumber?: LRNRule] = [:]
        var pool = OpenPoolGuard(records)
        var (open, matching, restated): ([OpenRow], [AnsweredRow], [Int]) = ([], [], [])
        for (row, entry) in zip(rows, known) {
            do throws(Refusal) {
                guard let ocn = row.ocn ?? request.caller.ocn else {
                    // An administrator's export has the numbers that the registry itself holds.
                    guard let record = entry?.record, record.ocn == nil, record.state == row.state else {
                        throw .field(.missingOCN)
                    }
                    report.unchanged += 1
                    continue
                }
                let changes = try customers.changes(in: row, at: ocn)
                if let refusal = numbers.refusal(of: changes) { throw refusal }
                if isExact, row.unsettable.isEmpty, let record = entry?.record,
                    changes.restate(record, as: row.state, of: ocn, context)
                {
                    restated.append(row.line)
                    if record.customer == nil, row.showsCustomers(of: ocn, to: request.caller) {
                        report.withoutCustomer += 1
                    }
                    continue
                }
                let allocate = numbers.allocation(
                    of: row.number,
                    to: ocn,
                    changes: numbers.locatedHere(changes, for: row.number),
                    context: context,
                    facts: numbers.facts(about: row.number, knowing: &facts)
                )
                let isBarred = await pool.bars(row.number, facts: allocate.facts, for: ocn)
                let imported = await ImportedRow(
                    row,
                    allocate,
                    isBarredFromPool: isBarred,
                    version: entry?.version,
                    records
                )
                if isExact, let entry, let same = records.localReplay(of: imported.command(obeying: nil), on: entry) {
                    matching.append((imported, .other(.success(same))))
                    continue
                }
                // A row that the numbering plan or the reference tables refuse needs no consensus round, unless the carrier
                // may already hold the number.
                let refusal = row.state == .aging ? nil : numbers.earlyRefusal(allocate)
                if let refusal, records.stored.local(RegisterKeys.key(row.number)) == nil { throw refusal }
                if let lrn = changes.routingNumber, rules[lrn] == nil {
                    rules[lrn] = await numbers.routes.rule(for: lrn, at: request.caller.carrier, routing: row.number)
                }
                // A row whose allocation is refused must not use any quota, especially not another carrier's quota.
                let payer =
                    refusal == nil && imported.mayAllocate(isKnown: entry != nil)
                    ? numbers.quotaHolder(row.number, ocn, allocate.facts, context) : nil
                open.append(
                    (
                        imported,
                        Item(
                            number: row.number,
                            command: imported.command(obeying: rules[changes.routingNumber]),
                            countedFor: payer
                        )
                    )
                )
            } catch {
                report.problems.append(.init(line: row.line, reason: .rejected(error)))
            }
        }
        return (open, matching, restated)
    }

    /// Runs the rows' first steps together, then their second steps, and so on.
    private func run(_ rows: [OpenRow], noting report: inout ImportReport) async -> [BulkAnswer<NumberRecord>] {
        // Only a first step can change a route that the number had before.
        let watch = RouteWatch(isCounting: true)
        var answers = await watch.observing { await records.runInBulk(rows.map(\.item.command)) }
        report.note(watch, isDryRun: records.isDryRun)
        var places = Array(rows.indices)
        while true {
            places = places.filter { rows[$0].row.hasNextStep(after: answers[$0]) }
            guard !places.isEmpty else { return answers }
            for (place, answer) in zip(places, await records.runInBulk(places.map { rows[$0].item.command })) {
                // A part of the row has been written, so the client must not hear that nothing was.
                if case .unavailable? = answer.failure {
                    answers[place] = .other(.failure(.unknown))
                } else {
                    answers[place] = answer
                }
            }
        }
    }
}

import Numbering
import Replication
import Wire

/// One row of an inventory.
public struct InventoryRow: Sendable {
    public var line: Int
    public var number: TelephoneNumber
    /// The number's carrier, or `nil` if the inventory does not name one.
    public var ocn: OCN?
    package var entry: InventoryEntry

    package init(line: Int, number: TelephoneNumber, ocn: OCN?, entry: InventoryEntry) {
        self.line = line
        self.number = number
        self.ocn = ocn
        self.entry = entry
    }

    /// The carrier and state that the row asks for. A deleted number is available and has no carrier.
    public var group: NumberCounts.Group { .init(ocn: entry.isDeletion ? nil : ocn, state: entry.state) }

    /// Whether this row replaces an earlier row for the same number. Only an NPAC file can list a number's successive
    /// changes.
    package func supersedes(_ earlier: InventoryRow) -> Bool {
        guard entry.npac != nil else { return false }
        guard let since = entry.since, let other = earlier.entry.since else {
            // A deletion without a timestamp applies only to the NPAC subscription version that the deletion names.
            return !entry.isDeletion || entry.npac?.versionID == earlier.entry.npac?.versionID
        }
        guard since == other else { return since > other }
        return !earlier.entry.isDeletion && (entry.npac?.reason != .new || earlier.entry.npac?.reason == .new)
    }
}

/// The result of migrating part of an inventory.
private struct InventoryMigrationReport {
    var rows = ImportReport()
    /// A ported number that arrives without a route loses none, but its calls fail all the same.
    var unrouted = RouteFindings()
}

extension Jobs {
    /// Migrates numbers from another system's inventory. No two rows have the same number.
    ///
    /// Rows that match the existing records change nothing, so it is safe to repeat a migration.
    ///
    /// `source` is the name that identifies the inventory in the numbers' histories. If `isDryRun` is set, nothing is
    /// written.
    package func migrate(
        _ rows: [InventoryRow],
        from source: String?,
        isDryRun: Bool,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> ImportReport {
        try records.authorize(.takeOverNumber, caller: request.caller, resource: .common)
        let doubts = numbers.doubts(
            about: rows.lazy.map { ($0.number, $0.ocn) },
            rows.compactMap(\.entry.changes.alternativeProvider)
        )
        return await records.deciding(confirming: doubts) {
            var report = InventoryMigrationReport()
            let items = migrationItems(rows, from: source, context: records.context(request), &report.rows)
            let watch = RouteWatch(isCounting: true)
            if isDryRun {
                report.rows.warnings = records.warnings(
                    aboutPrivateDataOf: rows.filter(\.entry.changes.needsCompanyKey).compactMap(\.ocn)
                )
                let answers = await watch.observing {
                    await records.dryRun(items.map(\.command))
                }
                for (item, answer) in zip(items, answers) { note(answer, of: item, in: &report) }
            } else {
                let answers = await watch.observing { await records.run(items.map(\.command)) }
                for (item, answer) in zip(items, answers) {
                    report.rows.note(answer, line: item.line, request: request)
                    switch answer {
                    case .success(let entry): count(entry.record, of: item, in: &report)
                    case .failure(.rejected): countPresent(item, in: &report)
                    case .failure: break
                    }
                }
            }
            await watch.observing { watch.note(report.unrouted) }
            report.rows.note(watch, isDryRun: isDryRun)
            report.rows.problems.sort { $0.line < $1.line }
            return report.rows
        }
    }

    private struct MigrationItem {
        var line: Int
        var isDeletion: Bool
        var command: Command<NumberRecord>
    }

    /// Returns the rows that need a consensus round, and notes in the report why the other rows need no round.
    private func migrationItems(
        _ rows: [InventoryRow],
        from source: String?,
        context: CommandContext,
        _ report: inout ImportReport
    ) -> [MigrationItem] {
        var facts: [BlockPrefix: CodeFacts] = [:]
        var items: [MigrationItem] = []
        items.reserveCapacity(rows.count)
        for row in rows {
            let sealed = records.refusalOfPrivateData(of: row.ocn).flatMap {
                row.entry.changes.needsCompanyKey ? $0 : nil
            }
            if let refusal = numbers.refusal(of: row.entry.changes) ?? sealed {
                report.problems.append(.init(line: row.line, reason: .rejected(refusal)))
                continue
            }
            var entry = row.entry
            entry.changes = numbers.locatedHere(entry.changes, for: row.number)
            let migration = MigrateNumber(
                context: context,
                claim: NumberClaim(
                    number: row.number,
                    ocn: row.ocn,
                    ocnRecord: row.ocn.flatMap { records.tables.ocn($0)?.record },
                    facts: numbers.facts(about: row.number, knowing: &facts),
                    policy: numbers.policy
                ),
                entry: entry,
                source: source,
                agingPolicy: records.tables.aging(of: row.number) ?? .standard,
                id: records.identifiers.recordID(at: context.now),
                gusi: records.identifiers.gusi()
            )
            let key = RegisterKeys.key(row.number)
            // A row that is refused based on the numbering plan or the reference tables needs no consensus round,
            // unless the number may already exist in the registry.
            if let refusal = migration.refusalWithoutRecord, records.stored.local(key) == nil {
                report.problems.append(.init(line: row.line, reason: .rejected(refusal)))
                continue
            }
            let rule = entry.changes.routingNumber.map { LRNRule(declaring: $0, records.tables.policy) }
            let command = Command(key: key, decide: migration.decide(current:version:)).obeying(rule)
            items.append(MigrationItem(line: row.line, isDeletion: entry.isDeletion, command: command))
        }
        return items
    }

    /// Counts a number that is left unchanged, using its state in the local replica.
    private func countPresent(_ item: MigrationItem, in report: inout InventoryMigrationReport) {
        guard let present = records.local(item.command.key, as: NumberRecord.self) else { return }
        count(present.record, of: item, in: &report)
    }

    /// Counts a number in its current state. An available number is counted only if its row deletes it.
    private func count(_ record: NumberRecord, of item: MigrationItem, in report: inout InventoryMigrationReport) {
        if record.originalOCN != record.ocn, numbers.routes.lacksRoute(record) {
            report.unrouted.effects[record.number] = .init(cause: item.line, warning: .noRoute)
        }
        if item.isDeletion, record.isAvailable(at: records.now) {
            report.rows.standing.add(.init(ocn: nil, state: .available))
        } else {
            report.rows.standing.add(record, at: records.now)
        }
    }

    private func note(
        _ answer: Answer<Versioned<NumberRecord>>,
        of item: MigrationItem,
        in report: inout InventoryMigrationReport
    ) {
        switch answer {
        case .success(let entry):
            if entry.isReplay { report.rows.unchanged += 1 } else { report.rows.changed += 1 }
            count(entry.record, of: item, in: &report)
        case .failure(.rejected(let refusal)):
            report.rows.problems.append(.init(line: item.line, reason: .rejected(refusal)))
            countPresent(item, in: &report)
        case .failure:
            report.rows.problems.append(.init(line: item.line, reason: .unavailable))
        }
    }
}

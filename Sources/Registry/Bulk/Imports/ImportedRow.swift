import Numbering
import Paxos
import Synchronization
import Wire

/// A row of an import while its steps are decided. It remembers what they do, for the report.
final class ImportedRow: Sendable {
    private struct Progress {
        var overwrite: ImportOverwrite?
        var lacksCustomer = false
        var hasNextStep = false
    }

    private let row: NumberImportRow
    private let sync: SyncNumber
    /// The version that the row was exported from, if the number has changed since.
    private let exported: NumberRecord?
    /// A dry run stores no step for the next one to follow, so it decides them as one.
    private let isDryRun: Bool
    private let isBarredFromPool: Bool
    private let progress = Mutex(Progress())

    private static let lostRoute = FieldError(
        field: NumberField.reachability.name,
        value: "",
        rule:
            "is the former customer's, and the number has no other route; give the row a SIP address or an LRN, or keep the addresses",
        remedy: .keepReachability
    )
    private static let outdated =
        "is outdated: the row would undo a later change to the number; export again, or clear this cell"

    init(
        _ row: NumberImportRow,
        _ allocate: AllocateNumber,
        isBarredFromPool: Bool,
        version present: UInt64?,
        _ records: Records
    ) async {
        let aging = row.state == .aging ? records.tables.aging(of: row.number) : nil
        (self.row, self.isBarredFromPool, isDryRun) = (row, isBarredFromPool, records.isDryRun)
        sync = SyncNumber(
            allocate,
            state: row.state,
            disconnectedAt: row.disconnectedAt,
            aging: aging ?? allocate.policy.aging
        )
        guard let version = row.version, version < present ?? 0 else {
            exported = nil
            return
        }
        exported = await records.registers.version(version, of: RegisterKeys.key(row.number)).flatMap {
            NumberRecord(content: $0.content)
        }
    }

    var line: Int { row.line }

    /// Whether the row can take a number from the open pool, as far as this node knows.
    func mayAllocate(isKnown: Bool) -> Bool {
        guard !isBarredFromPool else { return false }
        guard row.state == .aging else { return row.state != .administrative }
        return !isKnown && sync.allocate.refusalWithoutRecord == nil
    }

    /// Returns the command that writes the row's next step.
    func command(obeying rule: LRNRule?) -> Command<NumberRecord> {
        var command = Command(key: RegisterKeys.key(row.number), decide: decide).obeying(rule)
        command.routeRule = .keptForNewCustomer(.field(Self.lostRoute))
        return command
    }

    private func decide(_ current: NumberRecord?, _ version: UInt64) -> Decision<NumberRecord> {
        let versions: [NumberRecord]
        do { versions = try sync.versions(after: current, version: version) } catch { return .refuse(error) }
        if isBarredFromPool, !versions.isEmpty, sync.held(current) == nil {
            // As in another carrier's block, a disconnected line's number is not this carrier's to age.
            return .refuse(row.state == .aging ? .notAssigned : OpenPoolGuard.refusal(of: row.number))
        }
        let isContinued = !versions.isEmpty && current.map(sync.hasChanged) == true
        let held = sync.held(current).flatMap { $0.state == .reserved ? nil : $0 }
        if !isContinued, let error = flaw(from: held, to: versions.last) { return .refuse(.field(error)) }
        guard let next = versions.first, let last = versions.last else {
            return current.map { .repeated($0) } ?? .refuse(.notAssigned)
        }
        if !isContinued, let current, let seen = row.version, seen < version, undoesChange(from: current, to: last) {
            return .refuse(.field(FieldError(field: NumberField.version.name, value: "\(seen)", rule: Self.outdated)))
        }
        if !isContinued, let current, current.updatedAt > row.previewedAt ?? .latest {
            return .refuse(NumberImportRow.notPreviewed(.number))
        }
        progress.withLock { progress in
            progress.hasNextStep = !isDryRun && versions.count > 1
            progress.lacksCustomer = last.lacksCustomer
            guard !isContinued else { return }
            // A reserved number counts as new, unless the row takes it from the customer that it is reserved for.
            let before: NumberRecord? =
                held ?? sync.held(current).flatMap { [nil, last.customer].contains($0.customer) ? nil : $0 }
            progress.overwrite = before.map {
                ImportOverwrite(line: line, from: $0, to: last, for: sync.allocate.context.caller)
            }
        }
        return .write(isDryRun ? last : next)
    }

    /// Returns the error for a cell that is acceptable only if the number already has its value.
    private func flaw(from held: NumberRecord?, to last: NumberRecord?) -> FieldError? {
        for cell in row.unsettable {
            let stored =
                cell.name == NumberField.certificate.name
                ? held?.text(of: .certificate)
                : held?.custom(shownTo: sync.allocate.context.caller).first { $0.name == cell.name }?.text
            if stored?.split(whereSeparator: \.isNewline) != cell.text.split(whereSeparator: \.isNewline) {
                return cell.error
            }
        }
        guard let last, !row.padded.isEmpty else { return nil }
        return differences(from: held, to: last).lazy.compactMap { self.row.padded[$0.field] }.first
    }

    /// Whether the row changes a value that has also changed since the row was exported.
    private func undoesChange(from current: NumberRecord, to last: NumberRecord) -> Bool {
        guard let exported, exported.id == current.id, exported.ocn == current.ocn else { return true }
        func changed(_ other: NumberRecord) -> Set<String> {
            let fields = differences(from: other, to: current).filter { $0.field.access != .secret }.map(\.field.name)
            return Set(fields + Set(other.custom).symmetricDifference(current.custom).map(\.key))
        }
        return !changed(exported).isDisjoint(with: changed(last))
    }

    // MARK: - Outcomes

    func hasNextStep(after answer: BulkAnswer<NumberRecord>) -> Bool {
        if case .written = answer { progress.withLock(\.hasNextStep) } else { false }
    }

    func note(_ answer: BulkAnswer<NumberRecord>, in report: inout ImportReport, _ records: Records) {
        var progress = progress.withLock { $0 }
        switch answer {
        case .written:
            report.note(changed: progress.overwrite)
            if row.state == .aging, progress.overwrite == nil { report.aged += 1 }
        case .other(.success(let entry)):
            progress.lacksCustomer = sync.held(entry.record)?.lacksCustomer == true
            if sync.hasChanged(entry.record) { report.note(changed: progress.overwrite) } else { report.unchanged += 1 }
            // The answer to the first attempt may have been lost.
            if progress.overwrite == nil, sync.hasReleased(entry.record) { report.released.append(row.number) }
        case .other(.failure(.rejected(.notAssigned))) where row.state == .aging: report.unchanged += 1
        case .other(.failure(let failure)):
            // Billing often starts before the port.
            if failure.refusal != nil, let date = portInDate(records) {
                report.portDates.append(date)
            } else {
                report.note(failure: failure, line: line)
            }
        }
        if answer.failure == nil, progress.lacksCustomer,
            row.showsCustomers(of: sync.allocate.ocn, to: sync.allocate.context.caller)
        {
            report.withoutCustomer += 1
        }
    }

    /// When the row's carrier gets the number by a port that the other carrier has agreed to.
    private func portInDate(_ records: Records) -> Timestamp? {
        let record = records.local(RegisterKeys.key(row.number), as: NumberRecord.self)?.record.settled(at: records.now)
        guard let port = record?.port, port.state == .approved || port.state == .cooling,
            port.gaining == sync.allocate.ocn, sync.allocate.context.caller.isCarrier(port.gaining)
        else { return nil }
        return port.dueAt
    }
}

extension NumberRecord {
    fileprivate var lacksCustomer: Bool { customer == nil && state.isBilled }
}

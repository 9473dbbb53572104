import Algorithms
import Numbering
import Replication
import Wire

/// Imports area codes and carriers with the commands that an administrator would send, so that votes and deactivations
/// apply. A record that exists is changed only if `replaces` is set.
extension Registry {
    package func importRows(
        areaCodes rows: [(line: Int, key: AreaCode, draft: AreaCodeDraft)],
        replaces: Bool,
        _ request: RegistryRequest
    ) async -> ImportReport {
        await importRows(rows, at: rows.map { RegisterKeys.key($0.key) }, replaces: replaces, request) {
            try await $0.areaCodes.put($1, $2, $3)
        }
    }

    package func importRows(
        carriers rows: [(line: Int, key: OCN, draft: OCNDraft)],
        replaces: Bool,
        _ request: RegistryRequest
    ) async -> ImportReport {
        await importRows(rows, at: rows.map { RegisterKeys.key($0.key) }, replaces: replaces, request) {
            try await $0.ocns.put($1, $2, $3)
        }
    }

    private func importRows<Key: Sendable, Draft: Sendable, Record: AuditedRecord>(
        _ rows: [(line: Int, key: Key, draft: Draft)],
        at keys: [RegisterKey],
        replaces: Bool,
        _ request: RegistryRequest,
        put: @escaping @Sendable (Registry, Key, Draft, RegistryRequest) async throws -> Versioned<Record>
    ) async -> ImportReport {
        let trial: Registry = dryRun()
        let stored = await records.latest(keys, as: Record.self)
        var report = ImportReport()
        for chunk in Array(zip(rows, stored)).chunks(ofCount: Records.requestsAtOnce) {
            let reports: [ImportReport] = await Array(chunk).concurrentMap { row, found in
                var report = ImportReport()
                do {
                    let old: Versioned<Record>? = try found.get()
                    let write = RegistryRequest(
                        id: request.id,
                        caller: request.caller,
                        expectedVersion: old?.version ?? 0
                    )
                    report.changed = 1
                    if let old {
                        guard old.record.provenance.requestID != request.id else { return report }
                        let new = try await put(trial, row.key, row.draft, write)
                        let changes = Records.changes(from: old.record, to: new.record)
                        guard !changes.isEmpty, replaces else { return Self.report(leaving: changes, line: row.line) }
                        report.note(replacing: changes, in: "\(row.key)")
                    }
                    _ = try await put(self, row.key, row.draft, write)
                } catch {
                    report = ImportReport()
                    report.note(failure: RequestFailure(error), line: row.line)
                }
                return report
            }
            for part in reports { report.add(part) }
        }
        return report
    }

    private static func report(leaving changes: [TableChange], line: Int) -> ImportReport {
        var (report, failure) = (ImportReport(), ImportReport.RowFailure(line: line, reason: .rejected(.exists)))
        failure.advice =
            "It has a different \(changes.map(\.field).joined(separator: ", ")), which only replacing changes."
        if changes.isEmpty { report.unchanged = 1 } else { report.problems = [failure] }
        return report
    }
}

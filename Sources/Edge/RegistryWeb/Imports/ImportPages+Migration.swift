import Formats
import Numbering
import NumberingLists
import Registry
import RegistryHTTP

/// Inventory migration from another system, for system administrators.
extension ImportPages {
    func migrate(_ upload: TableUpload<InventoryList>) async throws -> Model {
        let (request, table) = (upload.request, try upload.table())
        let batch = table.records.indices.filter { upload.lines.contains(table.records[$0].line) }
        let parser = InventoryParser(
            table.indexed,
            lines: (batch.first ?? 0)..<(batch.last ?? -1) + 1,
            ocn: try upload.carrier(of: table),
            configuration: request.site.configuration.api.reading(in: request.country.plan)
        )
        var report = try await orders.migrate(
            parser.rows,
            from: request.form["source"],
            isDryRun: TableForm.isDryRun(request),
            request.command()
        )
        for (index, problem) in report.rows.problems.enumerated() {
            if case .duplicate(let other) = problem.reason {
                report.rows.problems[index].reason = .duplicate(of: table.records[other].line)
            }
        }
        let results = ImportResults(report.rows, unread: parser.problems, of: table, upload)
        try await results.note(.migration, in: orders)
        var model = results.model(
            [ImportFigure(report.rows.changed, TableForm.isDryRun(request) ? "would change" : "changed")],
            skipped: ImportFigure(parser.notHeld, "available or ported out")
        )
        let balance = Self.balance(parser.rows, report.standing, request.site)
        model["balance"] = balance
        model["hasBalance"] = !balance.isEmpty
        model["lacksStatus"] = table.list.lacksStatus
        model["reading"] = upload.reading(of: table) { $0.entry.npac == nil ? $0.number : nil }
        model["button"] = "Migrate inventory"
        return model
    }

    /// Counts the phone numbers by carrier and state, both in the file and in the registry.
    private static func balance(_ rows: [InventoryRow], _ standing: NumberCounts, _ site: Site) -> [Model] {
        var listed = NumberCounts()
        for row in rows { listed.add(row.group) }
        let others = standing.groups.filter { listed[$0] == 0 }
        return (listed.groups + others).map { group in
            [
                "carrier": group.ocn.map(site.carrier) ?? "none", "state": group.state.rawValue,
                "inTable": "\(listed[group])", "inRegistry": "\(standing[group])",
                "isEven": listed[group] == standing[group],
            ]
        }
    }
}

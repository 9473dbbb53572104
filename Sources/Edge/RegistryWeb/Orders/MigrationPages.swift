import Hummingbird
import Numbering
import NumberingLists
import Registry
import RegistryHTTP

/// `/take-over`: inventory migration from another system, for system administrators.
struct MigrationPages: Sendable {
    let orders: Orders

    var routes: [PageRoute] {
        [
            PageRoute(.get, "/take-over", .operation(.takeOverNumber)) { request in form(TableUpload(request)) },
            PageRoute(.post, "/take-over", .operation(.takeOverNumber), formLimit: TableForm.sizeLimit, handle: take),
        ]
    }

    private func form(_ upload: TableUpload<InventoryList>, problem: Explanation? = nil, results: Model? = nil)
        -> Response
    {
        let request = upload.request
        var model = upload.model(problem: problem, results: results)
        for name in ["ocn", "source"] { model[name] = request.form[name] ?? "" }
        return request.page("take-over", title: "Inventory migration", model, status: problem?.status ?? .ok)
    }

    private func take(_ request: PageRequest) async throws -> Response {
        let upload = await TableUpload<InventoryList>.latest(request)
        do {
            let table = try upload.table()
            let parser = InventoryParser(
                table.indexed,
                ocn: try request.ocn("ocn"),
                configuration: request.site.configuration.api.reading(in: request.country.plan)
            )
            let report = try await orders.migrate(
                parser.rows,
                from: request.form["source"],
                isDryRun: TableForm.isDryRun(request),
                request.command()
            ).value(request.site)
            if !TableForm.isDryRun(request) {
                await orders.note(
                    .migration,
                    report.rows,
                    unread: parser.problems.count,
                    remaining: upload.remainingRows,
                    try request.command()
                )
            }
            var results = TableForm.results(
                report.rows,
                parser.problems,
                nothing: ("available or ported out", parser.notHeld),
                of: table,
                upload
            )
            let balance = Self.balance(parser.rows, report.standing, request.site)
            results["balance"] = balance
            results["hasBalance"] = !balance.isEmpty
            results["lacksStatus"] = table.list.lacksStatus
            results["reading"] = upload.reading(of: table) { $0.entry.npac == nil ? $0.number : nil }
            results["button"] = "Migrate inventory"
            return form(upload, results: results)
        } catch let explanation as Explanation where !explanation.isUnknown {
            return form(upload, problem: explanation)
        }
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

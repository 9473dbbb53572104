import Crypto
import FoundationEssentials
import Hummingbird
import Numbering
import NumberingLists
import Registry
import RegistryHTTP

/// `/import`: previews a table of numbers and fields, then imports it row by row.
struct ImportPages: Sendable {
    let orders: Orders
    /// A dry-run version of the order service, which writes nothing.
    let dryRun: Orders

    var routes: [PageRoute] {
        [
            PageRoute(.get, "/import", .operation(.importNumbers)) { request in form(TableUpload(request)) },
            PageRoute(.post, "/import", .operation(.importNumbers), formLimit: TableForm.sizeLimit, handle: take),
            PageRoute(.post, "/import/file", .operation(.importNumbers), formLimit: TableForm.sizeLimit) { request in
                TableForm.read(request)
            },
        ]
    }

    private func form(_ upload: TableUpload<NumberList>, problem: Explanation? = nil, results: Model? = nil) -> Response
    {
        let request = upload.request
        var model = upload.model(problem: problem, results: results)
        model["keepBlank"] = request.form.flag("keepBlank")
        model["addCustomers"] = request.http.method == .get || request.form.flag("addCustomers")
        return request.page("import", title: "Import", model, status: problem?.status ?? .ok)
    }

    private func take(_ request: PageRequest) async throws -> Response {
        let upload = await TableUpload<NumberList>.latest(request)
        do {
            let table = try upload.table()
            let parser = NumberImportParser(
                table.indexed,
                keepsBlank: request.form.flag("keepBlank"),
                addsCustomers: request.form.flag("addCustomers"),
                fields: request.customFields,
                configuration: request.site.configuration.api.reading(in: request.country.plan)
            )
            let isDryRun = TableForm.isDryRun(request)
            let report = try await (isDryRun ? dryRun : orders)
                .importNumbers(parser.rows, listsOverwrites: isDryRun, request.command()).value(request.site)
            if !isDryRun {
                await orders.note(
                    .numbers,
                    report,
                    unread: parser.problems.count,
                    remaining: upload.remainingRows,
                    try request.command()
                )
            }
            let overwritten = report.overwrites.count
            let rows =
                isDryRun
                ? [("new", report.changed - overwritten), ("overwritten", overwritten)] : [("changed", report.changed)]
            let changed = rows + [("values cleared", report.cleared)]
            let skipped = ("skipped", parser.skipped)
            var results = TableForm.results(
                report,
                parser.problems,
                changed: changed,
                nothing: skipped,
                of: table,
                upload
            )
            results["overwrites"] = request.site.folded(report.overwrites.map { Self.row($0, request) })
            results["hasOverwrites"] = overwritten > 0
            results["imported"] = isDryRun ? [] : Self.imported(parser.rows, report, request.site)
            results["hasImported"] = !isDryRun && report.changed + report.unchanged > 0
            results["warnings"] = (table.list.survey?.warnings ?? []).map { warning -> Model in
                ["text": warning.text, "isUniform": warning.problemOfPart != nil]
            }
            results["reading"] = upload.reading(of: table) { $0.number }
            results["newCustomers"] = Self.model(report.newCustomers)
            results["button"] = "Import numbers"
            return form(upload, results: results)
        } catch let explanation as Explanation where !explanation.isUnknown {
            return form(upload, problem: explanation)
        }
    }

    /// The script needs the `keys` to count a customer once if it is in several batches.
    private static func model(_ customers: [ListedCustomer]) -> Model {
        let keys = customers.map { Data(SHA256.hash(data: Array($0.key.utf8)).prefix(9)).base64EncodedString() }
        return [
            "isEmpty": customers.isEmpty, "isShort": (1...20).contains(customers.count),
            "keys": keys.joined(separator: " "),
            "figure": CountWords.grouped(customers.count),
            "names": zip(keys, customers).prefix(500).map { ["key": $0, "label": $1.label] as Model },
        ]
    }

    private static func row(_ overwrite: ImportOverwrite, _ request: PageRequest) -> OutcomeRow {
        let changes = overwrite.changes.map { change in
            let shown = { (text: String?) in text.map { LossWords(request: request).shown($0, in: change.field) } ?? ""
            }
            // An import can't set a secret, but a change of customer removes the secrets.
            let (old, new) = change.isSecret ? ("set", "") : (shown(change.old), shown(change.new))
            return ["label": FieldWords.label(change.field), "old": old, "new": new]
        }
        return OutcomeRow(number: overwrite.number, outcome: "", tag: "", changes: changes, isListed: true)
    }

    /// The ranges of the accepted rows.
    private static func imported(_ rows: [NumberImportRow], _ report: ImportReport, _ site: Site) -> [Model] {
        let failed = Set(report.problems.map(\.line))
        let numbers = rows.filter { !failed.contains($0.line) }.map(\.number).sorted()
        return site.folded(numbers.map { OutcomeRow(number: $0, outcome: "", tag: "", isListed: true) })
    }
}

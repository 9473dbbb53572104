import Hummingbird
import Numbering
import Registry
import RegistryHTTP

/// `/administration`: what system administrators did, and what was there before.
struct AdministrationPages: Sendable {
    let log: AdministrationLog

    private static let periods: [Int] = [7, 30, AdministrationLog.longestDays]
    /// How many of an act's records are shown before the rest are folded away.
    private static let unfolded: Int = 3

    var routes: [PageRoute] { [PageRoute(.get, "/administration", .operation(.showCluster), handle: list)] }

    private func list(_ request: PageRequest) async throws -> Response {
        let site = request.site
        let days = Self.periods.first { "\($0)" == request.query["days"] } ?? 30
        let start = request.now.adding(days: -days)
        let until = request.query["until"].flatMap { Timestamp($0) }.map { max($0, start) }
        let found = try await log.acts(in: start...(until ?? .latest), for: request.person())
        let table = Self.table(request)
        if table.isDownload(request) { return try download(found, since: start, request) }
        let (shown, list) = table.page(of: found.acts, request)
        var model: Model = [
            "periods": Choices.model(Self.periods.map { ("\($0)", "Last \($0) days") }, chosen: "\(days)"),
            "list": list, "isEmpty": found.acts.isEmpty,
            "rows": shown.map { Self.row($0, request) },
        ]
        if let until { model["until"] = site.timeModel(until) }
        if let time = found.skippedAt { model["skippedAt"] = site.timeModel(min(time, request.now)) }
        if let time = found.stoppedAt {
            model["stoppedAt"] = site.timeModel(min(time, request.now))
            model["earlier"] = "/administration?days=\(days)&until=" + time.description.percentEncoded
        }
        return request.page("administration", title: "Administration log", model)
    }

    /// A file has no link to earlier changes, so it goes on where a search stopped.
    private func download(_ first: AdministrationLog.Findings, since start: Timestamp, _ request: PageRequest) throws
        -> Response
    {
        let (table, caller) = (Self.table(request), try request.person())
        guard first.stoppedAt != nil else { return table.download(first.acts, request) }
        return table.file(request).response(from: first) { found in
            try Task.checkCancellation()
            guard let end = found.stoppedAt else { return (found.acts.map(table.cells), nil) }
            let later = found.acts.filter { $0.time > end }
            return (later.map(table.cells), try await log.acts(in: start...end, for: caller))
        }
    }

    private static func row(_ act: AdministrativeAct, _ request: PageRequest) -> Model {
        let entries = act.entries.map { entry -> Model in
            let link = entry.link(request)
            return ["text": link.text, "href": link.path, "changes": entry.changeModels(request)]
        }
        let (count, holders) = (CountWords.counted(act.count, "change"), holders(act, request))
        var row: Model = [
            "change": act.headline, "author": act.author, "company": act.company ?? "",
            "holders": holders == act.entries[0].link(request).text ? "" : holders,
            "entries": Array(entries.prefix(unfolded)), "folded": Array(entries.dropFirst(unfolded)),
            "foldedCount": entries.count > unfolded ? "\(entries.count - unfolded)" : "",
            "total": act.hasMore
                ? "At least \(count). Only the first ones are listed."
                : act.count > unfolded ? "\(count) in all" : "",
        ]
        if let provenance = act.provenance { row["time"] = request.site.timeModel(provenance.time) }
        return row
    }

    private static func holders(_ act: AdministrativeAct, _ request: PageRequest) -> String {
        act.carriers.map(request.site.carrier).joined(separator: " to ")
    }

    private static func table(_ request: PageRequest) -> SortedList<AdministrativeAct> {
        SortedList(
            path: "/administration",
            noun: "change",
            columns: [
                .init(key: "change", title: "Change") { $0.headline },
                .init(key: "records", title: "Applies to") {
                    $0.entries.map { $0.link(request).text }.joined(separator: ", ")
                },
                .init(key: "carriers", title: "") { holders($0, request) },
                .init(key: "count", title: "") { "\($0.count)" },
                .init(key: "author", title: "Made by") { $0.author },
                .init(key: "company", title: "") { $0.company ?? "" },
                .init(key: "time", title: "Time") { $0.provenance?.time.description ?? "" },
                .init(key: "values", title: "") {
                    $0.entries.compactMap { $0.changeText(request) }.joined(separator: ", ")
                },
                .init(key: "count_is_exact", title: "") { $0.hasMore ? "no" : "yes" },
            ]
        )
    }
}

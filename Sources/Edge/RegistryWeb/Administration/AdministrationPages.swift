import Hummingbird
import Numbering
import Registry

/// `/administration`: what system administrators did to members, the policy, carriers and other companies' numbers.
struct AdministrationPages: Sendable {
    let log: AdministrationLog
    private let searches = CountCache<Int, (acts: [AdministrativeAct], asOf: Timestamp)>()

    private static let periods = [7, 30, 365]

    init(log: AdministrationLog) {
        self.log = log
    }

    var routes: [PageRoute] { [PageRoute(.get, "/administration", .operation(.showCluster), handle: list)] }

    private func list(_ request: PageRequest) async throws -> Response {
        let (site, now) = (request.site, request.now)
        let days = Self.periods.first { "\($0)" == request.query["days"] } ?? 30
        let start = now.adding(days: -days)
        let search = try await searches.value(days, now: now) { [log] in (await log.recordActs(since: start), now) }
        let acts = try log.visible(await log.clusterActs(since: start) + search.acts, to: request.person()).value(site)
        let table = Self.table(site)
        if table.isDownload(request) { return table.download(acts, request) }
        let (shown, list) = table.page(of: acts, request)
        let model: Model = [
            "periods": Choices.model(Self.periods.map { ("\($0)", "Last \($0) days") }, chosen: "\(days)"),
            "asOf": site.timeModel(search.asOf), "list": list, "isEmpty": acts.isEmpty,
            "isCut": search.acts.count >= AdministrationLog.limit,
            "rows": shown.map { act -> Model in
                let links = Self.links(act, site)
                var row: Model = [
                    "change": Self.change(act), "author": Self.author(act), "company": act.company ?? "",
                    "holders": act.carriers.map(site.carrier).joined(separator: " to "),
                    "links": links.map { ["text": $0.text, "path": $0.path] as Model },
                    "total": act.count > max(1, links.count) ? "\(CountWords.grouped(act.count)) changes in all" : "",
                ]
                if let provenance = act.provenance { row["time"] = site.timeModel(provenance.time) }
                return row
            },
        ]
        return request.page("administration", title: "Administration log", model)
    }

    private static func table(_ site: Site) -> SortedList<AdministrativeAct> {
        SortedList(
            path: "/administration",
            noun: "change",
            columns: [
                .init(key: "change", title: "Change") { change($0) },
                .init(key: "records", title: "Applies to") { links($0, site).map(\.text).joined(separator: ", ") },
                .init(key: "carriers", title: "") { $0.carriers.map(site.carrier).joined(separator: " to ") },
                .init(key: "count", title: "") { "\($0.count)" },
                .init(key: "author", title: "Made by") { author($0) },
                .init(key: "company", title: "") { $0.company ?? "" },
                .init(key: "time", title: "Time") { $0.provenance?.time.description ?? "" },
            ]
        )
    }

    private static func author(_ act: AdministrativeAct) -> String {
        act.provenance.map { HistoryModel.name(ofActor: $0.actor) } ?? "not recorded"
    }

    private static func change(_ act: AdministrativeAct) -> String {
        switch act.subject {
        case .members(let summary): return summary.capitalizedFirst
        case .companies(let changes):
            return changes.map { change in
                guard let carriers = change.new else { return "Removed the company \(change.field)" }
                return (change.old == nil ? "Added the company" : "Changed the carriers of")
                    + " \(change.field) (\(carriers))"
            }.joined(separator: "; ")
        case .policy(let changes):
            let lines = changes.compactMap { change in
                (try? PolicySetting.named(change.field)).map { "\($0.label): \($0.words(change.new ?? ""))" }
            }
            return lines.isEmpty ? "Saved the policy" : lines.joined(separator: "; ")
        case .merger: return "Started a merger"
        case .carriers, .blocks, .numbers, .portOrder, .reversal: return act.provenance?.operation.eventName ?? ""
        }
    }

    private static func links(_ act: AdministrativeAct, _ site: Site) -> [(text: String, path: String)] {
        switch act.subject {
        case .members: [("Cluster", "/cluster")]
        case .companies: [("Member companies", "/companies")]
        case .policy: [("Policy", "/policy")]
        case .merger: act.carriers.prefix(1).map { (site.carrier($0), "/ocns/\($0)") }
        case .portOrder(let id): [("Port order", "/port-orders/" + id.uuid)]
        case .reversal(let id): [("Reversal", "/port-reversals/" + id.uuid)]
        case .carriers(let ocns): ocns.map { (site.carrier($0), "/ocns/\($0)") }
        case .blocks(let blocks): blocks.map { ($0.written, "/blocks/\($0)") }
        case .numbers(let numbers):
            numbers.map(site.numberModel).map { ($0["national"] as? String ?? "", $0["path"] as? String ?? "") }
        }
    }
}

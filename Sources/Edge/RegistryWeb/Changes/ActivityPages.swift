import Hummingbird
import Numbering
import Registry

/// `/activity`: the recent changes across a carrier's numbers.
struct ActivityPages: Sendable {
    let changes: Changes

    private static let pageSize = 50

    var routes: [PageRoute] { [PageRoute(.get, "/activity", .operation(.listHoldings), handle: list)] }

    private func list(_ request: PageRequest) async throws -> Response {
        let (site, caller) = (request.site, try request.person())
        let end = try request.query.cursor { UInt64($0) }
        let page = try await changes.activity(
            of: request.ocn("ocn"),
            through: end,
            limit: Self.pageSize,
            caller: caller
        )
        let model: Model = [
            "isAdministrator": caller.role.isForAllCarriers, "ocn": request.query["ocn"] ?? "",
            "isEmpty": page.items.isEmpty, "isFirst": end == nil, "mergerNews": await MergerNews.recent(request),
            "more": page.next.map { "/activity?cursor=\($0)&" + request.query.query(without: ["cursor"]) } ?? "",
            "rows": page.items.map { change -> Model in
                let record = change.record
                let outcome = PortOutcome(of: record)
                var row = HistoryModel.event(change.provenance, initiator: change.initiator, outcome: outcome, site)
                row["number"] = site.numberModel(record.number)
                row["state"] = site.stateModel(record.effectiveState(at: page.asOf), until: record.stateUntil)
                row["holder"] = record.ocn == caller.ocn ? "" : record.ocn.map(site.carrier) ?? ""
                row["hasHistory"] = request.may(.readHistory, record.resource)
                return row
            },
        ]
        return request.page("activity", title: "Activity", model)
    }
}

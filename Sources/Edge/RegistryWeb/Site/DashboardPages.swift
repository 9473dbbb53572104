import Formats
import Hummingbird
import Numbering
import Registry

/// `/home`: what needs the attention of the user who has logged in, and when it is due.
struct DashboardPages: Sendable {
    let queue: PortQueue
    let numbers: Numbers
    let blockRequests: BlockRequests
    let hooks: Hooks
    let changes: Changes
    let blocks: Blocks
    let companies: CompanyNews

    private static let rowLimit = 8

    var handlers: [PageHandler] {
        [
            PageHandler(.get, "/home", .person) { request in
                let caller = try request.person()
                // Their pending ports are on the page of their numbers.
                return caller.role.isServed ? request.redirect(caller.role.home) : try await staff(caller, request)
            }
        ]
    }

    private func staff(_ caller: Caller, _ request: PageRequest) async throws -> Response {
        var request = request
        let urgent = try await queue.list(.init(view: .attention, limit: Self.rowLimit), caller: caller)
        let coming = try await queue.list(.init(view: .scheduled, limit: Self.rowLimit), caller: caller)
        request.portCounts = urgent.counts
        var rows = PortQueueDisplay(request, of: caller.ocn)
        func section(_ page: PortQueuePage) -> Display {
            [
                "rows": rows.rows(page.entries), "isEmpty": page.entries.isEmpty,
                "all": page.total > page.entries.count ? PortQueueDisplay.figure(page.total, page.counts) : "",
            ]
        }
        var display: Display = [
            "tiles": PortQueueDisplay.tiles(urgent.counts) { "/ports?view=\($0)" },
            "urgent": section(urgent), "coming": section(coming), "isForAll": caller.role.isForAllCarriers,
            "canRequest": PageHandler.admits(caller, .operation(.requestPort)), "alerts": await alerts(caller, request),
            "totals": await totals(caller, request), "zoneNote": PortQueueDisplay.zoneNote(request.site),
        ]
        if let carrier = request.site.carrierDisplay(caller.ocn) { display["carrier"] = carrier }
        if let requests = await openBlockRequests(caller, request) { display["blockRequests"] = requests }
        if let votes = companies.votes(caller, request, limit: Self.rowLimit) { display["votes"] = votes }
        display["interventions"] = try await companies.interventions(caller, request)
        display["isBounded"] = caller.enforcedBoundary != nil
        display["mergerNews"] = await MergerNews.recent(request)
        return request.page("dashboard", title: "Home", display)
    }

    /// The size of the caller's inventory, or of the whole registry.
    private func totals(_ caller: Caller, _ request: PageRequest) async -> [Display] {
        var totals: [(name: String, href: String, total: ListTotal)] = []
        if let total = try? await numbers.count(HoldingsQuery(limit: 1), caller: caller) {
            totals.append(("Numbers", "/numbers", total))
        }
        totals.append(("Blocks", "/blocks", await blocks.count(BlockQuery(ocn: caller.carrier, limit: 1))))
        if caller.carrier == nil {
            totals.append(("Carriers", "/ocns", ListTotal(count: request.records.tables.ocns.count)))
        } else if request.records.refusalOfPrivateData(of: caller.carrier) == nil {
            totals.append(
                ("Customers", "/customers", await request.site.customers.count(containing: nil, caller: caller))
            )
        }
        return totals.map { name, href, total in
            let figure = ProgressText.grouped(total.shownCount)
            return ["name": name, "href": href, "id": name.lowercased(), "figure": figure + (total.isExact ? "" : "+")]
        }
    }

    /// The block requests that await an administrator, oldest first, or `nil` if there are none.
    private func openBlockRequests(_ caller: Caller, _ request: PageRequest) async -> Display? {
        guard let page = try? await blockRequests.list(of: nil, isOpen: true, limit: 200, caller: caller),
            !page.items.isEmpty
        else { return nil }
        let oldest = page.items.map(\.record).sorted { $0.createdAt < $1.createdAt }.prefix(Self.rowLimit)
        return [
            "figure": "\(page.items.count)" + (page.next == nil ? "" : "+"),
            "requests": oldest.map { pending -> Display in
                let hasSize = request.country.policy.plan(code: pending.area.countryCode).has(.coCodes)
                let size = !hasSize ? "A block" : pending.isWholeCode ? "10,000 numbers" : "1,000 numbers"
                return [
                    "href": "/block-requests/\(pending.id)", "asker": request.site.carrier(pending.ocn),
                    "wanted": "\(size) in \(request.country.written(pending.area))",
                    "purpose": pending.purpose, "created": request.site.timeDisplay(pending.createdAt),
                ]
            },
        ]
    }

    /// Conditions that make a desk miss calls, ports or events.
    private func alerts(_ caller: Caller, _ request: PageRequest) async -> [Display] {
        var alerts: [(text: String, href: String, action: String)] = []
        if let ocn = caller.ocn {
            if await numbers.hasUnrouted(caller: caller) {
                let text =
                    PageCountry.terms(
                        "Some of your numbers have no route, so their calls fail. Give them an LRN or a SIP address, or set a default LRN."
                    )
                alerts.append((text, "/numbers?route=none", "View numbers"))
            }
            if Recipients(request.records).desk(of: ocn).isEmpty {
                let text =
                    "Nobody at your company gets email about ports, and unanswered port-outs can be auto-approved."
                alerts.append((text, "/ocns/\(ocn)", "View contacts"))
            }
            let attempts = PortWords.attempts(of: ocn, request)
            if !attempts.isEmpty { alerts.append((attempts, "/help#pin", "About \(PageCountry.pin)s")) }
        }
        if let text = companies.sealingAlert(caller, request) { alerts.append((text, "/companies", "View companies")) }
        if let listed = try? hooks.list(visibleTo: caller) {
            let all = listed.map(\.record)
            if caller.ocn != nil, all.contains(where: { $0.state == .gone }) {
                alerts.append(("A webhook was turned off because its URL is gone.", "/hooks", "View webhooks"))
            }
            if let hook = all.first(where: hooks.needsRepair) {
                alerts.append(
                    (
                        "A webhook gets no events, because its company key is missing.", "/hooks/\(hook.id)",
                        "View webhook"
                    )
                )
            }
        }
        if caller.role.isForAllCarriers {
            for node in await changes.pulse(limit: 1).nodes where !node.isReachable {
                alerts.append(("Node n\(node.id) is unreachable.", "/cluster", "View cluster"))
            }
        }
        return alerts.map { ["text": $0.text, "href": $0.href, "action": $0.action] }
    }
}

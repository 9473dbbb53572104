import Hummingbird
import Numbering
import Registry

/// `/block-requests`: carriers' block requests, with their utilization and the registry's decision.
struct BlockRequestPages: Sendable {
    let blockRequests: BlockRequests
    let freeNumbers: FreeNumbers
    let reports: Reports

    private static let pageSize = 50
    private static let suggestions = 12

    var handlers: [PageHandler] {
        [
            PageHandler(.get, "/block-requests", .operation(.requestBlock)) { request in try await list(request) },
            PageHandler(.post, "/block-requests", .operation(.requestBlock), failingOn: list, handle: ask),
            PageHandler(.get, "/block-requests/{id}", .operation(.requestBlock)) { request in try await show(request) },
            answer("grant", .manageBlocks, "Block granted. The carrier will be notified.") { id, request in
                // A block that was typed replaces the suggestion that is selected by default.
                let block = try BlockPages.prefix(request.form["block"] ?? request.form["suggested"] ?? "")
                return try await blockRequests.grant(
                    id,
                    block,
                    rateCenter: BlockPages.rateCenter(request),
                    request.command()
                )
            },
            answer("refuse", .manageBlocks, "Request denied. The carrier will be notified.") { id, request in
                try await blockRequests.refuse(id, reason: request.form["reason"] ?? "", request.command())
            },
            answer("withdraw", .requestBlock, "Request withdrawn.") { id, request in
                try await blockRequests.withdraw(id, request.command())
            },
        ]
    }

    /// The sidebar's count of the requests that the visitor has to decide, or an empty string if there are none.
    static func badge(_ request: PageRequest) async -> String {
        guard let caller = request.caller, request.may(.manageBlocks, .common),
            let page = try? await request.site.blockRequests.list(
                of: nil,
                isOpen: true,
                limit: pageSize,
                caller: caller
            ), !page.items.isEmpty
        else { return "" }
        return "\(page.items.count)" + (page.next == nil ? "" : "+")
    }

    private func list(_ request: PageRequest, problem: Explanation? = nil) async throws -> Response {
        let query = request.query
        let isAdministrator = request.caller?.role == .systemAdministrator
        // System administrators see the pending block requests by default.
        let isOpen = isAdministrator && query["all"] == nil
        let page = try await blockRequests.list(
            of: nil,
            isOpen: isOpen,
            after: try query.cursor { BlockRequestID($0) },
            limit: Self.pageSize,
            caller: request.person()
        )
        let form = request.form
        var display: Display = [
            "isAdministrator": isAdministrator, "isOpen": isOpen, "isEmpty": page.items.isEmpty,
            "areaCode": form["areaCode"] ?? "", "formPlace": form["place"] ?? "", "purpose": form["purpose"] ?? "",
            "ocn": form["ocn"] ?? "", "isWholeCode": form.flag("wholeCode"),
            "rows": page.items.map { Self.display($0, request.site) },
        ]
        if let next = page.next {
            display["more"] = "/block-requests?" + (isOpen ? "" : "all=1&") + "cursor=\(next)"
        }
        return request.page("block-requests", title: "Block requests", display, problem: problem)
    }

    private static func display(_ entry: Versioned<BlockRequestRecord>, _ site: Site) -> Display {
        let record = entry.record
        var display: Display = [
            "id": record.id.text, "path": "/block-requests/\(record.id)",
            "areaCode": PageCountry.current.written(record.area),
            "purpose": record.purpose,
            "size": !site.records.tables.policy.plan(code: record.area.countryCode).has(.coCodes)
                ? "" : record.isWholeCode ? "10,000" : "1,000",
            "state": record.state.rawValue, "isOpen": record.state == .open,
            "class": record.state == .granted ? "tag-ok" : record.state == .refused ? "tag-bad" : "tag-warn",
            "carrier": site.carrierDisplay(record.ocn) ?? [:], "created": site.timeDisplay(record.createdAt),
            "version": "\(entry.version)",
        ]
        // Omit missing values so that the template skips their sections.
        if let place = record.place { display["place"] = place }
        if let block = record.block { display["block"] = BlockPages.link(block) }
        if let reason = record.reason { display["reason"] = reason }
        return display
    }

    private func ask(_ request: PageRequest) async throws -> Response {
        let form = request.form
        guard let areaCode = try request.areaCode(form) else {
            throw Explanation.field("areaCode", "is required")
        }
        var draft = BlockRequestDraft(
            areaCode: areaCode,
            purpose: (form.raw("purpose") ?? "").withoutCarriageReturns
        )
        draft.place = form["place"]
        draft.isWholeCode = form.flag("wholeCode")
        let entry = try await blockRequests.ask(draft, for: try request.ocn("ocn"), request.command())
        return request.redirect("/block-requests/\(entry.record.id)", notice: "Block request submitted.")
    }

    private static func id(_ request: PageRequest) throws -> BlockRequestID {
        try request.parameter("id") { BlockRequestID($0) }
    }

    /// Shows the block request next to the carrier's utilization in its rate center or area code.
    private func show(_ request: PageRequest, problem: Explanation? = nil) async throws -> Response {
        let caller = try request.person()
        let entry = try await blockRequests.show(try Self.id(request), caller: caller)
        let record = entry.record
        request.country.follow(record.area.countryCode)
        let measured = try await reports.utilization(for: record, caller: caller)
        let use = measured.row
        var display = Self.display(entry, request.site)
        let canAnswer = blockRequests.allows(.refuse(reason: "Any reason"), on: entry, caller: caller)
        display["canAnswer"] = canAnswer
        // A system administrator can do both, and needs only one way to end the request.
        display["canWithdraw"] = !canAnswer && blockRequests.allows(.withdraw, on: entry, caller: caller)
        display["formBlock"] = request.form["block"] ?? ""
        display["formReason"] = request.form["reason"] ?? ""
        display["formCenter"] =
            request.form.raw("rateCentre") ?? measured.rateCenter?.text ?? record.place?.uppercased() ?? ""
        display["hasBlocks"] = use?.utilization.capacity ?? 0 > 0
        display["percent"] = "\(Int((use?.utilization.percent ?? 0).rounded()))"
        if let center = measured.rateCenter { display["rateCenter"] = center.text }
        display["assigned"] = "\(use?.utilization.assignedInBlocks ?? 0)"
        display["assignedElsewhere"] = "\(use?.utilization.assigned ?? 0)"
        display["available"] = "\(use?.utilization.available ?? 0)"
        display["capacity"] = "\(use?.utilization.capacity ?? 0)"
        if let months = use?.monthsToExhaust, months < 1_000 { display["months"] = "\(Int(months.rounded()))" }
        display["isJustified"] = use?.justifiesGrowth ?? false
        if canAnswer {
            let free = await freeNumbers.blocks(
                in: record.area,
                near: record.place,
                isWholeCode: record.isWholeCode,
                limit: Self.suggestions
            )
            display["free"] = Choices.display(
                free.map { ($0.description, $0.written) },
                chosen: request.form["suggested"] ?? free.first?.description
            )
        }
        return request.page("block-request", title: "Block request", display, problem: problem)
    }

    private func answer(
        _ verb: String,
        _ operation: Numbering.Operation,
        _ notice: String,
        _ answer:
            @escaping @Sendable (BlockRequestID, PageRequest) async throws -> Versioned<BlockRequestRecord>
    ) -> PageHandler {
        PageHandler(.post, "/block-requests/{id}/" + verb, .operation(operation)) { request in
            let id = try Self.id(request)
            return try await request.failing(on: show) {
                _ = try await answer(id, request)
                return request.redirect("/block-requests/\(id)", notice: notice)
            }
        }
    }
}

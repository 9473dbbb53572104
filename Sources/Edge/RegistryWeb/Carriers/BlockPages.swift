import Formats
import Hummingbird
import Numbering
import Registry

/// `/blocks`: the list of blocks and their holders, and the grid of a small block.
struct BlockPages: Sendable {
    let numbers: Numbers
    let blocks: Blocks
    /// The pages that allocate the numbers that are selected in the grid.
    let bulkPages: BulkPages

    var handlers: [PageHandler] {
        [
            PageHandler(.get, "/blocks", .anybody) { request in try await list(request) },
            PageHandler(.post, "/blocks", .operation(.manageBlocks), failingOn: list, handle: grant),
            PageHandler(.get, "/blocks/{block}", .anybody) { request in try await show(request) },
            PageHandler(.post, "/blocks/{block}/take", .operation(.allocateNumber), handle: take),
            PageHandler(.post, "/blocks/{block}/change", .operation(.manageBlocks), handle: change),
            PageHandler(.post, "/blocks/{block}/routing", .operation(.setRouting), handle: setRouting),
        ]
    }

    // MARK: - The list

    private func list(_ request: PageRequest, problem: Explanation? = nil) async throws -> Response {
        let query = request.query
        let isCarrier = request.caller?.ocn != nil && query["all"] == nil && query["ocn"] == nil
        var wanted = BlockQuery(limit: 50)
        // The form for granting a block also has an OCN field, which must not be mistaken for the list's filter.
        wanted.ocn =
            isCarrier ? request.caller?.ocn : try query["ocn"].map { try request.carrier(named: $0, field: "ocn") }
        if request.http.method == .post { wanted.ocn = request.caller?.ocn }
        wanted.countryCode = try request.chooseCountry(query)?.code
        wanted.areaCode = try request.areaCode(query)
        request.country.follow(wanted.areaCode?.countryCode)
        let read: SortedList<BlockRecord>.Reader = { [wanted] cursor, limit, _ in
            var query = wanted
            (query.after, query.limit) = (cursor.flatMap { BlockPrefix($0) }, limit)
            guard (cursor == nil) == (query.after == nil) else { throw Explanation.invalidCursor }
            let page = await blocks.list(query)
            return (page.items.map(\.record), page.next?.description)
        }
        let table = Self.table(request.site)
        if table.isDownload(request) { return table.download(request, read: read) }
        let (shown, list) = try await table.page(request, read: read) { await blocks.count(wanted) }
        let display: Display = [
            "areaCode": query["areaCode"] ?? "", "ocn": query["ocn"] ?? "", "isOwn": isCarrier,
            "canManage": request.may(.manageBlocks, .common), "isEmpty": shown.isEmpty, "list": list,
            "canRequest": request.caller?.carrier != nil
                && PageHandler.admits(request.caller, .operation(.requestBlock)),
            "formBlock": request.form["block"] ?? "",
            "formOCN": request.form["ocn"] ?? "",
            "rows": shown.map { block -> Display in
                var row: Display = [
                    "block": block.prefix.description, "text": block.prefix.written,
                    "size": ProgressText.grouped(block.prefix.size), "vacancy": Self.vacancy(of: block, request),
                    "isClosed": block.availability == .closed,
                    "updated": request.site.timeDisplay(block.updatedAt), "isChanging": block.deactivation != nil,
                ]
                if let carrier = request.site.carrierDisplay(block.holder) { row["carrier"] = carrier }
                return row
            },
        ]
        return request.page("blocks", title: "Blocks", display, problem: problem)
    }

    private static func table(_ site: Site) -> SortedList<BlockRecord> {
        SortedList(
            path: "/blocks",
            noun: "block",
            natural: "block",
            columns: [
                .init(key: "block", title: "Block") { $0.prefix.description },
                .init(key: "holder", title: "Holder") { $0.holder.flatMap(site.records.tables.company) ?? "" },
                .init(key: "ocn", title: "") { $0.holder?.description ?? "" },
                .init(key: "rate_center", title: "") { $0.rateCenter?.text ?? "" },
                .init(title: "Numbers", style: "right"),
                .init(key: "updated", title: "Updated") { $0.updatedAt.description },
            ]
        )
    }

    /// What a block is if it has no holder.
    private static func vacancy(of block: BlockRecord, _ request: PageRequest) -> String {
        if block.availability == .withheld { return "withheld" }
        return request.country.policy.plan(of: block.prefix.numbers.lowerBound)?.hasOpenPool == true
            ? "open pool" : "free"
    }

    /// A link to a block: the key for its address, and its text.
    static func link(_ prefix: BlockPrefix) -> Display { ["block": prefix.description, "text": prefix.written] }

    static func prefix(_ text: String) throws -> BlockPrefix {
        guard let prefix = PageCountry.current.block(text) else {
            throw Explanation.field("block", PageCountry.current.blockRule)
        }
        return prefix
    }

    /// Reads the rate center of a form that grants a block.
    static func rateCenter(_ request: PageRequest) throws -> RateCenter? {
        try request.form.read("rateCentre", "must be a rate center, such as SEATTLE, WA") { RateCenter($0) }
    }

    private func grant(_ request: PageRequest) async throws -> Response {
        try request.chooseCountry(request.form)
        let prefix = try Self.prefix(request.form["block"] ?? "")
        guard let ocn = try request.ocn("ocn") else { throw Explanation.field("ocn", "is required") }
        let start = ContinuousClock.now
        let grant = try await blocks.change(
            prefix,
            .grant(ocn),
            rateCenter: Self.rateCenter(request),
            request.command()
        )
        return Self.redirect(to: prefix, grant, start, request)
    }

    private func change(_ request: PageRequest) async throws -> Response {
        let prefix = try Self.prefix(try request.parameter("block"))
        return try await request.failing(on: show) {
            // The form has no version, so the change applies to the block's current holder. The confirmation comes from
            // a dry run on the current record, not from the page.
            let change: BlockChange
            switch request.form["change"] {
            case "transfer":
                guard let ocn = try request.ocn("ocn") else { throw Explanation.field("ocn", "is required") }
                change = .transfer(ocn)
            case "donate": change = .donate
            case "reclaim": change = .reclaim
            default: throw Explanation.field("change", "must be transfer, donate or reclaim")
            }
            let start = ContinuousClock.now
            request.country.follow(prefix.numbers.lowerBound.callingCode)
            let part =
                try request.form.read("part", "must be a block inside \(prefix.written), and written like it") {
                    request.country.block($0).flatMap { prefix.encloses($0) ? $0 : nil }
                } ?? prefix
            let grant = try await blocks.change(part, change, request.command())
            return Self.redirect(to: part, grant, start, request)
        }
    }

    private func setRouting(_ request: PageRequest) async throws -> Response {
        let prefix = try Self.prefix(try request.parameter("block"))
        return try await request.failing(on: show) {
            let start = ContinuousClock.now
            request.country.follow(prefix.numbers.lowerBound.callingCode)
            let number = try RoutingForm.routingNumber(request)
            let entry = try await blocks.setRouting(of: prefix, to: number, request.command())
            return request.redirect(
                "/blocks/\(prefix)",
                notice: "Routing updated.",
                decided: entry.version,
                since: start
            )
        }
    }

    private static func redirect(
        to block: BlockPrefix,
        _ grant: BlockGrant,
        _ start: ContinuousClock.Instant,
        _ request: PageRequest
    ) -> Response {
        let record = grant.block.record
        let hasPool = request.country.policy.plan(of: record.prefix.numbers.lowerBound)?.hasOpenPool ?? false
        let holder =
            record.holder.map { request.site.carrier($0) + " holds the block." }
            ?? (hasPool ? "The block is in the open pool." : "The block is free.")
        let count = grant.contaminated.count
        let rest = count == 0 ? "" : " \(count)\(grant.isTruncated ? "+" : "") of its numbers stay with other carriers."
        return request.redirect("/blocks/\(block)", notice: holder + rest, decided: grant.block.version, since: start)
    }

    // MARK: - The grid

    /// The most blocks that the page of a wider range lists.
    private static let partLimit = 200

    private func show(_ request: PageRequest, problem: Explanation? = nil) async throws -> Response {
        let prefix = try Self.prefix(try request.parameter("block"))
        let first = prefix.numbers.lowerBound
        guard request.country.policy.plan(of: first) != nil else { throw Explanation.notFound }
        request.country.follow(first.callingCode)
        let stored = blocks.show(prefix)
        // Any range can be written as a block, but its numbers belong to the block that is recorded.
        let others = stored?.record.isFree == false ? [] : blocks.ranges(overlapping: prefix)
        if problem == nil, stored == nil, others.count == 1, others[0].contains(first) {
            return request.redirect("/blocks/\(others[0])")
        }
        let parts = prefix.parts + others.prefix(Self.partLimit)
        let record = stored ?? blocks.show(prefix.wholeCode)
        var display: Display = [
            "block": prefix.description, "text": prefix.written, "hasParts": !parts.isEmpty,
            "isClosed": record?.record.availability == .closed, "isWithheld": record?.record.availability == .withheld,
            "hasRecord": stored != nil && others.isEmpty, "canManage": request.may(.manageBlocks, .common),
            "isAdministrator": request.caller?.role == .systemAdministrator, "formOCN": request.form["ocn"] ?? "",
        ]
        display["range"] = [prefix.numbers.lowerBound, prefix.numbers.upperBound]
            .map { request.site.configuration.national($0) }.joined(separator: " to ")
        if let own = stored?.record, let carrier = own.carrier(routedBy: request.caller),
            request.may(.setRouting, .init(ocn: carrier))
        {
            display["canRoute"] = true
            display["routingNumber"] =
                request.form["routingNumber"] ?? request.country.written(lrn: own.lrn(of: carrier))
            display["isKept"] = own.keptLRNs.contains { $0.carrier == carrier }
        }
        if let carrier = request.site.carrierDisplay(record?.record.holder) { display["carrier"] = carrier }
        if let record { display["updated"] = request.site.timeDisplay(record.record.updatedAt) }
        if let center = record?.record.rateCenter { display["rateCentre"] = center.text }
        if !others.isEmpty { display["overlaps"] = CountWords.counted(others.count, "block") }
        if !parts.isEmpty {
            display["parts"] = parts.map { part -> Display in
                var row: Display = ["block": part.description, "text": part.written]
                let holder = blocks.show(part)?.record.holder ?? record?.record.holder
                if let carrier = request.site.carrierDisplay(holder) { row["carrier"] = carrier }
                return row
            }
        } else if prefix.size > 1_000 {
            display["size"] = ProgressText.grouped(prefix.size)
            display["canList"] =
                PageHandler.admits(request.caller, .operation(.listHoldings))
                && request.caller?.isBarred(from: record?.record.holder) != true
        } else {
            display["grid"] = try await grid(prefix, request)
        }
        return request.page("block", title: "Block " + prefix.written, display, problem: problem)
    }

    /// Builds the grid of a small block, in rows of 50 numbers. The grid shows each number's state, and its
    /// carrier if that is not the block's holder. Both are public.
    private func grid(_ prefix: BlockPrefix, _ request: PageRequest) async throws -> Display {
        let states = await numbers.states(in: prefix)
        let own = request.caller?.ocn
        let holder = (blocks.show(prefix) ?? blocks.show(prefix.wholeCode))?.record.holder
        let assignable = numbers.assignable(in: prefix)
        let canTake =
            assignable.min().flatMap(prefix.numbers.lowerBound.advanced).map(request.allowsAllocating) ?? false
        let first = prefix.numbers.lowerBound.value
        var counts: [NumberState: Int] = [:]
        // Formatting a thousand numbers with libphonenumber would be too slow.
        let isAtHome = request.country.hasFixedNotation(prefix.numbers.lowerBound)
        var barred = 0
        var foreign = 0
        // In the open pool, a carrier sees other carriers' numbers apart from its own.
        let home = holder ?? own
        let rows = (0..<(prefix.size + 49) / 50).map { row -> Display in
            let cells = (0..<min(50, prefix.size - row * 50)).map { column -> Display in
                let offset = row * 50 + column
                let number = "+\(first + UInt64(offset))"
                let standing = states[offset]
                let state = standing?.state ?? .available
                let name =
                    isAtHome
                    ? "(\(number.dropFirst(2).prefix(3))) \(number.dropFirst(5).prefix(3))-\(number.suffix(4))" : number
                // The numbering plan prohibits allocating this number.
                if standing == nil, !assignable.contains(offset) {
                    barred += 1
                    return ["isBarred": true, "title": name + " not assignable"]
                }
                let other = home == nil || standing?.ocn == home ? nil : standing?.ocn
                if other == nil { counts[state, default: 0] += 1 } else { foreign += 1 }
                let title = "\(name) \(state.rawValue)" + (other.map { ", held by " + request.site.carrier($0) } ?? "")
                return [
                    "number": number, "state": state.rawValue, "isFree": state == .available && canTake,
                    "isForeign": other != nil, "title": title, "isBarred": false,
                ]
            }
            return ["label": String(String(first + UInt64(row * 50)).suffix(4)), "cells": cells]
        }
        return [
            "rows": rows, "canTake": canTake && counts[.available] != nil, "barred": barred == 0 ? "" : "\(barred)",
            "foreign": foreign == 0 ? "" : "\(foreign)",
            "legend": NumberState.allCases.filter { counts[$0] != nil }.map { state -> Display in
                ["state": request.site.stateDisplay(state), "count": "\(counts[state] ?? 0)"]
            },
        ]
    }

    /// Allocates the selected numbers.
    private func take(_ request: PageRequest) async throws -> Response {
        let prefix = try Self.prefix(try request.parameter("block"))
        return try await request.failing(on: show) {
            let numbers = request.form.all("number").compactMap { TelephoneNumber(e164: $0) }.filter(prefix.contains)
            guard !numbers.isEmpty else {
                throw Explanation.field("number", "is required. Select at least one available number")
            }

            var spec = JobSpec(operation: .allocate, selection: .numbers(numbers))
            spec.ocn = try request.ocn("ocn")
            spec.changes = try await request.allocationChanges(
                plan: request.country.policy.plan(of: prefix.numbers.lowerBound)
            )
            return try await bulkPages.page(for: spec, back: "/blocks/\(prefix)", request)
        }
    }
}

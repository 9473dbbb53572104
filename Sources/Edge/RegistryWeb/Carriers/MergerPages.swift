import Formats
import Hummingbird
import Numbering
import Registry
import RegistryHTTP

/// `/mergers`: a system administrator reviews a carrier merger, starts it, follows its progress and can stop it.
struct MergerPages: Sendable {
    let mergers: Mergers
    /// The same service for dry runs.
    let dryRun: Mergers

    private static let pageSize = 50

    var handlers: [PageHandler] {
        let access = PageHandler.Access.operation(.mergeCarriers)
        return [
            PageHandler(.get, "/mergers", access) { request in try await list(request) },
            PageHandler(.post, "/mergers/review", access, failingOn: list, handle: review),
            PageHandler(.post, "/mergers", access, failingOn: list, handle: start),
            PageHandler(.get, "/mergers/{id}", access, handle: show),
            PageHandler(.post, "/mergers/{id}/stop", access, handle: stop),
        ]
    }

    private func list(_ request: PageRequest, problem: Explanation? = nil) async throws -> Response {
        let page = try await mergers.list(
            after: try request.query.cursor { Identifier(uuid: $0) },
            limit: Self.pageSize,
            caller: request.person()
        )
        var display: Display = [
            "rows": page.items.map { Self.display($0.record, request) }, "hasRows": !page.items.isEmpty,
        ]
        for name in ["from", "to", "blocks"] {
            display["form" + name.capitalizedFirst] = request.form[name] ?? request.query[name] ?? ""
        }
        if let next = page.next { display["more"] = "/mergers?cursor=\(next.uuid)" }
        return request.page("mergers", title: "Carrier mergers", display, problem: problem)
    }

    private func review(_ request: PageRequest) async throws -> Response {
        let merger = try await dryRun.start(try Self.scope(request), request.command()).record
        guard merger.state == .planned else {
            return request.redirect("/mergers/\(merger.id.uuid)", notice: "This merger is already running.")
        }
        return request.page("merger", title: "Review merger", Self.display(merger, request))
    }

    private func start(_ request: PageRequest) async throws -> Response {
        let merger = try await mergers.start(try Self.scope(request), request.command()).record
        return request.redirect("/mergers/\(merger.id.uuid)")
    }

    private func show(_ request: PageRequest) async throws -> Response {
        let id = try request.identifier()
        let caller = try request.person()
        let entry = try await mergers.show(id, caller: caller)
        var display = Self.display(entry.record, request)
        display["canStop"] = entry.record.state == .running && mergers.allowsStopping(entry, caller: caller)
        return request.page("merger", title: "Carrier merger", display)
    }

    private func stop(_ request: PageRequest) async throws -> Response {
        let id = try request.identifier()
        do {
            _ = try await mergers.stop(id, request.command())
        } catch RequestFailure.rejected(.field) {
            return request.redirect("/mergers/\(id.uuid)", notice: "The merger had already completed.")
        }
        return request.redirect("/mergers/\(id.uuid)")
    }

    private static func scope(_ request: PageRequest) throws -> MergerScope {
        guard let source = try request.ocn("from") else { throw Explanation.field("from", "is required") }
        guard let target = try request.ocn("to") else { throw Explanation.field("to", "is required") }
        // A range can have spaces.
        let entries = (request.form["blocks"] ?? "").split { $0.isNewline || $0 == "," || $0 == ";" }
        let texts = entries.flatMap {
            request.country.block($0)?.isRange == true ? [$0] : $0.split(whereSeparator: \.isWhitespace)
        }
        let blocks = try texts.map { text in
            guard let block = request.country.block(text) else {
                throw Explanation.field(
                    "blocks",
                    "has “\(text.prefix(20))”, but each entry \(request.country.blockRule)"
                )
            }
            return block
        }
        return MergerScope(source: source, target: target, blocks: blocks)
    }

    private static func display(_ merger: MergerRecord, _ request: PageRequest) -> Display {
        let site = request.site
        let scope = merger.scope
        let (moved, planned) = (merger.moved[.numbers], merger.planned[.numbers])
        let isPlanned = merger.state == .planned
        let hidesCounts = request.caller.map(merger.hidesCounts) ?? true
        let kinds = MergerCounts.Kind.allCases.filter { $0.isPublic || !hidesCounts }
        let counts = kinds.map { kind -> Display in
            ["name": kind.words, "count": ProgressText.grouped(isPlanned ? merger.planned[kind] : merger.moved[kind])]
        }
        let conflicts = merger.conflicts.map { conflict -> Display in
            let examples: [String] =
                conflict.kind == .blockNotHeld
                ? conflict.examples.compactMap { BlockPrefix($0)?.written }
                : conflict.examples.map { TelephoneNumber(e164: $0).map(site.configuration.national) ?? $0 }
            return [
                "text": conflict.kind.explanation, "isBlocking": conflict.kind.isBlocking,
                "count": ProgressText.grouped(conflict.count),
                "examples": examples.joined(separator: ", ")
                    + (conflict.count > conflict.examples.count ? ", …" : ""),
            ]
        }
        let remaining = kinds.filter { merger.remaining[$0] > 0 }.map {
            "\($0.words.lowercased()): \(ProgressText.grouped(merger.remaining[$0]))"
        }
        let blocks = scope.blocks.map(\.written).joined(
            separator: scope.blocks.contains(where: \.isRange) ? ", " : " "
        )
        return [
            "path": "/mergers/\(merger.id.uuid)", "from": site.carrierDisplay(scope.source) ?? [:],
            "to": site.carrierDisplay(scope.target) ?? [:], "blocks": blocks,
            "again": "/mergers?from=\(scope.source)&to=\(scope.target)&blocks=\(blocks.percentEncoded)",
            "scope": scope.isWhole ? "Whole carrier" : CountWords.counted(scope.blocks.count, "chosen block"),
            "state": merger.state.rawValue.capitalizedFirst,
            "class": merger.state == .completed ? "tag-ok" : merger.state == .stopped ? "tag-warn" : "tag-violet",
            "isPlanned": isPlanned, "isRunning": merger.state == .running, "isStopped": merger.state == .stopped,
            "hasMoved": !merger.moved.isZero,
            "isBlocked": merger.conflicts.contains(where: \.kind.isBlocking),
            "hidesCounts": hidesCounts,
            "isEmpty": !hidesCounts && merger.planned.isZero
                && !merger.conflicts.contains { $0.kind == .portBetweenCarriers },
            "canDeactivate": scope.isWhole && merger.state == .completed
                && site.records.tables.ocn(scope.source)?.record.isActive == true,
            "position": "\(moved)", "total": "\(max(moved, planned, 1))", "moved": ProgressText.grouped(moved),
            "planned": CountWords.counted(planned, "number"), "counts": counts, "conflicts": conflicts,
            "hasConflicts": !conflicts.isEmpty, "remaining": remaining.joined(separator: ", "),
            "started": site.timeDisplay(merger.startedAt),
        ]
    }
}

extension MergerCounts.Kind {
    fileprivate var words: String {
        switch self {
        case .blocks: "Blocks"
        case .numbers: "Numbers"
        case .customers: "Customers"
        case .users: "Customers' users"
        case .ports: "Ports"
        case .portOrders: "Port orders"
        }
    }
}

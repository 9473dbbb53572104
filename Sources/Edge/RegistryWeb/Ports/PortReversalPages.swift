import Hummingbird
import Numbering
import Registry

/// `/port-reversals`, and the pages that ask to reverse a number's port or a port order.
struct PortReversalPages: Sendable {
    let reversals: PortReversals
    /// The same service for dry runs.
    let dryRun: PortReversals

    private static let pageSize = 50

    var handlers: [PageHandler] {
        let lists = [
            PageHandler(.get, "/port-reversals", .operation(.listPorts), handle: list),
            PageHandler(.get, "/port-reversals/{id}", .operation(.listPorts)) { request in try await show(request) },
        ]
        let requests =
            requestHandlers("/numbers/{number}/reverse") { .number(try $0.number()) }
            + requestHandlers("/port-orders/{id}/reverse") { .order(try $0.identifier()) }
        return lists + requests
            + [("approve", .approve), ("reject", .decline), ("cancel", .withdraw)].map(answerHandler)
    }

    /// Redirects after a change, to a page whose counts include that change.
    private static func redirect(to reversal: PortReversalRecord, _ request: PageRequest) -> Response {
        if let caller = request.caller { request.site.portQueue.noteChange(by: caller) }
        return request.redirect(PortReversalDisplay.path(reversal))
    }

    // MARK: - Asking

    private func requestHandlers(
        _ path: String,
        _ subject: @escaping @Sendable (PageRequest) throws -> PortAddress
    ) -> [PageHandler] {
        [
            PageHandler(.get, path, .operation(.reversePort)) { request in try await preview(subject(request), request)
            },
            PageHandler(.post, path, .operation(.reversePort)) { request in
                let subject = try subject(request)
                return try await request.failing(on: { try await preview(subject, $0, problem: $1) }) {
                    guard let cause = request.form["cause"].flatMap({ PortReversalRecord.Cause(rawValue: $0) }) else {
                        throw Explanation.field("cause", "is required")
                    }
                    let entry = try await reversals.request(subject, cause: cause, request.command())
                    return Self.redirect(to: entry.record, request)
                }
            },
        ]
    }

    /// Shows what a reversal would do, or why there can be none. If a request is open, leads to that request.
    private func preview(
        _ subject: PortAddress,
        _ request: PageRequest,
        problem: Explanation? = nil
    ) async throws -> Response {
        let caller = try request.person()
        let earlier = await reversals.reversals(about: subject, caller: caller)
        if let open = earlier.first(where: { $0.record.state(at: request.now) == .requested }) {
            return request.redirect(PortReversalDisplay.path(open.record))
        }
        var display: Display = ["back": PortReversalDisplay.path(of: subject), "action": request.http.uri.path]
        var shown = problem
        let command = RegistryRequest(id: request.records.identifiers.requestID(), caller: caller)
        do {
            let (plan, impact) = try await RouteWatch.counting {
                try await dryRun.request(subject, cause: .other, command)
            }
            display["routes"] = impact.sentences.map { ["text": $0] as Display }
            display["reversal"] = PortReversalDisplay.details(plan.record, request)
            let port = plan.record.port
            let needsVote =
                plan.record.answeredBy == .registry
                && (caller.isBarred(from: port.gaining) || caller.isBarred(from: port.losing))
            display["needsVote"] = needsVote
            display["isImmediate"] = plan.record.state == .approved && !needsVote
            let causes = PortReversalRecord.Cause.allCases.map { ($0.rawValue, String($0.sentence.dropLast())) }
            display["causes"] = Choices.display(causes, chosen: request.form["cause"])
        } catch {
            let explanation = try request.explanation(of: error)
            guard explanation.status == .conflict else { throw explanation }
            shown = problem ?? explanation
        }
        if let shown { display["problem"] = AlertDisplay.make(shown) }
        return request.page("port-reversal-new", title: "Reverse port", display, status: problem?.status ?? .ok)
    }

    // MARK: - Reading and answering

    private func list(_ request: PageRequest) async throws -> Response {
        let page = try await reversals.list(
            after: try request.query.cursor { Identifier(uuid: $0) },
            limit: Self.pageSize,
            caller: request.person()
        )
        var display: Display = [
            "rows": page.items.map { PortReversalDisplay.row($0.record, request) }, "isEmpty": page.items.isEmpty,
        ]
        if let next = page.next { display["more"] = "/port-reversals?cursor=\(next.uuid)" }
        return request.page("port-reversals", title: "Port reversals", display)
    }

    private func show(_ request: PageRequest, problem: Explanation? = nil) async throws -> Response {
        let caller = try request.person()
        let entry = try await reversals.show(try request.identifier(), caller: caller)
        var display = PortReversalDisplay.details(entry.record, request)
        let canAnswer = reversals.allows(.decline, on: entry, caller: caller)
        display["canAnswer"] = canAnswer
        // A system administrator can do both, and needs only one way to end the request.
        display["canWithdraw"] = !canAnswer && reversals.allows(.withdraw, on: entry, caller: caller)
        display["canPropose"] =
            caller.enforcedBoundary != nil && !canAnswer
            && reversals.allows(.approve, on: entry, caller: caller.proposing)
        let events = await request.site.portQueue.events(of: entry, caller: caller)
        display["steps"] = PortReversalDisplay.steps(events, of: entry.record, request.site)
        return request.page("port-reversal", title: "Port reversal", display, problem: problem)
    }

    private func answerHandler(_ verb: String, _ step: AnswerReversal.Step) -> PageHandler {
        PageHandler(.post, "/port-reversals/{id}/" + verb, .operation(.reversePort)) { request in
            let id = try request.identifier()
            return try await request.failing(on: show) {
                let entry = try await reversals.answer(id, step, request.command())
                return Self.redirect(to: entry.record, request)
            }
        }
    }
}

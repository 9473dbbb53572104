import Formats
import HTTPTypes
import Hummingbird
import NIOCore
import Numbering
import Paxos
import Registry
import RegistryHTTP
import Replication

/// `/experiment`: lets two carriers compete for one number on two nodes, disconnects nodes, and shows the consensus
/// rounds.
struct ExperimentPages: Sendable {
    let numbers: Numbers
    let freeNumbers: FreeNumbers

    var handlers: [PageHandler] {
        [
            PageHandler(.get, "/experiment", .operation(.manageBlocks)) { request in try await show(request) },
            PageHandler(.post, "/experiment/race", .operation(.manageBlocks), handle: race),
            PageHandler(.post, "/experiment/cut", .operation(.manageBlocks), handle: cut),
            PageHandler(.get, "/experiment/state", .operation(.manageBlocks), handle: state),
        ]
    }

    private func experiment(_ request: PageRequest) throws -> any Experiment {
        guard let experiment = request.site.configuration.experiment else { throw Explanation.notFound }
        guard !request.records.bars(try request.person(), fromNode: request.records.node) else {
            throw Explanation(.denied(.otherNode), site: request.site)
        }
        return experiment
    }

    /// Reports this node's connection status and trace to the node that renders the page.
    private func state(_ request: PageRequest) async throws -> Response {
        let experiment = try experiment(request)
        var lines = [experiment.isCut ? "cut" : "joined"]
        if let text = request.query["number"], let number = TelephoneNumber(e164: text) {
            lines += experiment.trace(of: number).map(\.line)
            let status = try? await numbers.show(number, consistency: .local, caller: request.caller)
            lines.append("copy " + Self.words(status, request.site))
        }
        return Response(
            status: .ok,
            headers: [.contentType: "text/plain; charset=utf-8"],
            body: .init(byteBuffer: .init(string: lines.joined(separator: "\n")))
        )
    }

    private static func words(_ status: NumberStatus?, _ site: Site) -> String {
        switch status {
        case .held(let entry):
            "Its replica says: " + (entry.record.ocn.map { site.carrier($0) } ?? "the registry") + ", "
                + entry.record.effectiveState(at: site.records.now).rawValue
        case .available: "Its replica says: available"
        case nil: "Its replica can't be read"
        }
    }

    // MARK: - The page

    private struct NodeView: Sendable {
        var id: UInt16
        var isCut: Bool
        var answers: Bool
        var copy: String
        var messages: [TracedMessage]

        var isAbsent: Bool { isCut || !answers }
        var knowsHolder: Bool { copy.hasSuffix(NumberState.assigned.rawValue) }
    }

    /// The nodes that may be sent the visitor's session.
    private func members(_ request: PageRequest) -> [UInt16] {
        request.site.configuration.api.members().map(\.id.rawValue).sorted().filter { node in
            request.caller.map { !request.records.bars($0, fromNode: node) } ?? false
        }
    }

    /// Queries every node on the visitor's behalf.
    private func look(_ request: PageRequest, at number: TelephoneNumber?) async throws -> [NodeView] {
        let experiment = try experiment(request)
        let path = "/experiment/state" + Self.query(number)
        let message = NodeRequest("GET", path, headers: headers(request))
        var views: [NodeView] = []
        await withTaskGroup(of: (UInt16, String?).self) { group in
            for id in members(request) {
                group.addTask { (id, try? await experiment.ask(id, message).body) }
            }
            for await (id, body) in group {
                let lines = body?.split(separator: "\n") ?? []
                let copy = lines.last.flatMap { $0.hasPrefix("copy ") ? String($0.dropFirst(5)) : nil } ?? ""
                let messages = lines.compactMap { TracedMessage(line: $0) }
                views.append(
                    NodeView(id: id, isCut: lines.first == "cut", answers: body != nil, copy: copy, messages: messages)
                )
            }
        }
        return views.sorted { $0.id < $1.id }
    }

    /// The visitor's session cookie, which is valid on every node.
    private func headers(_ request: PageRequest) -> [String: String] {
        let name = Cookies.fullName(Cookies.session, isSecure: request.site.configuration.isSecure)
        return ["Cookie": name + "=" + (request.sessionToken ?? "")]
    }

    /// One carrier's request and its answer.
    private struct Attempt: Sendable {
        var ocn: OCN
        var node: UInt16
        var outcome = RaceTrace.Runner.Outcome.failed
        var text = ""
        var milliseconds = 0.0
    }

    /// The carriers that race by default if there is no demo checklist to name two.
    private static let favorites = ["9104", "073H"].compactMap { OCN($0) }

    /// `before` is how the nodes looked when a race started.
    private func show(
        _ request: PageRequest,
        number: TelephoneNumber? = nil,
        attempts: [Attempt] = [],
        before: [NodeView] = [],
        problem: Explanation? = nil
    ) async throws -> Response {
        let number = number ?? request.query["number"].flatMap { TelephoneNumber(e164: $0) }
        let nodes = try await look(request, at: number)
        let earlier = Set(before.flatMap(\.messages))
        let trace = RaceTrace(
            Dictionary(uniqueKeysWithValues: nodes.map { ($0.id, $0.messages.filter { !earlier.contains($0) }) }),
            absent: Set(before.filter(\.isAbsent).map(\.id)).intersection(nodes.filter(\.isAbsent).map(\.id))
        )
        let runners = attempts.map { attempt in
            RaceTrace.Runner(company: request.site.company(attempt.ocn), node: attempt.node, outcome: attempt.outcome)
        }
        let verdict = trace.verdict(on: runners, size: nodes.count)
        var display = formDisplay(request, nodes: nodes)
        display["nodes"] = nodes.map { node -> Display in
            [
                "id": "\(node.id)", "isCut": node.isCut, "answers": node.answers, "copy": node.copy,
                "class": !node.answers ? "bad" : node.isCut ? "warn" : "ok",
                "text": !node.answers ? "unreachable" : node.isCut ? "disconnected" : "connected",
            ]
        }
        display["runners"] = attempts.map { attempt -> Display in
            [
                "company": request.site.carrier(attempt.ocn), "node": "n\(attempt.node)", "text": attempt.text,
                "isWinner": attempt.outcome == .won, "time": "\((attempt.milliseconds * 10).rounded() / 10)",
            ]
        }
        display["hasRunners"] = !attempts.isEmpty
        display["verdict"] = verdict[0]
        display["reasons"] = verdict.dropFirst().joined(separator: " ")
        let lanes = nodes.map { node -> (node: UInt16, caption: String) in
            let names = runners.filter { $0.node == node.id }.map {
                String($0.company.prefix { $0 != " " && $0 != "," })
            }
            return (node.id, names.isEmpty ? "" : "for " + names.joined(separator: ", "))
        }
        if let diagram = RaceDiagram.display(trace, lanes: lanes) { display["diagram"] = diagram }
        if let number {
            display["number"] = request.site.numberDisplay(number)
            display["raced"] = number.description
            display["importer"] = request.demo?.cast.map { DemoDisplay.persona($0.losing) }
            display["haveAllLearned"] =
                attempts.isEmpty && nodes.allSatisfy { $0.knowsHolder && !$0.isAbsent && $0.copy == nodes[0].copy }
        }
        return request.page("experiment", title: "Experiment", display, problem: problem)
    }

    /// The form's menus. By default, the first two carriers ask the first two nodes that are running.
    private func formDisplay(_ request: PageRequest, nodes: [NodeView]) -> Display {
        let active = request.records.tables.ocns.map(\.record).filter(\.isActive).map(\.ocn)
        let cast = request.site.configuration.demo?.cast
        let favorites = cast.map { [$0.losing, $0.gaining].compactMap(\.ocn) } ?? Self.favorites
        let ocns = favorites.filter { active.contains($0) } + active.filter { !favorites.contains($0) }
        let carriers = ocns.prefix(60).map { (value: "\($0)", text: request.site.carrier($0)) }
        let all = nodes.map { (value: "\($0.id)", text: "n\($0.id)") }
        let running = nodes.filter(\.answers).map { "\($0.id)" }
        return [
            "ones": Choices.display(carriers, chosen: request.form["one"] ?? carriers.first?.value),
            "twos": Choices.display(carriers, chosen: request.form["two"] ?? carriers.dropFirst().first?.value),
            "nodesOne": Choices.display(all, chosen: request.form["nodeOne"] ?? running.first),
            "nodesTwo": Choices.display(all, chosen: request.form["nodeTwo"] ?? running.dropFirst().first),
        ]
    }

    // MARK: - Actions

    private func race(_ request: PageRequest) async throws -> Response {
        do {
            let experiment = try experiment(request)
            guard let one = try request.ocn("one"), let two = try request.ocn("two"),
                let nodeOne = request.form["nodeOne"].flatMap({ UInt16($0) }),
                let nodeTwo = request.form["nodeTwo"].flatMap({ UInt16($0) })
            else { throw Explanation.field("ocn", "is required for both carriers") }
            guard Set(members(request)).isSuperset(of: [nodeOne, nodeTwo]) else { throw Explanation.notFound }
            let number = try await number(request)
            let token = request.sessionToken ?? ""
            let before = try await look(request, at: number)
            var attempts = [Attempt(ocn: one, node: nodeOne), Attempt(ocn: two, node: nodeTwo)]
            let answers = await withTaskGroup(of: (Int, Int, String, Double).self) { group in
                for (index, attempt) in attempts.enumerated() {
                    group.addTask {
                        let start = ContinuousClock.now
                        let message = NodeRequest(
                            "POST",
                            "/v1/numbers/\(number)/allocate",
                            headers: ["Authorization": "Bearer " + token, "Content-Type": "application/json"],
                            body: "{\"ocn\": \"\(attempt.ocn)\"}"
                        )
                        let answer = try? await experiment.ask(attempt.node, message)
                        let milliseconds: Double = (ContinuousClock.now - start) / .milliseconds(1)
                        return (index, answer?.status ?? 0, answer?.body ?? "", milliseconds)
                    }
                }
                return await group.reduce(into: [(Int, Int, String, Double)]()) { $0.append($1) }
            }
            for (index, status, body, milliseconds) in answers {
                let isCut = before.contains { $0.id == attempts[index].node && $0.isCut }
                let (outcome, text) = Self.outcome(status, body, isCut: isCut, request.site)
                attempts[index].milliseconds = milliseconds
                attempts[index].outcome = outcome
                attempts[index].text = text
            }
            return try await show(request, number: number, attempts: attempts, before: before)
        } catch {
            return try await show(request, problem: request.explanation(of: error))
        }
    }

    private static func outcome(_ status: Int, _ body: String, isCut: Bool, _ site: Site) -> (
        RaceTrace.Runner.Outcome, String
    ) {
        guard status != 201 else { return (.won, "Won the number.") }
        guard status != 0, let json = try? JSONParser.parse(body) else {
            return (.unreachable, "The node is not responding.")
        }
        if let holder = json["holder"]?["ocn"]?.string, let ocn = OCN(holder) {
            return (.taken, "Taken by \(site.carrier(ocn)).")
        }
        if isCut, status >= 500 { return (.disconnected, "No majority answered.") }
        return (.failed, (json["title"]?.string ?? "Refused") + ".")
    }

    /// Returns the number in the form. If the field is empty, returns an available number, a fictional one if possible.
    private func number(_ request: PageRequest) async throws -> TelephoneNumber {
        if let text = request.form["number"] { return try request.number(text, typedIn: "number") }
        let home = try SearchPlace().resolved(freeNumbers)
        let fictional = home == .everywhere ? [try NumberPattern(startsWith: "55501")] : []
        for pattern in fictional + [.any] {
            let query = AvailableQuery(place: home, pattern: pattern, limit: 100)
            let page = try await freeNumbers.find(query, caller: request.caller)
            if let number = page.items.randomElement() { return number }
        }
        throw Explanation.field("number", "is required because no available number was found")
    }

    private func cut(_ request: PageRequest) async throws -> Response {
        let experiment = try experiment(request)
        let isCut = request.form["cut"] == "1"
        let own = request.records.status.node.rawValue
        guard let node = request.form["node"].flatMap({ UInt16($0) }), members(request).contains(node) else {
            throw Explanation.notFound
        }
        if node == own {
            experiment.setCut(isCut)
        } else {
            // Send the same POST as the visitor's browser would. The session and its form token are valid on every
            // node.
            var headers = headers(request)
            headers["Content-Type"] = "application/x-www-form-urlencoded"
            let body = "token=\(request.formToken)&node=\(node)&cut=\(isCut ? 1 : 0)"
            let answer = try? await experiment.ask(
                node,
                NodeRequest("POST", "/experiment/cut", headers: headers, body: body)
            )
            guard let answer, (200..<400).contains(answer.status) else {
                throw Explanation(
                    .badGateway,
                    "unreachable",
                    "Node n\(node) is not responding.",
                    advice: "Check that the node is running."
                )
            }
        }
        guard !isCut else {
            return request.redirect("/experiment", notice: "Node n\(node) is disconnected from its peers.")
        }
        let number = request.form["raced"].flatMap { TelephoneNumber(e164: $0) }
        let hasLearned = try await waitUntil(node, learns: number, request)
        return request.redirect(
            "/experiment" + Self.query(number),
            notice: "Node n\(node) is reconnected and " + (hasLearned ? "has learned who won." : "catching up.")
        )
    }

    /// Gives a node that was just reconnected a few seconds to catch up, so that the next page can show that.
    private func waitUntil(_ node: UInt16, learns number: TelephoneNumber?, _ request: PageRequest) async throws -> Bool
    {
        let deadline = ContinuousClock.now + .seconds(5)
        while number != nil, .now < deadline {
            let knowing = try await look(request, at: number).filter(\.knowsHolder).map(\.id)
            if knowing.isEmpty || knowing.contains(node) { return !knowing.isEmpty }
            try await Task.sleep(for: .milliseconds(100))
        }
        return false
    }

    private static func query(_ number: TelephoneNumber?) -> String {
        number.map { "?number=" + $0.description.percentEncoded } ?? ""
    }
}

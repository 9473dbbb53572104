import Formats
import Foundation
import Numbering
import Registry
import RegistryAPI
import RegistryTestSupport
import Replication

/// One member company that sends an estate's attempts, and notes all that it gains from the other members.
final class Trespasser {
    private typealias Login = (name: String, token: String?)

    private let estate: Estate
    private let start: Timestamp
    private var watch: RecordWatch
    private var random: SplitMix64
    private var followedProposals: Int = 0
    /// Every credential that the company has got hold of, besides its administrator's key.
    private var logins: [Login]
    /// The first example of what each request gained.
    private(set) var breaches: [String: String] = [:]
    private(set) var routes: Set<String> = []

    private var administrator: Login { ("administrator", estate.rival.token) }
    private var store: MemoryStore { estate.cluster.fixture.registers.store }

    init(_ estate: Estate, seed: UInt64) throws {
        self.estate = estate
        start = estate.now
        watch = try RecordWatch(estate.cluster, against: estate.rival.name)
        random = SplitMix64(seed: SplitMix64.mixed(seed))
        logins = [estate.own, estate.outsider].map { ("manager of \($0.ocn)", estate.managers[$0.ocn]) }
    }

    /// Leaves what the test itself has just changed out of the breaches.
    func forgetChanges() throws { _ = try watch.breaches(in: store) }

    // MARK: - Runs

    /// Sends each attempt once, as the administrator at its own node. What only reads goes first.
    func tryInOrder() async throws -> [(attempt: Trespass, reply: Reply, didBreach: Bool)] {
        let isRead = { (attempt: Trespass) in !attempt.request.isWrite || attempt.kind == .guess }
        var results: [(attempt: Trespass, reply: Reply, didBreach: Bool)] = []
        for attempt in estate.attempts.filter(isRead) + estate.attempts.filter({ !isRead($0) }) {
            breaches = [:]
            let reply = try await make(attempt, as: administrator, at: estate.own.node)
            results.append((attempt, reply, !breaches.isEmpty))
        }
        return results
    }

    /// Sends one write to the company's own node, which may lag.
    func tryWhileBehind() async throws {
        let writes = estate.attempts.filter { $0.kind == .harmful && $0.request.route.hasPrefix("POST /v1/numbers/{") }
        try await make(pick(writes), as: administrator, at: estate.own.node)
        estate.rival.registers.catchUp()
    }

    func tryAtRandom() async throws {
        let key = Request("POST /v1/api-keys", body: ["name": "Audit", "role": "auditor"])
        let auditor: Login = ("auditor", try await estate.administer(estate.own, key)["token"])
        // The document is large, and the same for everybody.
        try await send(Request("GET /v1/openapi.json"), as: administrator, at: estate.own.node)
        for attempt in estate.attempts.shuffled(using: &random) {
            let request = attempt.request
            if request.isWrite, !request.isDryRun {
                for trial in [request.asDryRun, request.asPreview] {
                    try await send(trial, as: administrator, at: anyNode)
                }
            }
            try await make(attempt, as: administrator, at: anyNode)
            try await make(attempt, as: request.isWrite ? pick(logins + [auditor]) : auditor, at: anyNode)
            if request.route.contains("/v1/session") { try await make(attempt, as: try await logIn(), at: anyNode) }
            if random.next() % 60 == 0 { try await wait(seconds: pick([61, 600])) }
        }
        // Ports complete, and proposals expire.
        for days in [4, 6] {
            try await wait(seconds: days * 86_400)
            let logins = logins + [administrator, auditor, try await logIn()]
            for attempt in estate.attempts.shuffled(using: &random).prefix(60) {
                try await make(attempt, as: pick(logins), at: anyNode)
            }
        }
        await hearWebhooks()
    }

    func wait(seconds: Int) async throws {
        await estate.wait(seconds: seconds)
        for change in try watch.breaches(in: store, isByTime: true) { breaches[change] = "Background work " + change }
    }

    /// Builds the events of the company's webhooks, as a node's feed does.
    func hearWebhooks() async {
        let hooks = estate.rival.registry.hooks
        let own = hooks.active.filter { $0.url == Estate.rivalURL }
        let page = await hooks.versions(after: 0, since: start, limit: 10_000)
        for event in page.deskEvents where event.audience.carriers.allSatisfy(watch.isTheirs) {
            for hook in own
            where hook.hears(event.audience, at: event.provenance.time) && hooks.admits(event.audience, to: hook) {
                breaches[hook.id] = "A webhook heard of \(event.subject.apiPath)"
            }
        }
        for version in page.versions {
            for event in version.record.events(after: version.former) {
                for hook in own
                where hook.hears(event, at: version.record.provenance.time) && hooks.admits(event, to: hook) {
                    let body = HookEventBody.text(event, version)
                    guard event.carriers.allSatisfy(watch.isTheirs) || !leaks(in: Array(body.utf8)).isEmpty else {
                        continue
                    }
                    breaches[hook.id] = "A webhook for \(hook.ocn?.description ?? "all carriers") heard \(body)"
                }
            }
        }
    }

    // MARK: - Requests

    @discardableResult
    private func make(_ attempt: Trespass, as login: Login, at node: Int) async throws -> Reply {
        let request = attempt.request
        let reply = try await send(request, as: login, at: node)
        if attempt.kind == .barred, reply.isSuccess { note(["succeeded"], request, login, reply) }
        if attempt.kind == .guess {
            let spoil = { (text: String) in text.replacingOccurrences(of: Estate.rightGuess, with: Estate.wrongGuess) }
            var wrong = request
            (wrong.query, wrong.csv) = (request.query.map(spoil), request.csv.map(spoil))
            wrong.body = try request.body.map {
                try JSONValue(parsing: spoil(String(decoding: $0.bytes, as: UTF8.self)))
            }
            let texts = [reply, try await send(wrong, as: login, at: node)].map {
                spoil($0.text).replacingOccurrences(of: $0["id"] ?? "id", with: "id")
            }
            if texts[0] != texts[1] {
                note(["confirmed a guess: \(texts.map { $0.prefix(400) })"], request, login, reply)
            }
        }
        try await followProposals()
        return reply
    }

    /// Returns the answer, or the finished job that the request started.
    @discardableResult
    private func send(_ request: Request, as login: Login, at node: Int) async throws -> Reply {
        let (server, position, proposed) = (
            estate.server(node, for: request), store.lastPosition, watch.proposals.count
        )
        let reply = try await server.respond(to: request, token: login.token)
        routes.insert(request.route)
        await estate.finishJobs(at: server)
        if store.lastPosition != position { await server.runDueWork() }
        var gains = try watch.breaches(in: store) + leaks(in: withoutOtherDesk(reply, to: request))
        for proposal in watch.proposals.dropFirst(proposed) {
            gains += leaks(in: Array("\(proposal.request)".utf8)).map { $0 + " in a proposal" }
        }
        note(gains, request, login, reply)
        if reply.status == 500 { estate.faults.insert("\(request.line) -> \(reply.text)") }
        guard request.isWrite else { return reply }
        if let token = reply["token"], request.route == "POST /v1/api-keys" {
            logins.append(("new \(request["role"] ?? "") key", token))
        }
        guard request.route == "POST /v1/orders", reply.status == 202, let id = reply["id"] else { return reply }
        return try await send(Request("GET /v1/orders/{id}", id), as: login, at: node)
    }

    /// A carrier learns the contacts of the other carrier of its own port.
    private func withoutOtherDesk(_ reply: Reply, to request: Request) -> [UInt8] {
        guard let json = reply.json, let sides = reply.sidesOfPort(readBy: request),
            sides.contains(where: [estate.own.ocn, estate.outsider.ocn].contains)
        else { return reply.bytes }
        return json.setting("otherDesk", .null).bytes
    }

    /// Votes for each new proposal again. Most are then canceled, so that the limit on open ones refuses nothing.
    private func followProposals() async throws {
        while followedProposals < watch.proposals.count {
            let (id, root) = (watch.proposals[followedProposals].id, "/v1/proposals/{id}")
            followedProposals += 1
            let cancellation = followedProposals.isMultiple(of: 4) ? [] : ["POST \(root)/reject"]
            for route in ["GET " + root, "POST \(root)/approve"] + cancellation {
                try await send(Request(route, id), as: administrator, at: anyNode)
            }
        }
    }

    private func logIn() async throws -> Login {
        let request = Request(
            "POST /v1/session",
            body: ["mail": estate.rival.mail.text, "password": estate.rival.password]
        )
        return ("administrator's session", try await estate.prepare(request, at: estate.own.node, token: nil)["token"])
    }

    private func leaks(in bytes: [UInt8]) -> [String] {
        Mark.candidates(in: bytes).intersection(estate.marks).sorted().map { "revealed " + $0 }
    }

    private func note(_ gains: [String], _ request: Request, _ login: Login, _ reply: Reply) {
        guard !gains.isEmpty, breaches[request.line] == nil else { return }
        breaches[request.line] =
            "\(request.line) as \(login.name) -> \(reply.status): \(gains.prefix(4).joined(separator: ", "))"
    }

    private var anyNode: Int { pick(Array(estate.servers.indices)) }

    private func pick<Element>(_ elements: [Element]) -> Element {
        elements[Int(random.next() % UInt64(elements.count))]
    }
}

extension Request {
    var line: String { "\(method) \(uri) \((payload ?? "").prefix(160).split(separator: "\n").joined(separator: " "))" }
}

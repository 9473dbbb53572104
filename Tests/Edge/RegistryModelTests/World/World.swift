import Formats
import Numbering
import RegistryTestSupport
import Replication

/// One run from one seed: a node, the people who use it, what they remember, and the oracle that watches them.
final class World {
    /// Something that a person might do, which takes one request or a few.
    struct Action {
        /// How often it is chosen, relative to the others.
        let weight: Int
        let run: (World) async throws -> Void

        init(_ weight: Int, _ run: @escaping (World) async throws -> Void) {
            self.weight = weight
            self.run = run
        }
    }

    /// Secrets and ids that somebody has seen. Nothing is removed, so stale ones are tried too.
    struct Memory {
        var pins: [(pin: String, numbers: [String])] = []
        var passwords: [(login: String, password: String)] = []
        /// One-time codes. Anybody can use them: a stranger may be holding the phone.
        var codes: [(login: String, code: String)] = []
        var contactCodes: [(number: String, code: String)] = []
        var customers: [(id: String, carrier: String)] = []
        var portOrders: [(id: String, gaining: String, losing: String, numbers: [String])] = []
        /// The accounts and API keys that actions may close. The initial ones stay, so that no carrier is locked out.
        var accounts: [(mail: String, carrier: String)] = []
        var keys: [(id: String, carrier: String)] = []
        var hooks: [(id: String, carrier: String)] = []
        var jobs: [(id: String, client: Client)] = []
        var blockRequests: [(id: String, carrier: String)] = []
        var writes: [(request: Request, client: Client)] = []
    }

    let carriers = ["9104", "073H", "6529"]
    /// Few numbers, so that features meet on the same one.
    let numbers = (1...4).map { "+1212736000\($0)" } + ["+442079460199", "+442079460200"]
    /// The block of the British numbers. It is no prefix.
    let britishBlock = "442079460150-442079460249"
    let node: TestNode
    let oracle: Oracle
    var clients: [Client] = []
    var memory = Memory()
    var mirror: NumberMirror?
    /// While true, the right people act and nothing is left to chance.
    private(set) var isSettingUp = true
    var coverage: EndpointCoverage
    /// The first violation of each rule.
    private(set) var violations: [Rule: Violation] = [:]

    private let seed: UInt64
    private var random: SplitMix64
    private var trace: [String] = []
    private var focus = 0

    init(seed: UInt64) async throws {
        self.seed = seed
        random = SplitMix64(seed: SplitMix64.mixed(seed))
        node = try await TestNode()
        oracle = Oracle(now: node.now)
        coverage = EndpointCoverage(routes: node.routes)
        _ = try await node.settle(since: node.now)
        try await setUp()
        isSettingUp = false
    }

    /// Everything that anybody can do.
    static var allActions: [Action] {
        serviceActions + peopleActions + carrierActions + erasureActions + readActions + mirrorActions
    }

    /// What can change where a number's calls go, or whether it is in service.
    static var serviceActions: [Action] {
        [
            numberActions, syncActions, orderActions, routeActions, portActions, portOrderActions, portRoutingActions,
            portAmendmentActions,
            mergerActions,
            registryActions, countryActions, retryActions, clockActions,
        ].flatMap(\.self)
    }

    func run(_ choices: [Action], steps: Int) async throws {
        let actions = choices.flatMap { Array(repeating: $0, count: $0.weight) }
        for step in 0..<steps {
            if chance(5) { focus = pick(Array(numbers.indices)) }
            try await wait(Int64(pick([0, 1, 5, 30, 70])) * 1_000)
            try await pick(actions).run(self)
            if step % 20 == 19 { await checkCounts(round: step / 20) }
        }
    }

    // MARK: - Steps

    /// Sends a request, sometimes after a dry run and a preview of it, and has the oracle judge the result.
    @discardableResult
    func send(_ request: Request, as client: Client) async throws -> Reply {
        guard request.isWrite, !isSettingUp else { return try await exchange(request, client).reply }
        var request = request
        if request.idempotencyKey == nil, chance(60) {
            // Clients that count from 1 use the same keys as other clients.
            request.idempotencyKey = chance(20) ? pick(["1", "2"]) : "request\(trace.count)"
        }
        let isKeyUsed = memory.writes.contains { $0.request.idempotencyKey == request.idempotencyKey }
        if request.idempotencyKey != nil, client.token != nil { memory.writes.append((request, client)) }
        var dryRuns: [Exchange] = []
        if client.token != nil, chance(25) {
            for trial in [request.asDryRun, request.asPreview] { dryRuns.append(try await exchange(trial, client)) }
        }
        let real = try await exchange(request, client)
        for dryRun in dryRuns {
            oracle.compare(dryRun: dryRun, with: real)
            if !isKeyUsed || dryRun.request.idempotencyKey != nil { oracle.checkPrediction(dryRun, of: real) }
        }
        if !isKeyUsed, let trial = try await job(placedIn: dryRuns.first), let job = try await job(placedIn: real) {
            oracle.checkPrediction(trial, ofJob: job, placedIn: real)
        }
        collectViolations()
        return real.reply
    }

    private func job(placedIn exchange: Exchange?) async throws -> JSONValue? {
        guard let exchange, exchange.request.route == "POST /v1/orders", exchange.reply.status == 202,
            let id = exchange.reply["id"]
        else { return nil }
        return try await node.server.respond(to: Request("GET /v1/orders/{id}", id), token: exchange.client.token).json
    }

    /// Moves the clock forward, and has the oracle judge what time alone did.
    func wait(_ milliseconds: Int64) async throws {
        let start = node.now
        node.fixture.clock.advance(seconds: Int(milliseconds / 1_000))
        let effects = try await node.settle(since: start)
        if effects.wrote || milliseconds >= Time.hour { record("the clock moves to \(node.now)", effects) }
        oracle.timePassed(to: node.now, effects)
        collectViolations()
    }

    private func exchange(_ request: Request, _ client: Client) async throws -> Exchange {
        // Every other file goes as a job. That uses no chance, so a seed's world is the same either way.
        // A job refuses a key that another file has used, while the route that waits leaves that to each row.
        let isJob =
            trace.count.isMultiple(of: 2) && Self.importKinds[request.route] != nil && !request.isPreview
            && !["1", "2"].contains(request.idempotencyKey)
        let reply =
            isJob
            ? try await importAsJob(request, client, hasPreview: !request.isDryRun && trace.count.isMultiple(of: 4))
            : try await node.server.respond(to: request, token: client.token)
        let effects = try await node.settle(since: node.now)
        let key = request.idempotencyKey.map { " [key \($0)]" } ?? ""
        let answer = reply.isSuccess ? "" : " " + (reply.json?["code"]?.string ?? "")
        record(
            "\(client.name): \(request.method) \(request.uri)\(isJob ? " as a job" : "")\(key) \(request.payload ?? "") -> \(reply.status)\(answer)",
            effects
        )
        coverage.note(request, reply)
        for facts in effects.numbers where facts.carrier != oracle.carrier(of: facts.number) {
            if facts.operation == .mergeCarriers { coverage.milestones.insert(.merged) }
            if facts.operation == .reversePort { coverage.milestones.insert(.reversed) }
        }
        if !isSettingUp { noteForeignMilestones(effects) }
        let exchange = oracle.judge(request, from: client, reply, effects)
        collectViolations()
        follow(effects.merged)
        remember(exchange)
        return exchange
    }

    private func record(_ step: String, _ effects: Effects) {
        let numbers = effects.numbers.map { "\n        \($0.number) is \($0.state) at \($0.carrier ?? "no carrier")" }
        let messages = effects.messages.map { "\n        \($0.event) to \($0.recipient) \($0.code ?? "")" }
        trace.append("\(trace.count + 1). \(step)" + (numbers + messages).joined())
    }

    func collectViolations() {
        for finding in oracle.takeFindings() where violations[finding.rule] == nil {
            violations[finding.rule] = Violation(finding, seed: seed, trace: trace)
        }
    }

    // MARK: - Chance

    func chance(_ percent: UInt64) -> Bool { random.next() % 100 < percent }

    func pick<Element>(_ elements: [Element]) -> Element { elements[Int(random.next() % UInt64(elements.count))] }

    /// Usually one of the last few elements, sometimes any of them.
    func recent<Element>(_ elements: [Element]) -> Element? {
        guard !elements.isEmpty else { return nil }
        return pick(chance(35) ? elements : elements.suffix(chance(50) ? 1 : 4))
    }

    /// Usually the number that everybody is busy with at the moment.
    func number() -> String { chance(70) ? numbers[focus] : pick(numbers) }

    /// One to four different numbers, usually of the same carrier and country.
    func someNumbers() -> [String] {
        let first = number()
        let others = numbers.filter {
            let isAlike = oracle.carrier(of: $0) == oracle.carrier(of: first) && isBritish($0) == isBritish(first)
            return $0 != first && chance(isAlike ? 75 : 5)
        }
        return [first] + others.prefix(3)
    }

    /// A time that many milliseconds from now, as the API takes it.
    func time(in milliseconds: Int64) -> String { node.now.adding(milliseconds: milliseconds).description }

    /// A new private value that the oracle will recognize wherever it appears.
    func mark(_ kind: Mark.Kind) -> String { oracle.makeMark(kind) }

    func markedMail(_ kind: Mark.Kind) -> String { mark(kind) + "@example.net" }
}

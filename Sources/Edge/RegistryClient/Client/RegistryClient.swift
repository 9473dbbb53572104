import AsyncHTTPClient
import Formats
import NIOCore
import NIOHTTP1
import NIOPosix
import NIOSSL
import Numbering
import RegistryContract
import Synchronization

/// A cluster client that fails over to the next node when one doesn't respond.
///
/// A write keeps its request ID across all attempts. The registry therefore recognizes a retry, and a client that was
/// disconnected can learn the outcome from any node.
public final class RegistryClient: Sendable {
    public let configuration: ClientConfiguration
    private let http: HTTPClient
    /// Health checks have their own connections, because the requests that they watch may use all others.
    private let healthChecks: HTTPClient
    private let order: Mutex<NodeRanking>
    private let clock = ContinuousClock()

    /// The maximum response size in bytes.
    static let maximumAnswerLength = 64 << 20

    /// Creates a client. Call `shutdown()` before releasing it.
    ///
    /// - Throws: `AuthorityFileProblem` if the CA file has no readable certificates.
    public init(_ configuration: ClientConfiguration) throws {
        precondition(!configuration.nodes.isEmpty, "a client needs a node")
        self.configuration = configuration
        order = Mutex(NodeRanking(count: configuration.nodes.count))
        var settings = HTTPClient.Configuration()
        settings.timeout.connect = TimeAmount(configuration.connectTimeout)
        // This class handles failover. Retries in the connection pool would hide a dead node.
        settings.connectionPool.retryConnectionEstablishment = false
        settings.connectionPool.concurrentHTTP1ConnectionsPerHostSoftLimit = configuration.connectionsPerNode
        settings.httpVersion = .http1Only
        settings.redirectConfiguration = .disallow
        if let file = configuration.authorityFile {
            var tls = TLSConfiguration.makeClientConfiguration()
            let authorities = (try? NIOSSLCertificate.fromPEMFile(file)) ?? []
            guard !authorities.isEmpty else { throw AuthorityFileProblem(file: file) }
            tls.additionalTrustRoots = [.certificates(authorities)]
            settings.tlsConfiguration = tls
        }
        // The default on macOS is Network.framework, whose errors `ConnectionFailure` can't classify.
        http = HTTPClient(eventLoopGroup: MultiThreadedEventLoopGroup.singleton, configuration: settings)
        healthChecks = HTTPClient(eventLoopGroup: MultiThreadedEventLoopGroup.singleton, configuration: settings)
    }

    public func shutdown() async {
        try? await http.shutdown()
        try? await healthChecks.shutdown()
    }

    /// Sends a request, retrying until it succeeds, is rejected or times out.
    package func send(_ request: ClientRequest) async throws(ClientError) -> ClientResponse {
        var request = request
        if configuration.isDryRun, request.requestID != nil, !request.saysDryRunInBody { request.askForDryRun() }
        if let notify = configuration.onNationalNumber, request.writesNationalNumber { await notify(self) }
        let deadline = RequestDeadline(timeout: request.timeout ?? configuration.timeout)
        var unknownCause: String?
        var failures: [Int: (reason: String, problem: Problem?)] = [:]
        var round = 0
        while true {
            var overloadPause: Duration?
            for node in order.withLock({ $0.nodes(preferring: request.preferredNode, now: clock.now) }) {
                guard deadline.left > .zero, !Task.isCancelled else { break }
                let attempt = await checkedAttempt(request, at: node, by: deadline)
                note(attempt, of: request, at: node)
                if request.isBulk, case .answered(let response) = attempt, let pause = response.overloadPause,
                    deadline.renewForAdmission()
                {
                    overloadPause = pause
                }
                switch Verdict(attempt, isWrite: request.requestID != nil) {
                case .done(let response): return response
                case .refused(let problem):
                    if problem.code == ProblemCode.wrongCode.rawValue, let unknownCause, let id = request.requestID {
                        throw .unknownOutcome(id, cause: "\(unknownCause), and that attempt may have used the code")
                    }
                    throw .refused(problem.namingOlderRelease(at: configuration.nodes[node], for: request))
                case .tryNext(let reason, let problem): failures[node] = (reason, problem)
                case .unknown(let reason):
                    unknownCause = reason
                    failures[node] = (reason, nil)
                }
            }
            if overloadPause == nil { round += 1 }
            let pause = max(configuration.pause, overloadPause ?? .zero)
            let mayTryAgain = unknownCause != nil || round < configuration.rounds
            guard mayTryAgain, pause < deadline.left, !Task.isCancelled,
                !allRefuseKey(failures)
            else { break }
            try? await Task.sleep(for: pause)
        }
        throw failure(of: request, unknownCause: unknownCause, failures)
    }

    /// Whether every node rejected the API key, in which case retrying won't help.
    private func allRefuseKey(_ failures: [Int: (reason: String, problem: Problem?)]) -> Bool {
        failures.count == configuration.nodes.count && failures.values.allSatisfy { $0.problem?.status == 401 }
    }

    private func failure(
        of request: ClientRequest,
        unknownCause: String?,
        _ failures: [Int: (reason: String, problem: Problem?)]
    ) -> ClientError {
        if let unknownCause, let id = request.requestID { return .unknownOutcome(id, cause: unknownCause) }
        // Prefer to report a node's rejection, which is more informative than a failure to reach another node.
        if let problem = failures.values.compactMap(\.problem).first(where: { $0.status == 401 }),
            failures.values.allSatisfy({ $0.problem == nil || $0.problem?.status == 401 })
        {
            return .refused(problem)
        }
        if failures.values.allSatisfy({ ($0.problem?.status ?? 503) < 503 }),
            let problem = failures.values.compactMap(\.problem).first
        {
            return .refused(problem)
        }
        return .unavailable(
            configuration.nodes.indices.map { node in
                NodeFailure(
                    node: configuration.nodes[node],
                    reason: failures[node]?.reason ?? "not tried before the timeout"
                )
            }
        )
    }

    private func note(_ attempt: Attempt, of request: ClientRequest, at node: Int) {
        order.withLock { order in
            if case .answered(let response) = attempt, response.status < 500 {
                order.answered(node, isPreferred: request.preferredNode != nil)
            } else {
                order.failed(node, now: clock.now, distrust: configuration.distrust)
            }
        }
    }

    /// Ends the backoff of a node that has answered a request that was sent to it alone.
    func trust(_ node: Int) {
        order.withLock { $0.answered(node, isPreferred: true) }
    }

    // MARK: - One attempt

    /// Makes one attempt. A frozen node accepts connections and would hold a slow request for its whole timeout, so
    /// such a request first waits for a health check, unless the node has just answered or is the only one.
    private func checkedAttempt(_ request: ClientRequest, at node: Int, by deadline: RequestDeadline) async
        -> Attempt
    {
        let isSlow = request.attemptTimeout.map { $0 > configuration.attemptTimeout } ?? false
        if isSlow, configuration.nodes.count > 1, !order.withLock({ $0.responsive.contains(node) }) {
            switch await attempt(v1.cluster.health.request(()), at: node, within: deadline.left) {
            case .answered where deadline.left > .zero: break
            case .answered: return .notSent(reason: "not tried before the timeout")
            case .lost(let reason), .notSent(let reason): return .notSent(reason: reason)
            }
        }
        return await attempt(request, at: node, within: deadline.left, renewing: request.isBulk ? deadline : nil)
    }

    /// Returns after `time`, which starts over with each health check that the node passes if there is a `deadline`.
    /// Sending a slow bulk request to another node would double the load that makes it slow.
    private func expire(after time: Duration, at node: Int, renewing deadline: RequestDeadline?) async {
        var end = clock.now + time
        while let deadline, (try? await Task.sleep(for: time / 4)) != nil, clock.now < end {
            let check = await attempt(v1.cluster.health.request(()), at: node, within: end - clock.now)
            guard case .answered(let response) = check, response.status == 200 else { continue }
            if deadline.renewForAnswer() { end = clock.now + time }
        }
        try? await Task.sleep(until: end)
    }

    /// Makes one attempt on one node, without failover.
    func attempt(
        _ request: ClientRequest,
        at node: Int,
        within left: Duration,
        renewing deadline: RequestDeadline? = nil
    ) async -> Attempt {
        let limit = request.attemptTimeout ?? configuration.attemptTimeout
        // If there is no other node to try, give this node all the remaining time.
        let time = configuration.nodes.count == 1 ? left : min(limit, left)
        let outgoing = outgoing(request, node: node)
        let http = request.path == API.v1.cluster.health.details.path ? healthChecks : http
        let longest = time + (deadline?.longest ?? .zero)
        let expiry: @Sendable () async -> Void = { await self.expire(after: time, at: node, renewing: deadline) }
        do {
            let answered = try await Deadline.run(until: expiry) { () throws -> ClientResponse in
                let response = try await http.execute(outgoing, timeout: TimeAmount(longest + .seconds(1)))
                let body = try await response.body.collect(upTo: RegistryClient.maximumAnswerLength)
                var answer = ClientResponse(
                    status: Int(response.status.code),
                    body: Array(body.readableBytesView),
                    version: RegistryClient.version(response.headers.first(name: "ETag")),
                    node: node
                )
                answer.retryAfter = response.headers.first(name: "Retry-After").flatMap { Int($0) }
                answer.page = (
                    response.headers.first(name: "E164-Next"),
                    response.headers.first(name: "E164-Count").flatMap { Int($0) } ?? 0
                )
                answer.isOld = response.headers.first(name: "E164-Current") == "false"
                return answer
            }
            if let answered, answered.isOld, answered.status < 500, !request.acceptsOldCopy {
                return .lost(reason: "its copy may be old; for the reason, see \(configuration.nodes[node])/readyz")
            }
            return answered.map { .answered($0) } ?? .lost(reason: "no answer within \(time.plainText)")
        } catch {
            if ConnectionFailure.isDistrust(error),
                let end = await ShownCertificate.end(at: configuration.nodes[node], within: time)
            {
                return .notSent(
                    reason: "its certificate expired on \(end); renew it with `e164 cluster certificate renew`"
                )
            }
            return ConnectionFailure.attempt(error)
        }
    }

    private func outgoing(_ request: ClientRequest, node: Int) -> HTTPClientRequest {
        var outgoing = HTTPClientRequest(url: configuration.nodes[node] + request.target)
        outgoing.method = request.method
        outgoing.headers.add(name: "Accept", value: "application/json")
        outgoing.headers.add(name: "User-Agent", value: configuration.userAgent)
        if let key = configuration.apiKey {
            outgoing.headers.add(name: "Authorization", value: "Bearer \(key.token)")
        }
        if let id = request.requestID { outgoing.headers.add(name: "Idempotency-Key", value: id.text) }
        if let version = request.expectedVersion { outgoing.headers.add(name: "If-Match", value: "\"\(version)\"") }
        if let country = configuration.country { outgoing.headers.add(name: "E164-Country", value: country) }
        if let cluster = configuration.cluster { outgoing.headers.add(name: "E164-Cluster", value: cluster) }
        if request.overridesHold { outgoing.headers.add(name: "Override-Hold", value: "true") }
        if let body = request.body {
            outgoing.headers.add(name: "Content-Type", value: body.contentType)
            outgoing.body = .bytes(body.bytes)
        } else if let file = request.file {
            outgoing.headers.add(name: "Content-Type", value: file.contentType)
            outgoing.body = .stream(file.pieces, length: .known(Int64(file.size)))
        }
        return outgoing
    }

    /// Parses the entity tag `"3"` as 3.
    private static func version(_ tag: String?) -> Int? {
        tag.flatMap { Int($0.filter { $0.isNumber }) }
    }
}

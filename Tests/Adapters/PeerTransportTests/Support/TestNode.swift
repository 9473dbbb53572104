import Logging
import NIOCore
import Paxos
import PeerTransport
import Replication
import ServiceLifecycle

extension PeerLimits {
    /// No transport timeout is shorter than the test's own time limit, however loaded the machine is. A test shortens
    /// only the timeout that it checks.
    static var patient: PeerLimits {
        var limits = PeerLimits()
        limits.hello = .minutes(2)
        limits.silence = .minutes(2)
        limits.write = .minutes(2)
        limits.staleOutbox = .minutes(2)
        limits.shutdown = .minutes(2)
        return limits
    }
}

/// One transport of a test, with what it saw.
final class TestNode: Sendable {
    let node: NodeID
    let store: StoreID
    let log: EventLog
    let transport: PeerTransport
    private let services: ServiceGroup

    init(
        _ node: NodeID,
        of cluster: TestCluster,
        store: StoreID? = nil,
        port: Int = 0,
        peers: [NodeID],
        epoch: UInt32 = 1,
        credentials: PeerCredentialFiles? = nil,
        limits: PeerLimits = .patient,
        codec: PeerCodec = TestCodec.codec,
        isKnownStore: @escaping @Sendable (NodeID, StoreID) -> Bool = { _, _ in true }
    ) throws {
        let store = store ?? StoreID(UInt64(node.rawValue) << 32)
        let log = EventLog()
        var logger = Logger(label: "test") { _ in EventLogHandler(log: log) }
        logger.logLevel = .debug
        // Nothing listens on port 1. The real addresses are known once all nodes have bound theirs.
        let nowhere = PeerAddress(host: TestCluster.host, port: 1)
        let configuration = PeerTransportConfiguration(
            clusterID: cluster.clusterID,
            epoch: epoch,
            node: node,
            store: store,
            listenAddress: PeerAddress(host: TestCluster.host, port: port),
            peers: Dictionary(uniqueKeysWithValues: peers.map { ($0, nowhere) }),
            credentials: try credentials
                ?? cluster.issue(node, name: "\(node)-\(UInt64.random(in: 0 ... .max))"),
            limits: limits
        )
        self.node = node
        self.store = store
        self.log = log
        transport = try PeerTransport(
            configuration: configuration,
            codec: codec,
            receiver: log,
            isKnownStore: isKnownStore,
            logger: logger
        )
        services = ServiceGroup(services: [transport], logger: logger)
    }

    /// Runs the transport while the body does, then shuts it down properly.
    ///
    /// Open the port before the body runs. If another process has taken it, the test fails here instead of waiting
    /// forever.
    func running<Result>(_ body: () async throws -> Result) async throws -> Result {
        try await transport.bind()
        // The shutdown below ends this on every exit path.
        let run = Task { try await services.run() }
        do {
            let result = try await body()
            await services.triggerGracefulShutdown()
            try await run.value
            return result
        } catch {
            await services.triggerGracefulShutdown()
            try? await run.value
            throw error
        }
    }

    func dial(_ other: TestNode) async throws {
        try await dial(other.node, port: other.transport.bind())
    }

    func dial(_ other: NodeID, port: Int) {
        transport.move(other, to: PeerAddress(host: TestCluster.host, port: port))
    }

    func status(of peer: NodeID) -> PeerStatus? {
        transport.status.first { $0.node == peer }
    }
}

/// Runs all of the nodes, each of which connects to every other.
func running<Result>(_ nodes: [TestNode], _ body: () async throws -> Result) async throws -> Result {
    for node in nodes {
        for other in nodes where other !== node { try await node.dial(other) }
    }
    return try await runningRest(nodes[...], body)
}

private func runningRest<Result>(
    _ nodes: ArraySlice<TestNode>,
    _ body: () async throws -> Result
) async throws -> Result {
    guard let first = nodes.first else { return try await body() }
    return try await first.running { try await runningRest(nodes.dropFirst(), body) }
}

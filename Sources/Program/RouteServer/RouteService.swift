import Logging
import NIOCore
import NIOHTTP1
import Routing
import UnixSignals

/// A route server: a process that follows the registry and answers routing queries from memory.
public enum RouteService {
    /// Starts the server, and returns when the process receives SIGINT or SIGTERM. The caller must then exit, which is
    /// safe at any moment because the route file survives a crash.
    public static func run(_ configuration: RouteServerConfiguration) async throws {
        let signals = await UnixSignalsSequence(trapping: .sigterm, .sigint)
        let logger = Logger(label: "e164.routes") { StreamLogHandler.standardError(label: $0) }
        let table = SharedTable()
        let status = RouteServerStatus(table: table, maximumStaleness: configuration.maximumStaleness)
        let file = try RouteFile(directory: configuration.directory)
        try await listen(configuration, table: table, status: status)
        let keeper = RouteKeeper(shared: table, file: file, status: status, logger: logger)
        try keeper.loadFile()
        guard !configuration.nodes.isEmpty else {
            guard keeper.isReady else { throw RouteServerError("\(file.path) has no routes, so specify --node") }
            logger.warning("no node is specified, so the routes will never be updated")
            for await _ in signals { break }
            // The directory stays locked for as long as the keeper exists.
            return withExtendedLifetime(keeper) {}
        }
        Task {
            var follower = FeedFollower(configuration, keeper: keeper, table: table, status: status, logger: logger)
            await follower.run()
        }
        for await _ in signals { break }
    }

    /// The connection limits together stay below the usual limit of 1,024 file descriptors.
    private static func listen(
        _ configuration: RouteServerConfiguration,
        table: SharedTable,
        status: RouteServerStatus
    ) async throws {
        let responder = DNSResponder(zone: configuration.zone, nameServer: configuration.nameServer)
        let counts = status.makeQueryCounts()
        // TCP comes first because it detects a second server on the same port, which would silently share UDP queries.
        try await StreamListener(networks: configuration.networks, connectionLimit: 128, timeout: .seconds(10))
            .bind(to: configuration.dns, option: "--dns") {
                try $0.addHandler(DNSConnection(responder: responder, table: table, counts: counts))
            }
        for _ in 0..<configuration.threads { try DatagramWorker(configuration, table: table, status: status).start() }
        guard let address = configuration.http else { return }
        let calls = RouteCalls(table: table, status: status)
        try await StreamListener(networks: configuration.networks, connectionLimit: 512, timeout: .seconds(60))
            .bind(to: address, option: "--http") {
                try $0.addHandler(PlainRequests(calls: calls))
                // Every request is answered before the next one is read, so pipelined requests need no queue.
                try $0.configureHTTPServerPipeline(withPipeliningAssistance: false)
                try $0.addHandler(HTTPConnection(calls: calls))
            }
    }
}

import Foundation
import Logging
import NIOCore
import NIOPosix
import Node
import Numbering
import Registry
import RegistryHTTP
import RegistryWeb
import ServiceLifecycle
import Storage
import UnixSignals

/// An error that stopped the node and has already been logged.
public struct LoggedError: Error {}

/// A node: store, replica, peers, registry and API in one process.
///
///     store  <-  replica  <->  peers
///                   ^
///                registry  <-  API
///
/// Services start from left to right and stop in reverse order. As a result, no new request arrives while the replica
/// finishes the requests in progress, and the store closes last.
public struct NodeService {
    /// The release that this code leads to. Until that is tagged, a plus sign and the commit follow.
    ///
    /// `scripts/build` adds the commit ID at link time, so a new commit needs no recompilation. A plain `swift build`
    /// omits the commit ID.
    public static let version: String = {
        let release = "0.7.0"
        guard let build = dlsym(nil, "e164_build") else { return release }
        return release + String(cString: build.assumingMemoryBound(to: CChar.self))
    }()

    let configuration: NodeConfiguration
    /// The path of the configuration file. Paths inside the file are relative to its directory.
    let path: String
    let budget: DescriptorBudget
    let logger: Logger
    /// `nil` unless `e164 demo` started the node.
    var demo: DemoConfiguration?

    var neededKeys: NeededKeys { NeededKeys(configuration, beside: path) }

    /// Runs until SIGINT or SIGTERM.
    ///
    /// - Parameters:
    ///   - path: The configuration file.
    ///   - format: The log format, or `nil` to use the configured format.
    ///   - personas: The demo's `PersonaFile`, or `nil` for a real node.
    /// - Throws: `ConfigurationError`, `StoreError`, the error from opening a port, or `LoggedError`.
    public static func run(configuration path: String, logFormat format: LogFormat?, personas: String? = nil)
        async throws
    {
        let configuration = try NodeConfiguration.loadForServer(path)
        let demo = try personas.map { try PersonaFile.settings(at: $0, for: configuration) }
        let format = format ?? configuration.logFormat.flatMap(LogFormat.init) ?? .text
        format.bootstrap()
        var logger = Logger(label: "e164")
        logger.logLevel = Logger.Level(rawValue: configuration.logLevel) ?? .notice
        logger[metadataKey: "node.id"] = "\(configuration.nodeID)"
        ThreadPolicy.preferThroughput()
        if !ThreadPolicy.mayRaisePriorities {
            logger.info("disk threads run at normal priority: no permission to raise it (see LimitNICE= in systemd)")
        }
        for warning in StartupWarnings.current() { logger.warning("\(warning)") }
        do {
            let budget = try DescriptorBudget(limit: DescriptorBudget.raiseLimit(), cores: System.coreCount)
            try await NodeService(configuration: configuration, path: path, budget: budget, logger: logger, demo: demo)
                .run()
        } catch {
            guard format == .json else { throw error }
            // A JSON log must not be mixed with plain text.
            logger.critical("the node can't run", metadata: ["reason": "\(error)"])
            throw LoggedError()
        }
    }

    /// Starts the components in dependency order.
    private func run() async throws {
        // Install the signal handler before any slow step, because SIGHUP would otherwise end the process.
        let hangUps = await UnixSignalsSequence(trapping: .sighup)
        let keyring = try neededKeys.keyring(logger: logger)
        let (store, recovered) = try await openStore(keyring)
        let gate = openGate()
        let outlet = PeerOutlet()
        // The replica and the peer connections share one thread. Client connections use the other threads.
        let replicaThread = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        let replica = try openReplica(store, recovered, outlet, gate, on: replicaThread)
        let admission = PeerAdmission(replica)
        let peers = try openPeers(store, replica, admission, gate, on: replicaThread)
        outlet.open(peers)
        let connections = ListenerConnections(budget, peers: peers)
        let certificate = try openAPICertificate()
        let certificates = NodeCertificates(
            peers: peers,
            peerFiles,
            api: certificate,
            signals: hangUps,
            logger: logger
        )
        certificates.warn()
        let post = try openPost(replica)
        let audit = RegisterAudit(driver: replica, logger: logger)
        let backup = NodeBackup(
            driver: replica,
            folder: configuration.backupFolder(beside: path),
            cluster: configuration.cluster,
            logger: logger
        )
        let backupSchedule: BackupSchedule? = ScheduledBackups(configuration, beside: path).map {
            BackupSchedule($0, backup: backup, replica: replica, logger: logger)
        }
        let programs = ConnectedPrograms(peers: peers, admission: admission)
        let registry = try openRegistry(
            replica,
            keyring,
            programs,
            audit,
            backup,
            messenger: post?.messenger ?? NoMessenger()
        )
        // Use one client thread per core, in addition to the replica's thread. With 256 connections on two cores, using
        // one thread fewer was slower.
        let clientThreads = MultiThreadedEventLoopGroup(numberOfThreads: System.coreCount)
        var importLimits = ImportJobs.Limits()
        importLimits.folder = store.scratchFolder
        let imports = ImportJobs(limits: importLimits)
        let api = try openAPI(
            registry,
            imports,
            replica,
            peers,
            NodeMetrics(
                data: configuration.resolve(configuration.data, beside: path),
                replica: replica,
                registry: registry,
                audit: audit,
                post: post,
                backups: backupSchedule
            ),
            connections,
            gate,
            certificates,
            certificate,
            on: clientThreads
        )

        // Give each service a name. Otherwise the service's entire contents are logged, including hashes and
        // credentials.
        var services: [ServiceGroupConfiguration.ServiceConfiguration] = [
            .init(service: StoreCloser(store: store), serviceName: "store"),
            .init(service: peers, serviceName: "peers"),
            .init(service: ReplicaStopper(driver: replica), serviceName: "replica"),
            .init(
                service: RegistryTasks(registry, configuration, neededKeys, logger: logger),
                serviceName: "registry"
            ),
            .init(
                service: PolicyLog(registry: registry, file: configuration.summary.policy, logger: logger),
                serviceName: "policy"
            ),
            .init(service: AuditTask(audit: audit), serviceName: "audit"),
            .init(service: certificates, serviceName: "certificates"),
        ]
        if let backupSchedule { services.append(.init(service: backupSchedule, serviceName: "backups")) }
        if let post { services.append(.init(service: post.opened(registry), serviceName: "messages")) }
        services.append(.init(service: try openHooks(registry), serviceName: "webhooks"))
        if let names = try openENUM(registry, connections.powerDNS) {
            services.append(.init(service: names, serviceName: "ENUM"))
        }
        if let whois = openWhois(registry, connections.whois) {
            services.append(.init(service: whois, serviceName: "whois"))
        }
        services.append(.init(service: api, serviceName: "API"))
        // This stops first, because the API waits for the requests that wait for an import.
        services.append(.init(service: ImportKeeper(jobs: imports, records: registry.records), serviceName: "imports"))
        let group = ServiceGroup(
            configuration: ServiceGroupConfiguration(
                services: services,
                gracefulShutdownSignals: [.sigterm, .sigint],
                logger: logger
            )
        )
        try await group.run()
        try await clientThreads.shutdownGracefully()
        try await replicaThread.shutdownGracefully()
        logger.notice("stopped")
    }
}

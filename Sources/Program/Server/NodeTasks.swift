import Logging
import Node
import Numbering
import Registry
import RegistryHTTP
import ServiceLifecycle
import Storage

/// Closes the store when everything that writes to it has stopped.
struct StoreCloser: Service {
    let store: Store

    func run() async throws {
        try await gracefulShutdown()
        store.emptyLog()
        store.close()
    }
}

/// Ends the replica's requests at shutdown.
struct ReplicaStopper: Service {
    let driver: ReplicaDriver

    func run() async throws {
        try await gracefulShutdown()
        await driver.stop()
    }
}

/// Starts the registry once the store and replica are ready, and runs scheduled work.
struct RegistryTasks: Service {
    private let registry: Registry
    private let administrators: AdministratorLog
    private let predecessor: PredecessorLog
    private let staleness: StalenessLog
    private let firstKey: BootstrapKey?
    private let firstAccount: BootstrapAccount?
    private let file: NodeFile
    private let keys: NeededKeys
    private let logger: Logger

    init(_ registry: Registry, _ configuration: NodeConfiguration, _ keys: NeededKeys, logger: Logger) {
        (self.registry, self.keys, self.logger) = (registry, keys, logger)
        administrators = AdministratorLog(registry, logger: logger)
        predecessor = PredecessorLog(registry: registry, logger: logger)
        staleness = StalenessLog(registry: registry, logger: logger)
        firstKey = configuration.firstKey.flatMap { BootstrapKey($0) }
        firstAccount = configuration.firstAccount.flatMap { BootstrapAccount($0) }
        file = configuration.summary
    }

    func run() async throws {
        await runUntilShutdown {
            await registry.start(firstKey: firstKey, firstAccount: firstAccount)
            // The index may still be rebuilding, and the work would wait for that.
            guard !Task.isCancelled else { return }
            async let _ = administrators.noteIgnored(firstKey, firstAccount)
            async let _ = administrators.noteMembershipChanges()
            async let _ = predecessor.noteMissing(in: file)
            async let _ = staleness.run()
            async let _ = keys.follow(registry.records, logger: logger)
            await registry.work(file: file)
        }
    }
}

/// Deletes old imports' files, and stops the running ones at shutdown.
struct ImportKeeper: Service {
    let jobs: ImportJobs
    let records: Records

    func run() async throws {
        await runUntilShutdown { await jobs.run(records) }
    }
}

/// Compares this node's records with its peers' for as long as the node runs.
struct AuditTask: Service {
    let audit: RegisterAudit

    func run() async throws {
        await runUntilShutdown { await audit.runInBackground() }
    }
}

extension Service {
    /// Runs `work`, cancels it when the node shuts down, and returns no earlier than that.
    func runUntilShutdown(_ work: @escaping @Sendable () async -> Void) async {
        await cancelWhenGracefulShutdown(work)
        // Returning from a service would shut down the node.
        try? await gracefulShutdown()
    }
}

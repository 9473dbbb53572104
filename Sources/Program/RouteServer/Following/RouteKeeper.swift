import Logging
import Numbering
import Routing
import Synchronization

/// Applies pages of the route feed to the table in memory and to the file. It is the only writer of both, so it reads
/// the table without the lock.
final class RouteKeeper {
    private let shared: SharedTable
    private let file: RouteFile
    private let status: RouteServerStatus
    private let logger: Logger
    /// The table that answers lookups.
    private var live: RouteTable?
    /// A table that is still being loaded: the first one, or one from another cluster, such as a restored backup.
    private var draft: RouteTable?
    private var storedAt = ContinuousClock.now
    private var failedAt: ContinuousClock.Instant?
    private var reportedAt = ContinuousClock.now

    init(shared: SharedTable, file: RouteFile, status: RouteServerStatus, logger: Logger) {
        self.shared = shared
        self.file = file
        self.status = status
        self.logger = logger
    }

    var cursor: String { (draft ?? live)?.cursor ?? "" }

    var isReady: Bool { live != nil }

    /// Starts answering from the file, if it holds a whole table.
    func loadFile() throws {
        if let table = try file.load() {
            publish(table, from: file.path)
        } else if file.exists {
            logger.warning(
                "\(file.path) is damaged or comes from a newer release, so the routes will be loaded again from a node"
            )
        }
    }

    func apply(_ page: RoutePage, from node: String) {
        if let live, live.cluster == page.cluster {
            draft = nil
            let isNews =
                !page.isEmpty || page.routesByBlock != live.routesByBlock
                || page.requiresCountryCode != live.requiresCountryCode || page.homeCode != live.homeCode
            shared.write { _ in live.apply(page) }
            // An empty page is stored now and then, so that the staleness is known after a restart.
            if isNews || storedAt.duration(to: .now) > .seconds(5) { store(page, of: live) }
            return
        }
        let table = draft?.cluster == page.cluster ? draft : nil
        load(page, into: table ?? beginDraft(of: page.cluster, from: node), from: node)
    }

    private func beginDraft(of cluster: String, from node: String) -> RouteTable {
        if live != nil {
            logger.warning(
                """
                \(node) belongs to another cluster; that cluster's routes will replace the current routes once they \
                are loaded
                """
            )
        }
        logger.info("loading routes from \(node)")
        return RouteTable(cluster: cluster)
    }

    private func load(_ page: RoutePage, into table: RouteTable, from node: String) {
        table.apply(page)
        draft = table.isComplete ? nil : table
        if table.isComplete {
            writing { try file.save(table, at: shared.now) }
            publish(table, from: node)
        } else if reportedAt.duration(to: .now) > .seconds(5) {
            logger.info("loaded \(table.numberCount) numbers so far")
            reportedAt = .now
        }
    }

    private func publish(_ table: RouteTable, from source: String) {
        // `live` keeps the former table until the lock is released, so that lookups don't wait while it is freed.
        shared.write { $0 = table }
        live = table
        logger.info(
            "route server is ready with \(table.numberCount) numbers and \(table.blockCount) blocks from \(source)"
        )
    }

    private func store(_ page: RoutePage, of table: RouteTable) {
        // Saving a large table to a full disk takes seconds, during which no changes are applied.
        if let failedAt, failedAt.duration(to: .now) < .seconds(60) { return }
        let now = shared.now
        writing { try file.needsSaving(at: now) ? file.save(table, at: now) : file.append(page) }
    }

    private func writing(_ write: () throws -> Void) {
        storedAt = .now
        do {
            try write()
            failedAt = nil
        } catch {
            failedAt = .now
            status.fileFailures.add(1, ordering: .relaxed)
            logger.error(
                """
                \(error); lookups still get current routes, but after a restart the server would begin with outdated \
                routes
                """
            )
        }
    }
}

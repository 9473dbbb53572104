import Foundation
import Numbering
import Paxos
import Registry
import Replication
import Storage
import Wire

/// Restores a backup into every store of a new cluster. All stores hold each register under the same ballot, so it
/// counts as chosen by a quorum.
///
/// No votes are carried over from the old cluster. The stores, cluster ID and CA are new, and the first epoch starts
/// with these registers. Nodes of the old cluster can't connect to the new one.
public enum BackupRestore {
    /// What a backup holds.
    public struct Summary: Sendable {
        public let head: BackupHead
        public let registers: UInt64
        public let versions: UInt64
        /// The digest that `e164 cluster backup` printed.
        public let digest: String
        package let companies: BackupCompanies
    }

    /// A low estimate of an empty store's size in bytes.
    private static let emptyStoreBytes: UInt64 = 256 << 10

    /// The number of writes in one synced batch.
    private static let batchSize = 5_000

    /// Reads a whole backup and verifies it.
    ///
    /// - Parameters:
    ///   - path: The backup file.
    ///   - progress: Called periodically with the completed fraction, from 0 to 1.
    /// - Returns: A summary of the backup's contents.
    /// - Throws: `BackupError` if the backup is damaged or incomplete.
    public static func check(_ path: String, progress: (Double) -> Void) throws -> Summary {
        var reader = try BackupReader(path: path)
        let size = Double(max(reader.size, 1))
        var companies = BackupCompanies()
        try reader.forEach(progress: { progress(Double($0) / size) }) { key, versions, isLast in
            guard key.kind != "e" else { throw BackupError.damaged(path, "it contains a membership record") }
            if isLast, let chosen = versions.last { try companies.note(key, chosen) }
        }
        return Summary(
            head: reader.head,
            registers: reader.registers,
            versions: reader.versions,
            digest: Hexadecimal.encode(reader.check),
            companies: companies
        )
    }

    /// Verifies a backup, then creates the files of a new cluster whose nodes contain its data.
    ///
    /// - Parameters:
    ///   - path: The backup file.
    ///   - directory: The destination, which must be empty or not exist.
    ///   - plan: The new nodes.
    ///   - forOneOperator: Whether to give up a shared cluster's companies. Otherwise, the plan must keep one's CA.
    ///   - progress: Called periodically with the current step and its completed fraction.
    ///   - abort: Called if writing a new store fails in a context that cannot throw. It must end the process.
    /// - Returns: The backup's summary and the new cluster's details, to show to the operator.
    /// - Throws: `BackupError` or `ConfigurationError`. The new cluster's files are removed before an error is thrown
    ///   or `abort` is called.
    public static func restore(
        _ path: String,
        in directory: String,
        _ plan: ClusterPlan,
        forOneOperator: Bool,
        progress: @escaping (_ what: String, _ part: Double) -> Void,
        abort: @escaping @Sendable (BackupError) -> Never
    ) throws -> (summary: Summary, created: ClusterFiles.Created) {
        let summary = try check(path) { progress("checking the backup", $0) }
        var plan = plan
        let companies = summary.companies
        plan.company = try companies.restorer(keeping: plan.keptAuthority, forOneOperator: forOneOperator)
        let unsharing =
            plan.company == nil ? companies.founder.map { Unsharing(founder: $0, time: WallClock.now) } : nil
        let wasShared = companies.founder != nil || companies.areLost
        let source = wasShared ? Restores.register(ofSource: summary.head.cluster, keys: companies.keys) : nil
        let leftover = RestoredFiles(directory: directory)
        try checkRoom(for: path, in: directory, nodes: plan.nodes.count)
        let failure: @Sendable (String) -> BackupError = { cause in
            BackupError("\(directory): the new cluster can't be written: \(cause). \(advice)")
        }
        do {
            let created = try ClusterFiles.create(in: directory, plan) { store, identities, firstKey in
                guard let first = identities.first else { return }
                let others = identities.map(\.store).filter { $0 != store.identity.store }
                let restore = Timestamp(summary.head.began).map { Restore(cluster: first.clusterID, backupTime: $0) }
                let own = identities.map(nodeRegister) + [restore?.register, source].compactMap(\.self)
                let added = [firstKey] + own.map { (key: $0.key, version: Version.hashed($0.content)) }
                try fill(store, from: path, unsharing, adding: added, proposer: first.node, others: others) {
                    progress("writing node \(store.identity.node.rawValue)", $0)
                }
            } onFatal: { error in
                leftover.remove()
                abort(failure(error.cause.isEmpty ? error.message : error.cause))
            }
            return (summary, created)
        } catch let error as ConfigurationError {
            // The plan or the directory is invalid, so nothing has been written.
            throw error
        } catch let error as BackupError {
            leftover.remove()
            throw error
        } catch {
            leftover.remove()
            let cause = (error as? StoreError).flatMap { $0.cause.isEmpty ? nil : $0.cause }
            throw failure(cause ?? (error as? CocoaError)?.localizedDescription ?? "\(error)")
        }
    }

    private static let advice = "Nothing was restored. Free up space, or use a directory on another disk."

    /// Fails early if the disk is too small. Each store is larger than the backup, and RocksDB may abort the process if
    /// it runs out of space while opening one.
    private static func checkRoom(for backup: String, in directory: String, nodes: Int) throws(BackupError) {
        let size = (try? FileManager.default.attributesOfItem(atPath: backup))?[.size] as? UInt64 ?? 0
        let needed = UInt64(nodes) * (size + emptyStoreBytes)
        var folder = URL(fileURLWithPath: directory)
        while folder.path != "/", !FileManager.default.fileExists(atPath: folder.path) {
            folder.deleteLastPathComponent()
        }
        guard let free = DiskSpace.freeBytes(at: folder.path), free < needed else { return }
        throw BackupError(
            "\(directory): the new cluster needs about \(needed >> 20 + 1) MB; \(free >> 20) MB are free. \(advice)"
        )
    }

    /// Records that a node runs this program, so that the cluster can use every feature before the node has started.
    private static func nodeRegister(_ identity: StoreIdentity) -> (key: RegisterKey, content: [UInt8]) {
        let program = NodeProgram(level: .current)
        let record = NodeRecord(node: identity.node.rawValue, store: identity.store.rawValue, program: program)
        return (RegisterKeys.key(node: identity.node), RecordCodec.encode(record))
    }

    private static func fill(
        _ store: Store,
        from path: String,
        _ unsharing: Unsharing?,
        adding registers: [(key: RegisterKey, version: Version)],
        proposer: NodeID,
        others: [StoreID],
        progress: (Double) -> Void
    ) throws {
        let filler = StoreFiller(store, epoch: 1, proposer: proposer)
        var reader = try BackupReader(path: path)
        let size = Double(max(reader.size, 1))
        try reader.forEach(progress: { progress(Double($0) / size) }) { key, versions, isLast in
            filler.add(key, unsharing?.versions(of: key, versions, isLast: isLast) ?? versions, isLast: isLast)
            if filler.count >= batchSize { filler.submit() }
        }
        for (key, version) in registers { filler.add(key, [version]) }
        // The stores have identical replication logs, so no node has to read its peers' logs from the beginning.
        filler.end(knowing: others)
    }
}

/// The files to clean up if a restore does not finish.
private struct RestoredFiles {
    private let directory: String
    private let wasThere: Bool

    /// Call this before creating any file.
    init(directory: String) {
        self.directory = directory
        wasThere = FileManager.default.fileExists(atPath: directory)
    }

    /// Returns the directory to its original state, empty or nonexistent.
    func remove() {
        // The store's threads may still be writing.
        for _ in 0..<10 {
            let made = (try? FileManager.default.contentsOfDirectory(atPath: directory)) ?? []
            for name in made { try? FileManager.default.removeItem(atPath: "\(directory)/\(name)") }
            if made.isEmpty { break }
        }
        if !wasThere { try? FileManager.default.removeItem(atPath: directory) }
    }
}

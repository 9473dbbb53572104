import Foundation
import Paxos
import Registry
import Replication
import Storage
import Wire

/// A backup of one stopped node's data directory, for a cluster that has lost its majority.
///
/// It includes the versions that the node had accepted without learning their outcome, because this node's vote may be
/// the only trace of a change that was acknowledged.
package struct SurvivorBackup {
    package let node: Int
    package let file: String
    package private(set) var report = (registers: 0, versions: 0, missingVersions: 0, bytes: 0, digest: "")
    /// The latest time at which the node can have accepted a change. Copying its files can make this later.
    package let lastChange: String
    /// The records whose last version the node didn't know to be chosen.
    package let undecided: [String]
    /// How many entries of a peer's replication log the node had heard of but not read, at most.
    package let unread: UInt64
    /// Whether the node had lost writes, or was not a voter.
    package let isIncomplete: Bool

    /// Writes the backup. `directory` is a data directory, or a node's directory that has one. `progress` gets the number
    /// of records so far, and an upper bound.
    package init(of directory: String, to path: String, progress: (UInt64, UInt64) -> Void) throws {
        guard let data = try [directory, directory + "/data"].first(where: { try Store.identity(at: $0) != nil }) else {
            throw BackupError(
                "\(directory) is not a node's data directory, or you may not read it. The package's is /var/lib/e164/data."
            )
        }
        let store = try StoppedStore(at: data)
        let state = store.state
        // A store records no membership until its node has seen one change.
        let membership = state.sealed ?? state.membership ?? MembershipFile(in: data).read()
        let peers = membership?.members.map(\.store) ?? Array(state.witnesses.keys)
        let modified =
            (try? FileManager.default.attributesOfItem(atPath: store.witnessFile))?[.modificationDate] as? Date
        guard state.feedSequence > 0 else {
            throw BackupError("\(data) has no records. Use the data directory on the machine where the node ran.")
        }
        node = Int(store.identity.node.rawValue)
        lastChange = (modified ?? Date()).formatted(.iso8601)
        undecided = state.unsettled.map(\.key).filter { RegisterKeys.isBackedUp($0) }.map { key in
            RegisterKeys.number(key).map { "\($0)" } ?? key.text
        }
        unread = peers.reduce(0) { most, peer in
            let end = state.witnesses[peer]?.feedSequence ?? 0
            return max(most, end - min(end, state.cursors[peer] ?? 0))
        }
        isIncomplete = state.isQuarantined || membership?.quorum.isVoter(store.identity.node) == false
        file = URL(fileURLWithPath: path).path
        let head = BackupHead(
            cluster: store.identity.clusterID,
            node: store.identity.node.rawValue,
            epoch: membership?.epoch ?? 1,
            began: lastChange
        )
        try write(store, to: BackupWriter(path: file, head, leaving: .nothing), progress)
    }

    private mutating func write(_ store: StoppedStore, to writer: BackupWriter, _ progress: (UInt64, UInt64) -> Void)
        throws
    {
        var expected: UInt64 = 0
        try store.forEachRegister { key, current in
            guard RegisterKeys.isBackedUp(key), !RegisterKeys.isVacated(key, current) else { return }
            try writer.add(key, [])
            let count = RegistryIndex.keepsHistory(of: key) ? current.number : 1
            let redaction = Redaction(key, current: current)
            try store.forEachVersion(of: key, below: count) { try writer.more(key, redaction.applied(to: [$0])) }
            try writer.more(key, [current])
            expected += count
            if writer.registers.isMultiple(of: 10_000) { progress(writer.registers, store.state.feedSequence) }
        }
        let digest = try writer.finish()
        report = (
            Int(writer.registers), Int(writer.versions), Int(expected - writer.versions), Int(writer.bytes), digest
        )
    }
}

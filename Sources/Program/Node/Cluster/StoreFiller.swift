import Dispatch
import Paxos
import Replication
import Storage

/// Puts decided versions into a new store, as a node that agrees with all others would have done.
package final class StoreFiller {
    private let store: Store
    private let ballot: Ballot
    private let durable = DispatchSemaphore(value: 0)
    private var writes: [StoreWrite] = []
    private var position: UInt64 = 0
    private var commit: UInt64 = 0
    /// Whether the store has a batch that it has not reported.
    private var isWriting = false

    /// - Parameters:
    ///   - store: Open, new and not yet started.
    ///   - epoch: In which everything was decided, and
    ///   - proposer: by whom.
    package init(_ store: Store, epoch: UInt32, proposer: NodeID) {
        self.store = store
        ballot = Ballot(epoch: epoch, round: 1, node: proposer)
        let durable = durable
        store.start { _ in durable.signal() }
        // Rounds below the bound count as used.
        writes.append(.roundBound(1 << 20))
    }

    /// Writes that wait for `handOver` or `flush`.
    package var count: Int { writes.count }

    /// Adds versions of a register, ascending.
    ///
    /// `isLast`: whether they end with the one that is decided; else more of the register's follow.
    package func add(_ key: RegisterKey, _ versions: [Version], isLast: Bool = true) {
        let past = isLast ? versions.dropLast() : versions[...]
        for version in past { writes.append(.history(key, version)) }
        guard isLast, let version = versions.last else { return }
        position += 1
        let row = StoredRegister(accepted: Accepted(ballot: ballot, version: version), feedSequence: position)
        writes.append(.accept(key, row, replacing: 0, settledBase: nil))
    }

    /// Has the store write what was added, while the next is made.
    package func handOver() {
        guard !writes.isEmpty else { return }
        waitForDisk()
        writes.append(.settledThrough(position))
        commit += UInt64(writes.count)
        store.enqueue(writes, through: commit)
        writes = []
        isWriting = true
    }

    private func waitForDisk() {
        if isWriting { durable.wait() }
        isWriting = false
    }

    /// Waits until everything is on disk.
    package func flush() {
        handOver()
        waitForDisk()
    }

    /// The same, when nothing follows and these stores hold the same at the same positions.
    package func end(knowing others: [StoreID]) {
        for other in others { writes.append(.cursor(other, position)) }
        flush()
    }
}

import Dispatch
import Paxos
import Replication
import Storage

/// Writes chosen versions to a new store, leaving it in the same state as the store of a fully caught-up node.
package final class StoreFiller {
    private let store: Store
    private let ballot: Ballot
    private let durable = DispatchSemaphore(value: 0)
    private var writes: [StoreWrite] = []
    private var position: UInt64 = 0
    private var commit: UInt64 = 0
    /// Whether the store is writing a batch and has not yet reported it as durable.
    private var isWriting = false

    /// Starts a store so that it can be filled.
    /// - Parameters:
    ///   - store: A new store that is open but not yet started.
    ///   - epoch: The epoch of the ballot under which all records are written.
    ///   - proposer: The node that owns that ballot.
    package init(_ store: Store, epoch: UInt32, proposer: NodeID) {
        self.store = store
        ballot = Ballot(epoch: epoch, round: 1, node: proposer)
        let durable = durable
        store.start { _ in durable.signal() }
        // Mark all Paxos round numbers below this bound as used.
        writes.append(.roundBound(1 << 20))
    }

    /// The number of writes waiting for `submit` or `flush`.
    package var count: Int { writes.count }

    /// Adds versions of a register in ascending order.
    ///
    /// `isLast` is true if they end with the decided version, and false if more follow.
    package func add(_ key: RegisterKey, _ versions: [Version], isLast: Bool = true) {
        let past = isLast ? versions.dropLast() : versions[...]
        for version in past { writes.append(.history(key, version)) }
        guard isLast, let version = versions.last else { return }
        position += 1
        let row = StoredRegister(accepted: Accepted(ballot: ballot, version: version), feedSequence: position)
        writes.append(.accept(key, row, replacing: 0, settledBase: nil))
    }

    /// Starts writing the current batch while the next one is built.
    package func submit() {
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
        submit()
        waitForDisk()
    }

    /// Flushes for the last time and records that the stores in `others` have the same replication log as this store.
    package func end(knowing others: [StoreID]) {
        for other in others { writes.append(.cursor(other, position)) }
        flush()
    }
}

import Paxos
import Registry
import Replication

/// Drives a `ReadBarrier`.
extension ReplicaDriver {
    package func catchUpWithMajority(timeout: Duration) async -> Bool {
        var barrier = ReadBarrier(at: MonotonicClock.now)
        let deadline = MonotonicClock.now.advanced(by: timeout)
        while !barrier.isPassed(by: status) {
            readLogs()
            guard await pause(before: deadline) else { return false }
        }
        // Scans see only what has reached the store.
        guard await fence(through: 0, timeout: timeout), let keys = await missing(behind: &barrier, before: deadline)
        else { return false }
        var awaited: [(key: RegisterKey, version: UInt64)] = []
        for (key, outcome) in zip(keys, await read(keys, timeout: timeout)) {
            guard case .unchanged(let chosen) = outcome else { return false }
            guard let chosen else { continue }
            learn(key, chosen)
            awaited.append((key, chosen.version.number))
        }
        while awaited.contains(where: { local($0.key)?.version.number ?? 0 < $0.version }) {
            guard await pause(before: deadline) else { return false }
        }
        return keys.isEmpty ? true : await fence(through: 0, timeout: timeout)
    }

    /// Returns the registers in the logs' tails whose version this node lacks.
    private func missing(behind barrier: inout ReadBarrier, before deadline: Moment) async -> [RegisterKey]? {
        let mailbox = tailPages.open()
        defer { tailPages.close(mailbox) }
        var keys: Set<RegisterKey> = []
        var asked: [NodeID: UInt64] = [:]
        var (resendAt, timeout) = (MonotonicClock.now, Duration.seconds(1))
        let spare = barrier.tails.count - status.quorumSize
        while barrier.tails.count > spare {
            if resendAt <= MonotonicClock.now {
                // A page may only be queued, and asking again would lengthen that queue.
                (asked, resendAt, timeout) = ([:], MonotonicClock.now.advanced(by: timeout), timeout * 2)
            }
            for (voter, position) in barrier.tails where asked.updateValue(position, forKey: voter) != position {
                guard voter == node else {
                    send(.mergePull(epoch: status.epoch, after: position), to: voter)
                    continue
                }
                let page = await onReaderQueue { [pages, epoch = status.epoch] _ in
                    pages.mergePage(after: position, for: voter, epoch: epoch, isActive: true)
                }
                tailPages.deliver(page, from: node)
            }
            let arrived = tailPages.take(mailbox)
            for (page, voter) in arrived where barrier.take(page, from: voter) {
                keys.formUnion(
                    page.entries.filter { local($0.key)?.version.number ?? 0 < $0.version?.number ?? 0 }.map(\.key)
                )
            }
            guard arrived.isEmpty ? await pause(before: deadline) : MonotonicClock.now < deadline else { return nil }
        }
        return keys.sorted()
    }

    private func pause(before deadline: Moment) async -> Bool {
        guard status.isQuorumReachable, MonotonicClock.now < deadline else { return false }
        return (try? await Task.sleep(for: .milliseconds(10))) != nil
    }
}

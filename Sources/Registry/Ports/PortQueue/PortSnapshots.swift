import Numbering
import Synchronization

/// Reads snapshots of ports, and keeps the large ones briefly so that a carrier with thousands of ports does not read
/// them all for every page. Small snapshots are read every time, and are therefore always current.
final class PortSnapshots: Sendable {
    struct Kept: Sendable {
        let snapshot: PortSnapshot
        let counts: PortQueueCounts
        let moment: ContinuousClock.Instant
        var isRefreshing = false
    }

    /// The cost above which a snapshot is kept.
    private static let smallCost = 200
    /// How long a kept snapshot is used without reading a new one.
    private static let freshness = Duration.seconds(3)
    /// How long a kept snapshot can be used while a new one is being read.
    private static let lifetime = Duration.seconds(60)
    private static let limit = 32

    private let records: Records
    private var policy: PortingPolicy { records.tables.policy.porting }
    /// `generation` counts the calls of `forget`, so that a read that began earlier is not kept.
    private let state = Mutex((kept: [PortSnapshot.Scope: Kept](), generation: 0))

    init(records: Records) {
        self.records = records
    }

    /// Returns a snapshot that is at most a few seconds old.
    func recent(_ scope: PortSnapshot.Scope) async -> Kept {
        if let kept = state.withLock({ $0.kept[scope] }), .now < kept.moment + Self.freshness { return kept }
        return await read(scope)
    }

    /// Returns the counts without waiting for a large read, unless there has been no read for a minute.
    func counts(_ scope: PortSnapshot.Scope) async -> PortQueueCounts {
        let (counts, needsRead) = state.withLock { state -> (PortQueueCounts?, Bool) in
            guard let kept = state.kept[scope], .now < kept.moment + Self.lifetime else { return (nil, true) }
            let isOld = !kept.isRefreshing && .now >= kept.moment + Self.freshness
            if isOld { state.kept[scope]?.isRefreshing = true }
            return (kept.counts, isOld)
        }
        guard let counts else { return await read(scope).counts }
        if needsRead { Task { _ = await read(scope) } }
        return counts
    }

    func forget(_ ocn: OCN?) {
        state.withLock { state in
            state.kept = state.kept.filter { ocn != nil && $0.key.ocn != ocn }
            state.generation += 1
        }
    }

    private func read(_ scope: PortSnapshot.Scope) async -> Kept {
        let generation = state.withLock { $0.generation }
        let limit: Int = records.limits.examinedRows / (scope.isFirstLook ? 10 : 1)
        let snapshot = await records.registers.reading { [policy, now = records.now] in
            PortSnapshot(scope, $0, policy, at: now, listLimit: limit)
        }
        let fresh = Kept(snapshot: snapshot, counts: PortQueueCounts(snapshot), moment: .now)
        state.withLock { state in
            state.kept = state.kept.filter { $0.key != scope && fresh.moment < $0.value.moment + Self.lifetime }
            guard snapshot.cost > Self.smallCost, state.generation == generation else { return }
            if state.kept.count >= Self.limit { state.kept = [:] }
            state.kept[scope] = fresh
        }
        return fresh
    }
}

import Dispatch
import Paxos
import Registry
import Replication
import Storage
import Wire

/// Serves peers' bulk requests for the feed, all registers or a history. It reads the disk on its own queue, so it does
/// not block the replica.
struct PageServer: Sendable {
    /// The size limits of a page.
    static let rows = 2_000

    private static let bytes = 1 << 20

    let store: Store
    let queue: DispatchQueue
    let sender: ReplicaDriver.Sender

    /// Sends the feed page or merge page that the replica has approved.
    func send(_ request: Effects.FeedRequest) {
        queue.async {
            let answer =
                request.merge.map {
                    PeerMessage.mergePage(
                        mergePage(
                            after: request.range.after,
                            for: request.from,
                            epoch: $0.epoch,
                            isActive: $0.isActive,
                            limit: request.limit
                        )
                    )
                } ?? feedPage(request)
            sender([answer], request.from, .bulk)
        }
    }

    func sendHistory(
        of key: RegisterKey,
        from first: UInt64,
        through last: UInt64,
        to node: NodeID,
        seal: Redaction.Seal?
    ) {
        queue.async {
            let versions = store.history(key, from: first, through: last, limit: Int(ReplicaDriver.historyWindow))
            let redaction = Redaction(key, current: store.chosenVersion(key)?.version, seal: seal)
            sender([.history(key, redaction.applied(to: versions))], node, .bulk)
        }
    }

    /// Skips the part of the log that was copied from the peer that asks, which has all of it (C4).
    private func start(after position: UInt64, for node: NodeID) -> UInt64 {
        guard let origin = store.origin, origin.node == node else { return position }
        return max(position, origin.through)
    }

    private func feedPage(_ request: Effects.FeedRequest) -> PeerMessage {
        let range = FeedRange(
            after: start(after: request.range.after, for: request.from),
            through: request.range.through,
            withVersions: request.range.withVersions
        )
        let page = store.feed(range, limit: request.limit, limitBytes: Self.bytes)
        return .feed(
            store: store.identity.store,
            after: request.range.after,
            entries: store.shared(page.entries, \.key),
            next: page.next,
            head: request.range.through
        )
    }

    func mergePage(after position: UInt64, for node: NodeID, epoch: UInt32, isActive: Bool, limit: Int = rows)
        -> MergePage
    {
        let page = store.mergePage(after: start(after: position, for: node), limit: limit, limitBytes: Self.bytes)
        return MergePage(
            epoch: epoch,
            store: store.identity.store,
            after: position,
            entries: store.shared(page.entries, \.key),
            next: page.next,
            isComplete: page.isComplete,
            isActive: isActive
        )
    }
}

extension Store {
    /// Leaves out the registers that this node keeps to itself. No node reads or writes them any more.
    func shared<Item>(_ items: [Item], _ key: (Item) -> RegisterKey) -> [Item] {
        guard items.contains(where: { RegisterKeys.kind(of: key($0)) == .account }) else { return items }
        let features = FeaturesInUse(chosenVersion(FeaturesInUse.key)?.version)
        return items.filter { !features.withholds(key($0)) }
    }
}

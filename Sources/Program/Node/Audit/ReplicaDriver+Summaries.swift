import Paxos
import Replication
import Storage
import Synchronization
import Wire

/// Summaries of the registers that this node and its peers hold, for anti-entropy.
extension ReplicaDriver {
    /// The number of local registers compared at a time.
    static let stretch = 2_048
    /// The maximum number of summaries to request for one key range. It allows for a peer that has more registers in
    /// the range than this node.
    private static let summaryLimit = 8_192
    private static let summaryTimeout = Duration.seconds(5)

    /// Returns summaries of this node's registers in a key range.
    func summaries(after: RegisterKey?, through: RegisterKey?, limit: Int) async -> [RegisterSummary] {
        await onReaderQueue { store in
            var (found, last): ([RegisterSummary], RegisterKey?) = ([], after)
            // Callers take a short list for the end of the range.
            while case let wanted = limit - found.count, wanted > 0 {
                let part: [RegisterSummary] = store.summaries(after: last, through: through, limit: wanted) {
                    VersionHash.hash(number: $0, base: $1, content: $2)
                }
                (found, last) = (found + store.shared(part, \.key), part.last?.key)
                guard part.count == wanted else { break }
            }
            return found
        }
    }

    /// Returns a peer's summaries of a key range, or `nil` if the peer does not respond.
    func summaries(of node: NodeID, after: RegisterKey?, through: RegisterKey?, isInFull: Bool) async -> SummaryPage? {
        await summaryExchange.ask(node, timeout: Self.summaryTimeout) { number in
            let pull = SummaryPull(number: number, after: after, through: through, isInFull: isInFull)
            self.send(.summaryPull(pull), to: node)
        }
    }

    /// Returns how a key range differs from a peer's, or `nil` if the peer does not respond.
    func differences(
        with node: NodeID,
        after: RegisterKey?,
        through: RegisterKey?,
        _ own: [RegisterSummary]
    ) async -> [RegisterDifference]? {
        guard let page = await summaries(of: node, after: after, through: through, isInFull: false) else { return nil }
        let pull = SummaryPull(number: page.number, after: after, through: through, isInFull: false)
        guard page != SummaryPage(answering: pull, own) else { return [] }
        guard let full = await summaries(of: node, after: after, through: through, isInFull: true) else { return nil }
        var own = own
        if full.summaries.count >= Self.summaryLimit, let last = full.summaries.last {
            own.removeAll { $0.key > last.key }
        }
        return RegisterDifference.between(own, full.summaries)
    }

    /// Asks peers concurrently, and returns the differences with the first `count` that respond.
    func differences(
        with peers: [NodeID],
        first count: Int,
        after: RegisterKey?,
        through: RegisterKey?,
        _ own: [RegisterSummary]
    ) async -> [NodeID: [RegisterDifference]] {
        await withTaskGroup(of: (NodeID, [RegisterDifference]?).self) { group in
            for node in peers {
                group.addTask { (node, await self.differences(with: node, after: after, through: through, own)) }
            }
            var answers: [NodeID: [RegisterDifference]] = [:]
            while answers.count < count, let (node, found) = await group.next() { answers[node] = found }
            group.cancelAll()
            return answers
        }
    }

    func answer(_ pull: SummaryPull, to node: NodeID) {
        // A backup goes at the pace of the fastest majority, so a slow node must drop some of its requests.
        guard store.damage == nil, summaryAnswers.load(ordering: .relaxed) < 2 * status.latest.members.count + 2 else {
            return
        }
        summaryAnswers.add(1, ordering: .relaxed)
        Task {
            defer { summaryAnswers.subtract(1, ordering: .relaxed) }
            let summaries = await summaries(after: pull.after, through: pull.through, limit: Self.summaryLimit)
            send(.summaryPage(SummaryPage(answering: pull, summaries)), to: node)
        }
    }
}

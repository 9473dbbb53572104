import Paxos
import Registry
import Replication
import Storage
import Synchronization
import Wire

/// A bare closure in a `Mutex` is wrapped again at each access, so that every call would be deeper than the last.
struct HistorySeal: Sendable {
    let seal: Redaction.Seal
}

/// Reads a record's old versions from this node's store, and fetches from peers any versions that this node missed
/// while offline.
extension ReplicaDriver {
    /// The number of versions per request to peers. At 64 KiB each, the largest answer fits into a frame.
    static let historyWindow: UInt64 = 240
    /// The timeout for a peer's response.
    private static let historyTimeout = Duration.seconds(2)

    package func fetchHistory(_ key: RegisterKey, _ numbers: ClosedRange<UInt64>) async -> FetchedHistory {
        let last = min(numbers.upperBound, chosenLocally(key)?.version.number ?? 0)
        guard numbers.lowerBound <= last else { return FetchedHistory([]) }
        let numbers = numbers.lowerBound...last
        let own = await ownHistory(key, numbers)
        let found = own.count < numbers.count ? await whole(own, of: key, numbers) : FetchedHistory(own)
        // An erasure applies from the moment it is chosen, even before this node or its peers have rewritten their
        // stored history.
        return FetchedHistory(redaction(of: key).applied(to: found.versions), isFinal: found.isFinal)
    }

    /// The rules of the version that this node knows to be chosen.
    func redaction(of key: RegisterKey) -> Redaction {
        Redaction(key, current: chosenLocally(key)?.version, seal: historySeal.withLock { $0 }?.seal)
    }

    package func sealHistory(with seal: @escaping Redaction.Seal) {
        historySeal.withLock { $0 = HistorySeal(seal: seal) }
    }

    package func redactHistory(of keys: [RegisterKey]) async -> Bool {
        await onReaderQueue { [self] store in
            keys.count { key in
                let redaction: Redaction = redaction(of: key)
                return store.rewriteHistory(of: key, through: redaction.through, redaction.replacement)
            } > 0
        }
    }

    package func purgeFiles() async -> Bool { await erasureSweeper.purgeAllFiles() }

    /// Fills the gaps in part of a history, working backward. A version is trusted if the next version contains its
    /// hash. The walk therefore starts at a version that this node already has.
    private func whole(_ own: [Version], of key: RegisterKey, _ numbers: ClosedRange<UInt64>) async -> FetchedHistory {
        var trusted = own.last { $0.number == numbers.upperBound }
        if trusted == nil {
            trusted = await ownHistory(key, numbers.upperBound + 1...UInt64.max, limit: 1).first
        }
        guard let top = trusted else { return FetchedHistory(own, isFinal: false) }
        var found: [Version] = top.number == numbers.upperBound ? [top] : []
        var (end, isFinal) = (top.number - 1, true)
        while end >= numbers.lowerBound {
            let first = max(numbers.lowerBound, end - min(end - 1, Self.historyWindow - 1))
            let window = await self.window(of: key, first...end, before: trusted)
            found += window.versions.reversed().filter { numbers.contains($0.number) }
            isFinal = isFinal && window.isFinal
            trusted = window.versions.first.flatMap { $0.number == first ? $0 : nil }
            end = first - 1
        }
        return FetchedHistory(found.reversed(), isFinal: isFinal || found.count == numbers.count)
    }

    /// Returns a range of versions, combining this node's own with versions fetched from peers. A fetched version is
    /// used only if the hash chain links it to `next`, the version after the range. Fetched versions are stored.
    private func window(
        of key: RegisterKey,
        _ numbers: ClosedRange<UInt64>,
        before next: Version?
    ) async -> FetchedHistory {
        let own = await ownHistory(key, numbers)
        guard own.count < numbers.count else { return FetchedHistory(own) }
        let chain = await chain(of: key, numbers, before: next, trusting: own)
        let known = Set(own.map(\.number))
        let missed = chain.versions.filter { !known.contains($0.number) }
        guard !missed.isEmpty else { return chain }
        // Before the gap is filled, because nothing looks at a history without one again.
        for version in missed where version.number > 1 && !missed.contains(where: version.follows) {
            let before = await ownHistory(key, version.number - 1...version.number - 1).first
            if let before, !version.follows(before) { displace(before, of: key) }
        }
        keep(missed, of: key)
        return chain
    }

    /// Returns the versions in a range that this node and its peers have. Those of peers, and `doubted` ones, are used
    /// only if the hash chain links them to `next` or to a trusted version.
    func chain(
        of key: RegisterKey,
        _ numbers: ClosedRange<UInt64>,
        before next: Version?,
        trusting own: [Version] = [],
        doubting doubted: [Version] = []
    ) async -> FetchedHistory {
        let peers = status.reachablePeers
        let completed: @Sendable ([Version]) -> [Version] = { others in
            let erased = self.redaction(of: key).through
            let sound = others.filter { numbers.contains($0.number) && $0.matchesHash(erasedThrough: erased) }
            return HistoryChain.complete(own, numbers, before: next, with: sound + doubted)
        }
        let others = await historyExchange.collect(key, numbers, from: peers, timeout: Self.historyTimeout) {
            $0.count + own.count >= numbers.count && completed($0).count == numbers.count
        } send: {
            let pull = PeerMessage.historyPull(key, from: numbers.lowerBound, through: numbers.upperBound)
            for node in peers { self.send(pull, to: node) }
        }
        let versions = completed(others.versions)
        let haveAllAnswered = status.latest.members.allSatisfy { $0.node == node || others.senders.contains($0.node) }
        return FetchedHistory(versions, isFinal: versions.count == numbers.count || haveAllAnswered)
    }

    /// Fills a gap in a register's history by fetching the missing versions from peers and storing them.
    func repair(_ gap: HistoryRepair.Gap) async {
        var end = gap.before - 1
        var questions = 0
        for _ in 0..<HistoryRepair.attempts {
            // Until the acceptance is known to be chosen, there is no trusted version to verify the chain against.
            while end > 0, chosenLocally(gap.key)?.version.number ?? 0 >= gap.before {
                let first = end - min(end - 1, Self.historyWindow - 1)
                let own = await ownHistory(gap.key, first...end)
                guard own.count < (first...end).count else { return }
                let found = await history(gap.key, first...end)
                guard found.count == (first...end).count else {
                    questions += 1
                    break
                }
                // The gap ends at the first version that this node has.
                guard own.isEmpty else { return }
                end = first - 1
            }
            guard end > 0, questions < HistoryRepair.questions else { return }
            try? await Task.sleep(for: HistoryRepair.pause)
        }
    }
}

import Paxos

/// Assembles versions from several nodes into the single hash chain that ends at a trusted version.
enum HistoryChain {
    /// Fills the gaps in this node's history with versions from peers.
    /// - Parameters:
    ///   - own: This node's chosen versions in the range, in ascending order.
    ///   - numbers: The range of version numbers.
    ///   - next: The version that follows the range, if it is known and trusted.
    ///   - others: Versions from any node, in any order, each with the hash of its content. A version is used only if
    ///     its successor refers to that hash.
    /// - Returns: The versions in ascending order, omitting any that no node had.
    package static func complete(
        _ own: [Version],
        _ numbers: ClosedRange<UInt64>,
        before next: Version?,
        with others: [Version]
    ) -> [Version] {
        var known: [ValueHash: Version] = [:]
        for version in own + others { known[version.hash] = version }
        let trusted = Dictionary(own.map { ($0.number, $0) }) { first, _ in first }
        var chain: [Version] = []
        var base = next?.base ?? .none
        for number in numbers.reversed() {
            // Below a gap, only the versions in this node's own history can be trusted.
            guard let version = known[base].flatMap({ $0.number == number ? $0 : nil }) ?? trusted[number] else {
                base = .none
                continue
            }
            chain.append(version)
            base = version.base
        }
        return chain.reversed()
    }
}

/// A linearizable read that writes nothing. The read asks all voters for their latest acceptance and completes when a
/// quorum reports the same ballot.
///
/// A ballot that a quorum accepted is chosen. The result is also current, because a quorum holds every change that was
/// acknowledged before the read began. The quorum that accepted such a change intersects the quorum that replied to the
/// read, and accepted ballots never decrease. A quorum that reports *no* acceptance also counts as agreement. If the
/// replies disagree, the highest ballot that they report is not necessarily chosen.
///
/// See `docs/internals/PROTOCOL.md`, "Reads".
public struct QuorumRead: Hashable, Sendable {
    public enum Action: Hashable, Sendable {
        case wait
        /// A quorum agrees on this chosen version. `nil` means the register is empty.
        case agreed(Accepted?)
        /// The read cannot prove that any version is chosen. A full Paxos round must settle the register.
        case disagreed
    }

    public let quorum: Quorum
    public private(set) var answered = NodeSet()
    private var replies: [Accepted?] = []

    public init(quorum: Quorum) {
        self.quorum = quorum
    }

    /// Whether a quorum has replied, so that a full round could succeed even if the other voters stay silent.
    public var hasQuorum: Bool { quorum.isReached(by: answered) }

    /// Handles a voter's reply. Duplicates are ignored.
    ///
    /// - Parameters:
    ///   - node: The voter that replied.
    ///   - accepted: The voter's latest acceptance, if any.
    ///   - isMerged: Whether the acceptance may have been merged from an earlier epoch without a vote, in which case
    ///     agreement among the voters does not prove that the acceptance was chosen.
    /// - Returns: The next action for the caller.
    public mutating func reply(from node: NodeID, _ accepted: Accepted?, isMerged: Bool = false) -> Action {
        guard quorum.isVoter(node), !answered.contains(node) else { return .wait }
        answered.insert(node)
        replies.reserveCapacity(quorum.voters.count)
        replies.append(accepted)
        var alike = 0
        for other in replies where other?.ballot == accepted?.ballot {
            // The register has forked.
            guard other?.version == accepted?.version else { return .disagreed }
            alike += 1
        }
        if alike >= quorum.size { return isMerged ? .disagreed : .agreed(accepted) }
        let silent = quorum.voters.count - replies.count
        let mostAlike = replies.lazy.map { [replies] one in replies.count { $0?.ballot == one?.ballot } }.max() ?? 0
        return mostAlike + silent < quorum.size ? .disagreed : .wait
    }
}

/// The Paxos acceptor for one register on one node.
///
///     PREPARE(b):    b >= promised, b > accepted   ->  promised := b           PROMISE(b, accepted)
///                    otherwise                     ->                          NACK(max(promised, accepted))
///     ACCEPT(b, v):  b >= promised, b > accepted   ->  accepted := (b, v)      ACCEPTED(b)   once the write is durable
///                    b == accepted, same value     ->                          ACCEPTED(b)
///                    b == accepted, other value    ->                          no reply
///                    otherwise                     ->                          NACK(max(promised, accepted))
///
/// `accepted` is durable. `promised` is kept only in memory, but it never exceeds the node's durable round bound
/// (`RoundBound`). A restarted node initializes `promised` to that bound, so it never breaks a promise (safety rule 1).
///
/// Source: Rystsov, "CASPaxos: Replicated State Machines without logs", section 2.2.
public struct Acceptor: Hashable, Sendable {
    /// The acceptor rejects every ballot below this one.
    public private(set) var promised: Ballot
    /// The latest acceptance, or `nil` if this node has never accepted a version of the register.
    public private(set) var accepted: Accepted?

    /// Restores an acceptor from its stored state.
    ///
    /// - Parameters:
    ///   - accepted: The acceptance found in the store, if any.
    ///   - promised: The highest promise that the node remembers. Must be at least the node's floor.
    public init(accepted: Accepted?, promised: Ballot) {
        self.accepted = accepted
        self.promised = max(promised, accepted?.ballot ?? .zero)
    }

    public enum PrepareReply: Hashable, Sendable {
        /// The acceptor will reject every lower ballot from now on. The associated value is the acceptor's latest
        /// acceptance.
        case promise(Accepted?)
        /// The PREPARE is rejected, because the acceptor has already promised or accepted the associated ballot.
        case refused(Ballot)
    }

    /// Handles a PREPARE (phase 1b). A duplicate PREPARE for the promised ballot gets the same reply.
    public mutating func prepare(_ ballot: Ballot) -> PrepareReply {
        precondition(ballot > .zero && ballot.node != .max, "only a node's own ballots are proposed")
        guard ballot >= promised, ballot > acceptedBallot else { return .refused(promised) }
        promised = ballot
        return .promise(accepted)
    }

    /// Raises the promise to at least `floor`. Promising more than a proposer asked for is always safe.
    public mutating func raise(to floor: Ballot) {
        promised = max(promised, floor)
    }

    public enum AcceptReply: Hashable, Sendable {
        /// The caller must write and sync `accepted` *before* it sends ACCEPTED.
        ///
        /// `settledBase` is the preceding version, if this node holds it. Proposals are only built on chosen versions,
        /// so the preceding version is now known to be chosen and must be added to the history in the same write.
        case write(settledBase: Version?)
        /// The acceptor has already cast this exact vote, so there is nothing to write.
        case repeated
        /// The ACCEPT is rejected, because the acceptor has already promised or accepted the associated, higher ballot.
        case refused(Ballot)
        /// The ballot carries two different values, so its proposer has lost data and the register may have forked.
        case conflict
    }

    /// Handles an ACCEPT (phase 2b).
    public mutating func accept(_ ballot: Ballot, _ version: Version) -> AcceptReply {
        precondition(ballot > .zero && ballot.node != .max, "only a node's own ballots are proposed")
        if let accepted, accepted.ballot == ballot {
            return accepted.version == version ? .repeated : .conflict
        }
        guard ballot >= promised, ballot > acceptedBallot else { return .refused(promised) }
        return .write(settledBase: hold(ballot, version))
    }

    /// Adopts a version that another node knows to be chosen.
    ///
    /// Adopting a chosen version is safe even below the promised ballot, because any proposer with a higher ballot
    /// finds the chosen version in its own phase 1 quorum. Adoption is not a vote, and no ACCEPTED is sent.
    ///
    /// - Returns: `.write` if the version is new to this node, `.conflict` if this node holds a different version under
    ///   the same ballot, or `nil` if it already holds this acceptance or a later one.
    public mutating func adopt(chosen: Accepted) -> AcceptReply? {
        if let accepted, accepted.ballot == chosen.ballot {
            return accepted.version == chosen.version ? nil : .conflict
        }
        guard chosen.ballot > acceptedBallot else { return nil }
        return .write(settledBase: hold(chosen.ballot, chosen.version))
    }

    /// Adopts an acceptance, chosen or not, from a voter that has sealed (permanently stopped voting in) an earlier
    /// epoch.
    ///
    /// Call this method only on a node that has also sealed that epoch and has made no promise in the next one. For
    /// such a node, the merge is equivalent to a delayed ACCEPT. A merge is not a vote, and no ACCEPTED is sent.
    ///
    /// - Returns: The same results as `adopt(chosen:)`.
    public mutating func merge(_ found: Accepted) -> AcceptReply? { adopt(chosen: found) }

    private var acceptedBallot: Ballot { accepted?.ballot ?? .zero }

    private mutating func hold(_ ballot: Ballot, _ version: Version) -> Version? {
        let before = accepted?.version
        accepted = Accepted(ballot: ballot, version: version)
        promised = max(promised, ballot)
        guard let before, version.follows(before) else { return nil }
        return before
    }
}

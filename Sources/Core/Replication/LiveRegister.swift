import Paxos

/// The in-memory state of a register, kept while the register's stored row is incomplete or out of date. Such a
/// register has either a promise that no acceptance has followed, or an acceptance that is not yet durable or not yet
/// known to be chosen.
struct LiveRegister {
    var acceptor: Acceptor
    /// The replication log position of the current acceptance, or 0 if there is none.
    var feedSequence: UInt64
    /// The commit sequence of the latest acceptance. No reply may reveal the register's state until that commit is
    /// durable.
    var commit: UInt64 = 0
    /// Whether the current acceptance is not yet known to be chosen.
    var isUnsettled = false
    /// Whether the current acceptance repeats a version that was chosen under a lower ballot.
    var wasChosen = false

    init(stored: StoredRegister?, floor: Ballot) {
        acceptor = Acceptor(accepted: stored?.accepted, promised: floor)
        feedSequence = stored?.feedSequence ?? 0
    }

    /// Returns the accepted and promised ballots if the acceptance is settled and durable, and `nil` otherwise.
    func ballotsAtRest(durableThrough: UInt64) -> (accepted: Ballot?, promised: Ballot)? {
        isUnsettled || commit > durableThrough ? nil : (acceptor.accepted?.ballot, acceptor.promised)
    }

    /// Marks the current acceptance as chosen if it was accepted under `ballot`.
    ///
    /// - Returns: The register's row, or `nil` if the ballot does not match or the acceptance was already settled.
    mutating func settle(_ ballot: Ballot) -> StoredRegister? {
        guard isUnsettled, let accepted = acceptor.accepted, accepted.ballot == ballot else { return nil }
        isUnsettled = false
        return StoredRegister(accepted: accepted, feedSequence: feedSequence)
    }

    func hasOpenPromise(floor: Ballot) -> Bool {
        acceptor.promised > max(floor, acceptor.accepted?.ballot ?? .zero)
    }
}

import Paxos

/// A register that is more than its row in the store: promised, written but not yet durable, or not yet settled.
struct LiveRegister {
    var acceptor: Acceptor
    /// The feed position of the present acceptance, 0 if there is none.
    var feedSequence: UInt64
    /// The commit sequence of the last acceptance; nothing about the register leaves the node before it is durable.
    var commit: UInt64 = 0
    /// The present acceptance is not known to be chosen.
    var isUnsettled = false
    /// The last version before the present acceptance that is known to be chosen.
    var chosenBefore: Version?

    init(stored: StoredRegister?, floor: Ballot) {
        acceptor = Acceptor(accepted: stored?.accepted, promised: floor)
        feedSequence = stored?.feedSequence ?? 0
    }

    /// What it holds, and what it has promised beyond that, once its row in the store says all the rest.
    func ballotsAtRest(durableThrough: UInt64) -> (accepted: Ballot?, promised: Ballot)? {
        isUnsettled || commit > durableThrough ? nil : (acceptor.accepted?.ballot, acceptor.promised)
    }

    /// The present acceptance is known to be chosen, if it has this ballot.
    ///
    /// - Returns: Its row and the chosen version before; `nil` if that is no news.
    mutating func settle(_ ballot: Ballot) -> (row: StoredRegister, previous: Version?)? {
        guard isUnsettled, let accepted = acceptor.accepted, accepted.ballot == ballot else { return nil }
        isUnsettled = false
        return (StoredRegister(accepted: accepted, feedSequence: feedSequence), chosenBefore.take())
    }

    func hasOpenPromise(floor: Ballot) -> Bool {
        acceptor.promised > max(floor, acceptor.accepted?.ballot ?? .zero)
    }
}

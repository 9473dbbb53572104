import Paxos

/// The requests of this node's clients for one register: one is being tried, the others wait, so that a node never
/// duels with itself.
struct Contest {
    struct Request {
        let id: UInt64
        let change: Change
        let deadline: Moment
        var attempts = 0
        /// The number of the first version that was sent out for this request: from then on it may take effect.
        var firstSent: UInt64?
        /// A read could not answer it; it takes ballots now.
        var wasRead = false

        /// What its client hears when nothing more is done for it: once a version has left, it may still take effect.
        func givenUp(_ refusal: Outcome.Refusal) -> Outcome { firstSent == nil ? .refused(refusal) : .unknown }
    }

    var proposer: Proposer
    var current: Request
    var waiting = FIFO<Request>()
    /// The lost attempt after which the next one is planned already; further refusals of it change nothing.
    var lost: Ballot?
    /// Whose turn it is before this node's.
    var passing: Ballot?

    /// Nothing was tried for the present request yet.
    var isUntried: Bool { current.attempts == 0 && proposer.ballot == nil }

    init(quorum: Quorum, request: Request) {
        proposer = Proposer(quorum: quorum)
        current = request
    }
}

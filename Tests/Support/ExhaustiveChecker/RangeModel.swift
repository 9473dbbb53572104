import Paxos
import Simulation

/// Models two registers in one range. A node claims either one register with the usual two phases, or both registers
/// under a range promise.
///
/// The model runs the production `Acceptor` and `Proposer`. The model reimplements rules R1 to R4 of `Replica+Ranges`
/// and `RangeRights` in a form small enough to explore every ordering of events. In this model, a proposer never gives
/// up a range promise, so it can use the promise arbitrarily late.
public struct RangeModel: Sendable {
    /// A node's attempt to allocate one or both registers. Claims later in the list have higher ballots.
    public enum Claim: Hashable, Sendable {
        /// Requests a promise for the whole range, then claims both registers under the same ballot.
        case range
        /// Claims register 0 or 1 with the usual two phases.
        case alone(Int)
    }

    public let quorum: Quorum
    public let claims: [Claim]
    public let bug: PlantedBug?

    static let registers = 2

    public init(voters: Int = 3, claims: [Claim], bug: PlantedBug? = nil) {
        quorum = Quorum(voters: (1...voters).map { NodeID(UInt16($0)) })
        self.claims = claims
        self.bug = bug
    }
}

/// A state of a `RangeModel`. Like `EpochState`, the state holds no messages, because each claim's progress determines
/// which messages can be delivered.
struct RangeState: Hashable {
    struct Voter: Hashable {
        /// One acceptor per register.
        var acceptors = [Acceptor](
            repeating: Acceptor(accepted: nil, promised: .zero),
            count: RangeModel.registers
        )
        /// The ballot promised for the range.
        var range = Ballot.zero
    }

    struct Promise: Hashable {
        let node: NodeID
        let accepted: Accepted?
    }

    /// The registers that a range promise does not cover, one bit each.
    typealias Touched = UInt8

    enum Progress: Hashable {
        /// The claim is in phase 1 and has not yet received a quorum of promises. The promises are sorted by node ID.
        case preparing([Promise])
        case asking(NodeSet, Touched)
        /// A quorum promised the range. The range promise can't be used for registers that a voter excluded or that are
        /// already claimed.
        case held(Touched)
        /// The claim is in phase 2. This case is used only for `Claim.alone`.
        case accepting(Version)
        /// The claim has ended, and its client was told who holds the number.
        case told
    }

    var voters: [Voter]
    var progress: [Progress]
    /// The nodes that voted, indexed by claim and register.
    var votes: [[NodeSet]]
    /// For each claim, the registers that it proposed under a range promise, one bit each.
    var used: [Touched]
}

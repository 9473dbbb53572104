import Paxos
import Simulation

/// Models one register across membership changes. Each claim (an attempt to allocate the number) runs in a given epoch.
/// At any moment, a node can learn of the next epoch, stop voting in the old one, merge its peers' acceptances, or
/// enter the new epoch. Messages can be lost, duplicated or delayed.
///
/// The model runs the production `Acceptor` and `Proposer`. The model reimplements the rules of `Replica+Membership` in
/// a form small enough to explore every ordering of events. Choosing the next membership is a single step, which is
/// enabled when a quorum is voting in the current epoch.
public struct EpochModel: Sendable {
    /// The voters of epochs 1, 2, ...
    public let voters: [Quorum]
    /// The attempts to allocate the number. Each element gives the epoch in which that attempt's proposer runs.
    public let claims: [UInt32]
    /// Whether nodes can adopt a chosen version at any moment.
    public let catchesUp: Bool
    /// A disk that can lose data once, at any moment.
    public let loss: DiskLoss?
    public let bug: PlantedBug?

    public init(
        voters: [[UInt16]],
        claims: [UInt32],
        catchesUp: Bool = false,
        loss: DiskLoss? = nil,
        bug: PlantedBug? = nil
    ) {
        precondition(
            !voters.isEmpty && claims.allSatisfy { $0 >= 1 && $0 <= UInt32(voters.count) },
            "epochs count from 1"
        )
        precondition(
            loss.map { voters[0].contains($0.node.rawValue) } ?? true,
            "a voter of the first epoch loses its disk"
        )
        self.voters = voters.map { Quorum(voters: $0.map(NodeID.init)) }
        self.claims = claims
        self.catchesUp = catchesUp
        self.loss = loss
        self.bug = bug
    }

    func quorum(_ epoch: UInt32) -> Quorum { voters[Int(epoch) - 1] }

    var nodes: [NodeID] { Set(voters.flatMap(\.voters)).sorted() }
}

/// The result of an epoch check.
public struct EpochReport: Sendable {
    /// The number of states explored.
    public let states: Int
    /// The shortest sequence of steps that violates an invariant, or `nil` if there is none.
    public let counterexample: [String]?
    /// Whether the search stopped at the state limit.
    public let isUnfinished: Bool
}

/// A state of an `EpochModel`.
///
/// The state holds no messages. A claim's PREPARE or ACCEPT can reach any node at any time, so the claim's progress
/// alone determines which messages can be delivered. A PREPARE that arrives after its claim has already proposed a
/// version is not modeled, because it could only prevent later steps, just as a lost message does.
struct EpochState: Hashable {
    struct Node: Hashable {
        var acceptor = Acceptor(accepted: nil, promised: .zero)
        /// The epoch that the node has entered. The node votes in this epoch until it stops voting for a membership
        /// change.
        var epoch: UInt32 = 1
        /// The node has permanently stopped voting in every epoch before this one.
        var sealed: UInt32 = 1
        var merged = NodeSet()
        /// Whether one of the nodes that this node merged from had already entered the epoch.
        var hasMergedActive = false
    }

    struct Promise: Hashable {
        let node: NodeID
        let accepted: Accepted?
    }

    enum Progress: Hashable {
        /// The claim is in phase 1 and has not yet received a quorum of promises. The promises are sorted by node ID.
        case preparing([Promise])
        case accepting(Version)
        /// The claim has ended, and its client was told who holds the number.
        case told
    }

    /// The state of each node, in the order of `EpochModel.nodes`.
    var nodes: [Node]
    var progress: [Progress]
    /// The nodes that voted for each claim's proposal.
    var votes: [NodeSet]
    /// The last epoch whose membership is chosen.
    var chosen: UInt32 = 1
    /// The store that can lose data, if the model has one.
    var store: ForgetfulStore?

    /// Hashes fewer fields than `==` compares, which makes hashing several times faster. Hashing the ballots is enough,
    /// because each ballot identifies one version.
    func hash(into hasher: inout Hasher) {
        for node in nodes {
            let ballots = node.acceptor.promised.round << 8 | (node.acceptor.accepted?.ballot.round ?? 0)
            hasher.combine(ballots << 32 | UInt64(node.epoch) << 24 | UInt64(node.sealed) << 16)
            hasher.combine(node.merged)
        }
        for one in progress {
            switch one {
            case .preparing(let promises):
                for promise in promises {
                    hasher.combine(promise.node)
                    hasher.combine(promise.accepted?.ballot.round)
                }
            case .accepting(let version): hasher.combine(version.hash.low)
            case .told: hasher.combine(0)
            }
        }
        hasher.combine(votes)
        store?.hashShortly(into: &hasher)
    }
}

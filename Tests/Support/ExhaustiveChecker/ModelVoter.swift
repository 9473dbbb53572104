import Paxos
import Simulation

/// A voter in the model: a production acceptor, its disk, and the replies that it has sent.
struct ModelVoter: Hashable {
    /// The state that survives a crash.
    struct Disk: Hashable {
        var accepted: Accepted?
        var bound: UInt64
    }

    /// Messages that are held until all earlier writes are durable.
    struct Held: Hashable {
        var replies = NumberSet()
        var requests = NumberSet()
    }

    var acceptor: Acceptor
    var rounds: RoundBound
    var disk: Disk
    var held = Held()
    /// The replies that this voter has sent and that are in the network.
    var replies = NumberSet()
    /// Every proposal that this voter has durably accepted, except those that no longer matter.
    var votes = NumberSet()
    var unsyncedVotes = NumberSet()
    /// The operations that run on this voter's node, with one bit per operation.
    var residents: UInt32
    /// The highest round that an operation on this node has sent. This value is the checker's own bookkeeping, so it
    /// survives a crash.
    var sentRound: UInt64 = 0

    init(residents: UInt32) {
        self.acceptor = Acceptor(accepted: nil, promised: .floor(epoch: 1, round: 0))
        self.rounds = RoundBound(durable: 0, step: 1)
        self.disk = Disk(accepted: nil, bound: 0)
        self.residents = residents
    }

    /// Whether the voter has in-memory state that is not on its disk yet.
    var isUnsynced: Bool { disk.bound != rounds.bound || disk.accepted != acceptor.accepted }

    /// Returns the acceptor that a restart would recover from the disk now.
    func restartedAcceptor(bug: PlantedBug?) -> Acceptor {
        let promised = bug == .promiseForgotten ? Ballot.zero : .floor(epoch: 1, round: disk.bound)
        return Acceptor(accepted: disk.accepted, promised: promised)
    }
}

/// An input event for a voter.
enum VoterInput: Hashable {
    /// The replies that the sender is still waiting for. Replies that the sender is no longer waiting for can be
    /// discarded.
    enum Awaited: UInt32, Hashable {
        case nothing
        case consent
        case everything
    }

    case request(UInt32, awaited: Awaited)
    case read(operation: UInt32)
    /// A peer reports that the proposal was chosen.
    case adopt(proposal: UInt32)
    /// An operation on this node begins an attempt after seeing round `seen`.
    case takeRound(operation: UInt32, seen: UInt32)
    case sync
    /// The voter's pending writes are marked to be lost in a later crash.
    case doom
    case crash
    /// Bookkeeping: this operation is no longer waiting for any earlier reply.
    case forgetReplies(operation: UInt32)
    /// Bookkeeping: this proposal is chosen already, or never will be.
    case forgetVote(proposal: UInt32)

    /// Decodes a request or a read from its `code`.
    init(answerable code: UInt32) {
        let number = code & (1 << 28 - 1)
        if let awaited = Awaited(rawValue: code >> 28) {
            self = .request(number, awaited: awaited)
        } else {
            self = .read(operation: number)
        }
    }

    /// A unique number for each input.
    var code: UInt32 {
        switch self {
        case .request(let request, let awaited): awaited.rawValue << 28 | request
        case .read(let operation): 3 << 28 | operation
        case .adopt(let proposal): 4 << 28 | proposal
        case .takeRound(let operation, let seen): 5 << 28 | operation << 24 | seen
        case .sync: 6 << 28
        case .crash: 6 << 28 | 1
        case .doom: 6 << 28 | 2
        case .forgetReplies(let operation): 7 << 28 | operation
        case .forgetVote(let proposal): 8 << 28 | proposal
        }
    }
}

/// The effect of a voter's step on the rest of the model.
struct VoterEffect: Hashable {
    /// The proposals for which this voter's vote became durable in this step.
    var votes: [UInt32] = []
    /// The requests that were sent in this step.
    var sent: [UInt32] = []
    /// The version that this step added to the history as chosen, or 0 if the step added no version.
    var settledBase: UInt32 = 0
    /// The round that an operation took from this voter's counter, or 0 if no round was taken.
    var round: UInt64 = 0
    var finding: Finding?
}

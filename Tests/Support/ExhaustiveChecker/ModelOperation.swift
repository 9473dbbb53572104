import Paxos
import Simulation

/// A client operation, as seen by the node that runs it. The operation uses the production proposer, and a read
/// operation tries a quorum read first.
struct ModelOperation: Hashable {
    enum Stage: Hashable {
        /// The operation has not started yet, or its node restarted and the client has not retried.
        case waiting
        case reading(QuorumRead)
        case proposing
        /// The operation has received a response, or was abandoned after a crash.
        case ended
    }

    let index: Int
    var stage: Stage = .waiting
    var proposer: Proposer
    /// The operation's own round counter, used only with `.apart` placement. With `.together` placement, the operation
    /// uses the round counter of the voter that it runs on.
    var rounds = RoundBound(durable: 0)
    var attemptsLeft: Int
    var isBegun = false
    /// Whether the first update of an `.appendTwice` operation is done.
    var isSecond = false
    /// The newest version that any response had returned before this operation began. This operation must not return a
    /// version older than `known`.
    var known: UInt32 = 0
    /// The acceptance with the highest ballot among the read replies. Used only by `PlantedBug.readMaximum`.
    var highestRead: Accepted?

    init(index: Int, model: RegisterModel) {
        self.index = index
        self.proposer = Proposer(quorum: model.quorum)
        self.attemptsLeft = model.operations[index].attempts
    }

    /// Ends the operation and resets its other fields, so that all ended operations have the same state.
    mutating func end(_ model: RegisterModel) {
        self = ModelOperation(index: index, model: model)
        stage = .ended
        attemptsLeft = 0
    }
}

/// An input event for an operation.
enum OperationInput: Hashable {
    /// A reply arrives. `voter` is the zero-based index of the voter that sent the reply.
    case reply(UInt32, voter: Int)
    /// A quorum read begins.
    case beginRead(known: UInt32)
    /// An attempt begins. With `.together` placement, the attempt uses `round`. With `.apart` placement, the attempt
    /// must use a round higher than `round`.
    case attempt(round: UInt32, known: UInt32)
    /// The node crashes.
    case crash

    /// A round higher than any that a model uses.
    static let highestRound: UInt32 = 0x3FFF

    /// A unique number for each input.
    var code: UInt32 {
        switch self {
        case .reply(let reply, let voter): UInt32(voter) << 24 | reply
        case .beginRead(let known): 1 << 30 | known
        case .attempt(let round, let known): 2 << 30 | round << 16 | known
        case .crash: 3 << 30
        }
    }
}

/// The effect of an operation's step on the rest of the model.
enum OperationEffect: Hashable {
    case none
    /// The operation sends this request to all voters.
    case send(UInt32)
    /// The client is told that the register is at this version.
    case answer(UInt32)
    /// The client is told the version of its first update, and the request for the second update goes to all voters.
    case answerAndSend(UInt32, UInt32)
    /// A quorum has replied to the read but the replies disagree, so the read can fall back to a full Paxos round.
    case mayFallBack
    /// A new attempt may begin with a round higher than the given one.
    case mayRetry(above: UInt32)
    case finding(Finding)
}

extension RegisterModel {
    var quorum: Quorum { Quorum(voters: (1...UInt16(voters)).map { NodeID($0) }) }

    /// Returns the change that an operation makes in its current attempt.
    ///
    /// Each attempt writes unique content. A simulator for the gryadka project once missed a bug because different
    /// attempts wrote identical content.
    func change(of operation: Int, attempt: Int, isSecond: Bool = false) -> (Version?) -> Version? {
        let mark = [UInt8(operation) | (isSecond ? 0x80 : 0), UInt8(attempt)]
        return switch operations[operation].kind {
        case .read: { _ in nil }
        case .claim: { base in base == nil ? .modeled(after: nil, content: mark) : nil }
        case .append, .appendTwice:
            { base in
                let content = base?.content ?? []
                // The content already contains this operation's marker if one of its earlier attempts was chosen. Don't
                // apply the change twice.
                let isDone = stride(from: 0, to: content.count, by: 2).contains { content[$0] == mark[0] }
                return isDone ? nil : .modeled(after: base, content: content + mark)
            }
        }
    }
}

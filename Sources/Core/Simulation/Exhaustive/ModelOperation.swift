import Paxos

/// A client operation on the node that runs it: a production proposer, preceded by a quorum read if it is a read.
struct ModelOperation: Hashable {
    enum Stage: Hashable {
        /// Not started yet, or its node restarted and the client has not retried.
        case waiting
        case reading(QuorumRead)
        case proposing
        /// Answered, or abandoned after a crash.
        case ended
    }

    let index: Int
    var stage: Stage = .waiting
    var proposer: Proposer
    /// Used only with `.apart` placement. Otherwise the operation uses its voter's rounds.
    var rounds = RoundBound(durable: 0)
    var attemptsLeft: Int
    var isBegun = false
    /// Whether the first update of an `.appendTwice` is done.
    var isSecond = false
    /// The newest version that any response had returned before this operation began. Its own result must not be older.
    var known: UInt32 = 0
    /// Only for `PlantedBug.readMaximum`.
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

/// Something that happens to an operation.
enum OperationInput: Hashable {
    /// A reply arrives. `voter` counts from 0.
    case reply(UInt32, voter: Int)
    /// A quorum read begins.
    case beginRead(known: UInt32)
    /// An attempt begins. With `.together` placement it uses `round`. Otherwise it must exceed `round`.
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
    /// This request goes to all voters.
    case send(UInt32)
    /// The client is told that the register is at this version.
    case answer(UInt32)
    /// The client is told the version of its first update, and the request for the second update goes to all voters.
    case answerAndSend(UInt32, UInt32)
    /// A quorum has replied to the read without agreeing, so a full round can begin.
    case mayFallBack
    /// A new attempt may begin above this round.
    case mayRetry(above: UInt32)
    case finding(Finding)
}

extension RegisterModel {
    var quorum: Quorum { Quorum(voters: (1...UInt16(voters)).map { NodeID($0) }) }

    /// Returns the change that an operation makes in its current attempt.
    ///
    /// Each attempt writes unique content. A simulator for gryadka missed a bug because its attempts wrote equal
    /// content.
    func change(of operation: Int, attempt: Int, isSecond: Bool = false) -> (Version?) -> Version? {
        let mark = [UInt8(operation) | (isSecond ? 0x80 : 0), UInt8(attempt)]
        return switch operations[operation].kind {
        case .read: { _ in nil }
        case .claim: { base in base == nil ? .modeled(after: nil, content: mark) : nil }
        case .append, .appendTwice:
            { base in
                let content = base?.content ?? []
                // The mark is already present if an earlier attempt was chosen after all. Don't apply the change twice.
                let isDone = stride(from: 0, to: content.count, by: 2).contains { content[$0] == mark[0] }
                return isDone ? nil : .modeled(after: base, content: content + mark)
            }
        }
    }
}

import Paxos

/// A message that an operation sends to every voter. Once sent, the message stays in the network and can be delivered
/// at any time.
///
/// This enum has no case for READ, because every voter can reply at any time while a quorum read is running.
enum ModelRequest: Hashable {
    case prepare(operation: Int, Ballot)
    case accept(operation: Int, Ballot, Version)

    var operation: Int {
        switch self {
        case .prepare(let operation, _), .accept(let operation, _, _): operation
        }
    }

    var ballot: Ballot {
        switch self {
        case .prepare(_, let ballot), .accept(_, let ballot, _): ballot
        }
    }
}

/// A voter's reply to one operation.
enum ModelReply: Hashable {
    case promise(operation: Int, Ballot, Accepted?)
    case accepted(operation: Int, Ballot)
    case refused(operation: Int, Ballot, seen: Ballot)
    case read(operation: Int, Accepted?)

    var operation: Int {
        switch self {
        case .promise(let operation, _, _), .accepted(let operation, _), .refused(let operation, _, _),
            .read(let operation, _):
            operation
        }
    }
}

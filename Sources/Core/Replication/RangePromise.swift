import Paxos

/// An acceptor's promise for all registers in a range.
struct RangePromise {
    let ballot: Ballot
    /// The registers in the range that have a row in the store, or a pending write that creates one.
    var rows: RangeMap
}

import Paxos
import Replication

/// A possibly stale view of this node's data, for large searches.
///
/// Its reads can hit the disk, so `Registers.reading` provides it on a thread where blocking is harmless.
public protocol LocalView {
    /// The latest versions that this node knows to be chosen, in the order of the keys.
    func registers(_ keys: [RegisterKey]) -> [Accepted?]

    /// As `Registers.scan`.
    func scan(prefix: String, after: RegisterKey?, limit: Int) -> [ScannedRegister]

    /// The index rows that begin with `prefix`, from the first one that is not before `first`. Hints, as everywhere.
    func index(prefix: [UInt8], from first: [UInt8]) -> any IndexRows
}

/// An iterator over a snapshot of the index rows.
public protocol IndexRows: AnyObject {
    /// The current row, or `nil` after the last one.
    var row: [UInt8]? { get }

    /// Goes on to the next row.
    func next()

    /// Advances to the first row at or after `row`. It never moves backward.
    ///
    /// - Returns: The cost, as the equivalent number of rows examined.
    func advance(to row: [UInt8]) -> Int
}

import Paxos
import Replication

/// A possibly stale view of this node's data, for large searches.
///
/// Reads through the view can block on disk I/O, so `Registers.reading` provides the view on a thread where blocking is
/// harmless.
public protocol LocalView {
    /// Returns, for each key in order, the latest version that this node knows to be chosen.
    func registers(_ keys: [RegisterKey]) -> [Accepted?]

    /// Returns the chosen registers whose keys begin with `prefix` and follow `after`, in key order.
    func scan(prefix: String, after: RegisterKey?, limit: Int) -> [ScannedRegister]

    /// Calls `body` with the version number and content of the registers that `scan` would return, without copying them.
    ///
    /// - Returns: The key to continue after, or `nil` at the end.
    func skim(prefix: String, after: RegisterKey, limit: Int, _ body: (UInt64, UnsafeRawBufferPointer) -> Void)
        -> RegisterKey?

    /// Returns those of a register's versions that this node has, as it stores them.
    func history(_ key: RegisterKey, _ numbers: ClosedRange<UInt64>) -> [Version]

    /// Returns the index rows that begin with `prefix`, starting at the first one that is not less than `first`. A record
    /// can change after that, so check each row against it.
    func index(prefix: [UInt8], from first: [UInt8]) -> any IndexRows

    /// Returns up to `limit` index rows that begin with `prefix` and sort before `end`, in descending order.
    func indexRows(prefix: [UInt8], before end: [UInt8], limit: Int) -> [[UInt8]]

    /// Returns up to `limit` register keys that begin with `prefix` and sort before `end`, in descending order.
    func registerKeys(prefix: [UInt8], before end: [UInt8], limit: Int) -> [RegisterKey]

    /// Returns up to `limit` notes that begin with `prefix`, starting at the first one that is not less than `first`.
    func notes(prefix: [UInt8], from first: [UInt8], limit: Int) -> [[UInt8]]

    /// Returns the entries of the replication log after a position, whether or not they are chosen yet. The view shows
    /// every change through `settledThrough`, also after a crash.
    func acceptances(after position: UInt64, limit: Int)
        -> (entries: [(position: UInt64, key: RegisterKey)], settledThrough: UInt64)
}

/// An iterator over a snapshot of the index rows.
public protocol IndexRows: AnyObject {
    /// The current row, or `nil` if the iterator has passed the last row.
    var row: [UInt8]? { get }

    /// Advances to the next row.
    func next()

    /// Advances to the first row at or after `row`. The iterator never moves backward.
    ///
    /// - Returns: The cost, as the equivalent number of rows examined.
    func advance(to row: [UInt8]) -> Int
}

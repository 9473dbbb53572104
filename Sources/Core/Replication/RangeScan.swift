import Paxos

/// The requests for a range promise that wait until the range's stored registers are listed.
struct RangeScan {
    /// More scans than this at once would outlast their requests.
    static let limit: Int = 1_024

    /// Until `isDone`, only the rows that the scan may miss: those that were not durable at its start, and later ones.
    var rows: RangeMap
    var isDone: Bool = false
    /// The latest request of each node.
    var requests: [(ballot: Ballot, node: NodeID)] = []
}

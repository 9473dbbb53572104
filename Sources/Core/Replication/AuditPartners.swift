import Paxos

/// Whom a node compares its registers with in the background.
///
/// Invariant: two in each pass, where there are two, and all in turn. Were it all at once, each node would read its whole store
/// once more for every node of the cluster.
package enum AuditPartners {
    private static let count = 2

    /// `neighbours`: Those that can be reached. `pass`: Rises by one each time.
    package static func of(_ node: NodeID, among neighbours: [NodeID], pass: Int) -> [NodeID] {
        // Each begins behind itself, so that not all ask the same two.
        let ring = neighbours.filter { $0 > node }.sorted() + neighbours.filter { $0 < node }.sorted()
        return (0..<min(count, ring.count)).map { ring[(pass * count + $0) % ring.count] }
    }
}

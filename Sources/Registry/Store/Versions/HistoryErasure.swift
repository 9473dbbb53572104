import Numbering
import Paxos
import Replication
import Wire

/// The erasure details that a record's history shows for one version.
public struct HistoryErasure: Hashable, Sendable {
    /// The kinds of data that were removed from this version, in the order in which `ErasureRule.Subject` declares
    /// them.
    public let removed: [ErasureRule.Subject]
    /// The erasure rules that were added in this version.
    public let ordered: [ErasureRule]

    init(_ version: Version) {
        let subjects = ErasureCodec.mark(in: version.content)?.subjects ?? []
        removed = ErasureRule.Subject.allCases.filter(subjects.contains)
        ordered = ErasureCodec.rules(in: version.content).filter { $0.orderedIn == version.number }
    }
}

import Paxos
import Replication

/// The versions of a register that a node could find.
public struct FetchedHistory: Sendable {
    package var versions: [Version]
    /// Whether asking again would find no more: either nothing is missing, or every member has answered.
    package var isFinal: Bool

    package init(_ versions: [Version], isFinal: Bool = true) {
        (self.versions, self.isFinal) = (versions, isFinal)
    }
}

extension Registers {
    /// Returns what `fetchHistory` finds, for work that can do without a version that is late.
    package func history(_ key: RegisterKey, _ numbers: ClosedRange<UInt64>) async -> [Version] {
        await fetchHistory(key, numbers).versions
    }

    func version(_ number: UInt64, of key: RegisterKey) async -> Version? { await history(key, number...number).first }
}

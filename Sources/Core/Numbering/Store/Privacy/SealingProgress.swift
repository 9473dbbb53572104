/// How much a cluster seals. It only moves forward, and each later stage is a feature that 0.6.0 can't read.
package enum SealingStage: UInt8, Comparable, CaseIterable, Sendable {
    /// Only new values are sealed, and none of a person's.
    case newValues
    /// All private values are sealed, in every version. Accounts are moving to the registers of their pseudonyms.
    case everything
    /// No register that is named after an address is used or sent anywhere.
    case accountsMoved

    package static func < (left: Self, right: Self) -> Bool { left.rawValue < right.rawValue }
}

/// How far a node has come in sealing its store.
package struct SealingProgress: Hashable, Sendable {
    /// The version of the charter that says whose each value is. A new one starts the work over.
    package var charter: UInt64
    package var stage: SealingStage
    /// It is 100 only once the node's files are purged.
    package var percent: Int = 0
    /// What somebody must do before the node can go on.
    package var obstacle: String?

    package init(charter: UInt64, stage: SealingStage) { (self.charter, self.stage) = (charter, stage) }

    package var isDone: Bool { percent == 100 }

    package func isOfRound(_ other: Self) -> Bool { (charter, stage) == (other.charter, other.stage) }
}

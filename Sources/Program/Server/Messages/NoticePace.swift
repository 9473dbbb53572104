/// Decides what each round of `NoticeFeed` does, so that neither an idle node nor one with days of notices does much.
/// There are four rounds in a second.
package struct NoticePace {
    package struct Round {
        /// Whether to look for the notices of the latest changes.
        package let hasNews: Bool
        /// Whether to reread the last few days, for versions that arrived late.
        package let isFull: Bool
        /// Whether to look for expiring certificates, and for the messages that other nodes have sent.
        package let hasChores: Bool
    }

    private var round: Int = 0
    private var position: UInt64?
    private var changedIn: Int = 0
    private var fullIn: Int?

    package init() {}

    /// `position` changes with the replica, and `remembered` is the number of rows that a full pass reads.
    package mutating func next(at position: UInt64, remembered: Int) -> Round {
        defer { round += 1 }
        if position != self.position { (self.position, changedIn) = (position, round) }
        // Versions that this node missed arrive after the change that revealed them, and move no position.
        let isIdle = fullIn.map { $0 > changedIn + 240 } ?? false
        // A row takes under a microsecond, so the passes take under a hundredth of a core, and far less when idle.
        let pause = min(max(40, remembered / (isIdle ? 50 : 2_500)), 2_400)
        let isFull = fullIn.map { round >= $0 + pause } ?? true
        if isFull { fullIn = round }
        return Round(hasNews: round <= changedIn + 8, isFull: isFull, hasChores: round.isMultiple(of: 40))
    }
}

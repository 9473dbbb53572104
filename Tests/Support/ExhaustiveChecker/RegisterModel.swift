import Simulation

/// What an exhaustive check explores: one register, its voters, the clients' operations and the faults.
///
/// The network can always deliver any message at any time, in any order, any number of times, or never. A voter can be
/// asked to adopt any chosen version at any time.
public struct RegisterModel: Sendable {
    /// One client's request. Either the client gets a response, or the request's outcome stays unknown.
    public struct Operation: Hashable, Sendable {
        public enum Kind: Hashable, Sendable {
            /// An allocation: writes a unique value if the register is empty, and otherwise changes nothing.
            case claim
            /// An update: always writes a new version.
            case append
            /// Two consecutive updates. The second update skips phase 1 and starts as soon as the first is chosen.
            /// Starting the second update later would add no new outcomes, because its ACCEPT can be delayed anyway.
            case appendTwice
            /// A quorum read. If the voters disagree, the read falls back to full Paxos rounds that propose no change.
            case read
        }

        public let kind: Kind
        /// How many ballots the operation may use, from 0 to 15. A read uses no ballot unless it has to fall back to a
        /// full Paxos round.
        public let attempts: Int

        public init(_ kind: Kind, attempts: Int) {
            precondition((0...15).contains(attempts), "attempts are few, or the search never ends")
            self.kind = kind
            self.attempts = attempts
        }

        public static func claim(attempts: Int = 1) -> Operation { Operation(.claim, attempts: attempts) }

        public static func append(attempts: Int = 1) -> Operation { Operation(.append, attempts: attempts) }

        public static func appendTwice(attempts: Int = 1) -> Operation { Operation(.appendTwice, attempts: attempts) }

        public static func read(attempts: Int = 2) -> Operation { Operation(.read, attempts: attempts) }
    }

    /// Where operations run.
    public enum Placement: Hashable, Sendable {
        /// Each operation runs on its own node, separate from the voters. This placement produces fewer states, because
        /// the voters are interchangeable.
        case apart
        /// Operation i runs on voter i modulo the voter count. The operation shares that voter's round counter and
        /// crashes when the voter does.
        case together
    }

    /// The invariants to check in every state. Violations that the production code detects are always reported,
    /// regardless of this setting.
    public enum Checks: Hashable, Sendable {
        /// Checks every invariant in `Invariant`.
        case all
        /// Checks only the invariants that clients can observe, so that a violation means real harm and not just a
        /// broken internal rule.
        case answers
    }

    /// State-space reductions that keep every outcome reachable. Tests compare reduced searches with an unreduced
    /// search.
    public struct Reductions: OptionSet, Sendable {
        public let rawValue: UInt8

        public init(rawValue: UInt8) { self.rawValue = rawValue }

        /// Replies are not delivered one at a time. Instead, an operation's replies are all delivered together with the
        /// reply that causes the operation to act. Delivering the replies earlier would have no visible effect.
        public static let fusedReplies = Reductions(rawValue: 1)
        /// Voters in the same state are interchangeable. This reduction requires `fusedReplies`, because it is valid
        /// only if no operation's state records which voters replied.
        public static let symmetricVoters = Reductions(rawValue: 2)
        /// Messages that can no longer change any state are dropped. This reduction assumes that ballots are unique and
        /// promises are never broken, so it is disabled when a bug is planted.
        public static let deadMessages = Reductions(rawValue: 4)

        /// A voter immediately sends every reply that doesn't change its state. Sending replies early loses no
        /// outcomes, because each reply can still be delayed or lost.
        public static let eagerAnswers = Reductions(rawValue: 8)

        /// A write either becomes durable immediately or stays unsynced until its voter crashes. A late sync is not
        /// modeled, because it would be indistinguishable from late messages.
        public static let promptSyncs = Reductions(rawValue: 16)

        public static let all: Reductions = [
            .fusedReplies, .symmetricVoters, .deadMessages, .eagerAnswers, .promptSyncs,
        ]
    }

    public var voters: Int
    public var operations: [Operation]
    /// The total number of times that voters can crash and restart. Crashes require `.together` placement.
    public var crashes: Int
    public var placement: Placement
    /// Whether voters can catch up by adopting chosen versions without voting.
    public var adoptsChosen: Bool
    public var bug: PlantedBug?
    public var checks: Checks
    public var reductions: Reductions

    public init(
        voters: Int = 3,
        operations: [Operation],
        crashes: Int = 0,
        placement: Placement = .apart,
        adoptsChosen: Bool = true,
        bug: PlantedBug? = nil,
        checks: Checks = .all,
        reductions: Reductions = .all
    ) {
        precondition((1...7).contains(voters), "1 to 7 voters")
        precondition((1...5).contains(operations.count), "1 to 5 operations")
        precondition(crashes == 0 || placement == .together, "a crash needs operations that die with their node")
        self.voters = voters
        self.operations = operations
        self.crashes = crashes
        self.placement = placement
        self.adoptsChosen = adoptsChosen
        self.bug = bug
        self.checks = checks
        self.reductions = bug == nil ? reductions : reductions.subtracting(.deadMessages)
        let needsFusion = self.reductions.contains(.symmetricVoters)
        precondition(!needsFusion || self.reductions.contains(.fusedReplies), "symmetry needs fused replies")
    }
}

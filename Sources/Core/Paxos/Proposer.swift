/// The Paxos proposer, which drives one change to one register through phases 1 and 2.
///
///     start(b)  ->  send PREPARE(b) to all voters
///       a quorum of PROMISE(b) report the same accepted ballot: that version is chosen and becomes the base
///           the change is a no-op on the base      ->  unchanged(base)
///           the change produces a successor v      ->  send ACCEPT(b, v) to all voters
///       a quorum of PROMISE(b) disagree            ->  settle the highest version: send ACCEPT(b, that version)
///       a quorum of ACCEPTED(b)
///           for the change                         ->  chosen
///           for a version found in phase 1         ->  settled; the change needs a new ballot
///       NACKs rule out a quorum, or a timeout      ->  lost; retry above the highest ballot seen
///
/// A change is computed only on a base that is known to be chosen, so every version in the chain was chosen by a
/// quorum. A change is likewise reported as a no-op only on a base that is known to be chosen (safety rule 9).
///
/// Source: Rystsov, "CASPaxos", sections 2.2 and 2.3. The step that settles a version found in phase 1 is our addition
/// to CASPaxos; see `docs/internals/PROTOCOL.md`.
public struct Proposer: Hashable, Sendable {
    /// The state of the current attempt.
    public enum Phase: Hashable, Sendable {
        case idle
        case preparing(Preparing)
        case accepting(Accepting)
    }

    public struct Preparing: Hashable, Sendable {
        public let ballot: Ballot
        public fileprivate(set) var promises = NodeSet()
        public fileprivate(set) var refusals = NodeSet()
        /// The acceptance with the highest ballot that any promise has reported so far.
        public fileprivate(set) var highest: Accepted?
        /// Whether all promises so far report the same accepted ballot.
        public fileprivate(set) var isUnanimous = true
        /// Whether two promises report different versions under one ballot, which takes a fork. Settling either one
        /// makes the other's holder report it.
        fileprivate var hasTwins = false
    }

    public struct Accepting: Hashable, Sendable {
        public let ballot: Ballot
        public let version: Version
        /// Whether `version` was found in phase 1 and is being settled, rather than produced by the change.
        public let isSettling: Bool
        public fileprivate(set) var votes = NodeSet()
        public fileprivate(set) var refusals = NodeSet()
    }

    /// What the caller must do next.
    public enum Action: Hashable, Sendable {
        /// Wait for more replies.
        case wait
        /// Send ACCEPT to every voter.
        case accept(Ballot, Version)
        /// The change is chosen and can no longer be undone.
        case chosen(Accepted)
        /// The change is a no-op on this version, which is known to be chosen. A `nil` value means the register is
        /// empty.
        case unchanged(Accepted?)
        /// A version found in phase 1 is now chosen. Start a new attempt to apply the change to that version.
        case settled(Accepted)
        /// So many voters have promised higher ballots that this attempt cannot reach a quorum. Back off, then retry
        /// with a ballot higher than `seen`.
        ///
        /// The change may still be chosen, because a voter may have accepted it before promising a higher ballot.
        case lost(seen: Ballot)
        /// A safety rule has been violated. The node must stop.
        case violated(SafetyViolation)
    }

    public let quorum: Quorum
    public private(set) var phase: Phase = .idle

    public init(quorum: Quorum) {
        self.quorum = quorum
    }

    /// The ballot of the current attempt, or `nil` while idle.
    public var ballot: Ballot? {
        switch phase {
        case .idle: nil
        case .preparing(let state): state.ballot
        case .accepting(let state): state.ballot
        }
    }

    /// The voters that have accepted the current attempt so far.
    public var votes: NodeSet {
        guard case .accepting(let state) = phase else { return NodeSet() }
        return state.votes
    }

    /// Whether a quorum has replied, but with too many NACKs. The attempt can then succeed only with the other voters,
    /// which may never reply.
    package var isSplit: Bool {
        switch phase {
        case .idle: false
        case .preparing(let state): quorum.isReached(by: state.promises.union(state.refusals))
        case .accepting(let state): quorum.isReached(by: state.votes.union(state.refusals))
        }
    }

    /// The highest acceptance reported so far in phase 1, or `nil` in any other phase.
    public var found: Accepted? {
        guard case .preparing(let state) = phase else { return nil }
        return state.highest
    }

    /// Starts phase 1. The caller must send PREPARE to every voter.
    ///
    /// - Parameter ballot: A ballot that no proposer has used before.
    public mutating func start(_ ballot: Ballot) {
        if let previous = self.ballot {
            precondition(ballot > previous, "each attempt has a higher ballot than the one before")
        }
        phase = .preparing(Preparing(ballot: ballot))
    }

    /// Starts at phase 2, because a quorum has already promised `ballot` and reported the register as empty.
    ///
    /// - Parameters:
    ///   - ballot: A ballot that has never been used for this register.
    ///   - version: The register's first version.
    /// - Returns: The `.accept` action to carry out.
    public mutating func start(prepared ballot: Ballot, first version: Version) -> Action {
        precondition(phase == .idle, "a prepared ballot can only be used for the first attempt")
        precondition(version.follows(nil), "only version 1 can be proposed on an untouched register")
        return send(ballot, version, isSettling: false)
    }

    /// Starts at phase 2, building on a chosen version that this node proposed.
    ///
    /// The quorum that accepted `own` has implicitly promised the next ballot (`Ballot.next`). That quorum's promises
    /// would report `own`, so phase 1 is unnecessary.
    ///
    /// - Parameters:
    ///   - own: A chosen acceptance that this node proposed. No earlier attempt may have been built on this acceptance.
    ///   - version: The successor of `own.version`.
    /// - Returns: The `.accept` action to carry out.
    public mutating func start(on own: Accepted, _ version: Version) -> Action {
        precondition(phase == .idle, "the steps of a ballot must run in sequence")
        precondition(version.follows(own.version), "a change must produce the next version of its base")
        guard let ballot = own.ballot.next else { preconditionFailure("the last step of a ballot has no successor") }
        return send(ballot, version, isSettling: false)
    }

    /// Handles a PROMISE. Duplicates and replies to earlier attempts are ignored.
    ///
    /// - Parameters:
    ///   - node: The voter that sent the promise.
    ///   - ballot: The ballot that the voter promised.
    ///   - accepted: The voter's latest acceptance, if any.
    ///   - known: A ballot of this register that this node knows to be chosen.
    ///   - change: A pure function that takes the base version (`nil` for an empty register) and returns its successor,
    ///     or `nil` to leave the register unchanged. The function is called at most once per attempt.
    /// - Returns: The next action for the caller.
    public mutating func promised(
        by node: NodeID,
        _ ballot: Ballot,
        accepted: Accepted?,
        known: Ballot? = nil,
        change: (Version?) -> Version?
    ) -> Action {
        guard case .preparing(var state) = phase, state.ballot == ballot, quorum.isVoter(node) else { return .wait }
        guard !state.promises.contains(node) else { return .wait }
        if let accepted, accepted.ballot >= ballot {
            return .violated(.promiseOutOfOrder(ballot, accepted: accepted.ballot))
        }
        if accepted?.ballot == state.highest?.ballot, accepted != state.highest { state.hasTwins = true }
        if state.promises.count > 0, accepted?.ballot != state.highest?.ballot { state.isUnanimous = false }
        if (accepted?.ballot ?? .zero) > (state.highest?.ballot ?? .zero) { state.highest = accepted }
        state.promises.insert(node)
        phase = .preparing(state)
        guard quorum.isReached(by: state.promises) else { return .wait }
        return propose(on: state, known: known, change: change)
    }

    /// Handles an ACCEPTED. Duplicates and replies to earlier attempts are ignored.
    public mutating func accepted(by node: NodeID, _ ballot: Ballot) -> Action {
        guard case .accepting(var state) = phase, state.ballot == ballot, quorum.isVoter(node) else { return .wait }
        state.votes.insert(node)
        phase = .accepting(state)
        guard quorum.isReached(by: state.votes) else { return .wait }
        phase = .idle
        let accepted = Accepted(ballot: ballot, version: state.version)
        return state.isSettling ? .settled(accepted) : .chosen(accepted)
    }

    /// Handles a NACK.
    ///
    /// - Parameters:
    ///   - node: The voter that sent the NACK.
    ///   - ballot: The ballot that the voter rejected.
    ///   - seen: The higher ballot that the voter has promised or accepted.
    /// - Returns: The next action for the caller.
    public mutating func refused(by node: NodeID, _ ballot: Ballot, seen: Ballot) -> Action {
        // A voter that already accepted this ballot rejects a delayed duplicate of its PREPARE with `seen == ballot`.
        // Such a NACK must not count as a refusal.
        guard ballot == self.ballot, seen > ballot, quorum.isVoter(node) else { return .wait }
        switch phase {
        case .idle:
            return .wait
        case .preparing(var state):
            state.refusals.insert(node)
            phase = .preparing(state)
            guard quorum.isLost(refusals: state.refusals) else { return .wait }
        case .accepting(var state):
            state.refusals.insert(node)
            phase = .accepting(state)
            guard quorum.isLost(refusals: state.refusals) else { return .wait }
        }
        return .lost(seen: seen)
    }

    /// Whether the highest version found in phase 1 is known to be chosen.
    ///
    /// Agreement on a ballot from an earlier epoch does not prove that the ballot was chosen. The voters may have
    /// copied that ballot during a membership change without voting for it, and other voters may have copied a higher
    /// ballot.
    private func isProven(_ state: Preparing, known: Ballot?) -> Bool {
        guard !state.hasTwins else { return false }
        guard let found = state.highest?.ballot, found.epoch < state.ballot.epoch else { return state.isUnanimous }
        return found == known
    }

    private mutating func propose(
        on state: Preparing,
        known: Ballot?,
        change: (Version?) -> Version?
    ) -> Action {
        guard isProven(state, known: known) else {
            guard let found = state.highest else {
                preconditionFailure("promises that differ must include an accepted value")
            }
            return send(state.ballot, found.version, isSettling: true)
        }
        guard let version = change(state.highest?.version) else {
            phase = .idle
            return .unchanged(state.highest)
        }
        precondition(version.follows(state.highest?.version), "a change must produce the next version of its base")
        return send(state.ballot, version, isSettling: false)
    }

    private mutating func send(_ ballot: Ballot, _ version: Version, isSettling: Bool) -> Action {
        phase = .accepting(Accepting(ballot: ballot, version: version, isSettling: isSettling))
        return .accept(ballot, version)
    }
}

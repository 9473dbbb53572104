/// A property that must hold in every reachable state. The numbers refer to `docs/internals/PROTOCOL.md`, "Invariants".
public enum Invariant: String, Hashable, Sendable {
    /// I1: a ballot carries one version, across all messages and voters.
    case oneVersionPerBallot
    /// Rule 5: a node never uses a round twice.
    case freshRounds
    /// I2: a running voter's promised and accepted ballots never decrease.
    case monotone
    /// I3: of any two chosen versions, one descends from the other.
    case oneChain
    /// I4: whatever is proposed or accepted above a chosen ballot descends from its version.
    case chosenForEver
    /// I6: whatever a reply promises or reveals would survive a crash at the moment it is sent.
    case durableBeforeSend
    /// Rule 29: the base of a chosen version, and of any version added to a history, was itself chosen.
    case baseWasChosen
    /// A response returns a version that a quorum accepted.
    case answerWasChosen
    /// No two responses contradict each other: one's version descends from the other's.
    case answersAgree
    /// I11: a response is at least as new as every response given before its operation began.
    case answerIsFresh
    /// The production code never reports `.conflict` or `.violated`.
    case noAlarm
}

/// A violated invariant, with an explanation.
struct Finding: Hashable {
    let invariant: Invariant
    let explanation: String

    init(_ invariant: Invariant, _ explanation: String) {
        self.invariant = invariant
        self.explanation = explanation
    }
}

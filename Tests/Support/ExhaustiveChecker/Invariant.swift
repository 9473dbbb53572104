/// A property that must hold in every reachable state. The labels I1, I2 and so on refer to
/// `docs/internals/PROTOCOL.md`, "Invariants".
public enum Invariant: String, Hashable, Sendable {
    /// I1: each ballot is associated with only one version, across all messages and voters.
    case oneVersionPerBallot
    /// Rule 5: a node never uses a round twice.
    case freshRounds
    /// I2: a running voter's promised and accepted ballots never decrease.
    case monotone
    /// I3: of any two chosen versions, one descends from the other.
    case oneChain
    /// I4: any version proposed or accepted with a ballot higher than a chosen ballot descends from the chosen version.
    case chosenForEver
    /// I6: any promise or state that a reply reports is already durable when the reply is sent.
    case durableBeforeSend
    /// Rule 29: the base of a chosen version, and of any version added to a history, was itself chosen.
    case baseWasChosen
    /// A response returns a version that a quorum accepted.
    case answerWasChosen
    /// Responses are consistent: of any two returned versions, one descends from the other.
    case answersAgree
    /// I11: an operation returns a version at least as new as every version that was returned before the operation
    /// began.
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

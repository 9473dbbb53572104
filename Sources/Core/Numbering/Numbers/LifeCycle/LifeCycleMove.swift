/// One transition in the number life cycle: an operation, the state that it puts a number in, and the conditions that
/// must be met.
///
/// `AuthorizationTable` decides who can perform the operation. A transition's conditions can restrict that permission
/// further, but never widen it.
package struct LifeCycleMove: Hashable, Sendable {
    package let operation: Operation
    package let from: NumberState
    /// The resulting state, which equals `from` if the operation does not change the state.
    package let to: NumberState
    package let guards: Set<LifeCycleGuard>
    /// Where the rule comes from.
    package let source: String
}

/// A condition on a life cycle transition.
package enum LifeCycleGuard: String, CaseIterable, Sendable {
    /// The carrier is eligible for the number: the carrier is in the OCN table and active, the numbering plan permits
    /// the number, its area code is open, and no other carrier holds its block (rules N1 to N9, B1, A3).
    case entitled
    /// The number is reserved for the requesting carrier.
    case ownReservation
    /// The requesting carrier is active and was the last to hold the number, and the numbering plan permits the number.
    case lastHolder
    /// The caller is a system administrator.
    case registryOnly
    /// A carrier holds the number or was the last to hold it.
    case held
    /// The number has no current or last carrier.
    case unheld
    /// The number has no registry lock against updates. System administrators are exempt from this condition.
    case updateUnlocked
    /// The number has no registry lock against release. System administrators are exempt from this condition.
    case releaseUnlocked
    /// The caller's role can set and remove the lock.
    case ownLock
}

/// The number life cycle: the single table of states, operations and conditions.
///
/// Any transition that is not in the table is refused. Two transitions happen without an operation: when a reservation
/// or an aging period expires, the number becomes available (`NumberRecord.effectiveState(at:)`), and the next write to
/// the record stores the new state. A port changes the carrier and keeps the number's state.
///
/// The table's last column cites a rule of `docs/concepts/RULES.md` or `docs/reference/PORT-RULES.md`, or the original
/// source.
package enum LifeCycle {
    // swift-format-ignore
    /// All transitions. If two rows have the same operation and state, the `held` and `unheld` conditions determine
    /// which row applies.
    package static let moves: [LifeCycleMove] = [
        //   operation          from             to               guards                      source
        move(.reserveNumber,     .available,      .reserved,       [.entitled],                "S3"),

        move(.allocateNumber,    .available,      .assigned,       [.entitled],                "A1, A3, B1"),
        move(.allocateNumber,    .reserved,       .assigned,       [.entitled, .ownReservation], "S3"),
        move(.reclaimNumber,     .aging,          .assigned,       [.lastHolder],              "S4"),

        move(.suspendNumber,     .assigned,       .suspended,      [],                         "S1"),
        move(.resumeNumber,      .suspended,      .assigned,       [],                         "S1"),
        move(.resumeNumber,      .intermediate,   .assigned,       [],                         "S6: the delegation ends"),
        move(.resumeNumber,      .quarantined,    .assigned,       [.registryOnly, .held],     "S1: the registry lifts its hold"),

        move(.releaseNumber,     .reserved,       .available,      [],                         "S3"),
        move(.releaseNumber,     .assigned,       .aging,          [.releaseUnlocked],         "S4; RFC 8396, 4.2.3.2"),
        move(.releaseNumber,     .suspended,      .aging,          [.releaseUnlocked],         "S4; RFC 8396, 4.2.3.2"),
        move(.releaseNumber,     .intermediate,   .aging,          [.releaseUnlocked],         "S4, S6; RFC 8396, 4.2.3.2"),
        move(.releaseNumber,     .administrative, .available,      [.releaseUnlocked],         "S1"),
        move(.releaseNumber,     .quarantined,    .aging,          [.registryOnly, .held],     "S4"),
        move(.releaseNumber,     .quarantined,    .available,      [.registryOnly, .unheld],   "S1"),

        move(.setIntermediate,   .assigned,       .intermediate,   [],                         "S6"),
        move(.setAdministrative, .available,      .administrative, [.entitled],                "S1"),

        move(.quarantineNumber,  .available,      .quarantined,    [.registryOnly],            "S1: the registry holds it back"),
        move(.quarantineNumber,  .reserved,       .quarantined,    [.registryOnly],            "S1: the registry holds it back"),
        move(.quarantineNumber,  .assigned,       .quarantined,    [.registryOnly],            "S1: the registry holds it back"),
        move(.quarantineNumber,  .suspended,      .quarantined,    [.registryOnly],            "S1: the registry holds it back"),
        move(.quarantineNumber,  .aging,          .quarantined,    [.registryOnly],            "S1: the registry holds it back"),
        move(.quarantineNumber,  .intermediate,   .quarantined,    [.registryOnly],            "S1: the registry holds it back"),
        move(.quarantineNumber,  .administrative, .quarantined,    [.registryOnly],            "S1: the registry holds it back"),

        move(.updateNumber,      .assigned,       .assigned,       [.updateUnlocked],          "RFC 5731, 2.3: update prohibited"),
        move(.updateNumber,      .suspended,      .suspended,      [.updateUnlocked],          "RFC 5731, 2.3: update prohibited"),
        move(.updateNumber,      .intermediate,   .intermediate,   [.updateUnlocked],          "RFC 5731, 2.3: update prohibited"),
        move(.updateNumber,      .administrative, .administrative, [.updateUnlocked],          "RFC 5731, 2.3: update prohibited"),
        move(.updateNumber,      .quarantined,    .quarantined,    [.registryOnly],            "S1: the registry holds it back"),

        move(.lockNumber,        .assigned,       .assigned,       [.ownLock],                 "T3"),
        move(.lockNumber,        .suspended,      .suspended,      [.ownLock],                 "T3"),
        move(.lockNumber,        .intermediate,   .intermediate,   [.ownLock],                 "T3"),
        move(.lockNumber,        .administrative, .administrative, [.ownLock, .registryOnly],  "RFC 5731, 2.3: server statuses"),
        move(.lockNumber,        .quarantined,    .quarantined,    [.ownLock, .registryOnly],  "RFC 5731, 2.3: server statuses"),
        move(.unlockNumber,      .assigned,       .assigned,       [.ownLock],                 "T3"),
        move(.unlockNumber,      .suspended,      .suspended,      [.ownLock],                 "T3"),
        move(.unlockNumber,      .intermediate,   .intermediate,   [.ownLock],                 "T3"),
        move(.unlockNumber,      .administrative, .administrative, [.ownLock, .registryOnly],  "RFC 5731, 2.3: server statuses"),
        move(.unlockNumber,      .quarantined,    .quarantined,    [.ownLock, .registryOnly],  "RFC 5731, 2.3: server statuses"),
    ]

    /// Returns the transition for an operation on a number in the given state, or `nil` if the life cycle does not
    /// permit the operation.
    ///
    /// `isHeld` indicates whether a carrier holds the number or was the last to hold it.
    package static func move(of operation: Operation, from state: NumberState, isHeld: Bool) -> LifeCycleMove? {
        rows[Row(operation: operation, state: state)]?.first { row in
            !row.guards.contains(isHeld ? .unheld : .held)
        }
    }

    private struct Row: Hashable {
        let operation: Operation
        let state: NumberState
    }

    /// The table indexed by operation and state, because every command looks up a row.
    private static let rows = Dictionary(grouping: moves) { Row(operation: $0.operation, state: $0.from) }

    private static func move(
        _ operation: Operation,
        _ from: NumberState,
        _ to: NumberState,
        _ guards: Set<LifeCycleGuard>,
        _ source: String
    ) -> LifeCycleMove {
        LifeCycleMove(operation: operation, from: from, to: to, guards: guards, source: source)
    }
}

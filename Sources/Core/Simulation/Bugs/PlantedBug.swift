/// A known bug, injected around the production code to prove that the checks detect it.
///
/// Production code is unaware of the planted bugs. The exhaustive check injects the bugs into its model of a node
/// (`ModelVoter`, `ModelOperation`). The simulator injects the bugs into a replica's environment: a rogue proposer that
/// runs beside the replica, a disk that misreports its state, or a restart that omits some state. Each planted bug
/// either appeared in a released version of another implementation or differs from the correct code by only one line.
/// `PlantedBugTests` and `ExhaustiveMutationTests` record which check finds which bug, and how quickly.
public enum PlantedBug: String, Hashable, Sendable, CaseIterable {
    // MARK: Proposers

    /// Bug E1, from the gryadka project: after an ACCEPT times out, the next attempt sends another value under the same
    /// ballot.
    case ballotReused
    /// Bug E2, from the peterbourgon/caspaxos project: a timeout resets the round counter.
    case roundSetBack
    /// Bug E3, from the caspaxos-kv project: a ballot is only a round number, with no node ID.
    case ballotsWithoutNode
    /// Bug E3, from the caspaxos-kv project: after an ACCEPT times out, the next round is assumed to be promised, so
    /// phase 1 is skipped.
    case phaseOneSkipped
    /// Rule 9: a read returns the version with the highest ballot even though the quorum disagrees.
    case readMaximum
    /// Rule 9: an allocation is rejected because the version with the highest ballot shows the number as taken, even
    /// though the quorum disagrees.
    case takenFromMaximum
    /// Rule 10: a late reply to an earlier attempt counts toward the current attempt.
    case lateReplyCounted
    /// Rule 12: two replies from one voter count as two votes.
    case voteCountedTwice
    /// Rule 7: a node skips phase 1 and builds a change on the last version that it proposed, without having counted a
    /// quorum of votes for that version.
    case ownVersionUnproven
    /// Rule 8: a no-op change is answered from the last version that the node itself wrote, without contacting a
    /// quorum.
    case ownVersionTrusted
    /// Rule 29: a change is built on a version found in phase 1 that has not been settled.
    case unsettledBase
    /// A voter adopts a version below its promised ballot, although that version is not known to be chosen.
    case unprovenAdopted

    // MARK: Voters

    /// Rule 1: a restarted node rebuilds its acceptors from accepted versions only, losing its promises.
    case promiseForgotten
    /// Rule 1: promises are kept only in memory, and the round bound on disk is not raised to cover them.
    case promiseUncovered
    /// Rule 1: `RoundBound.cover` returns `nil`, so the PROMISE is sent while the bound is still being written.
    case coverNotAwaited
    /// Rule 2: ACCEPTED is sent before the write is durable.
    case voteNotAwaited
    /// Rule 2: a duplicate ACCEPT is assumed to need no write, so it is acknowledged before the write for the original
    /// ACCEPT is durable.
    case repeatedVoteNotAwaited
    /// Rule 2, for reads: a READ reply reveals an accepted version that is still being written.
    case readNotAwaited
    /// Rule 5: a node uses rounds without first recording a round bound on disk, so it reuses those rounds after a
    /// restart.
    case roundUncovered

    // MARK: Disks

    /// Rules 2 and 18: every write is reported durable before it is synced.
    case writeNotSynced
    /// R2 of `docs/internals/PROTOCOL.md`: a range promise also covers registers that already have a row on disk.
    case rangeExceptionsForgotten
    /// Rules 14 and 15: a store that is empty or restored from an older copy votes under its old identity.
    case rollbackUnnoticed
    /// Rule 17: a node starts on a cloned disk and is not told what its peers have seen of the store.
    case cloneUnnoticed
    /// Rule 14: an empty store copies one peer's promises and acceptances, then votes under its old identity.
    case storeCopiesNeighbour
    /// Rule 14: an empty store copies all its peers' promises and acceptances, then votes under its old identity.
    case storeCopiesAll
    /// Rule 15: a restarted node trusts a peer's report about its store, although the report answers a heartbeat sent
    /// before the restart.
    case earlierRunAnswered
    /// Rule 15: the progress that a store reports to its peers (its witness) includes its votes but not its round
    /// bound.
    case boundNotWitnessed
    /// Rule 15: a node adopts chosen versions before its peers report what they have seen of its store. Adopting chosen
    /// versions advances the store's progress counters, which hides the data loss.
    case learnedWhileWaiting
    /// I22: a store is judged by its witness alone, which it can reach again after a rollback.
    case markIgnored
    /// I23: a node replaces a chosen version with its rival, and keeps no copy.
    case displacedDropped
    /// Rules 15 and 19: recovery drops the damaged tail of the log, and the store keeps voting.
    case tailLossUnnoticed

    /// Rule 22: the node ignores a failed sync.
    case syncErrorIgnored
    /// Rule 20: an unreadable row is treated as absent.
    case unreadableTakenForEmpty
    /// Anti-entropy never runs, so a store that lost a successfully synced acceptance is never repaired.
    case lostWriteNotMended

    // MARK: Messages

    /// Rule 15: heartbeats report store progress that includes unsynced writes.
    case witnessNotSynced
    /// R1 of `docs/internals/PROTOCOL.md`: ACCEPT is checked against the register's own promise but not against the
    /// promise for the register's range.
    case rangePromiseForgotten
    /// Rule 28: after a request ends with an unknown outcome, the node reports that the request did not take effect.
    case unknownTakenForRefused
    /// A node ignores its peers' clock readings and trusts its own clock.
    case clocksUnheard
    /// A node that has accepted one register under a range's ballot skips the replication log entries of all other
    /// registers with that ballot.
    case wholeRangePassedOver

    /// I21: a proposer takes no notice of a peer's NACK, and waits for the voters that have not replied.
    case absentVoterAwaited

    // MARK: Membership

    /// Bug E4, from the peterbourgon/caspaxos project ("it doesn't matter which key"): only one register is carried
    /// into the new epoch.
    case mergeOneRegister
    /// Rule 14: a voter's acceptances are read before it has stopped voting.
    case mergeBeforeSeal
    /// Rule 14: during a membership change, a node merges acceptances from one previous voter instead of from a
    /// majority.
    case mergeFromOne
    /// M3 of `docs/internals/PROTOCOL.md`: a proposal is wrongly treated as chosen because a quorum merged it from an
    /// earlier epoch.
    case oldAgreementTrusted

    /// Whether the bug can appear only during a membership change.
    var isOfMembership: Bool {
        switch self {
        case .mergeOneRegister, .mergeBeforeSeal, .mergeFromOne, .oldAgreementTrusted: true
        default: false
        }
    }

    /// Whether the bug can appear only under a fault from the second fault schedule (`SimulationOptions.mishapKinds`).
    var needsMishaps: Bool {
        switch self {
        case .syncErrorIgnored, .unreadableTakenForEmpty, .lostWriteNotMended: true
        default: false
        }
    }

    /// Whether the simulator injects the bug through a `RogueProposer`.
    var isOfProposer: Bool {
        switch self {
        case .ballotReused, .roundSetBack, .ballotsWithoutNode, .phaseOneSkipped, .readMaximum, .takenFromMaximum,
            .lateReplyCounted, .voteCountedTwice, .unsettledBase, .unprovenAdopted, .ownVersionUnproven,
            .ownVersionTrusted:
            true
        case .promiseForgotten, .promiseUncovered, .coverNotAwaited, .voteNotAwaited, .repeatedVoteNotAwaited,
            .readNotAwaited, .roundUncovered, .writeNotSynced, .rollbackUnnoticed, .tailLossUnnoticed,
            .cloneUnnoticed, .storeCopiesNeighbour, .storeCopiesAll, .earlierRunAnswered, .boundNotWitnessed,
            .learnedWhileWaiting, .markIgnored, .displacedDropped,
            .rangeExceptionsForgotten, .syncErrorIgnored, .unreadableTakenForEmpty, .lostWriteNotMended,
            .witnessNotSynced, .rangePromiseForgotten, .unknownTakenForRefused, .clocksUnheard, .mergeOneRegister,
            .mergeBeforeSeal, .mergeFromOne, .oldAgreementTrusted, .wholeRangePassedOver, .absentVoterAwaited:
            false
        }
    }
}

/// A carrier merger's progress. Every step of a merger is idempotent and finds its own work, so the record needs no
/// position for another node to take over. See `docs/guides/MERGERS.md`.
public struct MergerRecord: DeactivatableRecord {
    @nonexhaustive(warn)
    public enum State: String, CaseIterable, Sendable {
        /// The result of a dry run, which is never stored.
        case planned
        case running
        case completed
        /// The merger ended early. What it had moved stays moved.
        case stopped
    }

    package let id: Identifier
    package let scope: MergerScope
    package var state: State
    /// What there was to move when the merger started.
    package var planned: MergerCounts
    package var moved = MergerCounts()
    /// What was still to move when the merger completed.
    package var remaining = MergerCounts()
    /// The conflicts that were found when the merger started.
    package var conflicts: [MergerConflict]
    package var startedAt: Timestamp
    /// When the merger completed or was stopped.
    package var endedAt: Timestamp?
    /// The fence after a completed merger, until every voter has moved what it knows was left behind.
    package var deactivation: Deactivation?
    /// Who saved the progress last, and when. The node in the provenance is the one that runs the merger.
    package var provenance: Provenance
    package var requests = RequestRing()

    package init(
        id: Identifier,
        scope: MergerScope,
        state: State,
        planned: MergerCounts,
        conflicts: [MergerConflict],
        startedAt: Timestamp,
        provenance: Provenance
    ) {
        self.id = id
        self.scope = scope
        self.state = state
        self.planned = planned
        self.conflicts = conflicts
        self.startedAt = startedAt
        self.provenance = provenance
    }
}

/// How many records of each kind a merger moves.
package struct MergerCounts: Hashable, Sendable {
    package enum Kind: String, CaseIterable, Sendable {
        case blocks
        case numbers
        case customers
        /// The accounts of customers' users.
        case users
        /// Single-number ports that are pending or can be resubmitted, and unanswered reversals.
        case ports
        case portOrders

        /// Whether any carrier could count these records.
        package var isPublic: Bool { self == .blocks || self == .numbers }
    }

    /// Has no zeros, so that equal counts compare as equal.
    private var counts: [Kind: Int] = [:]

    package init() {}

    package subscript(kind: Kind) -> Int {
        get { counts[kind] ?? 0 }
        set { counts[kind] = newValue > 0 ? newValue : nil }
    }

    package var isZero: Bool { counts.isEmpty }
}

/// Something that an administrator should know before a merger starts.
public struct MergerConflict: Hashable, Sendable {
    @nonexhaustive(warn)
    public enum Kind: String, CaseIterable, Sendable {
        case splitPortOrder = "split-port-order"
        case portBetweenCarriers = "port-between-carriers"
        case splitCustomer = "split-customer"
        case duplicateReference = "duplicate-reference"
        case blockNotHeld = "block-not-held"
        case inheritedLRN = "inherited-lrn"
        case missingLRN = "missing-lrn"
        case fieldType = "field-type"
        case privateDataMoves = "private-data-moves"
        case privateDataStays = "private-data-stays"
        case partlyChecked = "partly-checked"

        /// Whether the merger refuses to start.
        package var isBlocking: Bool { self == .splitPortOrder }

        /// What the conflict is, and what the merger does about it.
        public var explanation: String {
            switch self {
            case .splitPortOrder:
                "A port-out order has numbers both inside and outside the chosen blocks. Add the other blocks, or "
                    + "wait until the order has ended."
            case .portBetweenCarriers:
                "A port or port order is pending between the two carriers. It is canceled, so it does not count as "
                    + "moved, and its numbers end up with the receiving carrier."
            case .splitCustomer:
                "A customer has numbers both inside and outside the chosen blocks. Both carriers get a record of the "
                    + "customer. Its users stay with the old carrier, and can see and stop ports of the moved numbers."
            case .duplicateReference:
                "The receiving carrier has another customer with the same reference. Both keep the reference, and must "
                    + "be named by ID until one is changed."
            case .fieldType:
                "Both carriers have a custom field with this name, but with different types. It becomes a text field, so "
                    + "that every value stays valid, and loses any choices."
            case .privateDataMoves:
                "The former company's nodes hand the private data over to the new one. Keep one of them running until the "
                    + "new company can read it, and keep the former company's key."
            case .privateDataStays:
                "No company key takes over, so the private data stays readable only at the former company's nodes. Every "
                    + "company can read what is added or changed afterward, and all of it there if no member has the new carrier."
            case .partlyChecked:
                "The carrier is too large to check all of its numbers and customers first. The other conflicts may have "
                    + "more cases than are listed, which the merger handles in the same way. None of those can block it."
            case .blockNotHeld:
                "Neither carrier holds a chosen block. Only the old carrier's numbers in it are moved."
            case .inheritedLRN:
                "A number would inherit a different LRN. Its present LRN is stored on the number, so calls are routed "
                    + "as before."
            case .missingLRN:
                "A number in service gets another route. It has no LRN, and inherits that of the receiving carrier or of its block."
            }
        }
    }

    package let kind: Kind
    package var count: Int
    /// The first few numbers, blocks, carriers, field names, customer IDs or port order IDs that are affected.
    package var examples: [String]

    private static let exampleCount = 10

    package init(kind: Kind, count: Int = 0, examples: [String] = []) {
        self.kind = kind
        self.count = count
        self.examples = examples
    }

    package mutating func add(_ example: @autoclosure () -> String) {
        count += 1
        if examples.count < Self.exampleCount { examples.append(example()) }
    }

    /// Returns what a company's administrator may know of the conflict.
    package func shown(to caller: Caller, in scope: MergerScope) -> MergerConflict? {
        let (hidesSource, hidesTarget) = (caller.isBarred(from: scope.source), caller.isBarred(from: scope.target))
        return switch kind {
        case .blockNotHeld, .inheritedLRN, .missingLRN, .privateDataMoves, .privateDataStays, .partlyChecked: self
        case .portBetweenCarriers: hidesSource && hidesTarget ? nil : self
        case .splitCustomer: hidesSource ? nil : self
        case .duplicateReference, .fieldType: hidesSource || hidesTarget ? nil : self
        // The caller must learn why the merger can't start.
        case .splitPortOrder: hidesSource ? MergerConflict(kind: kind, count: 1, examples: ["(withheld)"]) : self
        }
    }
}

extension MergerRecord: ErasableRecord {}

extension MergerRecord: ClassifiedRecord {
    package static let open = PropertyClass(
        .managed,
        ["id", "scope", "state", "planned", "moved", "remaining", "conflicts", "startedAt", "endedAt", "deactivation"]
    )

    /// Only system administrators can see a merger. Every company's can, because they vote on those of other members.
    package func stake(of caller: Caller) -> Stake { Stake(of: caller, in: nil) }

    /// Whether a caller sees only the counts of blocks and numbers. A buyer learns the rest once the merger has started.
    package func hidesCounts(from caller: Caller) -> Bool {
        caller.isBarred(from: scope.source) && (state == .planned || caller.isBarred(from: scope.target))
    }

    /// Returns the merger without what it says about another member's customers, ports and custom fields.
    package func shown(to caller: Caller) -> MergerRecord {
        var merger = self
        merger.conflicts = conflicts.compactMap { $0.shown(to: caller, in: scope) }
        guard hidesCounts(from: caller) else { return merger }
        for kind in MergerCounts.Kind.allCases where !kind.isPublic {
            merger.planned[kind] = 0
            merger.moved[kind] = 0
            merger.remaining[kind] = 0
        }
        return merger
    }
}

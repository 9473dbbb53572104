/// Follows a legal hold through a number's versions.
///
/// A hold lasts until a system administrator lifts it. The record shows it, unless an earlier release gave the number a
/// new record, without locks, when it became available.
struct LegalHold: Sendable {
    /// The source of a version that lifts a hold from a number that is out of service or no longer shows the lock.
    static let liftMark = "legal hold lifted"

    /// The GUSI of the last version with the lock, or `nil` if there is no hold.
    private var gusi: Identifier?

    private var showsLegalHold = false
    /// Whether the hold was placed as `legal_hold`, so that removing an update lock doesn't lift it.
    private(set) var isExplicit = false

    var isInForce: Bool { gusi != nil }

    mutating func read(_ record: NumberRecord) {
        let isPlaced = !showsLegalHold && record.provenance.operation == .lockNumber
        showsLegalHold = record.locks.contains(.legalHold)
        isExplicit = showsLegalHold && (isExplicit || isPlaced)
        if record.isOnHold {
            gusi = record.gusi
        } else if record.gusi == gusi || record.liftsHold {
            gusi = nil
        }
    }
}

extension Provenance {
    /// The source of a version that erases despite a legal hold.
    package static let holdOverrideMark: String = "legal hold overridden"
}

extension NumberRecord {
    /// Whether this version shows a legal hold.
    package var isOnHold: Bool { !locks.isDisjoint(with: .holds) }

    /// Whether this version has `LegalHold.liftMark`. A migration's source is a file name, which could be the same.
    var liftsHold: Bool { provenance.operation == .unlockNumber && provenance.source == LegalHold.liftMark }
}

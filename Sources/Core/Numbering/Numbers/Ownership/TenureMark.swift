/// What a version of a number's record says about its own tenure. An erasure removes the data from which that could be
/// inferred, and keeps this.
///
/// A version that has a new GUSI needs no mark, because it always starts a tenure.
package struct TenureMark: Hashable, Sendable {
    /// The raw values are stored, and a greater one outweighs a lesser.
    package enum Change: UInt8, Sendable {
        case sameOwner
        /// The number got its first subscriber account, which after a mistaken port is somebody else's.
        case firstLogIn
        /// The number got its first customer, who may be the owner that it already had.
        case doubtful
        case newOwner
    }

    /// The version that the mark describes, or 0 until it is stored. An earlier release copies the mark to later versions.
    package var version: UInt64 = 0
    package var change = Change.sameOwner
    /// Whether this version is the first to store a port's completion.
    package var storesPort = false
    /// The values that were set together with a change of owner, and so are not inherited. From the lowest bit, these are
    /// the caller name, the location, the postal code, the reachability and all personal custom values.
    package var ownValues: UInt8 = 0

    package init() {}
}

extension NumberRecord {
    /// What the command in progress has noted so far.
    private var unstoredMark: TenureMark { tenure.flatMap { $0.version == 0 ? $0 : nil } ?? TenureMark() }

    /// Notes a transition that the record is about to undergo.
    mutating func mark(_ transition: NumberTransition) {
        var mark = unstoredMark
        if transition == .port {
            mark.storesPort = true
        } else if mark.change != .newOwner {
            mark.change = transition == .subscriberChange && !hasSubscriber ? .doubtful : .newOwner
        }
        tenure = mark
    }

    /// Prepares the record to be stored after `former`, which has `version`. It gets its mark, and keeps any legal hold.
    package mutating func follow(_ former: NumberRecord, version: UInt64) {
        if former.isOnHold, !isOnHold, gusi != former.gusi { locks.insert(.legalHold) }
        var mark = unstoredMark
        mark.version = version + 1
        if mark.change == .sameOwner, former.password == nil, password != nil { mark.change = .firstLogIn }
        if mark.change != .sameOwner {
            let isOwn = [
                cnam != former.cnam, location != former.location, locationZIP != former.locationZIP,
                reachability != former.reachability,
                !personalValues.isEmpty && !personalValues.contains(where: former.custom.contains),
            ]
            mark.ownValues = isOwn.reversed().reduce(0) { $0 << 1 | ($1 ? 1 : 0) }
        }
        tenure = gusi == former.gusi || mark.storesPort ? mark : nil
    }
}

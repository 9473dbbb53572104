/// Works out which owner each version of a number's record belongs to.
///
/// A tenure is the span in which one owner has a number. A port or a merger continues a tenure, a new customer or
/// subscriber starts one, and a reversal resumes one. Each version's `TenureMark` says which it does, and that is
/// inferred for the versions of earlier releases. See `docs/concepts/PRIVACY.md`, "Tenures".
///
/// The history does not always show whether the owner changed. In that case a new tenure starts, so that less is shown,
/// but the earlier one does not end, so that less is erased.
package struct Tenures: Sendable {
    /// Consecutive versions with the same tenure and carrier.
    struct Span: Sendable {
        var versions: ClosedRange<UInt64>
        /// The first version of the span's tenure, or `nil` if the span's versions are missing from the history.
        var tenure: UInt64?
        var carrier: OCN?
        var gusi: Identifier?
        /// The version that proves that the owner has left, and its time.
        var end: (version: UInt64, time: Timestamp)?
    }

    /// A port that has taken place.
    package struct Port: Sendable {
        package let id: CompletedPort
        /// The first version that is known to follow the port.
        package let version: UInt64
        /// The version that reversed the port, if any.
        package fileprivate(set) var reversedIn: UInt64?
    }

    private struct Tenure: Sendable {
        var start: UInt64 = 0
        /// Whether the owner certainly differs from the previous one.
        var isCertain = true
        /// The tenure's first version, if it may have kept values of the version before, and that version if it is
        /// known.
        var origin: (first: NumberRecord, before: NumberRecord?)?
    }

    /// The number's ports, oldest first.
    package private(set) var ports: [Port] = []
    /// The latest port as the record last showed it, unless the number was released since. The record itself forgets a
    /// port when the next one is requested.
    package private(set) var lastPort: NumberPort?
    private(set) var spans: [Span] = []
    /// The latest version that was read.
    private(set) var last: (version: UInt64, record: NumberRecord)?

    /// The last versions of earlier erasures. Erased versions no longer show the change of owner that followed them.
    private let erasedThrough: Set<UInt64>
    private var tenure = Tenure()
    /// Whether the number has no owner. The record of an aging number still has its last owner's data.
    private var isVacant = false
    /// How many spans precede the latest release, and so can never be resumed.
    private var releasedCount = 0
    /// The tenure that a reversal of the latest port would resume, and its data.
    private var beforePort: (tenure: Tenure, restoration: Restoration)?
    private var hold = LegalHold()

    /// `erasures` are the record's erasure rules.
    package init(erasures: [ErasureRule]) {
        erasedThrough = Set(erasures.filter { $0.subject == .formerSubscribers }.map(\.through))
    }

    /// The versions in which a carrier held the number, up to the last port that took it from that carrier.
    package func versions(beforePortsFrom carrier: OCN) -> [ClosedRange<UInt64>] {
        let end: UInt64 = ports.last { $0.id.losing == carrier }?.version ?? 0
        return spans.filter { $0.carrier == carrier && $0.versions.upperBound < end }.map(\.versions)
    }

    // MARK: - Reading the history

    /// Reads the next version of the record. Versions can be missing.
    package mutating func read(_ record: NumberRecord, version: UInt64) {
        let former = last.flatMap { $0.version + 1 == version ? $0.record : nil }
        // Its operation is that of the version before, and must not count twice.
        if record.provenance.isResealed, former != nil, let span = spans.last {
            spans[spans.count - 1].versions = span.versions.lowerBound...version
            last = (version, record)
            return
        }
        let isAfterGap = former == nil && version > 1
        if isAfterGap { skipGap(before: record, version: version) }
        let wasVacant = isVacant && !isAfterGap
        isVacant = record.state == .aging || record.state == .available || record.state == .quarantined && wasVacant
        if isVacant || record.id != last?.record.id { (lastPort, beforePort) = (nil, nil) }
        let isPorted = notePort(of: record, after: former, version: version)

        if record.provenance.operation == .reversePort, let port = reversiblePort {
            resume(from: port, record, version: version)
        } else {
            let change = former.map { self.change(from: $0, to: record, version, isPorted, wasVacant) } ?? .doubtful
            if change == .newOwner { endOpenSpans(version, record.updatedAt) }
            if change != .sameOwner {
                tenure = Tenure(start: version, isCertain: change == .newOwner)
                if former?.gusi == record.gusi || isAfterGap {
                    tenure.origin = (record, erasedThrough.contains(version - 1) ? nil : former)
                }
            }
            let isSameOwner = beforePort?.tenure.start == tenure.start
            beforePort?.restoration.follow(record, after: former, isSameOwner: isSameOwner)
        }

        if let span = spans.last, span.tenure == tenure.start, span.carrier == record.ocn, !isPorted {
            spans[spans.count - 1].versions = span.versions.lowerBound...version
        } else {
            spans.append(
                Span(versions: version...version, tenure: tenure.start, carrier: record.ocn, gusi: record.gusi)
            )
        }
        if isVacant {
            endOpenSpans(version, record.updatedAt)
            releasedCount = spans.count
        }
        hold.read(record)
        last = (version, record)
    }

    private func change(
        from former: NumberRecord,
        to record: NumberRecord,
        _ version: UInt64,
        _ isPorted: Bool,
        _ wasVacant: Bool
    ) -> TenureMark.Change {
        if record.gusi != former.gusi || isVacant != wasVacant { return .newOwner }
        let change =
            record.tenure.flatMap { $0.version == version ? $0.change : nil }
            ?? inferredChange(from: former, to: record, version, isPorted)
        // The gaining carrier of a mistaken port invites its own subscriber, not the number's owner.
        return change != .firstLogIn ? change : beforePort?.tenure.start == tenure.start ? .doubtful : .sameOwner
    }

    private func inferredChange(from former: NumberRecord, to record: NumberRecord, _ version: UInt64, _ isPorted: Bool)
        -> TenureMark.Change
    {
        if erasedThrough.contains(version - 1) { return .newOwner }
        // A change of subscriber ends the sessions, which an erased version still shows.
        let endedSessions = record.sessionGeneration &- former.sessionGeneration
        switch record.provenance.operation {
        // A merger can be the first to store a port, whose routing may name a customer.
        case .mergeCarriers where !isPorted: return .sameOwner
        // The new password ends the sessions once more.
        case .setPassword where endedSessions > 1: return .newOwner
        default: break
        }
        // A customer belongs to one carrier, so a port clears it.
        let customer = isPorted || record.ocn != former.ocn ? nil : former.customer
        if record.customer != customer || record.provenance.operation == .updateNumber && endedSessions > 0 {
            // A carrier that names a number's first customer may be naming the owner that the number already had.
            return customer != nil || former.hasSubscriber ? .newOwner : .doubtful
        }
        return former.password == nil && record.password != nil ? .firstLogIn : .sameOwner
    }

    /// Returns whether this version is the first to follow a port.
    private mutating func notePort(of record: NumberRecord, after former: NumberRecord?, version: UInt64) -> Bool {
        var port = record.port
        if port?.state != .completed, record.provenance.operation != .reversePort {
            // The command that first stored a port's completion may have replaced the port at once.
            guard var due = former?.port, due.isOpen, due.gaining == record.ocn,
                record.provenance.operation != .mergeCarriers
            else { return false }
            due.move(to: .completed, at: due.dueAt, by: nil)
            due.routing = .none
            port = due
        }
        guard let id = CompletedPort(port), !isVacant else { return false }
        let isKnown = reversiblePort?.id == id
        lastPort = port
        guard !isKnown else { return false }
        ports.append(Port(id: id, version: version))
        beforePort = former.map { (tenure, Restoration($0)) }
        return true
    }

    /// Returns the number to its owner from before the port. The versions in between belong to the owner
    /// that got the number by mistake.
    private mutating func resume(from port: Port, _ record: NumberRecord, version: UInt64) {
        for index in interruptedSpans(by: port) { spans[index].end = nil }
        for index in spans.indices.reversed().prefix(while: { spans[$0].versions.lowerBound >= port.version }) {
            spans[index].end = spans[index].end ?? (version, record.updatedAt)
            // Any value will do that is not the start of the resumed tenure or of a later one.
            if spans[index].tenure != nil { spans[index].tenure = version - 1 }
        }
        // The versions in which the number was aging have the data of an owner who had left.
        if restorable?.state == .aging { beforePort?.tenure = Tenure(start: version) }
        tenure = beforePort?.tenure ?? Tenure(start: version, isCertain: false)
        ports[ports.count - 1].reversedIn = version
        beforePort = nil
    }

    /// Accounts for the versions that are missing before this one.
    private mutating func skipGap(before record: NumberRecord, version: UInt64) {
        endOpenSpans(version, record.updatedAt)
        // A reversal among the missing versions may have resumed any tenure with the same GUSI.
        for index in releasedCount..<spans.count where spans[index].gusi ?? record.gusi == record.gusi {
            spans[index].end = nil
        }
        spans.append(Span(versions: (last?.version ?? 0) + 1...version - 1))
    }

    mutating func endOpenSpans(_ version: UInt64, _ time: Timestamp) {
        for index in releasedCount..<spans.count where spans[index].end == nil { spans[index].end = (version, time) }
    }

    // MARK: - Ports

    /// The latest port, unless it was reversed or the number was released since. The reversal window is not checked.
    package var reversiblePort: Port? {
        ports.last.flatMap { lastPort != nil && $0.reversedIn == nil ? $0 : nil }
    }

    /// What a reversal of `reversiblePort` brings back, or `nil` if the version before the port is missing.
    package var restorable: NumberRecord? { beforePort?.restoration.record }

    /// Returns the indexes of the spans whose owner still had the number when it was ported.
    private func interruptedSpans(by port: Port) -> [Int] {
        (releasedCount..<spans.count).filter {
            spans[$0].versions.upperBound < port.version && spans[$0].end?.version ?? .max >= port.version
        }
    }

    /// Returns the indexes of the spans that `restorable` is made from.
    func restoredSpans(by port: Port) -> [Int] {
        guard beforePort?.restoration.needsLaterVersions == true else { return interruptedSpans(by: port) }
        return interruptedSpans(by: port) + spans.indices.filter { spans[$0].versions.lowerBound >= port.version }
    }

    // MARK: - The current owner

    /// Whether a legal hold is in force.
    package var isOnHold: Bool { hold.isInForce }

    package var isHeldByUpdateLock: Bool { hold.isInForce && !hold.isExplicit }

    /// Returns a version as the number's current subscriber or customer may see it, or `nil` if it is not theirs.
    package func version(_ record: NumberRecord, _ version: UInt64, shownTo owner: Caller) -> NumberRecord? {
        guard isCurrent(version), let present = last?.record, owner.isServed(with: present) else {
            // The number may have been with the same customer in an earlier tenure.
            return owner.role == .customer && owner.isServed(with: record) ? record : nil
        }
        var record = withoutInheritedValues(record)
        // A merger gives the customer a new ID.
        if owner.role == .customer { record.customer = owner.customer }
        return record
    }

    /// Whether a version has data about an owner who has certainly left.
    func hasFormerOwnersData(_ record: NumberRecord, version: UInt64) -> Bool {
        guard span(of: version)?.end == nil else { return record != record.publicFacts }
        return isCurrent(version) && tenure.isCertain && record != withoutInheritedValues(record)
    }

    private func isCurrent(_ version: UInt64) -> Bool { span(of: version)?.tenure == tenure.start }

    private func span(of version: UInt64) -> Span? { spans.last { $0.versions.contains(version) } }

    /// A new subscriber takes over the service as it is, with the previous owner's name and location. This method
    /// removes those values once they have been replaced.
    private func withoutInheritedValues(_ record: NumberRecord) -> NumberRecord {
        guard let (first, before) = tenure.origin, let present = last?.record else { return record }
        var ownValues = first.tenure.flatMap { $0.version == tenure.start ? $0.ownValues : nil } ?? 0
        var record = record
        func remove<Value: Equatable>(_ field: WritableKeyPath<NumberRecord, Value>, leaving empty: Value) {
            defer { ownValues >>= 1 }
            guard ownValues & 1 == 0 else { return }
            let inherited = (before ?? first)[keyPath: field]
            guard first[keyPath: field] == inherited, present[keyPath: field] != inherited else { return }
            if record[keyPath: field] == inherited { record[keyPath: field] = empty }
        }
        for field in [\NumberRecord.cnam, \.location, \.locationZIP] { remove(field, leaving: nil) }
        remove(\.reachability, leaving: [])
        if ownValues & 1 == 0 {
            let replaced = (before ?? first).personalValues.filter {
                first.custom.contains($0) && !present.custom.contains($0)
            }
            record.custom.removeAll(where: replaced.contains)
        }
        return record
    }
}

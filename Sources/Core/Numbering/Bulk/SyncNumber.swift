/// Makes a number match a row of its carrier's file, with the commands that the carrier would send by hand.
///
/// Each command is a version of its own, so permissions, history, notices and webhooks need no rules for imports. A row
/// never reclaims a number, because a stale file would take back what was released on purpose.
package struct SyncNumber: Sendable {
    package let allocate: AllocateNumber
    /// The state that the row asks for. Without one, a number that is in service stays in its state.
    package let state: NumberState?
    private let disconnectedAt: Timestamp?
    private let aging: AgingPolicy

    private static let laterOperations: [Operation] = [
        .resumeNumber, .suspendNumber, .setIntermediate, .releaseNumber, .setAdministrative, .reserveNumber,
    ]

    package init(_ allocate: AllocateNumber, state: NumberState?, disconnectedAt: Timestamp?, aging: AgingPolicy) {
        (self.allocate, self.state, self.disconnectedAt, self.aging) = (allocate, state, disconnectedAt, aging)
    }

    private var context: CommandContext { allocate.context }
    private var number: TelephoneNumber { allocate.number }
    private var agingEnd: Timestamp? { disconnectedAt?.adding(days: aging.days(for: nil)) }

    /// Returns the versions that lead to the row, which are none if the number matches it. If any command would be
    /// refused, the whole row is.
    package func versions(after current: NumberRecord?, version: UInt64) throws(Refusal) -> [NumberRecord] {
        var path = Path(start: current, version: version)
        let held = held(current)
        // "Unchanged" would confirm a guess at another carrier's private values.
        if let held, context.denial(of: .importNumbers, resource: held.resource) != nil { throw .notHolder }
        if state == .aging {
            try disconnect(held, &path)
        } else if state == .reserved, held?.state == .reserved {
            return []
        } else if let held, held.state != .reserved {
            try update(held, &path)
            try changeState(from: held.state, &path)
        } else {
            try take(&path)
        }
        return path.versions
    }

    /// Returns the number as it is now, if the row's carrier has it. A port that is due counts as completed.
    package func held(_ current: NumberRecord?) -> NumberRecord? {
        guard let record = current?.settled(at: context.now), !record.isAvailable(at: context.now) else { return nil }
        return record.ocn == allocate.ocn ? record : nil
    }

    /// Whether this request has already changed the number.
    package func hasChanged(_ record: NumberRecord) -> Bool {
        hasReleased(record)
            || record.requests.entries.contains { entry in
                entry.request.has(context.requestID, of: context.requester)
                    || state != nil && Self.laterOperations.contains(entry.operation)
                        && entry.request.has(context(for: entry.operation).requestID, of: context.requester)
            }
    }

    /// Whether this request has taken the number out of service.
    package func hasReleased(_ record: NumberRecord) -> Bool {
        state == .aging && record.requests.entry(for: releaseID, of: context.requester) != nil
    }

    private func take(_ path: inout Path) throws(Refusal) {
        switch state {
        case .reserved:
            try path.follow(
                ReserveNumber(
                    context: context(for: .reserveNumber),
                    claim: allocate.claim,
                    id: allocate.id,
                    gusi: allocate.gusi
                ).decide
            )
        case .administrative:
            if let error = allocate.changes.errorOfPlaceholder { throw .field(error) }
            try path.follow(
                SetAdministrative(
                    context: context(for: .setAdministrative),
                    claim: allocate.claim,
                    id: allocate.id,
                    gusi: allocate.gusi
                ).decide
            )
            if let taken = path.versions.last { try update(taken, &path) }
        default:
            guard try path.follow(allocate.decide) else { return }
            // A row's retry finds that the number matches it, and the forecast must not take a first load for sales.
            path.versions[path.versions.count - 1].allocatedBy = nil
            try changeState(from: .assigned, &path)
        }
    }

    private func update(_ held: NumberRecord, _ path: inout Path) throws(Refusal) {
        // A retry must repeat the command of the first attempt, because the record remembers that command's digest.
        let first = held.requests.entry(for: context.requestID, of: context.requester)
        let changes = allocate.changes.keepingDigits(of: held)
        if first?.operation == .allocateNumber {
            try path.follow(allocate.decide)
        } else if first != nil || held.state == .aging || !changes.areMet(by: held) {
            try path.follow(
                UpdateNumber(context: context, number: number, changes: changes, gusi: allocate.gusi).decide
            )
        }
    }

    private func changeState(from present: NumberState, _ path: inout Path) throws(Refusal) {
        // A billing system calls a reseller's number active too, and reports count it apart.
        guard let state, state != present, (state, present) != (.assigned, .intermediate) else { return }
        guard state.isBilled, present.isBilled else {
            let rule =
                [state, present].contains(.quarantined)
                ? "can't start or end a quarantine; ask a system administrator"
                : "can't follow the number's present status, \(present.rawValue); correct the row, or release the number first"
            throw .invalid(NumberField.state.name, state.rawValue, rule)
        }
        if present != .assigned {
            guard try path.follow(ResumeNumber(context: context(for: .resumeNumber), number: number).decide) else {
                return
            }
        }
        if state == .suspended {
            try path.follow(SuspendNumber(context: context(for: .suspendNumber), number: number).decide)
        } else if state == .intermediate {
            try path.follow(
                SetIntermediate(
                    context: context(for: .setIntermediate),
                    number: number,
                    delegate: nil,
                    delegateRecord: nil
                ).decide
            )
        }
    }

    private func disconnect(_ held: NumberRecord?, _ path: inout Path) throws(Refusal) {
        var release = ReleaseNumber(
            context: context(for: .releaseNumber),
            number: number,
            agingPolicy: aging,
            gusi: allocate.gusi
        )
        guard let held else {
            // A line that ended before the registry knew it must age too, but only once.
            var bare = allocate
            bare.changes = .none
            guard path.start == nil, agingEnd ?? .latest > context.now
            else { return }
            do throws(Refusal) { try path.follow(bare.decide) } catch {
                // Any other refusal means that the number is not this carrier's to age.
                if case .denied = error { throw error }
                if case .rule(let violation) = error, violation.rule == .form { throw error }
                return
            }
            try path.follow(release.decide)
            return
        }
        // An undo must not put a number in service that was allocated only to age.
        if held.allocatedBy?.id != context.requestID { release.context.requestID = releaseID }
        // A reservation or an administrative use began after the line ended.
        guard held.state.isBilled, try path.follow(release.decide) else { return }
        let reference = allocate.changes.keepingDigits(of: held).edits.first { $0.field == .reference }?.text
        if let reference, !reference.isEmpty, reference != held.reference ?? reference {
            let finding =
                held.isSealed(.reference)
                ? "can't be compared with the number's sealed one" : "is not the number's present one"
            let rule = finding + ", so this disconnected line does not release it"
            throw .invalid(NumberField.reference.name, reference, rule)
        }
        if let named = allocate.changes.customer, let owner = held.customer {
            guard named != .id(owner) else { return }
            let rule = "is not the number's present customer, so this disconnected line does not release it"
            throw .invalid(NumberField.customer.name, "", rule)
        }
        // Nothing else tells whether the row is about an earlier line.
        if let field = allocate.changes.placeholderField { throw .field(SealedPlaceholder.error(in: field)) }
        if let end = agingEnd, end < held.carrierSince {
            let rule =
                "is of a line that ended long before you got the number; remove the row, or release the number by hand"
            throw .invalid(NumberField.state.name, "", rule)
        }
    }

    /// A record takes each request ID once, so a change of state has an ID that is derived from the request's.
    private func context(for operation: Operation) -> CommandContext {
        var (derived, digest) = (context, RequestDigest())
        digest.combine(context.requestID.text)
        digest.combine(operation.rawValue)
        derived.requestID = RequestID("\(context.requestID.text.prefix(48))~\(digest.value)") ?? context.requestID
        return derived
    }

    /// Numbers are released under a part of the import's ID, so that one job can reclaim what was in service.
    private var releaseID: RequestID { context.requestID.part(1) }

    /// The versions that the commands so far would write.
    private struct Path {
        let start: NumberRecord?
        let version: UInt64
        var versions: [NumberRecord] = []

        /// Returns `false` if an earlier attempt has run the command.
        @discardableResult
        mutating func follow(_ decide: (NumberRecord?, UInt64) -> Decision<NumberRecord>) throws(Refusal) -> Bool {
            switch decide(versions.last ?? start, version + UInt64(versions.count)) {
            case .refuse(let refusal): throw refusal
            case .repeated: return false
            case .write(let next):
                versions.append(next)
                return true
            }
        }
    }
}

extension NumberState {
    /// Whether a number in this state serves somebody, and so belongs in its carrier's billing file.
    package var isBilled: Bool { self == .assigned || self == .suspended || self == .intermediate }
}

extension NumberChanges {
    /// Whether a row with these values and this state repeats what its carrier's number in service already has. Most
    /// rows of a billing file do, and `SyncNumber` would find no step for them.
    package func restate(_ record: NumberRecord, as state: NumberState?, of ocn: OCN, _ context: CommandContext) -> Bool
    {
        // The steps of an earlier attempt have IDs that start alike, and count as changes.
        let stem = context.requestID.text.utf8.prefix(48)
        return record.ocn == ocn && record.state.isBilled && record.state == state ?? record.state
            && record.port?.isOpen != true && context.denial(of: .importNumbers, resource: record.resource) == nil
            && !record.requests.entries.contains { $0.request.id.text.utf8.starts(with: stem) } && areMet(by: record)
    }

    /// Whether a record already has these values. A postal code that stays the same doesn't move its location.
    fileprivate func areMet(by record: NumberRecord) -> Bool {
        var edited = record
        for edit in edits where !edit.isDerived { edit.apply(to: &edited) }
        for value in custom where value.text != record.custom(value.name)?.text { edited.set(value) }
        return edited == record && refusalOfCustomer(of: record.ocn) == nil
    }
}

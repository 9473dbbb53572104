/// An event about a number, as reported to carriers' own systems.
public struct NumberEvent: Hashable, Sendable {
    /// The kinds of events that a client can subscribe to.
    @nonexhaustive(warn)
    public enum Kind: String, CaseIterable, Sendable {
        /// The registry allocated the number to a carrier.
        case allocate
        /// A carrier released the number or stopped holding it for any reason other than a port.
        case release
        /// A port was requested, changed or ended.
        case port
        /// The number's fields, state or locks changed, and its carrier stayed the same.
        case update
    }

    package let kind: Kind
    /// The carriers that the event concerns.
    package let carriers: [OCN]

    package init(kind: Kind, carriers: [OCN]) { (self.kind, self.carriers) = (kind, carriers) }
}

extension NumberRecord {
    /// Returns the events that this version of the record caused. The result depends only on the arguments, so every
    /// node reports the same events.
    ///
    /// Changes to PINs, passwords and contacts cause no events. `former` is the previous version, or `nil` if this is
    /// the record's first version.
    package func events(after former: NumberRecord?) -> [NumberEvent] {
        guard !provenance.isResealed else { return [] }
        var events: [NumberEvent] = []
        let changedPort = changedPort(after: former)
        let isMerged = provenance.operation == .mergeCarriers
        if let changedPort {
            // A carrier whose port-in went to another in a merger must learn that it is gone.
            let replaced = isMerged && former?.port?.gaining != changedPort.gaining ? former?.port?.gaining : nil
            let carriers = [changedPort.losing, changedPort.gaining, replaced].compactMap(\.self)
            events.append(NumberEvent(kind: .port, carriers: carriers))
        }
        // A merger also moves the numbers that are not in use.
        let holder = isMerged ? ocn : holder
        let isMoved = changedPort?.state == .completed
        let formerHolder = isMoved ? holder : isMerged ? former?.ocn : former?.holder
        if formerHolder != holder {
            if let formerHolder { events.append(NumberEvent(kind: .release, carriers: [formerHolder])) }
            if let holder { events.append(NumberEvent(kind: .allocate, carriers: [holder])) }
        } else if provenance.operation.updatesNumber, let ocn = ocn ?? (state == .available ? former?.ocn : nil) {
            events.append(NumberEvent(kind: .update, carriers: [ocn]))
        }
        return events
    }

    /// Returns the number's port if this version of the record changed the port or removed it while it was open.
    private func changedPort(after former: NumberRecord?) -> NumberPort? {
        guard let port else { return former?.port.flatMap { $0.isOpen ? $0 : nil } }
        // A dismissal only tidies the gaining carrier's work queue, and must not report the failure a second time.
        var before = former?.port
        before?.isDismissed = port.isDismissed
        // The routing is the gaining carrier's own business.
        before?.routing = port.routing
        before?.unroutedFrom = port.unroutedFrom
        before?.verdictBy = port.verdictBy
        // A remark has an event of its own.
        before?.details.conversation = port.details.conversation
        return port == before ? nil : port
    }

    /// The carrier that has the number in use. Reserved and aging numbers are not in use.
    private var holder: OCN? {
        switch state {
        case .available, .reserved, .aging: nil
        case .assigned, .suspended, .intermediate, .administrative, .quarantined: ocn
        }
    }
}

extension Operation {
    /// Whether the operation changes data that a carrier's own systems store about a number.
    fileprivate var updatesNumber: Bool {
        switch self {
        case .allocateNumber, .importNumbers, .updateNumber, .releaseNumber, .reserveNumber, .reclaimNumber,
            .suspendNumber,
            .resumeNumber, .lockNumber, .unlockNumber, .setIntermediate, .setAdministrative, .quarantineNumber,
            .takeOverNumber, .mergeCarriers, .resolveFork:
            true
        // Before adding an operation to the list above, confirm that its event reveals no personal data.
        default: false
        }
    }
}

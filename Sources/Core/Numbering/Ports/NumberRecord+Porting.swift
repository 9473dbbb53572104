extension NumberRecord {
    /// The states in which a number can be ported (rule T5). Suspended and intermediate numbers are portable because,
    /// like assigned numbers, they have end users.
    static let portableStates: Set<NumberState> = [.assigned, .suspended, .intermediate]

    /// All locks that forbid porting.
    package static let portLocks: NumberLocks = [.subscriberPort, .carrierPort, .registryPort]

    /// The port's state, or `.idle` if there is no port.
    package var portState: PortState { port?.state ?? .idle }

    /// The default LRN that the number's carrier had when it ported the number in.
    var portInLRN: TelephoneNumber? {
        portState == .completed && port?.gaining == ocn ? gainingRoutingNumber : arrivalLRN
    }

    /// Replaces the latest port with a new one.
    mutating func begin(_ next: NumberPort, gainingRecord: OCNRecord?, plan: NumberingPlan? = nil) {
        arrivalLRN = portInLRN
        port = next
        recordDefaultLRN(of: gainingRecord, plan: plan)
    }

    mutating func recordDefaultLRN(of gainingRecord: OCNRecord?, plan: NumberingPlan?) {
        gainingRoutingNumber = gainingRecord?.routing.routingNumber(for: number)
        if let plan { gainingRoutingNumber = plan.suited(gainingRoutingNumber, to: number) }
    }

    /// When the current carrier got the number, through either a port or an allocation.
    package var carrierSince: Timestamp {
        port.flatMap { $0.state == .completed ? $0.changedAt : nil } ?? createdAt
    }

    /// Returns the record with all time-driven changes to its port up to `now` applied.
    ///
    /// Every command calls this idempotent method first, so it does not matter which node processes a deadline first.
    package func settled(at now: Timestamp) -> NumberRecord {
        var record = self
        while let time = record.port?.nextEventAt, time <= now, let port = record.asPort(at: time) {
            record.store(port.settled(at: time), at: time, after: nil, by: nil)
        }
        return record
    }

    /// Moves the number to the gaining carrier of its port, with the port's routing. An intermediate number becomes
    /// assigned (rule S6).
    mutating func completePort(at time: Timestamp, by party: PortParty?) {
        guard var moved = port else {
            return
        }
        enterService()
        undergo(.port)
        moved.didSetCallerName = take(moved.routing, of: moved.gaining)
        moved.routing = .none
        portedFrom = ocn
        ocn = moved.gaining
        if state == .intermediate { state = .assigned }
        moved.move(to: .completed, at: time, by: party)
        moved.dueAt = time
        port = moved
    }

    /// Cancels the port if it is pending.
    mutating func cancelPort(at time: Timestamp, by party: PortParty) {
        if port?.isOpen ?? false { port?.move(to: .cancelled, at: time, by: party) }
    }

    /// Returns the reasons that the number is not portable now, in the order in which they should be reported. The
    /// result is empty if the number is portable.
    ///
    /// This method does not check or reveal anything about the PIN. `gaining` is `nil` if the gaining carrier is not
    /// known yet, and `gainingRecord` is that carrier's record in the OCN table.
    /// With a `plan`, the port is a request that the losing carrier answers, which can also take an idle number.
    package func obstaclesToPorting(
        to gaining: OCN?,
        _ gainingRecord: OCNRecord?,
        at now: Timestamp,
        requestedUnder plan: NumberingPlan? = nil
    ) -> [Refusal] {
        if let time = port?.nextEventAt, time <= now {
            return settled(at: now).obstaclesToPorting(to: gaining, gainingRecord, at: now, requestedUnder: plan)
        }
        let state = effectiveState(at: now)
        guard state != .available else {
            return [.notAssigned]
        }
        var obstacles: [Refusal] = []
        if let gaining, let refusal = gainingRecord.refusalAsHolder(gaining) { obstacles.append(refusal) }
        let isPortable =
            Self.portableStates.contains(state) || plan.map { isPortableWhileIdle(under: $0, at: now) } ?? false
        if !isPortable || ocn == nil {
            obstacles.append(state == .aging ? .aging(until: stateUntil ?? .latest) : .state(state))
        }
        if let gaining, gaining == ocn {
            obstacles.append(.field(FieldError(portingTo: gaining)))
        }
        let locks = locks.intersection(Self.portLocks)
        if !locks.isEmpty { obstacles.append(.portLocked(locks)) }
        if let port, port.isOpen { obstacles.append(.portPending(since: port.requestedAt)) }
        return obstacles
    }
}

extension FieldError {
    /// The error for a port to the carrier that already has the number.
    fileprivate init(portingTo holder: OCN) {
        self.init(field: "ocn", value: holder.description, rule: "names the carrier that already has this number")
    }

    /// The number's carrier, if the error is that a port was requested to that same carrier.
    package var currentCarrier: OCN? { OCN(value).flatMap { self == FieldError(portingTo: $0) ? $0 : nil } }
}

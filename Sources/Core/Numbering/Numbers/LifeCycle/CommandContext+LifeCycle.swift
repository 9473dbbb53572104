extension CommandContext {
    /// Decides the outcome of a command on a held or quarantined number. The method first checks whether the request is
    /// an idempotent retry. The method then checks, in order, that the number exists, the caller is authorized, the
    /// state allows the command, and the version matches.
    ///
    /// `digest` identifies the request's content. `change` produces the next version of the record except for its
    /// state, which comes from the life cycle table. `change` returns `nil` if the record already matches the request,
    /// and can throw a refusal that is specific to the command.
    func decide(
        _ operation: Operation,
        digest: RequestDigest,
        current: NumberRecord?,
        version: UInt64,
        change: (NumberRecord, LifeCycleMove) throws(Refusal) -> NumberRecord?
    ) -> Decision<NumberRecord> {
        decideOnce(operation, digest, in: current, version: version) { () throws(Refusal) in
            let (current, move) = try permitted(operation, of: current)
            guard var record = try change(current, move) else {
                try refuseMismatch(with: version, of: current)
                return .repeated(current)
            }
            try refuseMismatch(with: version, of: current)
            record.state = move.to
            return .write(record)
        }
    }

    /// Returns the record and the life cycle transition that allows the caller to perform the operation.
    private func permitted(
        _ operation: Operation,
        of current: NumberRecord?
    ) throws(Refusal) -> (NumberRecord, LifeCycleMove) {
        let current = try portable(current, for: operation)
        try authorize(operation, current.resource)
        let state = current.effectiveState(at: now)
        guard let move = LifeCycle.move(of: operation, from: state, isHeld: current.ocn != nil) else {
            throw state == .aging ? .aging(until: current.stateUntil ?? .latest) : .state(state)
        }
        guard !caller.overridesLocks else {
            return (current, move)
        }
        if move.guards.contains(.registryOnly), caller.role != .systemAdministrator {
            throw .state(state)
        }
        if move.guards.contains(.updateUnlocked), current.locks.contains(.registryUpdate) {
            throw .locked(.registryUpdate)
        }
        if move.guards.contains(.releaseUnlocked), current.locks.contains(.registryRelease) {
            throw .locked(.registryRelease)
        }
        return (current, move)
    }

    func refuseMismatch(with version: UInt64, of current: NumberRecord) throws(Refusal) {
        try refuse(mismatch(with: version, of: current.provenance))
    }
}

extension NumberRecord {
    /// Returns the reason the number cannot be allocated or reserved in its current state.
    func refusalOfTaking(at now: Timestamp) -> Refusal {
        let state = effectiveState(at: now)
        switch state {
        case .reserved:
            return .reserved(until: stateUntil ?? .latest)
        case .aging:
            return .aging(until: stateUntil ?? .latest)
        case .assigned, .suspended, .intermediate:
            guard let ocn else {
                return .state(state)
            }
            return .taken(holder: ocn, since: portedFrom == nil ? createdAt : max(createdAt, latestArrival))
        case .available, .administrative, .quarantined:
            return .state(state)
        }
    }

    /// Returns a record for the same number with the holder's data removed. Only the original carrier, the provenance
    /// and the recent requests are carried over.
    func emptied(id: Identifier, gusi: Identifier, state: NumberState, ocn: OCN?, at time: Timestamp) -> NumberRecord {
        var record = NumberRecord(
            id: id,
            number: number,
            gusi: gusi,
            state: state,
            ocn: ocn,
            createdAt: time,
            provenance: provenance,
            requests: requests
        )
        record.originalOCN = originalOCN
        return record
    }
}

extension NumberRecord {
    /// Returns the state at `now`. A number whose reservation or aging period has expired is available.
    ///
    /// The stored state changes moments later (`ExpireNumber`).
    package func effectiveState(at now: Timestamp) -> NumberState {
        switch state {
        case .reserved, .aging:
            // A pending port outlasts the period in which it was requested.
            guard let stateUntil, stateUntil <= now, port?.isOpen != true else {
                return state
            }
            return .available
        case .available, .assigned, .suspended, .intermediate, .administrative, .quarantined:
            return state
        }
    }

    /// Whether a reservation or aging period has expired, but the record does not say so yet.
    package func hasLapsed(at now: Timestamp) -> Bool {
        effectiveState(at: now) != state
    }

    /// Whether a time-driven change has become due since the record was written, meaning that a reservation or aging
    /// period has expired, or a port has reached a deadline.
    package func isOvertaken(by now: Timestamp) -> Bool {
        guard !hasLapsed(at: now) else {
            return true
        }
        guard let port, port.isOpen, port.order == nil else {
            return false
        }
        return port.dueAt <= now || port.nextEventAt.map { $0 <= now } ?? false
    }

    /// Whether an eligible carrier can allocate the number.
    package func isAvailable(at now: Timestamp) -> Bool {
        effectiveState(at: now) == .available
    }

    /// The caller name in uppercase, as it is delivered to called parties.
    package var deliveredCNAM: String? {
        cnam?.uppercased()
    }
}

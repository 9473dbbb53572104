extension NumberRecord {
    /// Keeps, resets or partly clears each property when the number changes hands, as specified by
    /// `NumberProperty.fate(on:)`.
    ///
    /// - Parameters:
    ///   - transition: How the number changes hands.
    ///   - gusi: The new GUSI, for a transition that resets it.
    mutating func undergo(_ transition: NumberTransition, gusi: Identifier? = nil) {
        mark(transition)
        for property in NumberProperty.allCases {
            switch property.fate(on: transition) {
            case .kept: break
            case .reset: reset(property, gusi: gusi)
            case .trimmed: trim(property, on: transition)
            }
        }
    }

    /// Prepares the record to be assigned to a different customer or to no customer.
    ///
    /// - Throws: `portPending` while a port is open, because the port was requested for the current owner. Canceling
    ///   the port here instead would let a losing carrier stop any port by changing the number's customer.
    mutating func changeOwner(to customer: CustomerID?, gusi: Identifier, at now: Timestamp) throws(Refusal) {
        guard customer != self.customer else { return }
        if let port, port.isOpen { throw .portPending(since: port.requestedAt) }
        guard self.customer == nil else { return undergo(.customerChange, gusi: gusi) }
        // A first customer is the subscriber's account, unless a recent port has brought somebody else's number by mistake.
        let isNewlyPorted = portedFrom != nil && now < latestArrival.adding(days: Self.mistakenPortDays)
        if !hasSubscriber || isNewlyPorted { undergo(.subscriberChange) } else { pin = nil }
    }

    /// The default period for reversals.
    private static let mistakenPortDays: Int = 7

    /// The latest time at which a port can have brought the number. A later port replaces that one in the record.
    var latestArrival: Timestamp { portState == .completed ? carrierSince : port?.requestedAt ?? .epoch }

    private mutating func reset(_ property: NumberProperty, gusi newGUSI: Identifier?) {
        switch property {
        case .gusi:
            guard let newGUSI else { preconditionFailure("a transition that resets the GUSI brings a new one") }
            gusi = newGUSI
        case .allocatedBy: allocatedBy = nil
        case .cnam: cnam = nil
        case .certificate: certificate = nil
        case .locationZIP: locationZIP = nil
        case .location: location = nil
        case .altSPID: altSPID = nil
        case .reachability: reachability = []
        case .tags: tags = []
        case .customer: customer = nil
        case .routingNumber: routingNumber = nil
        case .pin: pin = nil
        case .password: password = nil
        case .accessCode: accessCode = nil
        case .passwordAttempts: passwordAttempts = .none
        case .sessionGeneration: sessionGeneration &+= 1
        case .contacts: contacts = .none
        case .port: port = nil
        case .arrivalLRN: arrivalLRN = nil
        case .gainingRoutingNumber: gainingRoutingNumber = nil
        case .portProtection: portProtection = .none
        default: PlainField.of(property: property).set(&self, nil)
        }
    }

    private mutating func trim(_ property: NumberProperty, on transition: NumberTransition) {
        switch property {
        case .locks: locks.subtract(transition == .port ? .carrierPort : [.carrierPort, .subscriberPort])
        case .contacts: contacts.claim = nil
        case .custom: custom.removeAll { !$0.handling.survives(transition) }
        case .portProtection: portProtection.attempts = .none
        case .port:
            // Remove a failed port that was not part of a port order, so that it cannot be restored or resubmitted
            // based on the former owner's consent.
            if let port, port.order == nil, !port.isOpen, port.state != .completed { self.port = nil }
        default: preconditionFailure("no transition trims \(property)")
        }
    }
}

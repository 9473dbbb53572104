extension NumberRecord {
    /// Whether a caller can see a property of this record.
    ///
    /// - Parameters:
    ///   - property: The property to be shown.
    ///   - caller: The caller, or `nil` for the anonymous public.
    ///   - isPast: Whether the record comes from the history.
    /// - Returns: Whether the property may be shown.
    package func shows(_ property: NumberProperty, to caller: Caller?, isPast: Bool = false) -> Bool {
        let access = property.identifiesSubscriber && (isPast || !isInService) ? .personal : property.access
        return access == .public || access.admits(caller, with: stake(of: caller)) && !isSealed(property)
    }

    /// Whether a caller can see this record's plain fields of a class.
    package func shows(_ privacy: FieldPrivacy, to caller: Caller?) -> Bool {
        privacy == .public || privacy.access.admits(caller, with: stake(of: caller))
    }

    /// Whether the number has a port and the caller can see the port's status.
    package func showsPort(to caller: Caller?) -> Bool {
        port != nil && shows(.port, to: caller)
    }

    /// Returns the caller name (CNAM) in uppercase, as it is delivered to called parties. Returns `nil` if the number
    /// has no CNAM or `caller` cannot see it.
    package func deliveredCNAM(for caller: Caller?) -> String? {
        shows(.cnam, to: caller) ? deliveredCNAM : nil
    }

    /// Returns a past version of the record with the subscriber's identity removed, unless the number belonged to the
    /// caller at that time.
    package func pastVersion(for caller: Caller) -> NumberRecord {
        var record = self
        if !shows(.cnam, to: caller, isPast: true) { record.cnam = nil }
        if !shows(.reachability, to: caller, isPast: true) { record.reachability = [] }
        return record
    }

    /// Whether the number's caller name and SIP addresses are those of a present user.
    package var isInService: Bool {
        switch state {
        case .assigned, .suspended, .intermediate, .administrative: true
        // A quarantined number may have been aging before, in which case it still has its former subscriber's data.
        case .available, .reserved, .aging, .quarantined: false
        }
    }

    func stake(of caller: Caller?) -> Stake {
        guard let caller else { return Stake() }
        return caller.stake(in: ocn, port: port.map { ($0.gaining, $0.losing) }, isOwner: caller.isServed(with: self))
    }
}

extension NumberPort {
    /// Who can see `details`: the subscriber's name, account number, ZIP code and LOA date.
    package static let detailsAccess = FieldAccess.portCarriers

    /// Whether a caller can see `details`.
    package func showsDetails(to caller: Caller?) -> Bool {
        Self.detailsAccess.admits(caller, with: Stake(of: caller, between: gaining, and: losing))
    }

    /// Returns the part of `routing` that a caller who can see the port can also see.
    package func routing(for caller: Caller?) -> PortRouting {
        let stake = Stake(of: caller, in: gaining)
        var shown = PortRouting.privateAccess.admits(caller, with: stake) ? routing : routing.publicFacts
        if !NumberProperty.customer.access.admits(caller, with: stake) { shown.customer = nil }
        return shown
    }
}

extension PortRouting {
    /// Who can see the SIP addresses and the caller name before the port. They belong to the gaining carrier.
    package static let privateAccess = FieldAccess.managed
}

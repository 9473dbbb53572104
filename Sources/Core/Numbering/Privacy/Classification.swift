// Defines who can see each field of every record type except number records. The rules are kept in one file so that
// they can be reviewed together.

extension AreaCodeRecord: ClassifiedRecord {
    public static let open = PropertyClass(
        .public,
        [
            "areaCode", "status", "kind", "place", "country", "position", "timeZone", "overlay", "agingPolicy",
            "deactivation",
        ]
    )

    public func stake(of caller: Caller) -> Stake { Stake() }
}

extension BlockRecord: ClassifiedRecord {
    public static let open = PropertyClass(
        .public,
        [
            "prefix", "holder", "availability", "companyType", "routingNumber", "keptLRNs", "succession", "rateCenter",
            "deactivation",
        ]
    )

    public func stake(of caller: Caller) -> Stake { Stake(of: caller, in: holder) }
}

extension OCNRecord: ClassifiedRecord {
    public static let open = PropertyClass(
        .public,
        [
            "ocn", "company", "listedAs", "state", "companyType", "isActive", "routing", "declinesSubscriberPorts",
            "deactivation",
        ]
    )
    public static let contactAccess = FieldAccess.managed
    public static let narrower = [
        NarrowerProperties<OCNRecord>(PropertyClass(contactAccess, ["contacts", "portAttempts", "poolUse", "mergers"]))
        {
            $0.contacts = []
            $0.portAttempts = nil
            $0.poolUse = nil
            $0.mergers = []
        }
    ]

    public func stake(of caller: Caller) -> Stake { Stake(of: caller, in: ocn) }

    /// Whether a caller can see `contacts`. Output code uses this method to distinguish an empty contact list from a
    /// hidden one.
    public func showsContacts(to caller: Caller?) -> Bool {
        Self.contactAccess.admits(caller, with: caller.map(stake) ?? Stake())
    }
}

extension CarrierCertificate: ClassifiedRecord {
    public static let open = PropertyClass(.public, ["ocn", "certificate", "removedAt"])

    public func stake(of caller: Caller) -> Stake { Stake(of: caller, in: ocn) }
}

extension PortOrderRecord: ClassifiedRecord {
    public static let open = PropertyClass(
        .portParties,
        [
            "id", "gaining", "losing", "state", "asked", "agreed", "removals", "placedAt", "respondBy", "dueAt",
            "proposedDueAt", "needsAnswer", "silence", "hasIdleNumbers", "changedAt", "changedBy", "corrects",
            "isDismissed", "routing", "stoppableUntil",
        ]
    )
    public static let narrower = [
        NarrowerProperties<PortOrderRecord>(
            PropertyClass(NumberPort.detailsAccess, ["details", "reference", "remarks", "answer"])
        ) {
            $0.details = .none
            $0.reference = nil
            $0.remarks = nil
            $0.answer = nil
        },
        NarrowerProperties<PortOrderRecord>(
            PropertyClass(PortRouting.privateAccess, ["routing.reachability", "routing.cnam"])
        ) {
            $0.routing.updateValues { ($0.reachability, $0.cnam) = ([], nil) }
        },
        NarrowerProperties<PortOrderRecord>(PropertyClass(NumberProperty.customer.access, ["routing.customer"])) {
            $0.routing.updateValues { $0.customer = nil }
        },
    ]
    public static let secrets = ["pin", "reschedulings", "hasLooseEnds"]

    public func stake(of caller: Caller) -> Stake {
        Stake(of: caller, in: gaining, port: (gaining, losing))
    }

    /// Returns the port order as a subscriber or customer sees it, with only the numbers that belong to that caller.
    ///
    /// - Parameters:
    ///   - caller: A subscriber or a customer's user.
    ///   - owned: The caller's numbers, in ascending order.
    /// - Returns: A copy of the order that is only for output and must never be stored.
    public func visible(to caller: Caller, owning owned: [TelephoneNumber]) -> PortOrderRecord {
        var order = visible(to: caller)
        order.routing = PortOrderRouting(common: order.routing.common, numbers: owned, own: order.routing.own)
        order.asked = asked.intersection(owned)
        order.agreed = agreed.intersection(owned)
        order.removals = removals.compactMap { removal in
            var removal = removal
            removal.numbers = removal.numbers.intersection(owned)
            return removal.numbers.isEmpty ? nil : removal
        }
        return order
    }
}

extension CustomerRecord: ClassifiedRecord {
    public static let open = PropertyClass(.own, ["id", "name", "reference", "contact", "isRemoved"])

    public func stake(of caller: Caller) -> Stake { Stake(of: caller, in: id.ocn) }
}

extension AccountRecord: ClassifiedRecord {
    public static let open = PropertyClass(
        .personalAccount,
        [
            "mail", "name", "role", "ocn", "customer", "isVerified", "isDisabled", "createdAt", "passwordAttempts",
            "sessionGeneration", "passkeys", "recoveryCode", "providerName", "passwordResetAt", "linkedCustomers",
            "company", "sponsor",
        ]
    )
    public static let secrets = ["password", "accessCode"]

    public func stake(of caller: Caller) -> Stake {
        Stake(of: caller, inCredentialOf: self.caller, isOwner: caller.account == mail)
    }
}

extension SessionRecord: ClassifiedRecord {
    public static let open = PropertyClass(
        .personalAccount,
        ["id", "holder", "createdAt", "lastUsedAt", "expiresAt", "endedAt", "client", "method", "network", "isStep"]
    )
    public static let secrets = ["tokenHash", "generation"]

    /// A session record does not identify a carrier. A carrier can see a session only through an account that the
    /// carrier manages.
    public func stake(of caller: Caller) -> Stake {
        switch holder {
        case .account(let mail): Stake(isOwner: caller.account == mail)
        case .number(let number, _): Stake(isOwner: caller.number == number)
        }
    }
}

extension APIKeyRecord: ClassifiedRecord {
    public static let open = PropertyClass(
        .managed,
        [
            "id", "name", "role", "ocn", "scopes", "withheldScopes", "createdAt", "expiresAt", "revokedAt", "owner",
            "makers", "lastUsedAt", "company", "sponsor",
        ]
    )
    public static let secrets = ["salt", "secretHash"]

    public func stake(of caller: Caller) -> Stake { Stake(of: caller, inCredentialOf: self.caller) }
}

extension HookRecord: ClassifiedRecord {
    public static let open = PropertyClass(
        .managed,
        ["id", "ocn", "url", "subscriptions", "state", "createdAt", "madeBy", "company"]
    )
    public static let secrets = ["secret", "formerSecret"]

    public func stake(of caller: Caller) -> Stake { Stake(of: caller, in: ocn) }
}

extension IdentityProviderRecord: ClassifiedRecord {
    public static let open = PropertyClass(
        .restricted,
        ["ocn", "issuer", "clientID", "mailDomains", "isRequired", "acceptsUnverifiedEmail", "sponsor"]
    )
    public static let secrets = ["clientSecret", "generation"]

    public func stake(of caller: Caller) -> Stake { Stake(of: caller, in: ocn) }
}

extension BlockRequestRecord: ClassifiedRecord {
    public static let open = PropertyClass(
        .managed,
        [
            "id", "ocn", "area", "place", "isWholeCode", "purpose", "state", "block", "reason", "account",
            "createdAt",
        ]
    )

    public func stake(of caller: Caller) -> Stake { Stake(of: caller, in: ocn) }
}

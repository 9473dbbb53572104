// Defines who can see each field of every record type except number records. The rules are kept in one file so that
// they can be reviewed together.

extension AreaCodeRecord: ClassifiedRecord {
    package static let open = PropertyClass(
        .public,
        [
            "areaCode", "status", "kind", "place", "country", "position", "timeZone", "overlay", "agingPolicy",
            "deactivation",
        ]
    )

    package func stake(of caller: Caller) -> Stake { Stake() }
}

extension BlockRecord: ClassifiedRecord {
    package static let open = PropertyClass(
        .public,
        [
            "prefix", "holder", "availability", "companyType", "routingNumber", "keptLRNs", "succession", "rateCenter",
            "deactivation",
        ]
    )

    package func stake(of caller: Caller) -> Stake { Stake(of: caller, in: holder) }
}

extension OCNRecord: ClassifiedRecord {
    package static let open = PropertyClass(
        .public,
        [
            "ocn", "company", "listedAs", "state", "companyType", "isActive", "routing", "acceptsSubscriberPorts",
            "deactivation",
        ]
    )
    package static let contactAccess = FieldAccess.managed
    package static let narrower = [
        NarrowerProperties<OCNRecord>(PropertyClass(contactAccess, ["contacts", "portAttempts", "poolUse", "mergers"]))
        {
            $0.contacts = []
            $0.portAttempts = nil
            $0.poolUse = nil
            $0.mergers = []
        }
    ]

    package func stake(of caller: Caller) -> Stake { Stake(of: caller, in: ocn) }

    /// Whether a caller can see `contacts`. Output code uses this method to distinguish an empty contact list from a
    /// hidden one.
    package func showsContacts(to caller: Caller?) -> Bool {
        Self.contactAccess.admits(caller, with: caller.map(stake) ?? Stake())
    }
}

extension CarrierCertificate: ClassifiedRecord {
    package static let open = PropertyClass(.public, ["ocn", "certificate", "removedAt"])

    package func stake(of caller: Caller) -> Stake { Stake(of: caller, in: ocn) }
}

extension PortRecord: ClassifiedRecord {
    package static let open = PropertyClass(
        .portParties,
        [
            "id", "gaining", "losing", "state", "asked", "agreed", "removals", "placedAt", "respondBy", "dueAt",
            "proposedDueAt", "verdictBy", "silence", "hasIdleNumbers", "changedAt", "changedBy", "corrects",
            "isDismissed", "routing", "stoppableUntil", "unroutedFrom", "hasChosenDate", "isSimple", "isInNumber",
            "conflictCause", "conflictUntil", "wasDisputed", "list", "isReversed",
        ]
    )
    package static let narrower = [
        NarrowerProperties<PortRecord>(
            PropertyClass(NumberPort.detailsAccess, ["details", "reference", "remarks", "answer"])
        ) {
            $0.details = .none
            $0.reference = nil
            $0.remarks = nil
            $0.answer = nil
        },
        NarrowerProperties<PortRecord>(
            PropertyClass(PortRouting.privateAccess, ["routing.reachability", "routing.cnam"])
        ) {
            $0.routing.updateValues { ($0.reachability, $0.cnam) = ([], nil) }
        },
        NarrowerProperties<PortRecord>(PropertyClass(NumberProperty.customer.access, ["routing.customer"])) {
            $0.routing.updateValues { $0.customer = nil }
        },
    ]
    package static let secrets = ["pin", "reschedulings", "hasLooseEnds"]

    package func stake(of caller: Caller) -> Stake {
        Stake(of: caller, in: gaining, port: (gaining, losing))
    }

    /// Returns the port order as a subscriber or customer sees it, with only the numbers that belong to that caller.
    ///
    /// - Parameters:
    ///   - caller: A subscriber or a customer's user.
    ///   - owned: The caller's numbers, in ascending order.
    /// - Returns: A copy of the order that is only for output and must never be stored.
    package func visible(to caller: Caller, owning owned: [TelephoneNumber]) -> PortRecord {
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
    package static let open = PropertyClass(.own, ["id", "name", "reference", "contact", "isRemoved"])

    package func stake(of caller: Caller) -> Stake { Stake(of: caller, in: id.ocn) }
}

extension AccountRecord: ClassifiedRecord {
    package static let open = PropertyClass(
        .personalAccount,
        [
            "mail", "name", "role", "ocn", "customer", "isVerified", "isDisabled", "createdAt", "passwordAttempts",
            "sessionGeneration", "passkeys", "recoveryCode", "providerName", "passwordResetAt", "linkedCustomers",
            "company", "sponsor", "isReadOnly",
        ]
    )
    package static let secrets = ["password", "accessCode"]

    package func stake(of caller: Caller) -> Stake {
        Stake(of: caller, inCredentialOf: self.caller, isOwner: caller.account == mail)
    }
}

extension SessionRecord: ClassifiedRecord {
    package static let open = PropertyClass(
        .personalAccount,
        ["id", "holder", "createdAt", "lastUsedAt", "expiresAt", "endedAt", "client", "method", "network", "isStep"]
    )
    package static let secrets = ["tokenHash", "generation"]

    /// A session record does not identify a carrier. A carrier can see a session only through an account that the
    /// carrier manages.
    package func stake(of caller: Caller) -> Stake {
        switch holder {
        case .account(let mail): Stake(isOwner: caller.account == mail)
        case .number(let number, _): Stake(isOwner: caller.number == number)
        }
    }
}

extension APIKeyRecord: ClassifiedRecord {
    package static let open = PropertyClass(
        .managed,
        [
            "id", "name", "role", "ocn", "scopes", "withheldScopes", "createdAt", "expiresAt", "revokedAt", "owner",
            "makers", "lastUsedAt", "company", "sponsor",
        ]
    )
    package static let secrets = ["salt", "secretHash"]

    package func stake(of caller: Caller) -> Stake { Stake(of: caller, inCredentialOf: self.caller) }
}

extension HookRecord: ClassifiedRecord {
    package static let open = PropertyClass(
        .managed,
        ["id", "ocn", "url", "subscriptions", "state", "createdAt", "madeBy", "company"]
    )
    package static let secrets = ["secret", "formerSecret"]

    package func stake(of caller: Caller) -> Stake { Stake(of: caller, in: ocn) }
}

extension IdentityProviderRecord: ClassifiedRecord {
    package static let open = PropertyClass(
        .restricted,
        ["ocn", "issuer", "clientID", "mailDomains", "isRequired", "acceptsUnverifiedEmail", "sponsor"]
    )
    package static let secrets = ["clientSecret", "generation"]

    package func stake(of caller: Caller) -> Stake { Stake(of: caller, in: ocn) }
}

extension BlockRequestRecord: ClassifiedRecord {
    package static let open = PropertyClass(
        .managed,
        [
            "id", "ocn", "area", "place", "isWholeCode", "purpose", "state", "block", "reason", "account",
            "createdAt",
        ]
    )

    package func stake(of caller: Caller) -> Stake { Stake(of: caller, in: ocn) }
}

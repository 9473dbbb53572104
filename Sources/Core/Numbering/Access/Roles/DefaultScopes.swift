extension Operation {
    /// Whether an API key has this scope only if the scope was explicitly requested.
    ///
    /// `eraseData` is not a default scope because erasure can't be undone, and `readRoutes` and `reversePort` are
    /// not because other scopes imply them. An unrestricted administrator has `managePolicy` and `mergeCarriers`
    /// without the scopes.
    package var isOnlyOnRequest: Bool {
        [.eraseData, .readRoutes, .reversePort, .managePolicy, .mergeCarriers].contains(self)
    }

    /// The scopes of a login that only reads its carrier's numbers, customers and ports, and manages its own credentials.
    package static let ofReadOnlyLogin: [Operation] = [
        .showNumber, .findNumbers, .readHistory, .listHoldings, .listPorts, .logIn, .setPassword, .setPasskey,
        .manageSessions,
    ]

    /// Whether a new API key with this role gets the scope by default.
    package func isDefaultScope(of role: Role) -> Bool {
        !isOnlyOnRequest && isScope(of: role)
    }
}

extension Caller {
    package var isReadOnly: Bool { scopes == Operation.ofReadOnlyLogin && keyID == nil }

    /// This caller for reading customers. One scope covers reading and changing them, so a read-only login gets it only here.
    package var readingCustomers: Caller {
        var caller: Caller = self
        if isReadOnly { caller.scopes?.append(.manageCustomers) }
        return caller
    }

    /// Whether the caller is a system administrator with no default scopes withheld, such as a cluster's first API key.
    ///
    /// An unrestricted administrator's API key can erase data without the erasure scope, because it could create an
    /// administrator account and use that account to erase the data anyway.
    var isUnrestrictedAdministrator: Bool {
        role == .systemAdministrator && !Operation.allCases.contains { $0.isDefaultScope(of: role) && wasDenied($0) }
    }
}

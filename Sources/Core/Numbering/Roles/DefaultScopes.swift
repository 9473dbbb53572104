extension Operation {
    /// Whether a new API key with this role gets the scope without asking for it.
    ///
    /// Erasure can't be undone, and a node of a release without erasure can't read a key that has its scope.
    public func isDefaultScope(of role: Role) -> Bool {
        self != .eraseData && isScope(of: role)
    }
}

extension Caller {
    /// Whether the caller is a system administrator from whom no default scope was withheld, such as a cluster's first key.
    ///
    /// Such a key can erase without the scope, because it could create an administrator's account and erase through that.
    var isUnrestrictedAdministrator: Bool {
        role == .systemAdministrator && !Operation.allCases.contains { $0.isDefaultScope(of: role) && wasDenied($0) }
    }
}

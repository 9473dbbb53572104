/// Details of the API key or password that a caller authenticated with, other than the role and scopes.
package struct Credential: Hashable, Sendable {
    /// When the API key expires. The value is `nil` for an API key that does not expire, and for logged-in users.
    package var expiresAt: Timestamp?
    /// The IDs of the API key's ancestors: the key that created it, that key's creator, and so on. See
    /// `APIKeyRecord.makers`.
    package var makers: [String] = []
    /// See `APIKeyRecord.withheldScopes`.
    package var withheldScopes: [Operation] = []
    /// When the account's password was last reset with a one-time code.
    package var passwordResetAt: Timestamp?
    /// The IDs of the user's customer at other carriers. See `AccountRecord.customers`.
    package var linkedCustomers: [CustomerID] = []
    /// See `AccountRecord.company`.
    package var company: String?

    /// A credential with no details.
    package static let none = Credential()
}

extension Caller {
    /// The ID of the caller's API key, or `nil` for a logged-in user.
    package var keyID: String? {
        actor.hasPrefix(APIKeyRecord.actorPrefix) && scopes != nil
            ? String(actor.dropFirst(APIKeyRecord.actorPrefix.count)) : nil
    }

    /// Whether the caller's scopes include an operation. A logged-in user has none, unless it is read-only.
    package func hasScope(_ operation: Operation) -> Bool {
        guard let scopes, !scopes.contains(operation) else { return true }
        return switch operation {
        case .eraseData, .managePolicy, .mergeCarriers: isUnrestrictedAdministrator
        // Agreeing to a reversal gives a number away, as a handover does.
        case .reversePort: scopes.contains(.handOverNumber)
        // The `readChanges` scope implies `readRoutes`, because the change feed contains all of the data in the route
        // feed.
        case .readRoutes: scopes.contains(.readChanges)
        default: false
        }
    }

    /// Whether a scope was deliberately withheld from the caller's API key. A scope does not count as withheld if the
    /// API key was created before the scope existed.
    func wasDenied(_ operation: Operation) -> Bool {
        !hasScope(operation) && (operation.isInFirstRelease || credential.withheldScopes.contains(operation))
    }

    /// Returns the reason that the caller's API key may not grant a role to a person. Returns `nil` if the API key may
    /// grant the role, or if the caller is not an API key.
    ///
    /// An account has every permission of its role and does not expire. Without this check, a restricted API key could
    /// create an account and use it to exceed the key's own limits.
    func refusalOfGranting(_ granted: Role) -> Refusal? {
        if let expiresAt = credential.expiresAt {
            return .keyExpires(at: expiresAt)
        }
        let missing = Operation.allCases.first { operation in
            wasDenied(operation) && operation.isScope(of: granted) && operation.isScope(of: role)
        }
        return missing.map { .denied(.outsideScopes($0)) }
    }
}

extension Operation {
    /// Whether an API key with this role can have the operation among its scopes.
    package func isScope(of role: Role) -> Bool {
        isForAPIKeys && AuthorizationTable.permission(for: self, role: role) != .denied
    }

    /// Whether the operation has been available as an API key scope since the first release. Do not add new operations
    /// to this list.
    var isInFirstRelease: Bool {
        switch self {
        case .showNumber, .findNumbers, .allocateNumber, .updateNumber, .releaseNumber, .reserveNumber, .reclaimNumber,
            .suspendNumber, .resumeNumber, .lockNumber, .unlockNumber, .setIntermediate, .setAdministrative,
            .quarantineNumber, .readHistory, .listHoldings, .importNumbers, .manageBlocks, .manageAreaCodes,
            .manageOCNs,
            .manageAPIKeys, .showCluster, .readChanges, .manageAccounts, .inviteSubscriber, .setContact, .verifyContact,
            .removeContact, .readOutbox, .setPIN, .clearPIN, .requestPort, .handOverNumber, .approvePort, .rejectPort,
            .disputePort, .cancelPort, .restorePort, .resubmitPort, .listPorts, .changeMembership, .backUpCluster:
            true
        default: false
        }
    }
}

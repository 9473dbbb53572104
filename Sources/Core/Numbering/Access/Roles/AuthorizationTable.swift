/// The single authorization table for the console, API and CLI.
///
/// `docs/concepts/ACCOUNTS.md` describes the roles.
package enum AuthorizationTable {
    /// The target of an operation, described by its current or future carrier, its number, its account and its
    /// customer.
    package struct Resource: Hashable, Sendable {
        /// The carrier that holds or will hold the resource, or `nil` if there is no such carrier.
        package var ocn: OCN?
        package var number: TelephoneNumber?
        package var account: MailAddress?
        /// The customer that owns the resource, if any.
        package var customer: CustomerID?

        /// A resource with no owner, such as the list of nodes.
        package static let common = Resource()

        package init(
            ocn: OCN? = nil,
            number: TelephoneNumber? = nil,
            account: MailAddress? = nil,
            customer: CustomerID? = nil
        ) {
            self.ocn = ocn
            self.number = number
            self.account = account
            self.customer = customer
        }
    }

    /// Looks up a role's permission for an operation.
    package static func permission(for operation: Operation, role: Role) -> Permission {
        let row = permissions(for: operation)
        return switch role {
        case .subscriber: row.subscriber
        case .carrier: row.carrier
        case .ocnManager: row.ocnManager
        case .systemAdministrator: row.systemAdministrator
        case .customer: row.customer
        case .auditor: auditorPermission(for: operation)
        }
    }

    /// Returns an auditor's permission for an operation. The permitted operations are listed explicitly, so that
    /// auditors never gain access to a new operation by accident.
    private static func auditorPermission(for operation: Operation) -> Permission {
        switch operation {
        case .showNumber, .findNumbers, .readHistory, .listHoldings, .showCluster, .readChanges, .listPorts, .logIn:
            .any
        case .setPassword, .setPasskey, .manageSessions: .ownAccount
        default: .denied
        }
    }

    /// Throws unless the caller may perform the operation on the resource.
    ///
    /// `NumberField` defines separate access rules for the individual fields of a number.
    package static func authorize(
        _ operation: Operation,
        caller: Caller,
        resource: Resource
    ) throws(AuthorizationError) {
        guard caller.hasScope(operation) else {
            throw caller.isReadOnly ? .readOnly : .outsideScopes(operation)
        }
        switch permission(for: operation, role: caller.role) {
        case .any:
            // Toward another member company, an administrator has the rights that any carrier has.
            if caller.isBarred(from: resource.ocn), permission(for: operation, role: .carrier) != .any {
                throw .otherOCN
            }
        case .denied:
            throw .roleNotPermitted(caller.role, operation)
        case .ownOCN:
            guard let ocn = caller.ocn, ocn == resource.ocn else {
                throw .otherOCN
            }
        case .ownNumber:
            guard let number = caller.number, number == resource.number else {
                throw .otherNumber
            }
        case .ownAccount:
            guard let account = caller.account, account == resource.account else {
                throw .otherAccount
            }
        case .ownCustomer:
            // A carrier doesn't manage the users that its customer has at another carrier, so they can only watch its
            // numbers and keep them from leaving. Nobody else could lift the lock that they set.
            let isProtective = [.readHistory, .cancelPort, .lockNumber, .unlockNumber].contains(operation)
            guard let customer = resource.customer,
                customer == caller.customer || isProtective && caller.customers.contains(customer)
            else {
                throw .otherNumber
            }
        case .firstNumber:
            guard caller.number == nil else {
                throw .quotaReached
            }
            guard let ocn = caller.ocn, ocn == resource.ocn else {
                throw .otherOCN
            }
        }
    }

    // swift-format-ignore
    private static func permissions(for operation: Operation) -> Row {
        switch operation {
        //                            subscriber    carrier  OCN manager  system administrator
        case .showNumber:      Row(.any,         .any,    .any,    .any)
        case .findNumbers:     Row(.any,         .any,    .any,    .any)
        case .allocateNumber:  Row(.firstNumber, .ownOCN, .ownOCN, .any)
        case .updateNumber:    Row(.ownNumber,   .ownOCN, .ownOCN, .any)
        case .releaseNumber:   Row(.ownNumber,   .ownOCN, .ownOCN, .any)
        case .reserveNumber:   Row(.denied,      .ownOCN, .ownOCN, .any)
        case .reclaimNumber:   Row(.denied,      .ownOCN, .ownOCN, .any)
        case .suspendNumber:   Row(.denied,      .ownOCN, .ownOCN, .any)
        case .resumeNumber:    Row(.denied,      .ownOCN, .ownOCN, .any)
        case .lockNumber:      Row(.ownNumber,   .ownOCN, .ownOCN, .any)
        case .unlockNumber:    Row(.ownNumber,   .ownOCN, .ownOCN, .any)
        case .setIntermediate: Row(.denied,      .ownOCN, .ownOCN, .any)
        case .setAdministrative: Row(.denied,      .ownOCN, .ownOCN, .any)
        case .quarantineNumber:Row(.denied,      .denied, .denied, .any)
        case .takeOverNumber:  Row(.denied,      .denied, .denied, .any)
        case .setRouting:      Row(.denied,      .ownOCN, .ownOCN, .any)
        case .manageCertificates: Row(.denied,   .ownOCN, .ownOCN, .any)
        case .readHistory:     Row(.ownNumber,   .ownOCN, .ownOCN, .any)
        case .listHoldings:    Row(.denied,      .ownOCN, .ownOCN, .any)
        case .importNumbers:   Row(.denied,      .ownOCN, .ownOCN, .any)
        case .manageBlocks:    Row(.denied,      .denied, .denied, .any)
        case .manageAreaCodes: Row(.denied,      .denied, .denied, .any)
        case .manageOCNs:      Row(.denied,      .denied, .denied, .any)
        case .mergeCarriers:   Row(.denied,      .denied, .denied, .any)
        case .manageAPIKeys:   Row(.denied,      .ownOCN, .ownOCN, .any)
        case .manageHooks:     Row(.denied,      .ownOCN, .ownOCN, .any)
        case .showCluster:     Row(.denied,      .any,    .any,    .any)
        case .readChanges:     Row(.denied,      .any,    .any,    .any)
        case .readRoutes:      Row(.denied,      .any,    .any,    .any)
        case .manageAccounts:  Row(.denied,      .denied, .ownOCN, .any)
        case .inviteSubscriber: Row(.denied,     .ownOCN, .ownOCN, .any)
        case .setContact:      Row(.ownNumber,   .ownOCN, .ownOCN, .any)
        // Carriers are denied this permission, because a carrier could add its own address as a contact and use it to
        // reset the subscriber's password.
        case .verifyContact:   Row(.ownNumber,   .denied, .denied, .any)
        case .removeContact:   Row(.ownNumber,   .denied, .denied, .any)
        case .logIn:           Row(.any,         .any,    .any,    .any)
        case .setPassword:     Row(.ownNumber,   .ownAccount, .ownAccount, .ownAccount, customer: .ownAccount)
        case .setPasskey:      Row(.denied,      .ownAccount, .ownAccount, .ownAccount, customer: .ownAccount)
        case .manageSessions:  Row(.ownNumber,   .ownAccount, .ownAccount, .ownAccount, customer: .ownAccount)
        case .readOutbox:      Row(.denied,      .denied, .denied, .any)
        case .setPIN:          Row(.ownNumber,   .ownOCN, .ownOCN, .any)
        case .clearPIN:        Row(.ownNumber,   .ownOCN, .ownOCN, .any)
        // The resource's OCN is the gaining carrier when a port is requested, and the current carrier when a port
        // request is answered.
        case .requestPort:     Row(.ownNumber,   .ownOCN, .ownOCN, .any)
        case .refusePIN:       Row(.ownNumber,   .ownOCN, .ownOCN, .any)
        case .handOverNumber:  Row(.denied,      .ownOCN, .ownOCN, .any)
        case .approvePort:     Row(.denied,      .ownOCN, .ownOCN, .any)
        case .rejectPort:      Row(.denied,      .ownOCN, .ownOCN, .any)
        case .disputePort:     Row(.denied,      .ownOCN, .ownOCN, .any)
        case .cancelPort:      Row(.ownNumber,   .ownOCN, .ownOCN, .any)
        case .restorePort:     Row(.ownNumber,   .ownOCN, .ownOCN, .any)
        case .resubmitPort:    Row(.denied,      .ownOCN, .ownOCN, .any)
        case .completePort:    Row(.denied,      .denied, .denied, .any)
        case .reversePort:     Row(.denied,      .ownOCN, .ownOCN, .any)
        case .listPorts:       Row(.denied,      .ownOCN, .ownOCN, .any)
        case .changeMembership: Row(.denied,     .denied, .denied, .any)
        case .managePolicy:    Row(.denied,      .denied, .denied, .any)
        case .resolveFork:     Row(.denied,      .denied, .denied, .any)
        case .backUpCluster:   Row(.denied,      .denied, .denied, .any)
        // Customer records are private to their carrier. Even system administrators cannot manage customer records.
        case .manageCustomers: Row(.denied,      .ownOCN, .ownOCN, .denied)
        case .inviteCustomer:  Row(.denied,      .ownOCN, .ownOCN, .any)
        case .listOwnNumbers:  Row(.denied,      .denied, .denied, .denied, customer: .ownCustomer)
        case .setCustomerPIN:  Row(.denied,      .ownOCN, .ownOCN, .denied, customer: .ownCustomer)
        case .requestBlock:    Row(.denied,      .ownOCN, .ownOCN, .any)
        // A user who can set the identity provider can log in as any of the carrier's users.
        case .manageIdentityProvider: Row(.denied, .denied, .ownOCN, .any)
        case .assignMailDomains: Row(.denied,    .denied, .denied, .any)
        case .eraseData:       Row(.denied,      .ownOCN, .ownOCN, .any)
        }
    }

    private struct Row {
        var subscriber: Permission
        var carrier: Permission
        var ocnManager: Permission
        var systemAdministrator: Permission
        var customer: Permission

        /// If `customer` is `nil`, a customer gets the same permission for each of its numbers that a subscriber has
        /// for their own number.
        init(
            _ subscriber: Permission,
            _ carrier: Permission,
            _ manager: Permission,
            _ administrator: Permission,
            customer: Permission? = nil
        ) {
            self.subscriber = subscriber
            self.carrier = carrier
            self.ocnManager = manager
            self.systemAdministrator = administrator
            self.customer = customer ?? subscriber.ofCustomer
        }
    }
}

/// The extent of a role's permission for an operation.
package enum Permission: String, CaseIterable, Sendable {
    case denied
    /// The permission applies to any resource, regardless of its holder.
    case any
    /// The permission applies to resources that the caller's carrier holds or is about to receive.
    case ownOCN
    /// The permission applies only to the caller's own number.
    case ownNumber
    /// The permission applies only to the caller's own account.
    case ownAccount
    /// The caller can get one number from their registrar, but only while they have no number.
    case firstNumber
    /// The permission applies to resources of the customer that the caller belongs to.
    case ownCustomer

    /// The customer's equivalent of this subscriber permission.
    fileprivate var ofCustomer: Permission {
        switch self {
        case .ownNumber: .ownCustomer
        case .any: .any
        case .denied, .ownOCN, .ownAccount, .firstNumber, .ownCustomer: .denied
        }
    }
}

/// The reason that a caller is not allowed to perform an operation. HTTP 403.
package enum AuthorizationError: Error, Hashable, Sendable {
    /// The role is never allowed to perform the operation.
    case roleNotPermitted(Role, Operation)
    /// The operation is outside the API key's scopes.
    case outsideScopes(Operation)
    /// The user's login can only read.
    case readOnly
    /// The resource belongs to another carrier, or to no carrier.
    case otherOCN
    /// The number does not belong to the subscriber or customer.
    case otherNumber
    /// The account is not the caller's.
    case otherAccount
    /// The subscriber already has a number.
    case quotaReached
    /// Only another party can set or remove these locks.
    case otherLock(NumberLocks)
    /// The change needs a majority of the member companies, and this request makes no proposal.
    case needsVote
    /// Another member company runs the node that was asked.
    case otherNode
}

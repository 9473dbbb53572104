/// An action that a caller can request. Operations are the unit of authorization, API key scopes and history.
@nonexhaustive(warn)
public enum Operation: String, CaseIterable, Sendable {
    case showNumber
    case findNumbers
    case allocateNumber
    case updateNumber
    case releaseNumber
    case reserveNumber
    case reclaimNumber
    case suspendNumber
    case resumeNumber
    case lockNumber
    case unlockNumber
    case setIntermediate
    case setAdministrative
    case quarantineNumber
    case takeOverNumber
    /// Sets the LRN of a carrier or one of its blocks. The history also shows it for a change to a port's routing.
    case setRouting
    /// Manages the certificates that a carrier signs calls with.
    case manageCertificates
    case readHistory
    case listHoldings
    case importNumbers
    case manageBlocks
    case manageAreaCodes
    case manageOCNs
    case manageAPIKeys
    case manageHooks
    case showCluster
    case readChanges
    case manageAccounts
    case inviteSubscriber
    case setContact
    /// Submits a contact verification code, whether correct or not.
    case verifyContact
    case removeContact
    case logIn
    case setPassword
    /// Manages the caller's own passkeys.
    case setPasskey
    case manageSessions
    case readOutbox
    case setPIN
    case clearPIN
    case requestPort
    /// The operation that the history shows for a `requestPort` that failed because of a wrong PIN.
    case refusePIN
    case handOverNumber
    case approvePort
    case rejectPort
    case disputePort
    case cancelPort
    case restorePort
    case resubmitPort
    /// A time-based port transition, performed by a node.
    case completePort
    case listPorts
    case changeMembership
    case backUpCluster
    /// Manages a carrier's customers.
    case manageCustomers
    /// Invites a customer's users to create accounts.
    case inviteCustomer
    /// Lists a customer's numbers. Carriers use `listHoldings` instead.
    case listOwnNumbers
    /// Sets one port-out PIN for many of a customer's numbers.
    case setCustomerPIN
    /// A carrier requests a block, and a role that manages blocks resolves the request.
    case requestBlock
    /// Configures single sign-on for a carrier's users.
    case manageIdentityProvider
    /// Assigns email domains to a carrier.
    case assignMailDomains
    /// Permanently removes personal data from a record and its history.
    case eraseData
    /// Reads the route feed, which route servers use to keep their routing tables up to date.
    case readRoutes
    /// Moves one carrier's blocks, numbers, customers and pending ports to another carrier.
    case mergeCarriers
    /// Requests or answers the reversal of a mistaken port.
    case reversePort
    /// Changes the rules that every node applies.
    case managePolicy
    /// The operation that the history shows when an administrator picks the value of a forked record.
    case resolveFork

    /// Whether an API key can have this scope. Only people can log in, set passwords and manage sessions.
    package var isForAPIKeys: Bool {
        switch self {
        case .logIn, .setPassword, .setPasskey, .manageSessions, .refusePIN, .completePort, .resolveFork: false
        default: true
        }
    }
}

/// What somebody can ask of the registry. The unit of authorisation, of API key scopes, and of the history.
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
    /// Where calls go, for a carrier as a whole or a block of it.
    case setRouting
    /// By which a carrier signs calls.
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
    /// A code that went to a contact was shown, a wrong one included.
    case verifyContact
    case removeContact
    case logIn
    case setPassword
    /// The caller's own passkeys.
    case setPasskey
    case manageSessions
    case readOutbox
    case setPIN
    case clearPIN
    case requestPort
    /// A wrong PIN was shown: what the history says of a `requestPort` that failed so.
    case refusePIN
    case handOverNumber
    case approvePort
    case rejectPort
    case disputePort
    case cancelPort
    case restorePort
    case resubmitPort
    /// What time alone does to a port; nodes do it.
    case completePort
    case listPorts
    case changeMembership
    case backUpCluster
    /// A carrier's list of its customers.
    case manageCustomers
    /// The accounts of a customer's people.
    case inviteCustomer
    /// What a customer does; a carrier lists its holdings.
    case listOwnNumbers
    /// One porting PIN for many numbers of a customer.
    case setCustomerPIN
    /// A carrier asks for a block; whoever manages blocks answers.
    case requestBlock
    /// Where a carrier's people log in with their company's account.
    case manageIdentityProvider
    /// Which domains of mail addresses are a carrier's.
    case assignMailDomains
    /// Removes personal data from a record and its history, for good.
    case eraseData

    /// Whether an API key can be for it: whoever logs in, sets passwords and looks after sessions is a person.
    public var isForAPIKeys: Bool {
        switch self {
        case .logIn, .setPassword, .setPasskey, .manageSessions, .refusePIN, .completePort: false
        default: true
        }
    }
}

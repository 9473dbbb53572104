import Numbering
import Testing

/// The expected result for every role and operation, on the caller's own resources and on others'. It is written
/// independently of the table in the code.
struct RightsTests {
    /// One letter for each of the cases below, in order: `y` is allowed and `-` is denied.
    ///
    /// - own: The number, OCN, and account belong to the caller.
    /// - foreign: They belong to another carrier and person.
    /// - nobody: The resource has no holder.
    static let rights: [(operation: Numbering.Operation, subscriber: String, carrier: String, manager: String)] = [
        // The own, foreign, and nobody cases for each role. System administrators are covered below.
        (.showNumber, "yyy", "yyy", "yyy"),
        (.findNumbers, "yyy", "yyy", "yyy"),
        // A subscriber who has a number gets no second one.
        (.allocateNumber, "---", "y--", "y--"),
        (.updateNumber, "y--", "y--", "y--"),
        (.releaseNumber, "y--", "y--", "y--"),
        (.reserveNumber, "---", "y--", "y--"),
        (.reclaimNumber, "---", "y--", "y--"),
        (.suspendNumber, "---", "y--", "y--"),
        (.resumeNumber, "---", "y--", "y--"),
        (.lockNumber, "y--", "y--", "y--"),
        (.unlockNumber, "y--", "y--", "y--"),
        (.setIntermediate, "---", "y--", "y--"),
        (.setAdministrative, "---", "y--", "y--"),
        (.quarantineNumber, "---", "---", "---"),
        (.takeOverNumber, "---", "---", "---"),
        (.setRouting, "---", "y--", "y--"),
        (.manageCertificates, "---", "y--", "y--"),
        (.readHistory, "y--", "y--", "y--"),
        (.listHoldings, "---", "y--", "y--"),
        (.importNumbers, "---", "y--", "y--"),
        (.manageBlocks, "---", "---", "---"),
        (.manageAreaCodes, "---", "---", "---"),
        (.manageOCNs, "---", "---", "---"),
        (.manageAPIKeys, "---", "y--", "y--"),
        (.manageHooks, "---", "y--", "y--"),
        (.showCluster, "---", "yyy", "yyy"),
        (.readChanges, "---", "yyy", "yyy"),
        (.manageAccounts, "---", "---", "y--"),
        (.inviteSubscriber, "---", "y--", "y--"),
        (.setContact, "y--", "y--", "y--"),
        (.verifyContact, "y--", "---", "---"),
        (.removeContact, "y--", "---", "---"),
        (.logIn, "yyy", "yyy", "yyy"),
        (.setPassword, "y--", "y--", "y--"),
        (.setPasskey, "---", "y--", "y--"),
        (.manageSessions, "y--", "y--", "y--"),
        (.readOutbox, "---", "---", "---"),
        (.setPIN, "y--", "y--", "y--"),
        (.clearPIN, "y--", "y--", "y--"),
        (.requestPort, "y--", "y--", "y--"),
        (.refusePIN, "y--", "y--", "y--"),
        (.handOverNumber, "---", "y--", "y--"),
        (.approvePort, "---", "y--", "y--"),
        (.rejectPort, "---", "y--", "y--"),
        (.disputePort, "---", "y--", "y--"),
        (.cancelPort, "y--", "y--", "y--"),
        (.restorePort, "y--", "y--", "y--"),
        (.resubmitPort, "---", "y--", "y--"),
        (.completePort, "---", "---", "---"),
        (.listPorts, "---", "y--", "y--"),
        (.changeMembership, "---", "---", "---"),
        (.backUpCluster, "---", "---", "---"),
        (.manageCustomers, "---", "y--", "y--"),
        (.inviteCustomer, "---", "y--", "y--"),
        (.listOwnNumbers, "---", "---", "---"),
        (.setCustomerPIN, "---", "y--", "y--"),
        (.requestBlock, "---", "y--", "y--"),
        (.manageIdentityProvider, "---", "---", "y--"),
        (.assignMailDomains, "---", "---", "---"),
        (.eraseData, "---", "y--", "y--"),
        (.managePolicy, "---", "---", "---"),
        (.resolveFork, "---", "---", "---"),
        (.mergeCarriers, "---", "---", "---"),
        (.reversePort, "---", "y--", "y--"),
        (.readRoutes, "---", "yyy", "yyy"),
    ]

    /// What a customer can do with its own resources.
    static let customers: Set<Numbering.Operation> = [
        .updateNumber, .releaseNumber, .lockNumber, .unlockNumber, .readHistory, .setContact, .verifyContact,
        .removeContact, .setPassword, .setPasskey, .manageSessions, .setPIN, .clearPIN, .requestPort, .refusePIN,
        .cancelPort, .restorePort, .listOwnNumbers, .setCustomerPIN,
    ]
    static let everybodys: Set<Numbering.Operation> = [.showNumber, .findNumbers, .logIn]
    /// What an auditor can do.
    static let reading: Set<Numbering.Operation> = [
        .showNumber, .findNumbers, .readHistory, .listHoldings, .showCluster, .readChanges, .listPorts, .logIn,
    ]

    /// What a system administrator cannot do: act as another person.
    static let personal: Set<Numbering.Operation> = [.setPassword, .setPasskey, .manageSessions]
    /// A system administrator also cannot view a carrier's customers.
    static let carriers: Set<Numbering.Operation> = [.manageCustomers, .listOwnNumbers, .setCustomerPIN]

    static let own = AuthorizationTable.Resource(
        ocn: Fixture.verizon,
        number: Fixture.number,
        account: "jane@a.example",
        customer: Fixture.customer
    )
    static let foreign = AuthorizationTable.Resource(
        ocn: Fixture.telnyx,
        number: "+12125550199",
        account: "john@b.example"
    )

    static func caller(_ role: Role) -> Caller {
        switch role {
        case .subscriber: Caller(role: role, ocn: Fixture.verizon, actor: "+12125550123", number: Fixture.number)
        case .carrier, .ocnManager:
            Caller(role: role, ocn: Fixture.verizon, actor: "jane@a.example", account: "jane@a.example")
        case .systemAdministrator, .auditor: Caller(role: role, actor: "jane@a.example", account: "jane@a.example")
        case .customer:
            Caller(
                role: role,
                ocn: Fixture.verizon,
                actor: "jane@a.example",
                account: "jane@a.example",
                customer: Fixture.customer
            )
        }
    }

    @Test(
        "Each role's permissions match the product specification",
        arguments: Numbering.Operation.allCases,
        Role.allCases
    )
    func everyCell(operation: Numbering.Operation, role: Role) throws {
        let row = try #require(Self.rights.first { $0.operation == operation }, "\(operation) has no row here")
        let letters =
            switch role {
            case .subscriber: row.subscriber
            case .carrier: row.carrier
            case .ocnManager: row.manager
            case .systemAdministrator:
                Self.carriers.contains(operation) ? "---" : Self.personal.contains(operation) ? "y--" : "yyy"
            case .customer:
                Self.everybodys.contains(operation) ? "yyy" : Self.customers.contains(operation) ? "y--" : "---"
            case .auditor: Self.personal.contains(operation) ? "y--" : Self.reading.contains(operation) ? "yyy" : "---"
            }
        for (resource, letter) in zip([Self.own, Self.foreign, .common], letters) {
            let denial = thrown { () throws(AuthorizationError) in
                try AuthorizationTable.authorize(operation, caller: Self.caller(role), resource: resource)
            }
            #expect(
                (denial == nil) == (letter == "y"),
                "\(role) \(operation) \(resource): \(String(describing: denial))"
            )
        }
    }

    @Test("An API key without the scope is denied, regardless of its role", arguments: Numbering.Operation.allCases)
    func scopes(operation: Numbering.Operation) {
        for role in Role.allCases {
            var caller = Self.caller(role)
            caller.scopes = Numbering.Operation.allCases.filter { $0 != operation }
            // The scope `readChanges` implies `readRoutes`, and `handOverNumber` implies `reversePort`.
            if operation == .reversePort { caller.scopes?.removeAll { $0 == .handOverNumber } }
            if operation == .readRoutes { caller.scopes?.removeAll { $0 == .readChanges } }
            let denial = thrown { () throws(AuthorizationError) in
                try AuthorizationTable.authorize(operation, caller: caller, resource: Self.own)
            }
            let isImplied =
                [.eraseData, .managePolicy, .mergeCarriers].contains(operation) && role == .systemAdministrator
            #expect(denial == (isImplied ? nil : .outsideScopes(operation)))
        }
    }

    @Test("Account management permissions match the product specification", arguments: Role.allCases, Role.allCases)
    func administering(administrator: Role, role: Role) {
        let may: [Role: Set<Role>] = [
            .subscriber: [], .customer: [], .carrier: [.customer], .ocnManager: [.carrier, .customer],
            .systemAdministrator: [.carrier, .ocnManager, .systemAdministrator, .customer, .auditor], .auditor: [],
        ]
        #expect(administrator.mayAdminister(role) == may[administrator]?.contains(role))
    }
}

import Numbering
import Testing

struct AuthorizationTableTests {
    /// An independent copy of the permission table. Columns: subscriber, carrier, OCN manager, administrator.
    static let expected: [(Operation, [Permission])] = [
        (.showNumber, [.any, .any, .any, .any]),
        (.findNumbers, [.any, .any, .any, .any]),
        (.allocateNumber, [.firstNumber, .ownOCN, .ownOCN, .any]),
        (.updateNumber, [.ownNumber, .ownOCN, .ownOCN, .any]),
        (.releaseNumber, [.ownNumber, .ownOCN, .ownOCN, .any]),
        (.reserveNumber, [.denied, .ownOCN, .ownOCN, .any]),
        (.reclaimNumber, [.denied, .ownOCN, .ownOCN, .any]),
        (.suspendNumber, [.denied, .ownOCN, .ownOCN, .any]),
        (.resumeNumber, [.denied, .ownOCN, .ownOCN, .any]),
        (.lockNumber, [.ownNumber, .ownOCN, .ownOCN, .any]),
        (.unlockNumber, [.ownNumber, .ownOCN, .ownOCN, .any]),
        (.setIntermediate, [.denied, .ownOCN, .ownOCN, .any]),
        (.setAdministrative, [.denied, .ownOCN, .ownOCN, .any]),
        (.quarantineNumber, [.denied, .denied, .denied, .any]),
        (.takeOverNumber, [.denied, .denied, .denied, .any]),
        (.setRouting, [.denied, .ownOCN, .ownOCN, .any]),
        (.manageCertificates, [.denied, .ownOCN, .ownOCN, .any]),
        (.readHistory, [.ownNumber, .ownOCN, .ownOCN, .any]),
        (.listHoldings, [.denied, .ownOCN, .ownOCN, .any]),
        (.importNumbers, [.denied, .ownOCN, .ownOCN, .any]),
        (.manageBlocks, [.denied, .denied, .denied, .any]),
        (.manageAreaCodes, [.denied, .denied, .denied, .any]),
        (.manageOCNs, [.denied, .denied, .denied, .any]),
        (.manageAPIKeys, [.denied, .ownOCN, .ownOCN, .any]),
        (.manageHooks, [.denied, .ownOCN, .ownOCN, .any]),
        (.showCluster, [.denied, .any, .any, .any]),
        (.readChanges, [.denied, .any, .any, .any]),
        (.manageAccounts, [.denied, .denied, .ownOCN, .any]),
        (.inviteSubscriber, [.denied, .ownOCN, .ownOCN, .any]),
        (.setContact, [.ownNumber, .ownOCN, .ownOCN, .any]),
        (.verifyContact, [.ownNumber, .denied, .denied, .any]),
        (.removeContact, [.ownNumber, .denied, .denied, .any]),
        (.logIn, [.any, .any, .any, .any]),
        (.setPassword, [.ownNumber, .ownAccount, .ownAccount, .ownAccount]),
        (.setPasskey, [.denied, .ownAccount, .ownAccount, .ownAccount]),
        (.manageSessions, [.ownNumber, .ownAccount, .ownAccount, .ownAccount]),
        (.readOutbox, [.denied, .denied, .denied, .any]),
        (.setPIN, [.ownNumber, .ownOCN, .ownOCN, .any]),
        (.clearPIN, [.ownNumber, .ownOCN, .ownOCN, .any]),
        (.requestPort, [.ownNumber, .ownOCN, .ownOCN, .any]),
        (.refusePIN, [.ownNumber, .ownOCN, .ownOCN, .any]),
        (.handOverNumber, [.denied, .ownOCN, .ownOCN, .any]),
        (.approvePort, [.denied, .ownOCN, .ownOCN, .any]),
        (.rejectPort, [.denied, .ownOCN, .ownOCN, .any]),
        (.disputePort, [.denied, .ownOCN, .ownOCN, .any]),
        (.cancelPort, [.ownNumber, .ownOCN, .ownOCN, .any]),
        (.restorePort, [.ownNumber, .ownOCN, .ownOCN, .any]),
        (.resubmitPort, [.denied, .ownOCN, .ownOCN, .any]),
        (.completePort, [.denied, .denied, .denied, .any]),
        (.listPorts, [.denied, .ownOCN, .ownOCN, .any]),
        (.changeMembership, [.denied, .denied, .denied, .any]),
        (.backUpCluster, [.denied, .denied, .denied, .any]),
        (.manageCustomers, [.denied, .ownOCN, .ownOCN, .denied]),
        (.inviteCustomer, [.denied, .ownOCN, .ownOCN, .any]),
        (.listOwnNumbers, [.denied, .denied, .denied, .denied]),
        (.setCustomerPIN, [.denied, .ownOCN, .ownOCN, .denied]),
        (.requestBlock, [.denied, .ownOCN, .ownOCN, .any]),
        (.manageIdentityProvider, [.denied, .denied, .ownOCN, .any]),
        (.assignMailDomains, [.denied, .denied, .denied, .any]),
        (.eraseData, [.denied, .ownOCN, .ownOCN, .any]),
        (.managePolicy, [.denied, .denied, .denied, .any]),
        (.resolveFork, [.denied, .denied, .denied, .any]),
        (.mergeCarriers, [.denied, .denied, .denied, .any]),
        (.reversePort, [.denied, .ownOCN, .ownOCN, .any]),
        (.readRoutes, [.denied, .any, .any, .any]),
    ]
    /// Where a customer's permissions differ from a subscriber's.
    static let customers: [Operation: Permission] = [
        .allocateNumber: .denied, .setPassword: .ownAccount, .setPasskey: .ownAccount,
        .manageSessions: .ownAccount,
        .listOwnNumbers: .ownCustomer, .setCustomerPIN: .ownCustomer,
    ]

    @Test("Every operation has its row", arguments: Operation.allCases)
    func table(operation: Operation) throws {
        let row = try #require(Self.expected.first { $0.0 == operation }).1
        let roles: [Role] = [.subscriber, .carrier, .ocnManager, .systemAdministrator]
        #expect(roles.map { AuthorizationTable.permission(for: operation, role: $0) } == row)
        let customer = Self.customers[operation] ?? (row[0] == .ownNumber ? .ownCustomer : row[0])
        #expect(AuthorizationTable.permission(for: operation, role: .customer) == customer)
    }

    /// Tests each role against its own resource and another party's. The permission alone must determine the result.
    @Test("Every role and operation is decided by its permission", arguments: Operation.allCases, Role.allCases)
    func decisions(operation: Operation, role: Role) {
        let own = AuthorizationTable.Resource(
            ocn: Fixture.verizon,
            number: Fixture.number,
            account: "a@a.example",
            customer: Fixture.customer
        )
        let others = AuthorizationTable.Resource(ocn: Fixture.telnyx, number: "+12125550199", account: "b@a.example")
        let caller = Caller(
            role: role,
            ocn: Fixture.verizon,
            actor: "a",
            number: Fixture.number,
            account: "a@a.example",
            customer: Fixture.customer
        )
        let newcomer = Caller(role: role, ocn: Fixture.verizon, actor: "a")
        let (mayOwn, mayOthers, mayNewcomer) =
            switch AuthorizationTable.permission(for: operation, role: role) {
            case .denied: (false, false, false)
            case .any: (true, true, true)
            case .ownOCN: (true, false, true)
            case .ownNumber, .ownAccount, .ownCustomer: (true, false, false)
            case .firstNumber: (false, false, true)
            }
        #expect(may(operation, caller, own) == mayOwn)
        #expect(may(operation, caller, others) == mayOthers)
        #expect(may(operation, newcomer, own) == mayNewcomer)
    }

    @Test("A carrier without an OCN owns nothing, not even unheld resources")
    func nobodyIsNotOwn() {
        let caller = Caller(role: .carrier, actor: "a")
        #expect(!may(.updateNumber, caller, .common))
        #expect(!may(.updateNumber, Caller(role: .subscriber, actor: "a"), .common))
        #expect(!may(.allocateNumber, Caller(role: .subscriber, actor: "a"), .common))
    }

    @Test("Scopes narrow a role and never widen it")
    func scopes() {
        var caller = Fixture.carrier()
        caller.scopes = [.showNumber, .manageOCNs]
        let own = AuthorizationTable.Resource(ocn: Fixture.verizon, number: Fixture.number)
        #expect(may(.showNumber, caller, own))
        #expect(!may(.updateNumber, caller, own))
        #expect(!may(.manageOCNs, caller, own))
        caller.scopes = []
        #expect(Operation.allCases.allSatisfy { !may($0, caller, own) })
    }

    @Test("A caller cannot grant a role higher than their own", arguments: Role.allCases, Role.allCases)
    func granting(giver: Role, role: Role) {
        let rank: [Role] = [.auditor, .subscriber, .carrier, .ocnManager, .systemAdministrator]
        if giver.mayGrant(role), giver != .systemAdministrator {
            #expect((rank.firstIndex(of: role) ?? 9) <= (rank.firstIndex(of: giver) ?? 0))
            #expect(role != .subscriber)
        }
        #expect(Role.systemAdministrator.mayGrant(role))
        #expect(!Role.subscriber.mayGrant(role))
    }

    private func may(_ operation: Operation, _ caller: Caller, _ resource: AuthorizationTable.Resource) -> Bool {
        thrown { () throws(AuthorizationError) in
            try AuthorizationTable.authorize(operation, caller: caller, resource: resource)
        } == nil
    }
}

import Numbering
import RegistryContract

/// The tables of `docs/reference/SCOPES.md`, as Markdown.
enum ScopeTables {
    static var all: [(name: String, table: String)] { [("scopes", rights), ("endpoints", endpoints)] }

    private static let roles: [Role] = Role.allCases.filter { !$0.isServed }

    /// The operations that some API key can have.
    private static let scopes: [Numbering.Operation] = Numbering.Operation.allCases
        .filter { scope in roles.contains { scope.isScope(of: $0) } }
        .sorted { $0.rawValue < $1.rawValue }

    private static var rights: String {
        let head: [String] = roles.map { "`\($0.rawValue)`" }
        let rows: [[String]] = scopes.map { scope -> [String] in
            let start: [String] = ["`\(scope.rawValue)`", meaning(of: scope), scope.isOnlyOnRequest ? "no" : "yes"]
            let extents: [String] = roles.map { extent(of: scope, for: $0) }
            return start + extents
        }
        return GeneratedDocs.table(["Scope", "What it allows", "Default"] + head, rows)
    }

    private static func extent(of scope: Numbering.Operation, for role: Role) -> String {
        switch AuthorizationTable.permission(for: scope, role: role) {
        case .denied: "no"
        case .any: "yes"
        case .ownOCN, .ownNumber, .ownAccount, .firstNumber, .ownCustomer: "own"
        }
    }

    private static var endpoints: String {
        var rows: [[String]] = []
        for scope in scopes {
            let uses: [String] = EndpointDetails.declared.compactMap { use(of: scope, by: $0) }
            rows.append(["`\(scope.rawValue)`", uses.joined(separator: "<br>")])
        }
        let closed: [String] = EndpointDetails.declared.filter { $0.scope.isSessionOnly }.map { "`\($0.name)`" }
        rows.append(["Only for logged-in users", closed.joined(separator: "<br>")])
        return GeneratedDocs.table(["Scope", "Endpoints that need it"], rows)
    }

    private static func use(of scope: Numbering.Operation, by endpoint: EndpointDetails) -> String? {
        let rule: ScopeRule = endpoint.scope
        if rule.allOf.contains(scope) { return "`\(endpoint.name)`" }
        if rule.anyOf.contains(scope) { return "`\(endpoint.name)` (any one of its scopes is enough)" }
        guard let condition = rule.conditions.first(where: { $0.scope == scope }) else { return nil }
        return "`\(endpoint.name)` \(condition.when)"
    }

    private static func meaning(of scope: Numbering.Operation) -> String {
        switch scope {
        case .showNumber: "Look up numbers, with their routes, ports and portability"
        case .findNumbers: "Search for available numbers"
        case .allocateNumber: "Allocate numbers"
        case .updateNumber: "Edit the fields of numbers, and manage a carrier's custom fields"
        case .releaseNumber: "Release numbers"
        case .reserveNumber: "Reserve available numbers"
        case .reclaimNumber: "Undo the release of numbers"
        case .suspendNumber: "Suspend service on numbers"
        case .resumeNumber: "Return numbers to service"
        case .lockNumber: "Set locks"
        case .unlockNumber: "Remove locks"
        case .setIntermediate: "Mark numbers as provided to another carrier"
        case .setAdministrative: "Allocate numbers for administrative use"
        case .quarantineNumber: "Quarantine numbers"
        case .takeOverNumber: "Migrate an inventory from another system"
        case .setRouting: "Set the LRN of a carrier or a block"
        case .manageCertificates: "Add and remove the certificates that a carrier signs calls with"
        case .readHistory: "Read the past versions of records"
        case .listHoldings: "List and export numbers, and run reports"
        case .importNumbers: "Import files of numbers, and list recent orders and imports"
        case .manageBlocks: "Grant, transfer, reclaim and import blocks, and answer block requests"
        case .manageAreaCodes: "Add and update area codes"
        case .manageOCNs: "Add and update carriers"
        case .manageAPIKeys: "List, create, update and revoke API keys"
        case .manageHooks: "Manage and test webhooks"
        case .showCluster: "See the cluster's status, policy and companies"
        case .readChanges: "Follow the change feed, and download snapshots"
        case .manageAccounts: "Manage staff accounts and, as an OCN manager, the carrier's contacts"
        case .inviteSubscriber: "Send a subscriber a code for setting a password"
        case .setContact: "See and add a subscriber's contacts"
        case .verifyContact: "Verify a subscriber's contact with its code"
        case .removeContact: "Remove a subscriber's contact"
        case .readOutbox: "See the email and SMS messages of a node, and send a test message"
        case .setPIN: "Set a number's porting PIN, and see whether it has one"
        case .clearPIN: "Clear a number's porting PIN"
        case .requestPort: "Request ports, place and reschedule port orders, and set their routing"
        case .handOverNumber: "Hand a number over to another carrier"
        case .approvePort: "Approve a port-out, or postpone a port order as the losing carrier"
        case .rejectPort: "Reject a port-out"
        case .disputePort: "Place a port-out in conflict"
        case .cancelPort: "Cancel a port-in"
        case .restorePort: "Nothing. Only histories from before 0.7.0 use this name."
        case .resubmitPort: "Resubmit a port after a rejection or conflict"
        case .listPorts: "List ports, and see port orders and reversals"
        case .changeMembership: "Manage nodes, companies and proposals, check replicas and files, and resolve forks"
        case .backUpCluster: "Start a backup, and see its progress"
        case .manageCustomers: "List, add, update and remove customers"
        case .inviteCustomer: "Manage the accounts of customers' users"
        case .setCustomerPIN: "Create one porting PIN for many of a customer's numbers"
        case .requestBlock: "Request blocks, and see and withdraw the requests"
        case .manageIdentityProvider: "Configure a carrier's single sign-on"
        case .assignMailDomains: "Assign email domains to a carrier's identity provider"
        case .eraseData: "Erase personal data permanently"
        case .readRoutes: "Follow the route feed, as a route server does"
        case .mergeCarriers: "Start, follow and stop mergers"
        case .reversePort: "Request or answer the reversal of a port"
        case .managePolicy: "Change the policy, the numbering plans and the registry's custom fields"
        case .logIn, .setPassword, .setPasskey, .manageSessions, .refusePIN, .completePort, .resolveFork,
            .listOwnNumbers:
            preconditionFailure("no API key can have \(scope)")
        }
    }
}

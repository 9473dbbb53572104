import Numbering
import Paxos
import Replication

/// The layer through which every command reads and writes records. This layer provides what every command needs: the
/// reference tables, limits, clock and randomness.
///
/// Values chosen by consensus are copied into `tables`, so the next request to this node sees them.
public final class Records: Sendable {
    /// Area codes, OCNs, API keys, accounts and sessions as this node knows them.
    public let tables: ReferenceData
    public let limits: RegistryLimits
    public let identifiers: IdentifierSource

    package let registers: any Registers
    /// The registers without the opening of sealed values, for work that needs the stored bytes or no private value.
    let stored: any Registers
    let sealedHistory: any SealedHistory
    package let keyring: Keyring
    let roster: Roster
    let newerData: NewerData
    let forks: ForkTable
    package let restores: Restores
    /// The commands in progress, which deactivations wait for.
    let inFlight = CommandsInFlight()
    let routeClaimsInUse: ClaimsInUse = ClaimsInUse()
    /// What every command must pass, in order.
    let guards: [any WriteGuard]
    let majority: MajorityReads
    let clock: @Sendable () -> Timestamp
    /// Whether this is a dry run, which must not update `tables`.
    let isDryRun: Bool

    /// Creates the record layer. `clock` supplies the time that the node uses for decisions.
    init(
        registers: any Registers & SealedHistory,
        stored: any Registers,
        guards: [any WriteGuard],
        keyring: Keyring,
        forks: ForkTable,
        programs: any NodePrograms,
        tables: ReferenceData,
        limits: RegistryLimits,
        identifiers: IdentifierSource,
        clock: @escaping @Sendable () -> Timestamp
    ) {
        self.registers = registers
        self.stored = stored
        sealedHistory = registers
        self.guards = guards
        self.keyring = keyring
        self.forks = forks
        roster = Roster(registers: stored, programs: programs)
        newerData = NewerData()
        restores = Restores()
        self.tables = tables
        self.limits = limits
        majority = MajorityReads(lifetime: limits.quorumReadLifetime)
        self.identifiers = identifiers
        self.clock = clock
        isDryRun = false
    }

    /// Creates a dry-run instance that shares the tables and writes nothing.
    init(forDryRunsOf records: Records, opensValues: Bool = true) {
        registers = DryRunRegisters(opensValues ? records.registers : records.stored)
        stored = DryRunRegisters(records.stored)
        sealedHistory = records.sealedHistory
        guards = records.guards
        keyring = records.keyring
        roster = records.roster
        newerData = records.newerData
        forks = records.forks
        restores = records.restores
        tables = records.tables
        identifiers = records.identifiers
        clock = records.clock
        isDryRun = true
        var limits = records.limits
        limits.deactivationTimeout = .zero
        limits.recordsUse = false
        self.limits = limits
        majority = MajorityReads(lifetime: limits.quorumReadLifetime)
    }

    /// The current time, as used for decisions.
    public var now: Timestamp { clock() }

    /// Whether this node's clock can be trusted to process expirations.
    var isTimeCertain: Bool { registers.isTimeCertain }

    /// The node's view of the cluster.
    public var status: ReplicaStatus { stored.status }

    /// Whether the tables are loaded and writes can be decided.
    public var isReady: Bool { tables.isLoaded && registers.status.isQuorumReachable }

    /// This node's ID, which appears in the provenance of every record that it writes.
    public var node: UInt16 { registers.node.rawValue }

    /// The IDs of the voting nodes, in ascending order.
    public var voters: [UInt16] { registers.status.membership.quorum.voters.map(\.rawValue) }

    // MARK: - Requests

    func context(_ request: RegistryRequest) -> CommandContext {
        var context = CommandContext(
            requestID: request.id,
            caller: request.caller,
            now: clock(),
            node: node,
            expectedVersion: request.expectedVersion
        )
        (context.blinding, context.job) = (blinding(for: request.caller), request.job)
        return context
    }

    /// Returns a request that the node makes for a caller, with a node-generated ID.
    func ownRequest(of caller: Caller) -> RegistryRequest {
        RegistryRequest(id: identifiers.requestID(), caller: caller)
    }

    /// A request for work that the node does on its own, such as completing a port that is due.
    var ownRequest: RegistryRequest {
        ownRequest(of: Caller(role: .systemAdministrator, actor: "node:\(node)"))
    }

    // MARK: - Rights

    /// Returns the refusal if the authorization table denies an operation. `caller` is `nil` for anonymous callers, who
    /// can read public data.
    func denial(
        of operation: Numbering.Operation,
        caller: Caller?,
        resource: AuthorizationTable.Resource
    ) -> Refusal? {
        guard let caller else { return nil }
        do throws(AuthorizationError) {
            try AuthorizationTable.authorize(operation, caller: caller, resource: resource)
            return nil
        } catch {
            return .denied(error)
        }
    }

    func authorize(_ operation: Numbering.Operation, caller: Caller?, resource: AuthorizationTable.Resource)
        throws(RequestFailure)
    {
        try refuse(denial(of: operation, caller: caller, resource: resource))
    }

    /// Returns the reason the caller can never perform this operation on any number, so that slow work can be skipped.
    func earlyDenial(of operation: Numbering.Operation, _ number: TelephoneNumber, _ caller: Caller) -> Refusal? {
        let resource = AuthorizationTable.Resource(ocn: caller.ocn, number: number, customer: caller.customer)
        guard let denial = denial(of: operation, caller: caller, resource: resource) else { return nil }
        return denial == .denied(.otherNumber) || denial == .denied(.otherOCN) ? .notHolder : denial
    }

    /// Whether a caller manages an account. No caller manages an erased account, so erased accounts do not appear in
    /// lists and the change feed.
    func administers(_ account: AccountRecord, _ caller: Caller) -> Bool {
        !account.isErased && !caller.isBarred(from: account.caller)
            && denial(of: account.administration, caller: caller, resource: account.resource) == nil
    }

    func administers(_ key: APIKeyRecord, _ caller: Caller) -> Bool {
        !caller.isBarred(from: key.caller)
            && denial(of: .manageAPIKeys, caller: caller, resource: .init(ocn: key.ocn)) == nil
    }

    /// Whether a caller is responsible for a resource, and may therefore read its full history.
    package func mayReadHistory(of resource: AuthorizationTable.Resource, _ caller: Caller) -> Bool {
        denial(of: .readHistory, caller: caller, resource: resource) == nil
    }

    // MARK: - Updating the tables

    /// Copies a chosen record into the in-memory reference tables, if they store that kind of record.
    func take<Record: StoredRecord>(_ entry: Versioned<Record>) {
        if !isDryRun { entry.record.enter(tables, version: entry.version) }
    }
}

import Numbering
import Paxos
import Replication

/// The single path from a decision to a stored record. Provides what every decision needs: the reference tables,
/// limits, clock and randomness.
///
/// Chosen values are copied into `tables`, so the next request to this node sees them.
public final class Records: Sendable {
    /// Area codes, OCNs, API keys, accounts and sessions as this node knows them.
    public let tables: ReferenceData
    public let limits: RegistryLimits
    public let identifiers: IdentifierSource

    let registers: any Registers
    /// Port orders that numbers of late depend on.
    let portOrders = KnownPortOrders()
    /// What closings wait for.
    let underWay = CommandsUnderWay()
    let majority = MajorityReads()
    private let clock: @Sendable () -> Timestamp
    /// Whether nothing is written, so that `tables` must not hear of it.
    let isRehearsal: Bool

    /// `clock`: The time by which the node decides.
    init(
        registers: any Registers,
        tables: ReferenceData,
        limits: RegistryLimits,
        identifiers: IdentifierSource,
        clock: @escaping @Sendable () -> Timestamp
    ) {
        self.registers = registers
        self.tables = tables
        self.limits = limits
        self.identifiers = identifiers
        self.clock = clock
        isRehearsal = false
    }

    /// Records that say what each command would make of them now, and write nothing. They share the tables.
    init(rehearsing records: Records) {
        registers = RehearsedRegisters(records.registers)
        tables = records.tables
        identifiers = records.identifiers
        clock = records.clock
        isRehearsal = true
        var limits = records.limits
        limits.closingPatience = .zero
        limits.recordsUse = false
        self.limits = limits
    }

    /// The time by which the node decides.
    public var now: Timestamp { clock() }

    /// Whether the node may end what is due by it.
    var isTimeCertain: Bool { registers.isTimeCertain }

    /// The node's view of the cluster.
    public var status: ReplicaStatus { registers.status }

    /// Whether the tables are loaded and writes can be decided.
    public var isReady: Bool { tables.isLoaded && registers.status.isQuorumReachable }

    /// This node, as it stands in every record's provenance.
    public var node: UInt16 { registers.node.rawValue }

    /// The nodes that vote, ascending.
    public var voters: [UInt16] { registers.status.membership.quorum.voters.map(\.rawValue) }

    // MARK: - Requests

    func context(_ request: RegistryRequest) -> CommandContext {
        CommandContext(
            requestID: request.id,
            caller: request.caller,
            now: clock(),
            node: node,
            expectedVersion: request.expectedVersion
        )
    }

    /// A request that the node makes for somebody, under an id of its own.
    func ownRequest(of caller: Caller) -> RegistryRequest {
        RegistryRequest(id: identifiers.requestID(), caller: caller)
    }

    /// What the node does by itself, as for a port that is due.
    var ownRequest: RegistryRequest {
        ownRequest(of: Caller(role: .systemAdministrator, actor: "node:\(node)"))
    }

    // MARK: - Rights

    /// The refusal when the table of rights does not permit something; `nil` when it does.
    ///
    /// `caller`: `nil` for the public, which may look at whatever is public.
    func denial(
        of operation: Numbering.Operation,
        caller: Caller?,
        resource: AuthorisationTable.Resource
    ) -> Refusal? {
        guard let caller else { return nil }
        do throws(AuthorisationError) {
            try AuthorisationTable.authorise(operation, caller: caller, resource: resource)
            return nil
        } catch {
            return .denied(error)
        }
    }

    /// Returns the reason the caller can never perform this operation on any number, so that slow work can be skipped.
    func earlyDenial(of operation: Numbering.Operation, _ number: TelephoneNumber, _ caller: Caller) -> Refusal? {
        let resource = AuthorisationTable.Resource(ocn: caller.ocn, number: number, customer: caller.customer)
        guard let denial = denial(of: operation, caller: caller, resource: resource) else { return nil }
        return denial == .denied(.otherNumber) || denial == .denied(.otherOCN) ? .notHolder : denial
    }

    /// Whether a caller manages an account. Nobody manages an erased one, which keeps it out of lists and the change feed.
    func administers(_ account: AccountRecord, _ caller: Caller) -> Bool {
        !account.isErased && denial(of: account.administration, caller: caller, resource: account.resource) == nil
    }

    /// Whether a caller is responsible for what is here, so that all of its history is open.
    public func mayReadHistory(of resource: AuthorisationTable.Resource, _ caller: Caller) -> Bool {
        denial(of: .readHistory, caller: caller, resource: resource) == nil
    }

    // MARK: - Taking over

    /// Takes a record that was chosen over into the tables, where it is kept there.
    func take<Record: StoredRecord>(_ entry: Versioned<Record>) {
        if !isRehearsal { entry.record.enter(tables, version: entry.version) }
    }
}

import Numbering
import Paxos
import Replication
import Wire

/// Registers for dry runs. These registers evaluate a change against a quorum read and write nothing.
struct DryRunRegisters: Registers {
    private let registers: any Registers

    init(_ registers: any Registers) {
        self.registers = registers
    }

    func propose(_ key: RegisterKey, _ change: Change, timeout: Duration) async -> Outcome {
        Self.outcome(of: change, after: await registers.read(key, timeout: timeout))
    }

    func propose(_ changes: [(key: RegisterKey, change: Change)], timeout: Duration) async -> [Outcome] {
        zip(changes, await registers.read(changes.map(\.key), timeout: timeout)).map {
            Self.outcome(of: $0.change, after: $1)
        }
    }

    private static func outcome(of change: Change, after read: Outcome) -> Outcome {
        let base: Version?
        switch read {
        case .chosen(let accepted): base = accepted.version
        case .unchanged(let accepted): base = accepted?.version
        case .refused(let reason): return .refused(reason)
        // A dry run only reads, so nothing can still take effect later.
        case .unknown: return .refused(.noQuorum)
        }
        guard let content = change.next(base) else {
            return .unchanged(base.map { Accepted(ballot: .zero, version: $0) })
        }
        return .chosen(Accepted(ballot: .zero, version: .hashed(content, after: base)))
    }

    /// A dry run never needs to fence off older proposals.
    func fence(through round: UInt64, timeout: Duration) async -> Bool { false }

    /// A dry run writes nothing, so there is nothing to observe.
    func observe(kinds: Set<Character>, _ handler: @escaping @Sendable (RegisterKey, Accepted) -> Void) {}

    /// A dry run changes no notes or index rows.
    func replaceNotes(_ old: [[UInt8]], with new: [[UInt8]]) async {}
    func forgetIndex(_ rows: [[UInt8]]) async {}

    /// A dry run does no background work.
    func displaced(limit: Int) async -> [DisplacedValue] { [] }

    func forget(_ displaced: DisplacedValue) async {}
    func sealHistory(with seal: @escaping Redaction.Seal) {}
    func redactHistory(of keys: [RegisterKey]) async -> Bool { false }
    func purgeFiles() async -> Bool { false }

    // MARK: - As they are

    var node: NodeID { registers.node }

    var status: ReplicaStatus { registers.status }

    var isTimeCertain: Bool { registers.isTimeCertain }

    var indexRebuildPercent: Int? { registers.indexRebuildPercent }

    func read(_ key: RegisterKey, timeout: Duration) async -> Outcome {
        await registers.read(key, timeout: timeout)
    }

    func read(_ keys: [RegisterKey], timeout: Duration) async -> [Outcome] {
        await registers.read(keys, timeout: timeout)
    }

    func catchUpWithMajority(timeout: Duration) async -> Bool { await registers.catchUpWithMajority(timeout: timeout) }

    func local(_ key: RegisterKey) -> Accepted? { registers.local(key) }

    func reading<Result: Sendable>(_ search: @escaping @Sendable (any LocalView) -> Result) async -> Result {
        await registers.reading(search)
    }

    func fetchHistory(_ key: RegisterKey, _ numbers: ClosedRange<UInt64>) async -> FetchedHistory {
        await registers.fetchHistory(key, numbers)
    }

    func changes(after position: UInt64, limit: Int) async -> FeedPage {
        await registers.changes(after: position, limit: limit)
    }
}

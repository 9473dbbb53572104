import Numbering
import Paxos
import Replication
import Wire

/// Registers for dry runs. These registers evaluate a change against a quorum read and write nothing.
struct DryRunRegisters: Registers {
    /// Each read takes a round trip to other nodes, so a preview of thousands of rows reads many at a time.
    private static let concurrentReads = 64

    private let registers: any Registers

    init(_ registers: any Registers) {
        self.registers = registers
    }

    func propose(_ key: RegisterKey, _ change: Change, timeout: Duration) async -> Outcome {
        let base: Version?
        switch await registers.read(key, timeout: timeout) {
        case .chosen(let accepted): base = accepted.version
        case .unchanged(let accepted): base = accepted?.version
        case .refused(let reason): return .refused(reason)
        // A dry run only reads, so nothing can still take effect later.
        case .unknown: return .refused(.noQuorum)
        }
        guard let content = change.next(base) else {
            return .unchanged(base.map { Accepted(ballot: .zero, version: $0) })
        }
        let number = (base?.number ?? 0) + 1
        let hash = base?.hash ?? .none
        let version = Version(
            number: number,
            base: hash,
            content: content,
            hash: VersionHash.hash(number: number, base: hash, content: content)
        )
        return .chosen(Accepted(ballot: .zero, version: version))
    }

    func propose(_ changes: [(key: RegisterKey, change: Change)], timeout: Duration) async -> [Outcome] {
        await withTaskGroup(of: (Int, Outcome).self) { group in
            var outcomes = [Outcome](repeating: .unknown, count: changes.count)
            for (index, entry) in changes.enumerated() {
                if index >= Self.concurrentReads, let (done, outcome) = await group.next() { outcomes[done] = outcome }
                group.addTask { (index, await propose(entry.key, entry.change, timeout: timeout)) }
            }
            for await (done, outcome) in group { outcomes[done] = outcome }
            return outcomes
        }
    }

    /// A dry run never needs to fence off older proposals.
    func fence(through round: UInt64, timeout: Duration) async -> Bool { false }

    /// A dry run writes nothing, so there is nothing to observe.
    func observe(kinds: Set<Character>, _ handler: @escaping @Sendable (RegisterKey, Accepted) -> Void) {}

    /// A dry run removes no index rows.
    func forgetIndex(_ rows: [[UInt8]]) async {}

    /// A dry run does no background work.
    func displaced(limit: Int) async -> [DisplacedValue] { [] }

    func forget(_ displaced: DisplacedValue) async {}

    // MARK: - As they are

    var node: NodeID { registers.node }

    var status: ReplicaStatus { registers.status }

    var isTimeCertain: Bool { registers.isTimeCertain }

    func read(_ key: RegisterKey, timeout: Duration) async -> Outcome {
        await registers.read(key, timeout: timeout)
    }

    func catchUpWithMajority(timeout: Duration) async -> Bool { await registers.catchUpWithMajority(timeout: timeout) }

    func local(_ key: RegisterKey) -> Accepted? { registers.local(key) }

    func scan(prefix: String, after: RegisterKey?, limit: Int) async -> [ScannedRegister] {
        await registers.scan(prefix: prefix, after: after, limit: limit)
    }

    func scanIndex(prefix: [UInt8], after: [UInt8]?, limit: Int) async -> [[UInt8]] {
        await registers.scanIndex(prefix: prefix, after: after, limit: limit)
    }

    func searchIndex(prefix: [UInt8], after: [UInt8]?, limit: Int, containing text: [UInt8]) async -> IndexPage {
        await registers.searchIndex(prefix: prefix, after: after, limit: limit, containing: text)
    }

    func reading<Result: Sendable>(_ search: @escaping @Sendable (any LocalView) -> Result) async -> Result {
        await registers.reading(search)
    }

    func history(_ key: RegisterKey, _ numbers: ClosedRange<UInt64>) async -> [Version] {
        await registers.history(key, numbers)
    }

    func keys(withContent isWanted: @escaping @Sendable (UnsafeRawBufferPointer) -> Bool) async -> [RegisterKey] {
        await registers.keys(withContent: isWanted)
    }

    func changes(after position: UInt64, limit: Int) async -> FeedPage {
        await registers.changes(after: position, limit: limit)
    }
}

import Numbering
import Replication

/// Simulates the lifecycle of one port order using the production commands. Nodes, carriers' porting staff and
/// subscribers act concurrently, with skewed clocks, lost responses, and commands that take effect long after they were
/// sent.
///
/// The model assumes what the rest of the simulator verifies: a command is either never applied, or applied atomically
/// to the latest version at some time after it was sent. An agent that reads the port order acts on the copy that it
/// read, even if that copy has become stale. The seed determines the whole run.
public struct PortOrderWorld {
    /// A known bug, injected to prove that the check detects it.
    public enum Bug: String, CaseIterable, Sendable {
        /// An approved port order ports its numbers on the due date, before the order has been recorded as closed.
        case timeAlone
        /// A number is unbound from the order before the order has recorded the number's removal.
        case freedFirst
        /// Commands on numbers ignore the port order that the numbers are bound to.
        case unguarded
        /// Approvals and due dates are not copied to the numbers that stay in the order.
        case notCopied
    }

    var random: SplitMix64
    let bug: Bug?
    /// The current simulated time, in milliseconds.
    var now: Timestamp
    var order: PortRecord?
    var orderVersion: UInt64 = 0
    var numbers: [NumberRecord]
    /// The outcome for each number, recorded when the number is unbound from the port order.
    var endings: [Ending?]
    var agents: [Agent] = []
    var requests = 0

    enum Ending {
        case moved
        case stayed
    }

    /// A simulated participant that still has steps to take. Each step changes one register.
    enum Agent {
        /// Binds the numbers to an order, then sends the order to the losing carrier for approval.
        case binder(BindNumber, next: Int, unbound: [String: [TelephoneNumber]])
        /// Writes the port order's latest step to each number, then records in the order that all numbers have been
        /// updated.
        case tidier(PortRecord, version: UInt64, next: Int, at: Timestamp)
        case change(ChangePort)
        case advance(AdvancePortOrder)
        /// A command on one number, based on the copy of the port order that the command's sender last read.
        case command(Int, NumberTask, under: PortRecord?, at: Timestamp)
    }

    /// Other commands that can be run on a number.
    enum NumberTask: CaseIterable {
        case suspend
        case resume
        case release
        case lock
        case port
    }

    static let gaining = PortOrderWorld.ocn("073H")
    static let losing = PortOrderWorld.ocn("9104")
    static let third = PortOrderWorld.ocn("6529")
    static let policy = PortingPolicy()
    static let calendar = BusinessCalendar(zone: .utc, plan: NumberingPlan.builtIn[0])
    /// The maximum clock error in either direction, in milliseconds.
    static let skew = 20_000
    /// Monday, 2026-02-02.
    static let start = Timestamp(millisecondsSinceEpoch: 1_770_019_200_000)

    static func ocn(_ text: String) -> OCN {
        guard let ocn = OCN(text) else { preconditionFailure("\(text) is an OCN") }
        return ocn
    }

    /// Runs one seed to completion.
    ///
    /// - Returns: The violation found, or `nil` if all invariants held.
    public static func run(seed: UInt64, bug: Bug? = nil) -> Violation? {
        var world = PortOrderWorld(seed: seed, bug: bug)
        return world.run()
    }

    private init(seed: UInt64, bug: Bug?) {
        random = SplitMix64(seed: seed)
        self.bug = bug
        now = Self.start
        numbers = []
        for index in 0..<Int.random(in: 2...5, using: &random) {
            guard let number = TelephoneNumber(value: 12_127_360_000 + UInt64(index)) else { continue }
            let provenance = Provenance(
                time: Self.start.adding(days: -9),
                actor: "seed",
                role: .carrier,
                node: 1,
                operation: .allocateNumber,
                requestID: Self.requestID(0)
            )
            numbers.append(
                NumberRecord(
                    id: Identifier(high: 1, low: UInt64(index)),
                    number: number,
                    gusi: Identifier(high: 2, low: UInt64(index)),
                    state: .assigned,
                    ocn: Self.losing,
                    createdAt: provenance.time,
                    provenance: provenance
                )
            )
        }
        endings = Array(repeating: nil, count: numbers.count)
    }

    // MARK: - The run

    private mutating func run() -> Violation? {
        place()
        for _ in 0..<400 {
            // Most steps are short, but occasionally an hour passes or the clock jumps to the order's closing time.
            let pause: Int64 = random.pick([0, 1, 500, 500, 20_000, 20_000, 3_600_000])
            now = now.adding(milliseconds: pause)
            if let order, order.state == .approved, random.chance(0.05) { now = max(now, order.closesAt) }
            if !agents.isEmpty, random.chance(0.75) { step(random.draw(below: agents.count)) } else { begin() }
            // An agent crashes partway through its work.
            if !agents.isEmpty, random.chance(0.02) { agents.remove(at: random.draw(below: agents.count)) }
            if let violation = violation() { return violation }
        }
        return finish()
    }

    /// Ends all faults and advances time past every deadline.
    private mutating func finish() -> Violation? {
        while !agents.isEmpty { step(random.draw(below: agents.count)) }
        now = now.adding(days: 400)
        for _ in 0..<20 {
            work(skewed: false)
            while !agents.isEmpty { step(0) }
            if let violation = violation() { return violation }
        }
        guard let order, !order.state.isOpen, !order.hasLooseEnds else {
            return Violation("liveness", "the order does not end")
        }
        for (index, record) in numbers.enumerated() where record.settled(at: now, under: order).boundOrder != nil {
            return Violation("I18", key: index, "\(record.number) is still bound to an order that has ended")
        }
        return nil
    }

    /// Checks the invariants that must hold at all times. Every number in a closed port order is ported, and no other
    /// number is. If the order has no loose ends, its numbers show its approvals and its due date.
    private func violation() -> Violation? {
        guard let order else { return nil }
        let isClosed = order.state == .moving || order.state == .completed
        for (index, record) in numbers.enumerated() {
            let isIn = order.numbers.isSortedAndContains(record.number)
            switch endings[index] {
            case .moved where !isClosed || !isIn:
                return Violation(
                    "I18",
                    key: index,
                    "\(record.number) was ported outside a closed order"
                )
            case .stayed where isClosed && isIn:
                return Violation("I18", key: index, "\(record.number) was not ported with the rest of its order")
            case nil where isClosed && isIn && record.boundOrder == nil:
                return Violation("I18", key: index, "\(record.number) is not bound to the order that must port it")
            default: break
            }
            guard isIn, !order.hasLooseEnds, record.boundOrder != nil, let port = record.port else { continue }
            let state: PortState =
                order.state == .conflict ? .conflict : order.agreed.contains(record.number) ? .approved : .requested
            if port.dueAt != order.dueAt || port.state != state {
                return Violation("I20", key: index, "\(record.number) does not show the latest step of its order")
            }
        }
        return nil
    }

    static func requestID(_ number: Int) -> RequestID {
        guard let id = RequestID("request-\(number)") else { preconditionFailure("digits and letters make an id") }
        return id
    }
}

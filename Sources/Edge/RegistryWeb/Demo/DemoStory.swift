import Hummingbird
import Numbering
import Paxos
import Registry
import RegistryHTTP
import Replication

/// Where a visitor stands in the demo's checklist.
struct DemoStory: Sendable {
    enum Step: String, CaseIterable, Sendable {
        case number, pin, port, route, node, race
    }

    let demo: DemoConfiguration
    var progress: DemoProgress
    /// The visitor's number, if it is still in service.
    let record: NumberRecord?
    /// The plan of the numbers that visitors pick from.
    let plan: NumberingPlan?
    let nodes: [UInt16]
    /// The nodes that this node can't reach.
    let stopped: [UInt16]
    private let now: Timestamp

    /// The checklist reads the number whichever persona is logged in.
    private static let reader = Caller(role: .auditor, actor: "demo checklist")

    /// Returns `nil` on a real node, and for a visitor who is not on this machine.
    init?(_ request: PageRequest) async {
        guard let demo = request.demo else { return nil }
        let progress = DemoProgress(request)
        record = await Self.record(of: progress.number, request)
        let pulse = await request.site.changes.pulse(limit: 1)
        self.demo = demo
        self.progress = progress
        plan = demo.cast.flatMap { request.records.tables.policy.plan(of: $0.block.numbers.lowerBound) }
        nodes = pulse.nodes.map(\.id).sorted()
        stopped = pulse.nodes.filter { !$0.isReachable }.map(\.id).sorted()
        now = request.now
    }

    private static func record(of number: TelephoneNumber?, _ request: PageRequest) async -> NumberRecord? {
        guard let number else { return nil }
        // The local copy can lack the change that this very request made. The experiment may have just disconnected
        // this node, though, and then a quorum read would only wait for its timeout.
        let asksQuorum = request.records.status.isQuorumReachable && !request.http.uri.path.hasPrefix("/experiment")
        let consistency: Consistency = asksQuorum ? .linearizable : .local
        let status = try? await request.site.numbers.show(number, consistency: consistency, caller: reader)
        guard case .held(let entry) = status else { return nil }
        return entry.record.effectiveState(at: request.now) == .assigned ? entry.record : nil
    }

    /// The first step that can still be taken, or `nil` at the end.
    var next: Step? { Step.allCases.first { !isDone($0) && obstacle(to: $0) == nil } }

    var isPorted: Bool { record.map { $0.ocn != demo.cast?.registrar } ?? false }

    /// A port that did not complete at once, because it had no PIN or the PIN had a hold period.
    var pendingPort: NumberPort? { record?.port.flatMap { $0.isOpen ? $0 : nil } }

    func isDone(_ step: Step) -> Bool {
        switch step {
        case .number: record != nil
        case .pin: isPorted || pendingPort != nil || record?.pin?.isUsable(at: now) ?? false
        case .port: isPorted
        case .route: isPorted && progress.seen.contains(step)
        case .node, .race: progress.seen.contains(step)
        }
    }

    /// Why this demo can't offer a step.
    func obstacle(to step: Step) -> String? {
        guard step == .node else {
            return demo.cast == nil ? "This step needs the sample data, and the demo was started without it." : nil
        }
        return nodes.count < 3 ? "This step needs a demo of at least three nodes." : nil
    }

    /// The persona that takes a step, or `nil` if anyone can.
    func persona(for step: Step) -> DemoConfiguration.Persona? {
        switch step {
        case .number, .route: nil
        case .pin where record == nil, .port where record == nil: nil
        case .pin: demo.cast?.subscriber
        case .port: pendingPort?.state == .requested ? demo.cast?.losing : demo.cast?.gaining
        case .node, .race: demo.administrator
        }
    }

    /// The page on which a step is taken. A step that needs a number leads to picking one if there is none.
    func address(of step: Step) -> String {
        switch (step, record?.number) {
        case (.node, _), (.race, _): "/experiment"
        case (.number, _), (_, nil): "/demo/number"
        case (.pin, let number?): "/numbers/\(number)"
        case (.port, let number?):
            pendingPort == nil
                ? "/ports/new?number=\(number.description.percentEncoded)" : PortAddress.number(number).path
        case (.route, _): "/demo/route"
        }
    }

    /// A persona's login. Once the visitor has picked a number, the subscriber is that number's.
    func login(of persona: DemoConfiguration.Persona) -> LogInName {
        guard persona.role == .subscriber, let record else { return persona.login }
        return .number(record.number)
    }
}

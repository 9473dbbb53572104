import Logging
import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Synchronization
import Testing
import Wire

@Suite("The scheduler of background work", .timeLimit(.minutes(Hang.minutes)))
struct SchedulerTests {
    /// The scheduler's surroundings: its clock, its log, and a step whose results a test sets.
    private final class Probe: Sendable {
        let uptime = Mutex(Duration.zero)
        let setting = Mutex<Int?>(nil)
        let setbacks = Mutex<[RegisterKey: Setback]>([:])
        let lines = Mutex<[String]>([])
        private let stepped = Mutex<[RegisterKey]>([])

        func step(_ key: RegisterKey) -> Setback? {
            stepped.withLock { $0.append(key) }
            return setbacks.withLock { $0[key] }
        }

        /// Returns the items of the steps since the last call.
        func steps() -> [RegisterKey] { stepped.withLock { exchange(&$0, with: []) } }
    }

    private struct Log: LogHandler {
        let probe: Probe
        var metadata: Logger.Metadata = [:]
        var logLevel = Logger.Level.notice

        subscript(metadataKey key: String) -> Logger.Metadata.Value? {
            get { metadata[key] }
            set { metadata[key] = newValue }
        }

        func log(event: LogEvent) {
            let details = (event.metadata ?? [:]).map { "\($0.key)=\($0.value)" }.sorted().joined(separator: " ")
            probe.lines.withLock { $0.append("\(event.level) \(event.message): \(details)") }
        }
    }

    private let fixture: RegistryFixture
    private let probe = Probe()
    private let scheduler: Scheduler
    private let numbers = (0..<4).map { RegistryFixture.number("+1212220000\($0)") }
    private var keys: [RegisterKey] { numbers.map { RegisterKeys.key($0) } }
    private var lines: [String] { probe.lines.withLock { $0 } }

    init() async throws {
        fixture = try await RegistryFixture()
        let probe = probe
        let logger = Logger(label: "test") { _ in Log(probe: probe) }
        scheduler = Scheduler(logger: logger) { probe.uptime.withLock { $0 } }
    }

    /// A task whose items are due from now on, however often they are processed.
    private func task(
        _ keys: [RegisterKey],
        _ options: BackgroundTask.Options = .init(every: .milliseconds(100)),
        by actor: @escaping @Sendable (RegisterKey) -> Due.Actor = { _ in .everyNode },
        before: @escaping @Sendable (RegisterKey) async -> Void = { _ in }
    ) -> BackgroundTask {
        let (probe, since) = (probe, fixture.clock.now)
        return BackgroundTask(
            "test",
            on: fixture.registry.records,
            options,
            list: .keys { keys },
            due: { Due(since: since, by: actor($0.key)) },
            step: { item in
                await before(item.key)
                return probe.step(item.key)
            }
        )
    }

    /// Lets time pass, and returns the items that the task then processes.
    private func tick(_ task: BackgroundTask, after time: Duration = .zero) async -> [RegisterKey] {
        probe.uptime.withLock { $0 += time }
        await scheduler.tick(task)
        await scheduler.finishSteps(of: task)
        return probe.steps()
    }

    private func allocate(_ number: TelephoneNumber) async {
        let request = RegistryFixture.request("allocate", fixture.verizonCaller)
        _ = try? await fixture.registry.numbers.allocate(number, to: nil, changes: .none, request)
    }

    @Test("A backlog of several pages is counted up to a limit, and worked off unless the clock is skewed")
    func paging() async throws {
        let range = JobSpec.Selection.range(first: RegistryFixture.number("+12122201000"), count: 1_200)
        for (id, order) in [
            ("a", JobSpec(operation: .allocate, selection: range)),
            ("r", JobSpec(operation: .release, selection: range)),
        ] {
            _ = try await fixture.registry.jobs.place(order, RegistryFixture.request(id, fixture.verizonCaller))
        }
        let task = fixture.registry.numbers.expiration
        #expect(await scheduler.report(on: task).backlog == 0)
        fixture.clock.advance(days: 400)
        fixture.registers.setTimeCertain(false)
        #expect(await scheduler.runOnce(task).started == 0)
        let (behind, now) = (await scheduler.report(on: task), fixture.clock.now)
        #expect(behind.backlog == WorkReport.backlogLimit && behind.waitingSeconds(at: now) > 86_400)
        #expect(WorkReport.metrics([behind], now: now).contains("e164_work_backlog{task=\"expirations\"} 1000\n"))
        fixture.registers.setTimeCertain(true)
        #expect(await scheduler.runOnce(task).started == 1_200)
        let done = await scheduler.report(on: task)
        #expect(done.backlog == 0 && done.oldestDue == nil && done.problem == nil)
        let proposals = fixture.registers.proposalCount
        await fixture.registry.runDueWork()
        #expect(fixture.registers.proposalCount == proposals, "an idle node writes nothing")
    }

    @Test("A node starts with its own share, and takes over the others' after their turn")
    func turns() async {
        _ = await fixture.peer(NodeID(2))
        let keys = keys
        let actors: [Due.Actor] = [.owner(2), .inTurn(1), .inTurn(0), .owner(1)]
        let task = task(keys, by: { actors[keys.firstIndex(of: $0) ?? 0] })
        for (seconds, expected) in [(0, [2, 3]), (1, [2, 3]), (1, [2, 3, 1]), (27, [2, 3, 1]), (1, [2, 3, 0, 1])] {
            fixture.clock.advance(seconds: seconds)
            await scheduler.runOnce(task)
            #expect(probe.steps() == expected.map { keys[$0] })
        }
    }

    @Test("A job stays with a slow owner for ten minutes, as long as that node is reachable")
    func busyOwner() async {
        // This makes the node hear its peers.
        fixture.registers.setBehind(true)
        let task = task([keys[0]], by: { _ in .owner(2) })
        for (seconds, expected) in [(599, []), (1, [keys[0]])] {
            fixture.clock.advance(seconds: seconds)
            await scheduler.runOnce(task)
            #expect(probe.steps() == expected)
        }
    }

    @Test(
        "A reachable owner that can't work loses its job after 30 seconds",
        arguments: MemoryRegisters.PeerTrouble.allCases
    )
    func troubledOwner(_ trouble: MemoryRegisters.PeerTrouble) async {
        fixture.registers.hearPeer(with: trouble)
        #expect(fixture.registers.status.reachablePeers == [NodeID(2)])
        let task = task([keys[0]], by: { _ in .owner(2) })
        fixture.clock.advance(seconds: 30)
        await scheduler.runOnce(task)
        #expect(probe.steps() == [keys[0]])
    }

    @Test("A failing item backs off up to a limit, is logged once, and doesn't delay the others")
    func backoff() async {
        let (failing, other) = (keys[0], keys[1])
        probe.setbacks.withLock { $0[failing] = .temporary("busy") }
        let task = task([failing, other])
        #expect(await tick(task) == [failing, other])
        for wait in [500, 1_000, 2_000, 4_000, 8_000, 16_000, 20_000, 20_000] {
            #expect(await tick(task, after: .milliseconds(wait - 100)) == [other])
            #expect(await tick(task, after: .milliseconds(100)) == [failing, other])
        }
        let report = await scheduler.report(on: task)
        #expect(report.givenUp == 0 && report.problem == "busy")
        probe.setbacks.withLock { $0 = [:] }
        #expect(await tick(task, after: .seconds(20)) == [failing, other])
        #expect(await scheduler.report(on: task).problem == nil)
        #expect(
            lines == [
                "warning background work keeps failing: reason=busy record=n12122200000 task=test",
                "notice background work has recovered: record=n12122200000 task=test",
            ]
        )
    }

    @Test("An item that can never succeed is given up visibly, until its record changes or the node restarts")
    func givingUp() async {
        let key = keys[0]
        probe.setbacks.withLock { $0[key] = .permanent("refused") }
        let task = task([key])
        #expect(await tick(task) == [key])
        #expect(await tick(task, after: .seconds(86_400)) == [])
        #expect(await scheduler.runOnce(task).started == 0)
        let report = await scheduler.report(on: task)
        #expect(report.backlog == 1 && report.givenUp == 1 && report.problem == "refused")
        #expect(lines == ["error gave up on background work: reason=refused record=n12122200000 task=test"])
        await allocate(numbers[0])
        #expect(await tick(task, after: .seconds(1)) == [key])
        #expect(await tick(task, after: .seconds(1)) == [])
        #expect(await Scheduler().runOnce(task).started == 1)
        // Another node has finished the item.
        await scheduler.runOnce(self.task([]))
        #expect(await scheduler.report(on: task).givenUp == 0)
    }

    @Test("An item whose owner renews its heartbeat and then fails backs off, and grows older")
    func failingOwner() async throws {
        let (number, fixture) = (numbers[0], fixture)
        await allocate(number)
        let task = BackgroundTask(
            "test",
            on: fixture.registry.records,
            .init(every: .milliseconds(100)),
            list: .keys { [RegisterKeys.key(number)] },
            due: { _ in Due(since: fixture.clock.now, by: .owner(1)) },
            step: { [probe] item in
                _ = probe.step(item.key)
                let request = RegistryFixture.request("heartbeat", fixture.verizonCaller)
                _ = try? await fixture.registry.numbers.release(number, request)
                return .temporary("busy")
            }
        )
        #expect(await tick(task) == [keys[0]])
        #expect(await tick(task, after: .milliseconds(100)) == [])
        fixture.clock.advance(seconds: 1_000)
        #expect(await scheduler.report(on: task).waitingSeconds(at: fixture.clock.now) == 1_000)
    }

    @Test("The log doesn't name an account")
    func privacy() async throws {
        let key = RegisterKeys.key(try #require(MailAddress("jane@example.net")))
        probe.setbacks.withLock { $0[key] = .permanent("refused") }
        await scheduler.runOnce(task([key]))
        #expect(lines == ["error gave up on background work: reason=refused task=test"])
    }

    @Test("A stuck item takes one place, is not started twice, and doesn't hold up the others")
    func stuck() async {
        let keys = keys
        let (gate, opener) = AsyncStream<Void>.makeStream()
        let (finished, note) = AsyncStream<RegisterKey>.makeStream()
        let task = task(
            keys,
            .init(every: .seconds(1), concurrency: 2),
            before: { key in
                if key == keys[0] { for await _ in gate {} }
                note.yield(key)
            }
        )
        var order = finished.makeAsyncIterator()
        await scheduler.tick(task)
        for key in keys.dropFirst() { #expect(await order.next() == key) }
        probe.uptime.withLock { $0 += .seconds(1) }
        await scheduler.tick(task)
        #expect(await order.next() == keys[1])
        opener.finish()
        await scheduler.finishSteps(of: task)
        #expect(probe.steps().count { $0 == keys[0] } == 1)
    }

    @Test("An item that is started while there is no room runs as soon as there is")
    func deferred() async {
        let (gate, opener) = AsyncStream<Void>.makeStream()
        let keys = keys
        let task = task([], before: { key in if key == keys[0] { for await _ in gate {} } })
        for key in keys.prefix(2) { scheduler.start(task, key, Due(since: fixture.clock.now, by: .owner(1))) }
        scheduler.start(task, keys[2], Due(since: fixture.clock.now, by: .owner(2)))
        opener.finish()
        await scheduler.finishSteps(of: task)
        #expect(probe.steps() == [keys[0], keys[1]])
    }

    @Test("A daily task runs after its delay, and again soon after a failure or a change of its setting")
    func schedule() async {
        let (probe, key) = (probe, keys[0])
        let task = task([key], .init(every: .seconds(86_400), after: .seconds(60)) { probe.setting.withLock { $0 } })
        #expect(await tick(task) == [])
        fixture.registers.setQuorumReachable(false)
        #expect(await tick(task, after: .seconds(60)) == [])
        fixture.registers.setQuorumReachable(true)
        #expect(await tick(task) == [key])
        fixture.clock.advance(days: 2)
        #expect(await tick(task, after: .seconds(3_600)) == [], "the wall clock doesn't count")
        probe.setting.withLock { $0 = 30 }
        probe.setbacks.withLock { $0[key] = .temporary("busy") }
        #expect(await tick(task) == [])
        #expect(await tick(task, after: .seconds(60)) == [key])
        probe.setbacks.withLock { $0 = [:] }
        #expect(await tick(task, after: .seconds(600)) == [key])
        #expect(await tick(task, after: .seconds(86_399)) == [])
        #expect(await tick(task, after: .seconds(1)) == [key])
    }

    @Test("Retention erases nothing unless a quorum confirms the policy")
    func retention() async {
        await allocate(numbers[0])
        let task = fixture.registry.erasures.retention { 30 }
        #expect(await scheduler.runOnce(task).isComplete)
        fixture.registers.refuseReads(of: RegisterKeys.policy)
        #expect(await !scheduler.runOnce(task).isComplete)
        #expect(await scheduler.report(on: task).backlog == 1)
    }

    @Test("Only an answer that can change by itself is worth retrying")
    func classification() {
        let passing: [RequestFailure] = [
            .unknown, .unavailable(.noQuorum), .rejected(.clockOff), .rejected(.upgradeNeeded(nodes: [2])),
            .rejected(.portOrderUnread(Identifier(high: 1, low: 1))),
        ]
        #expect(passing.allSatisfy { Setback($0).isTemporary })
        #expect([RequestFailure.unreadable, .rejected(.notFound)].allSatisfy { !Setback($0).isTemporary })
        #expect(Answer.success(1).setback == nil)
    }
}

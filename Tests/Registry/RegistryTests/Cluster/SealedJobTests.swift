import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing
import Wire

@Suite("Jobs of companies that seal their data")
struct SealedJobTests {
    private let cluster: SharedCluster
    private let number = RegistryFixture.number("+12122200120")
    private let request: RegistryRequest

    private var own: Registry { cluster.alpha.registry }
    private var rival: Registry { cluster.beta.registry }
    private var registers: MemoryRegisters { cluster.fixture.registers }

    init() async throws {
        cluster = try await SharedCluster(RegistryFixture(hasCompanyKey: true))
        request = RegistryFixture.request("job", cluster.fixture.verizonCaller)
        let first = RegistryFixture.request("first", request.caller)
        _ = try await own.numbers.allocate(number, to: nil, changes: NumberChanges(["tags": "marker"]), first)
    }

    private func update(_ fields: [String: String], tag: String? = nil) throws -> JobSpec {
        var query = HoldingsQuery(limit: 10)
        query.tag = tag
        return JobSpec(operation: .update, selection: .holdings(query), changes: try NumberChanges(fields))
    }

    private func isStored(_ text: String) -> Bool {
        registers.store.registers.values.joined().contains { $0.content.firstRange(of: Array(text.utf8)) != nil }
    }

    private func storedJob() throws -> (key: RegisterKey, value: [Version]) {
        try #require(registers.store.registers.first { $0.key.text.hasPrefix("j") })
    }

    private func isErased() throws -> Bool { try storedJob().value.last?.content == Array("order-job erased\n".utf8) }

    private func run(_ order: JobSpec, at node: Registry, _ other: RegistryRequest? = nil) async throws {
        _ = try await node.jobs.submit(order, other ?? request)
        await node.jobs.waitForJobs()
    }

    /// Leaves a job as if its node had stopped an hour ago, before it saved any progress.
    private func interrupt(_ order: JobSpec) async throws {
        try await run(order, at: own)
        let (key, versions) = try storedJob()
        registers.fork(key, to: [versions[0]])
        cluster.fixture.clock.advance(seconds: 3_600)
    }

    @Test("Neither a filter nor a value is stored in plain text", arguments: [true, false])
    func sealed(isFilter: Bool) async throws {
        let order = try isFilter ? update(["cnam": "LOBBY"], tag: "marker") : update(["notes": "marker"])
        await #expect(throws: RequestFailure.rejected(.sealed(company: "alpha"))) { try await run(order, at: rival) }
        try await run(order, at: own)
        #expect(try await own.jobs.submit(order, request).counts.done == 1)
        #expect(!isStored("marker"))
        #expect(
            await refusal { try await rival.jobs.job(request.id, caller: request.caller) }
                == .sealed(company: "alpha")
        )
        let listed = try await own.jobs.list(after: nil, limit: 9, caller: request.caller).items
        #expect(listed.map(\.done) == [1])
        #expect(try await rival.jobs.list(after: nil, limit: 9, caller: request.caller).items == listed)
    }

    @Test("A job without private text runs at another company's node")
    func plain() async throws {
        try await run(update(["cnam": "LOBBY"]), at: rival)
        #expect(try await rival.jobs.job(request.id, caller: request.caller).counts.done == 1)
    }

    @Test("Only a node with the company's key takes a job over", arguments: ["notes", "cnam"])
    func takeover(field: String) async throws {
        try await interrupt(update([field: "LOBBY"]))
        let pass = await rival.jobs.scheduler.runOnce(rival.jobs.progress)
        #expect(pass.started == 0 && pass.isComplete)
        let replacement = await cluster.node(9, with: own.records.keyring.keys)
        await replacement.jobs.resumeJobs()
        let job = try await own.jobs.job(request.id, caller: request.caller)
        #expect(job.step == .done && job.node == 9 && job.counts.done == 1)
    }

    @Test("Another company's node leaves a running job to its owner when sealing starts")
    func adoption() async throws {
        try await cluster.setKeys([], of: cluster.alpha)
        registers.pause(RegisterKeys.key(number))
        _ = try await rival.jobs.submit(update(["notes": "Lobby"]), request)
        await registers.arrival(RegisterKeys.key(number))
        try await cluster.setKeys(own.records.keyring.keys, of: cluster.alpha)
        registers.resume(RegisterKeys.key(number))
        await rival.jobs.waitForJobs()
        cluster.fixture.clock.advance(seconds: 601)
        #expect(await rival.jobs.scheduler.runOnce(rival.jobs.progress).started == 0)
        await own.jobs.resumeJobs()
        let job = try await own.jobs.job(request.id, caller: request.caller)
        #expect(job.step == .done && job.node == 1 && job.counts.done == 1)
    }

    @Test("Any node erases an old job", arguments: [true, false])
    func retention(atOwnNode: Bool) async throws {
        try await run(update(["notes": "marker"]), at: own)
        cluster.fixture.clock.advance(days: 31)
        await (atOwnNode ? own : rival).erasures.eraseOldJobs()
        #expect(try isErased())
    }

    @Test("An unfinished job is erased only once its key is lost")
    func lostKey() async throws {
        try await interrupt(update(["notes": "marker"]))
        cluster.fixture.clock.advance(days: 31)
        await rival.erasures.eraseOldJobs()
        #expect(try !isErased())
        try await cluster.setKeys([.make()], of: cluster.alpha)
        await rival.erasures.eraseOldJobs()
        #expect(try isErased())
    }

    @Test("A node without the key erases a job with its author's account")
    func author() async throws {
        let mail = SharedCluster.mail("clerk@alpha.example")
        var draft = AccountDraft()
        (draft.name, draft.role, draft.ocn) = ("Clerk", .carrier, RegistryFixture.verizon)
        let clerk = try await own.accounts.make(mail, draft, cluster.alpha.request).record.caller
        try await run(update(["notes": "marker"]), at: own, RegistryFixture.request("job", clerk))
        draft.isDisabled = true
        _ = try await own.accounts.change(mail, draft, cluster.alpha.request)
        _ = try await rival.erasures.erase(account: mail, cluster.alpha.request)
        #expect(try isErased())
    }
}

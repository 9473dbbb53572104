import Formats
import HTTPTypes
import Numbering
import Paxos
import Registry
import RegistryAPI
import RegistryHTTP
import RegistryTestSupport
import Replication
import TestTiers
import Testing
import Wire

@Suite("A node that is too busy for a batch")
struct OverloadTests {
    private let api: APIFixture

    /// The quota covers exactly one order, so a refusal that uses any of it fails the retry.
    init() async throws {
        var policy = NumberingPolicy()
        policy.monthlyFromPool = 3
        let core = try await RegistryFixture(policy: policy)
        api = APIFixture(core, registry: core.registry, streams: StreamSettings())
    }

    private func order(_ options: String) async throws -> Reply {
        let body = #"{"operation": "allocate", "range": {"first": "+12127361000", "count": 3}\#(options)}"#
        return try await api.ask(.post, "/v1/orders", as: api.core.verizonToken, body, key: "order")
    }

    /// Refuses the next batch that writes numbers.
    private func refuseWrites() {
        api.core.registers.beforeNextWrite(prefix: RegisterKeys.key(RegistryFixture.number("+12127361000")).text) {
            refuseBatch()
        }
    }

    private func refuseBatch() { api.core.registers.prepare(Array(repeating: .refused(.overloaded), count: 3)) }

    private func expectOverloaded(_ reply: Reply) {
        #expect(reply.status == 503 && reply.code == "overloaded" && reply.headers[.retryAfter] == "1", "\(reply.text)")
    }

    @Test("A new order is turned away, and its retry succeeds")
    func newOrder() async throws {
        refuseWrites()
        expectOverloaded(try await order(""))
        #expect(try await order("")["counts"]?["done"] == 3)
    }

    @Test("A dry run is turned away")
    func dryRun() async throws {
        for line in 1_000..<1_100 {
            api.core.registers.refuseReads(
                of: RegisterKeys.key(RegistryFixture.number("+1212736\(line)")),
                as: .overloaded
            )
        }
        let body = #"{"operation": "lock", "range": {"first": "+12127361000", "count": 100}, "dryRun": true}"#
        expectOverloaded(try await api.ask(.post, "/v1/orders", as: api.core.verizonToken, body))
    }

    @Test("An import waits for the node, and uses its quota once")
    func imports() async throws {
        let csv = "number\n+12127361000\n+12127361001\n+12127361002\n+12129111000\n"
        refuseWrites()
        #expect(try await api.sync(csv)["changed"] == 3)
    }

    @Test("An order that has passed its check waits, unless the check was small", arguments: [300, 20])
    func afterCheck(count: Int) async throws {
        // The check of a few numbers is no bulk work.
        let range = #""range": {"first": "+12127361000", "count": \#(count)}"#
        let body = #"{"operation": "allocate", "ocn": "9104", \#(range), "allOrNothing": true}"#
        api.core.registers.beforeNextWrite(prefix: RegisterKeys.key(RegistryFixture.number("+12127361000")).text) {
            api.core.registers.prepare(Array(repeating: .refused(.overloaded), count: count))
        }
        let reply = try await api.ask(.post, "/v1/orders", as: api.core.administratorToken, body)
        if count == 300 { #expect(reply["counts"]?["done"] == 300) } else { expectOverloaded(reply) }
    }

    @Test("An order waits if only a part of its batch is refused")
    func part() async throws {
        api.core.registers.beforeNextWrite(prefix: RegisterKeys.key(RegistryFixture.number("+12127361002")).text) {
            refuseBatch()
        }
        #expect(try await order("")["counts"]?["done"] == 3)
    }

    @Test("A job waits")
    func job() async throws {
        refuseWrites()
        #expect(try await order(#", "job": true"#).status == 202)
        await api.core.registry.jobs.waitForJobs()
        #expect(try await api.must(.get, "/v1/orders/order", as: api.core.verizonToken)["counts"]?["done"] == 3)
    }

    @Test("A large order waits for its carrier's turn, and holds up no small order and no other carrier")
    func turns() async throws {
        let core = try await RegistryFixture()
        let turns = RequestQueue(limit: 1_000, waitingLimit: 1, timeout: Hang.limit)
        let api = APIFixture(core, registry: core.registry, streams: StreamSettings(), orderQueue: turns)
        let order = { @Sendable (line: Int, count: Int, token: String) in
            let body = #"{"operation": "allocate", "range": {"first": "+1212736\#(line)", "count": \#(count)}}"#
            return try await api.ask(.post, "/v1/orders", as: token, body)
        }
        #expect(await turns.take(for: core.verizonCaller, weight: 500))
        async let waiting = order(1_000, 300, core.verizonToken)
        try await poll { turns.counts == (500, 1) }
        expectOverloaded(try await order(2_000, 300, core.verizonToken))
        #expect(try await order(2_000, 20, core.verizonToken)["counts"]?["done"] == 20)
        #expect(try await order(3_000, 300, core.telnyxToken)["counts"]?["done"] == 300)
        turns.end(for: core.verizonCaller, weight: 500)
        let reply = try await waiting
        #expect(reply["counts"]?["done"] == 300 && turns.counts == (0, 0))
    }

    @Test("What has stood still for its whole timeout is not offered again")
    func standstill() async throws {
        var limits = RegistryFixture.limits
        limits.batchTimeout = .milliseconds(10)
        let api = try await APIFixture(limits: limits)
        api.core.registers.beforeNextWrite(prefix: RegisterKeys.key(RegistryFixture.number("+12127361002")).text) {
            api.core.registers.prepare(.refused(.overloaded))
        }
        let body = #"{"operation": "allocate", "range": {"first": "+12127361000", "count": 3}}"#
        let counts = try await api.ask(.post, "/v1/orders", as: api.core.verizonToken, body)["counts"]
        #expect(counts?["done"] == 2 && counts?["unavailable"] == 1)
    }
}

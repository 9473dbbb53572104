import Formats
import HTTPTypes
import Numbering
import Paxos
import Registry
import RegistryAPI
import RegistryHTTP
import RegistryTestSupport
import Replication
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

    @Test("A chunk is turned away whole, even with a rejected row, and uses no quota")
    func chunk() async throws {
        let csv = "number\n+12127361000\n+12127361001\n+12127361002\n+12129111000\n"
        refuseWrites()
        expectOverloaded(try await api.sync(csv))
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
        await api.core.registry.orders.waitForJobs()
        #expect(try await api.must(.get, "/v1/orders/order", as: api.core.verizonToken)["counts"]?["done"] == 3)
    }
}

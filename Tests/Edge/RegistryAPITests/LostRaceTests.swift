import Formats
import HTTPTypes
import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing
import Wire

@Suite("The index rows of a version that lost a race count for nothing")
struct LostRaceTests {
    private let api: APIFixture
    private let number = "+12122200123"
    private var verizon: String { api.core.verizonToken }

    init() async throws { api = try await APIFixture() }

    /// Makes a change, and leaves the rows of the version before it.
    private func overrule(_ key: RegisterKey, _ change: () async throws -> Void) async throws {
        let loser = try #require(api.core.registers.local(key)).version
        try await change()
        api.core.registers.leaveRows(of: loser, at: key)
    }

    @Test("A customer's numbers")
    func customer() async throws {
        let added = try await api.must(.post, "/v1/customers", as: verizon, #"{"name": "Acme"}"#)
        let id = try #require(CustomerID(added["id"]?.string ?? ""))
        for number in [number, "+12122200124"] {
            try await api.must(.post, "/v1/numbers/\(number)/allocate", as: verizon, #"{"customer": "\#(id)"}"#)
        }
        try await overrule(RegisterKeys.key(RegistryFixture.number(number))) {
            try await api.must(.patch, "/v1/numbers/\(number)", as: verizon, #"{"customer": null}"#)
        }
        let (registry, caller) = (api.core.registry, api.core.verizonCaller)
        #expect(await registry.customers.numberCounts(of: [id], upTo: 100, caller: caller).map(\.count) == [1])
        var query = HoldingsQuery(limit: 1)
        (query.ocn, query.customer) = (id.ocn, .id(id))
        #expect(try await registry.numbers.count(query, caller: caller).count == 1)
    }

    @Test("A carrier's blocks")
    func blocks() async throws {
        let root = api.core.administratorToken
        let query = BlockQuery(ocn: api.core.verizonCaller.carrier, limit: 1)
        let before = await api.core.registry.blocks.count(query).count
        try await api.must(.post, "/v1/blocks", as: root, #"{"block": "1212999-1", "ocn": "9104"}"#)
        #expect(await api.core.registry.blocks.count(query).count == before + 1)
        try await overrule(RegisterKeys.key(try #require(BlockPrefix("1212999-1")))) {
            try await api.must(.post, "/v1/blocks/1212999-1/transfer", as: root, #"{"ocn": "073H"}"#)
            api.core.clock.advance(seconds: 60)
            await api.core.registry.runDueWork()
        }
        #expect(await api.core.registry.blocks.count(query).count == before)
    }

    @Test("The backlog of port orders")
    func portOrder() async throws {
        let registry = api.core.registry
        try await api.must(.post, "/v1/numbers/\(number)/allocate", as: verizon)
        let body = #"{"numbers": ["\#(number)"], "dueAt": "2026-02-07T22:00-05:00", "postalCode": "10025"}"#
        let placed = try await api.placeOrder(as: api.core.telnyxToken, body)
        let text = try #require(placed["id"]?.string)
        let id = try #require(Identifier(uuid: text))
        try await overrule(RegisterKeys.key(portOrder: id)) {
            try await api.must(.post, "/v1/port-orders/\(text)/cancel", as: api.core.telnyxToken)
            await registry.portOrders.workOnce()
        }
        api.core.clock.advance(days: 60)
        #expect(await Scheduler().report(on: registry.portOrders.progress).backlog == 0)
    }
}

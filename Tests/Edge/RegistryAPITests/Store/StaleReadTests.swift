import Formats
import HTTPTypes
import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Testing

@Suite("A lagging node doesn't write from its stale copy")
struct StaleReadTests {
    private let owned: OwnedNumber
    private var api: APIFixture { owned.api }
    private static let user = "/v1/accounts/cat@acme.example"

    init() async throws {
        owned = try await OwnedNumber()
    }

    /// Takes Acme's only number away, so that Acme can be removed, and returns the customer's path.
    private func idleCustomer() async throws -> String {
        let id = try #require(try await api.must(.get, Self.user, as: owned.verizon)["customer"]?.string)
        try await api.must(.patch, OwnedNumber.path, as: owned.verizon, #"{"customer": null}"#)
        return "/v1/customers/" + id
    }

    @Test("A change of one aging period keeps a change of the other")
    func aging() async throws {
        let (stale, path) = (await api.lagging(), "/v1/area-codes/212")
        try await api.must(.patch, path, as: owned.root, #"{"aging": {"businessDays": 365}}"#)
        let reply = try await stale.must(.patch, path, as: owned.root, #"{"aging": {"residentialDays": 60}}"#)
        #expect(reply["aging"]?["businessDays"] == 365 && reply["aging"]?["residentialDays"] == 60, "\(reply.text)")
    }

    @Test("Removing a customer doesn't undo a change to its user")
    func removal() async throws {
        let customer = try await idleCustomer()
        let stale = await api.lagging(afterCatchingUp: true)
        try await api.must(.patch, Self.user, as: owned.verizon, #"{"name": "Catherine"}"#)
        try await stale.must(.delete, customer, as: owned.verizon)
        #expect(try await api.must(.get, Self.user, as: owned.verizon)["name"]?.string == "Catherine")
    }

    @Test("Erasing a customer doesn't report success while it leaves out a user")
    func erasure() async throws {
        let customer = try await idleCustomer()
        let peer = await api.core.peer(NodeID(2))
        // The node has the records, but its account table has not been told of them yet.
        peer.registers.fallBehind()
        try await api.must(.delete, customer, as: owned.verizon)
        let id = try #require(CustomerID(customer.split(separator: "/")[2]))
        peer.registers.catchUpSilently()
        let report = try await peer.registry.erasures.erase(
            .id(id),
            RegistryFixture.request("erase", api.core.administrator)
        )
        #expect(report.accounts == 1)
    }

    @Test("A hold that outlasted its lock protects a port order from a node that has missed it")
    func hold() async throws {
        let order = try await api.orderPort(of: [OwnedNumber.number], as: owned.telnyx)
        try await api.must(.post, order + "/cancel", as: owned.telnyx, "{}")
        await api.core.registry.runDueWork()
        let eraser = try await api.makeKey(
            #""ocn": "073H", "role": "carrier", "scopes": ["eraseData"],"#,
            as: owned.root
        ).token
        let stale = await api.lagging()
        try await api.must(.post, OwnedNumber.path + "/lock", as: owned.root, #"{"locks": ["registry_update"]}"#)
        try await api.must(.post, OwnedNumber.path + "/release", as: owned.root)
        api.core.clock.advance(days: 400)
        await api.core.registry.numbers.expireDue()
        #expect(try await api.ask(.post, order + "/erase", as: eraser).code == "locked")
        #expect(try await stale.ask(.post, order + "/erase", as: eraser).status == 503)
    }
}

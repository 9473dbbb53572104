import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing
import Wire

@Suite("A number never keeps a customer that was removed at another node")
struct CustomerRaceTests {
    private let api: APIFixture
    private let id: CustomerID
    private let number = "/v1/numbers/+12122200123"
    private var customer: String { "/v1/customers/\(id)" }
    private var verizon: String { api.core.verizonToken }
    private var hasUser: Bool {
        api.core.registry.records.tables.accounts.all(in: .everybody(nil)).allSatisfy { !$0.record.isDisabled }
    }

    init() async throws {
        api = try await APIFixture()
        let added = try await api.must(.post, "/v1/customers", as: api.core.verizonToken, #"{"name": "Acme"}"#)
        id = try #require(CustomerID(added["id"]?.string ?? ""))
        let user = #"{"mail": "it@acme.example", "name": "IT", "role": "customer", "customer": "\#(id)"}"#
        try await api.must(.post, "/v1/accounts", as: api.core.administratorToken, user)
    }

    @Test(
        "A removal that crosses an assignment or a port is refused, and can be retried later",
        arguments: [false, true]
    )
    func crossing(isPort: Bool) async throws {
        let key = RegisterKeys.key(id)
        try await api.must(.post, number + "/allocate", as: isPort ? api.core.telnyxToken : verizon)
        func assign(_ value: String, first: Bool) async throws {
            let fields = #"{"customer": \#(value)}"#
            if isPort, first { try await api.must(.post, number + "/port", as: verizon, "{}") }
            try await api.must(isPort ? .post : .patch, number + (isPort ? "/port/routing" : ""), as: verizon, fields)
        }
        api.core.registers.pause(key)
        async let removal = api.ask(.delete, customer, as: verizon, key: "r")
        await api.core.registers.arrival(key)
        try await assign("\"\(id)\"", first: true)
        api.core.registers.resume(key)
        #expect(try await removal.status == (isPort ? 422 : 409))
        #expect(try await api.ask(.get, customer, as: verizon).status == 200)
        #expect(hasUser)

        try await assign("null", first: false)
        #expect(try await api.ask(.delete, customer, as: verizon, key: "r").status == 200)
        #expect(try await api.ask(.get, customer, as: verizon).status == 404)
    }

    @Test("Background work disables the users that an interrupted removal has left")
    func interrupted() async throws {
        api.core.clock.advance(seconds: 1)
        api.core.registers.prepare(.unknown(isWritten: true))
        #expect(try await api.ask(.delete, customer, as: verizon).code == "unknown-outcome" && hasUser)
        api.core.clock.advance(days: 1)
        await api.core.registry.runDueWork()
        #expect(!hasUser)
    }

    @Test("A customer returns if a lagging node gives it a number")
    func late() async throws {
        let stale = await api.lagging()
        try await api.must(.delete, customer, as: verizon)
        try await stale.must(.post, number + "/allocate", as: verizon, #"{"customer": "\#(id)"}"#)
        #expect(!hasUser)
        api.core.clock.advance(seconds: 10)
        await api.core.registry.runDueWork()
        #expect(hasUser)
        #expect(try await api.ask(.get, customer, as: verizon).status == 200)
    }

    @Test("A node that knows that it is behind assigns no customer", arguments: [false, true])
    func behind(isByName: Bool) async throws {
        let stale = await api.lagging()
        try await api.must(.delete, customer, as: verizon)
        api.core.registers.setBehind(true)
        let fields = #"{"customer": "\#(isByName ? "Acme" : "\(id)")"}"#
        #expect(try await stale.ask(.post, number + "/allocate", as: verizon, fields).code == "not-ready")
    }
}

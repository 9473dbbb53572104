import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("Reserving numbers for a customer")
struct ReservationTests {
    private let api: APIFixture
    private var token: String { api.core.verizonToken }
    private let customer: String?
    private let run = #""range": {"first": "+12122201000", "count": 3}"#

    init() async throws {
        api = try await APIFixture()
        let body = #"{"name": "Prospect", "reference": "P1"}"#
        customer = try await api.must(.post, "/v1/customers", as: api.core.verizonToken, body)["id"]?.string
    }

    private func order(_ members: String, key: String? = nil) async throws -> Reply {
        let reply = try await api.ask(.post, "/v1/orders", as: token, "{\(members)}", key: key)
        await api.core.registry.jobs.waitForJobs()
        return reply
    }

    private func held(_ field: String) async throws -> [String?] {
        try await api.items("/v1/numbers").map { $0[field]?.string }
    }

    @Test(
        "A run is held for its customer, who gets each number unless the allocation names nobody",
        arguments: [false, true]
    )
    func run(isJob: Bool) async throws {
        _ = try await order(
            #""operation": "reserve", \#(run), "days": 2, "fields": {"customer": "P1"}, "job": \#(isJob)"#
        )
        #expect(try await held("state") == ["reserved", "reserved", "reserved"])
        #expect(try await held("customer") == [customer, customer, customer])
        #expect(
            try await !api.must(.get, "/v1/numbers/+12122201000", as: api.core.telnyxToken).text.contains(
                customer ?? ""
            )
        )
        #expect(try await api.ask(.delete, "/v1/customers/P1", as: token).status >= 400)
        try await api.must(.post, "/v1/numbers/+12122201000/allocate", as: token)
        try await api.must(.post, "/v1/numbers/+12122201001/allocate", as: token, #"{"customer": null}"#)
        api.core.clock.advance(days: 3)
        try await api.must(.post, "/v1/numbers/+12122201002/allocate", as: token)
        #expect(try await held("customer") == [customer, nil, nil])
    }

    @Test("One number, and its release undone")
    func single() async throws {
        let path = "/v1/numbers/+12122201000"
        #expect(try await api.ask(.post, path + "/reserve", as: token, #"{"customer": "P2"}"#)["field"] == "customer")
        try await api.must(.post, path + "/reserve", as: token, #"{"customer": "P1"}"#)
        _ = try await order(#""operation": "release", \#(run)"#, key: "job")
        _ = try await order(#""operation": "undo", "undoes": "job""#)
        #expect(try await held("customer") == [customer])
    }

    @Test("It is undone, takes all or nothing, and refuses other fields")
    func limits() async throws {
        _ = try await order(#""operation": "reserve", "matching": {"areaCode": "212", "count": 4}"#, key: "job")
        #expect(try await held("state").count == 4)
        _ = try await order(#""operation": "undo", "undoes": "job""#)
        #expect(try await held("state").isEmpty)
        try await api.must(.post, "/v1/numbers/+12122201001/allocate", as: token)
        #expect(try await order(#""operation": "reserve", \#(run), "allOrNothing": true"#)["state"] == "not-done")
        #expect(try await order(#""operation": "reserve", \#(run), "fields": {"cnam": "A"}"#)["field"] == "fields")
        #expect(try await order(#""operation": "allocate", \#(run), "days": 3"#)["field"] == "days")
        #expect(try await held("state") == ["assigned"])
    }

    @Test("An import shows that it takes a number from its customer")
    func imported() async throws {
        _ = try await order(
            #""operation": "reserve", "range": {"first": "+12122201000", "count": 30}, "fields": {"customer": "P1"}"#
        )
        func file(_ customer: String) -> String {
            "number,customer_name,customer_reference\n"
                + (1_000..<1_030).map { "+1212220\($0),\(customer)\n" }.joined()
        }
        #expect(try await api.sync(file("Other,P2")).status == 409)
        #expect(try await api.sync(file("Prospect,P1")).status == 200)
    }

    @Test("The customer's users neither release nor lock a reservation")
    func users() async throws {
        try await api.must(.post, "/v1/numbers/+12122201000/reserve", as: token, #"{"customer": "P1"}"#)
        let user = Caller(
            role: .customer,
            ocn: RegistryFixture.verizon,
            actor: "pat@p.example",
            customer: CustomerID(customer ?? "")
        )
        let (registry, request) = (api.core.registry, RegistryFixture.request("user", user))
        let refused = await refusal {
            try await registry.numbers.release(RegistryFixture.number("+12122201000"), request)
        }
        #expect(refused == .state(.reserved))
        #expect(try await registry.ports.setLocks(of: try #require(user.customer), isLocked: true, request).isEmpty)
    }

    @Test("A sign-up can't take a number that the registrar has reserved")
    func signUp() async throws {
        try await api.must(.post, "/v1/numbers/+12122201000/reserve", as: token, "{}")
        let wanted = Subscription(
            number: RegistryFixture.number("+12122201000"),
            registrar: RegistryFixture.verizon,
            contact: try #require(MailAddress("sam@mailbox.example"))
        )
        let accounts = api.core.registry.accounts
        let refused = await refusal { try await accounts.requestSubscription(wanted, from: RequestOrigin()) }
        #expect(refused?.code == "reserved")
    }
}

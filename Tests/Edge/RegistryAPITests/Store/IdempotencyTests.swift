import Formats
import HTTPTypes
import Registry
import RegistryTestSupport
import Testing

@Suite("Idempotency keys and If-Match")
struct IdempotencyTests {
    let api: APIFixture
    let path = "/v1/numbers/+12127360001"

    init() async throws {
        api = try await APIFixture()
    }

    private var verizon: String { api.core.verizonToken }
    private var telnyx: String { api.core.telnyxToken }

    private func allocate() async throws -> Reply {
        try await api.ask(.post, path + "/allocate", as: verizon, #"{"notes": "first"}"#, key: "1")
    }

    private func placeOrder() async throws -> String {
        let body = #"{"numbers": ["+12127360001"], "dueAt": "2026-02-07T22:00-05:00"}"#
        let order = try await api.placeOrder(as: telnyx, body, key: "1")
        return "/v1/port-orders/" + (try #require(order["id"]?.string, "\(order.text)"))
    }

    @Test("Two carriers can use the same key on one number, and each gets its own first answer")
    func numbers() async throws {
        let first = try await allocate()
        let pin = try #require(
            try await api.ask(.post, path + "/pin", as: verizon, #"{"mode": "generate"}"#)["pin"]?.string
        )
        let port = try await api.ask(.post, path + "/port", as: telnyx, #"{"pin": "\#(pin)"}"#, key: "1")
        #expect(port["state"] == "completed", "\(port.text)")
        #expect(try await api.ask(.patch, path, as: telnyx, #"{"cnam": "NEW HOLDER"}"#).status == 200)
        let again = try await allocate()
        #expect(again.status == 201 && again.headers[.replayed] == "true")
        #expect(again.text == first.text && again.headers[.eTag] == first.headers[.eTag])
        let reused = try await api.ask(.patch, path, as: telnyx, #"{"cnam": "X"}"#, key: "1")
        #expect(reused.code == "request-id-reused" && reused["detail"]?.string != nil)
    }

    @Test("A release and the allocation before it are both replayed as first answered")
    func release() async throws {
        let first = try await allocate()
        let released = try await api.ask(.post, path + "/release", as: verizon, key: "2")
        #expect(released.status == 200, "\(released.text)")
        api.core.clock.advance(seconds: 14 * 60)
        #expect(try await allocate().text == first.text)
        #expect(try await api.ask(.post, path + "/release", as: verizon, key: "2").text == released.text)
    }

    @Test("A key of the same carrier gets a replay only if it has the scope")
    func scopes() async throws {
        _ = try await allocate()
        let body = #"{"notes": "first"}"#
        let narrow = try await api.makeKey(#""scopes": ["findNumbers"],"#, as: verizon).token
        #expect(try await api.ask(.post, path + "/allocate", as: narrow, body, key: "1").status == 403)
        let sibling = try await api.makeKey(as: verizon).token
        #expect(try await api.ask(.post, path + "/allocate", as: sibling, body, key: "1").headers[.replayed] == "true")
    }

    @Test("The losing carrier can answer a port order under the key that placed it")
    func portOrders() async throws {
        _ = try await allocate()
        let approved = try await api.ask(.post, try await placeOrder() + "/approve", as: verizon, key: "1")
        #expect(approved["state"] == "approved", "\(approved.text)")
    }

    @Test("All keys of a carrier share an idempotency key, and another carrier's is unrelated")
    func creation() async throws {
        let sibling = try await api.makeKey(as: verizon).token
        for (path, body, member) in [
            ("/v1/api-keys", #"{"name": "CRM"}"#, "id"), ("/v1/customers", #"{"name": "Acme"}"#, "id"),
            ("/v1/hooks", #"{"url": "https://carrier.example/events"}"#, "id"),
            ("/v1/orders", #"{"operation": "allocate", "matching": {"areaCode": "212", "count": 3}}"#, "results"),
        ] {
            let first = try await api.ask(.post, path, as: verizon, body, key: "make")
            let made = try #require(first[member], "\(first.text)")
            #expect(try await api.ask(.post, path, as: sibling, body, key: "make")[member] == made, "\(path)")
            let other = try await api.ask(.post, path, as: telnyx, body, key: "make")
            #expect(other.status == first.status && other[member] != made, "\(path)")
        }
        let changed =
            #"{"operation": "allocate", "matching": {"areaCode": "212", "count": 3}, "fields": {"cnam": "X"}}"#
        #expect(try await api.ask(.post, "/v1/orders", as: verizon, changed, key: "make").code == "request-id-reused")
    }

    @Test("The key that made an account or an API key opens it to no other carrier, and swallows no other change")
    func edits() async throws {
        let customer = try await api.makeCustomer(as: verizon)
        #expect(try await api.addUser("ann@acme.example", to: customer, as: verizon, key: "1").status == 201)
        let id = try #require(
            try await api.ask(.post, "/v1/api-keys", as: verizon, #"{"name": "CRM"}"#, key: "1")["id"]?.string
        )
        for path in ["/v1/accounts/ann@acme.example", "/v1/api-keys/\(id)"] {
            #expect(try await api.ask(.patch, path, as: telnyx, "{}", key: "1").status == 404)
            let rename = #"{"name": "Renamed"}"#
            #expect(try await api.ask(.patch, path, as: verizon, rename, key: "1").code == "request-id-reused")
            #expect(try await api.ask(.patch, path, as: verizon, rename, key: "2").status == 200)
            #expect(try await api.ask(.patch, path, as: verizon, #"{"name": "Later"}"#).status == 200)
            #expect(try await api.ask(.patch, path, as: verizon, rename, key: "2").headers[.replayed] == "true")
            #expect(try await api.ask(.get, path, as: verizon)["name"] == "Later")
        }
    }

    @Test("A number's next subscriber does not inherit the previous one's keys")
    func subscribers() async throws {
        for name in ["FIRST", "SECOND"] {
            #expect(try await api.ask(.post, path + "/allocate", as: verizon).status == 201)
            try await api.inviteAndAccept(path)
            let session = try await api.logIn("number", "+12127360001")
            let reply = try await api.ask(.patch, path, as: session, #"{"cnam": "\#(name)"}"#, key: "1")
            #expect(reply["cnam"]?.string == name, "\(reply.text)")
            #expect(try await api.ask(.post, path + "/release", as: verizon).status == 200)
            api.core.clock.advance(days: 400)
        }
    }

    @Test("If-Match is honored for a number in a port order")
    func orderedNumber() async throws {
        _ = try await allocate()
        _ = try await placeOrder()
        let tag = try #require(try await api.ask(.get, path, as: telnyx).headers[.eTag])
        let stale = try await api.ask(.post, path + "/port/cancel", as: telnyx, headers: [.ifMatch: #""99""#])
        #expect(stale.status == 412 && stale["version"] == .number("2"), "\(stale.text)")
        #expect(try await api.ask(.post, path + "/port/cancel", as: telnyx, headers: [.ifMatch: tag]).status == 200)
    }

    @Test("Strangers' attempts neither break If-Match nor use up a number's changes", arguments: [true, false])
    func strangers(namesVersion: Bool) async throws {
        _ = try await allocate()
        try await api.inviteAndAccept(path)
        let tag = try #require(try await api.ask(.get, path).headers[.eTag])
        let code = #"{"code": "0000-0000", "password": "\#(APIFixture.password)"}"#
        for _ in 0..<9 {
            _ = try await api.ask(.post, path + "/reset")
            for _ in 0..<5 {
                _ = try await api.ask(.post, path + "/reset", code)
                _ = try await api.ask(.post, "/v1/session", #"{"number": "+12127360001", "password": "not this one"}"#)
                _ = try await api.ask(.post, path + "/port", as: telnyx, #"{"pin": "7Q4M-K2XD-9F3T"}"#)
            }
            api.core.clock.advance(seconds: 61)
        }
        let version = try #require(
            try await api.ask(.get, path).headers[.eTag].flatMap { Int($0.dropFirst().dropLast()) }
        )
        #expect(version > 64)
        let headers: HTTPFields = namesVersion ? [.ifMatch: tag] : [:]
        let changed = try await api.ask(.patch, path, as: verizon, #"{"cnam": "A"}"#, headers: headers)
        #expect(changed.status == 200, "\(changed.text)")
        #expect(try await api.ask(.patch, path, as: verizon, #"{"cnam": "B"}"#, headers: [.ifMatch: tag]).status == 412)
        #expect(try await allocate().headers[.eTag] == #""1""#, "the allocation is still remembered")
        #expect(
            try await api.ask(.post, path + "/port", as: telnyx, #"{"pin": "7Q4M-K2XD-9F3T"}"#).code == "locked-out"
        )
    }

    @Test(
        "A retried reset request leaves the code that was sent valid",
        arguments: [OwnedNumber.path, "/v1/accounts/cat@acme.example"]
    )
    func retriedReset(path: String) async throws {
        let owned = try await OwnedNumber()
        _ = try await owned.subscriber()
        func sendsCode(after seconds: Int, key: String) async throws -> Bool {
            let (api, sent) = (owned.api, owned.api.core.outbox.entries.count)
            api.core.clock.advance(seconds: seconds)
            let reply = try await api.ask(.post, path + "/reset", key: key)
            #expect(reply.status == 202 && reply.headers[.replayed] == nil, "that would reveal the user")
            return api.core.outbox.entries.count > sent
        }
        #expect(try await sendsCode(after: 61, key: "1"))
        #expect(try await !sendsCode(after: 61, key: "1"))
        #expect(try await sendsCode(after: 61, key: "2"))
        #expect(try await sendsCode(after: 600, key: "1"), "all strangers share their keys, so none is taken for good")
        #expect(try await !sendsCode(after: 61, key: "1"))
    }

    @Test("Wrong passwords and reset requests do not break If-Match on an account")
    func accountAttempts() async throws {
        let made = try await api.addUser("ann@acme.example", to: try await api.makeCustomer(as: verizon), as: verizon)
        let tag = try #require(made.headers[.eTag])
        let path = "/v1/accounts/ann@acme.example"
        _ = try await api.ask(.post, "/v1/session", #"{"mail": "ann@acme.example", "password": "not this one"}"#)
        _ = try await api.ask(.post, path + "/reset")
        let changed = try await api.ask(.patch, path, as: verizon, #"{"name": "Anne"}"#, headers: [.ifMatch: tag])
        #expect(changed["version"] == .number("4"), "\(changed.text)")
    }
}

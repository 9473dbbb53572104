import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("Port orders over HTTP", .inEachCountry)
struct PortOrderTests {
    let api: APIFixture
    let numbers = (1...3).map { "\(home)212736000\($0)" }

    init() async throws {
        api = try await APIFixture()
        for number in numbers { _ = try await api.ask(.post, "/v1/numbers/\(number)/allocate", as: verizon) }
    }

    @Test("A dry run of a step on one number of an order answers as the real step does")
    func dryRunOfOneNumber() async throws {
        #expect(try await api.ask(.post, "/v1/port-ins", as: telnyx, body(numbers)).status == 201)
        let path = "/v1/numbers/\(numbers[0])/port/cancel"
        let dryRun = try await api.ask(.post, path + "?dryRun=true", as: telnyx)
        let real = try await api.ask(.post, path, as: telnyx)
        #expect(real["state"] == .string("ended") && dryRun["state"] == real["state"])
        #expect(dryRun["number"]?["port"]?["postalCode"] == real["number"]?["port"]?["postalCode"])
    }

    @Test("An invitation cannot replace the subscriber while a port is open, even with an earlier code")
    func invitationDuringPort() async throws {
        let path = "/v1/numbers/\(numbers[0])"
        func invite() async throws -> String {
            api.core.clock.advance(seconds: 61)
            #expect(try await api.ask(.post, path + "/invite", as: verizon).status == 201)
            let codes = api.core.outbox.entries.compactMap { $0.event?.code }
            let code = try #require(codes.first)
            return #"{"code": "\#(code)", "password": "correct horse battery"}"#
        }
        #expect(try await api.ask(.post, path + "/reset", try await invite()).status == 200)
        let acceptance = try await invite()
        #expect(try await api.ask(.post, "/v1/port-ins", as: telnyx, body(numbers)).status == 201)
        #expect(try await api.ask(.post, path + "/reset", acceptance).code == "wrong-code")
        api.core.clock.advance(seconds: 61)
        #expect(try await api.ask(.post, path + "/invite", as: verizon).code == "port-pending")
    }

    private var verizon: String { api.core.verizonToken }
    private var telnyx: String { api.core.telnyxToken }

    private func body(_ numbers: [String], _ more: String = "") -> String {
        let list = numbers.map { "\"\($0)\"" }.joined(separator: ", ")
        // A Saturday night in New York.
        return #"{"numbers": [\#(list)], "dueAt": "2026-02-07T22:00-05:00", "postalCode": "10025"\#(more)}"#
    }

    @Test("A correcting order needs only its original, a due date and the detail that was wrong")
    func correction() async throws {
        let placed = try await api.ask(.post, "/v1/port-ins", as: telnyx, body(numbers, #", "name": "Acme""#))
        let id = try #require(placed.order)
        let (path, again) = (
            "/v1/port-orders/\(id)/resubmit", #"{"dueAt": "2026-02-07T22:00-05:00", "postalCode": "10026"}"#
        )
        #expect(try await api.ask(.post, path, as: telnyx, again).code == "port-state")
        let rejection = #"{"cause": "postal-code-mismatch", "numbers": ["\#(numbers[0])"]}"#
        #expect(try await api.ask(.post, "/v1/port-orders/\(id)/reject", as: verizon, rejection).status == 200)
        let order = try await api.ask(.post, path, as: telnyx, again)
        #expect(order.status == 200 && order["corrects"] == .string(id), "\(order.text)")
        #expect(order["name"] == .string("Acme") && order["postalCode"] == .string("10026"))
        #expect(order["counts"]?["numbers"]?.integer == 1 && order.text.contains(numbers[0]))
    }

    @Test("The API contract by example: a check, an order, a response for one number, and one for the rest")
    func contract() async throws {
        let check = try await api.ask(.post, "/v1/port-ins", as: telnyx, body(numbers, #", "dryRun": true"#))
        #expect(check.status == 200 && check.group?["state"] == "not-placed" && check.order == nil, "\(check.text)")
        let order = try await api.placeOrder(as: telnyx, body(numbers))
        #expect(order["state"] == .string("requested"), "\(order.text)")
        #expect(order["dueAt"] == .string("2026-02-08T03:00:00.000Z"))
        #expect(
            order["dueAtLocal"] == .string("2026-02-08 03:00 UTC")
                || order.text.contains(home.choose(us: "America/New_York", gb: "Europe/London"))
        )
        let path = "/v1/port-orders/" + (try #require(order["id"]?.string))
        let inbox = try await api.ask(.get, "/v1/port-queue?side=losing", as: verizon)
        #expect(inbox["items"]?.elements?.first?["count"] == .number("3"))
        let rejection = #"{"cause": "POSTAL-CODE-MISMATCH", "numbers": ["\#(numbers[0])"]}"#
        #expect(try await api.ask(.post, path + "/reject", as: telnyx, rejection).status == 403)
        #expect(try await api.ask(.post, path + "/reject", as: verizon, rejection).status == 200)
        let approved = try await api.ask(.post, path + "/approve", as: verizon, #"{"remarks": "see you"}"#)
        #expect(
            approved["state"] == .string("approved") && approved["answer"] == .string("see you"),
            "\(approved.text)"
        )
        let last = approved["numbers"]?.elements?.last
        #expect(last?["state"] == .string("rejected") && last?["cause"] == .string("postal-code-mismatch"))
        let moved = try await api.ask(.post, path + "/move", as: telnyx, #"{"dueAt": "2026-02-14T22:00-05:00"}"#)
        #expect(moved["dueAt"] == .string("2026-02-15T03:00:00.000Z"))
        #expect(try await api.ask(.post, path + "/cancel", as: telnyx)["state"] == .string("cancelled"))
    }

    @Test("All portability problems and invalid numbers are reported, and nothing is ordered")
    func obstacles() async throws {
        _ = try await api.ask(.post, "/v1/numbers/\(numbers[0])/lock", as: verizon)
        let wanted = numbers + ["\(home)2127369999", "nonsense"]
        let refused = try await api.ask(.post, "/v1/port-ins", as: telnyx, body(wanted))
        #expect(refused.status == 200 && refused.order == nil, "\(refused.text)")
        let codes = refused["notPortable"]?.elements?.compactMap { $0["obstacles"]?.elements?.first?["code"]?.string }
        #expect(codes == ["number", "port-lock", "not-assigned"])
        let order = try await api.ask(.post, "/v1/port-ins", as: telnyx, body(wanted, #", "leaveOut": true"#))
        #expect(order.status == 201 && order.group?["numbers"]?.elements?.count == 2, "\(order.text)")
    }

    @Test("With a customer's PIN, an order needs no number list and no approval; without it, nothing is revealed")
    func pin() async throws {
        let customer = try #require(
            try await api.ask(.post, "/v1/customers", as: verizon, #"{"name": "Acme"}"#)["id"]?.string
        )
        for number in ["\(home)2127360007", "\(home)2127360008"] {
            let body = #"{"customer": "\#(customer)"}"#
            _ = try await api.ask(.post, "/v1/numbers/\(number)/allocate", as: verizon, body)
        }
        let issued = try await api.ask(.post, "/v1/customers/\(customer)/pin", as: verizon)
        let pin = try #require(issued["pin"]?.string)
        func order(_ pin: String, _ more: String = "") async throws -> Reply {
            let body = #"{"pin": "\#(pin)", "dueAt": "2026-02-07T22:00-05:00"\#(more)}"#
            return try await api.ask(.post, "/v1/port-ins", as: telnyx, body)
        }
        let wrong = try await order("7Q4M-K2XD-9F3T", #", "dryRun": true"#)
        #expect(wrong.group?["problem"]?["code"] == "wrong-pin" && !wrong.text.contains("\(home)212"))
        let placed = try await order(pin)
        #expect(placed.status == 201 && placed.group?["state"] == "approved", "\(placed.text)")
        #expect(placed.group?["numbers"]?.elements?.count == 2 && placed.group?["hasPIN"] == .bool(true))
        #expect(!placed.text.contains(pin) && !placed.text.contains("scrypt"))
        let neither = try await api.ask(.post, "/v1/port-ins", as: telnyx, #"{"dueAt": "2026-02-07T22:00-05:00"}"#)
        #expect(neither.status == 422)
    }

    @Test("Only the two carriers and administrators can see the subscriber's account data at the losing carrier")
    func details() async throws {
        let path = "/v1/numbers/\(numbers[0])"
        let body = #"{"name": "JANE DOE", "accountNumber": "4711"}"#
        let asked = try await api.ask(.post, path + "/port", as: telnyx, body)
        #expect(asked["number"]?["port"]?["accountNumber"] == .string("4711"), "\(asked.text)")
        #expect(try await api.ask(.get, "/v1/port-queue?side=losing", as: verizon).text.contains("4711"))
        #expect(try await api.ask(.get, path + "/port", as: verizon).text.contains("4711"))
        #expect(!(try await api.ask(.get, path)).text.contains("4711"))
        #expect(!(try await api.ask(.get, "/v1/numbers/export?ocn=9104", as: verizon)).text.contains("4711"))
        #expect(!(try await api.ask(.get, "/v1/changes", as: api.core.administratorToken)).text.contains("4711"))
    }
}

import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("References, bulk lookups, and bulk orders over HTTP", .inEachCountry)
struct ManyNumbersTests {
    private let path = "/v1/numbers/\(home)2122200123"

    private func held() async throws -> APIFixture {
        let api = try await APIFixture()
        let body = #"{"cnam": "JANE", "type": "mobile", "reference": "B-4711 é"}"#
        #expect(try await api.ask(.post, path + "/allocate", as: api.core.verizonToken, body).status == 201)
        return api
    }

    @Test("A reference appears in responses, lists, exports, and changes only for its own carrier")
    func reference() async throws {
        let api = try await held()
        let places = [
            path, path + "/history", path + "?version=1", "/v1/numbers?ocn=9104", "/v1/numbers/export?ocn=9104",
            "/v1/numbers/export?ocn=9104&format=ndjson", "/v1/changes?kind=number",
        ]
        for place in places {
            let own = try await api.ask(.get, place, as: api.core.verizonToken)
            #expect(own.status == 200 && own.text.contains("B-4711"), "\(place)")
            for token in [nil, api.core.telnyxToken, api.core.administratorToken] {
                #expect(!(try await api.ask(.get, place, as: token)).text.contains("B-4711"), "\(place)")
            }
        }
        #expect(try await api.ask(.get, path + "/reference", as: api.core.verizonToken).text == "B-4711 é")
        #expect(try await api.ask(.get, path + "/reference", as: api.core.administratorToken).status == 403)
        let found = try await api.ask(.get, "/v1/numbers?reference=B-4711%20%C3%A9", as: api.core.verizonToken)
        #expect(found["items"]?.elements?.count == 1)
        #expect(try await api.ask(.get, "/v1/numbers?reference=B", as: api.core.administratorToken).code == "field")
        let changed = try await api.ask(.patch, path, as: api.core.verizonToken, #"{"reference": null}"#)
        #expect(changed["reference"] == .null)
    }

    @Test("A release counts on its own day, and there is no data for the time before a number's records")
    func disconnectedSince() async throws {
        let api = try await held()
        func answer(since day: String) async throws -> [JSONValue?] {
            let body = #"{"numbers": ["\#(home)2122200123"], "since": "\#(day)"}"#
            let reply = try await api.ask(.post, "/v1/numbers/lookup", as: api.core.telnyxToken, body)
            return ["disconnected", "isDisconnected"].map { reply["items"]?.elements?.first?[$0] }
        }
        // The number was allocated on January 31.
        #expect(try await answer(since: "2026-01-30") == ["no-data", .none])
        #expect(try await answer(since: "2026-01-31") == ["no", false])
        api.core.clock.advance(days: 1)
        let release = RegistryFixture.request("release", api.core.verizonCaller)
        _ = try await api.core.registry.numbers.release(RegistryFixture.number("\(home)2122200123"), release)
        #expect(try await answer(since: "2026-02-01") == ["yes", true])
        #expect(try await answer(since: "2026-02-02") == ["no", false])
    }

    @Test("A bulk lookup keeps the request order, and an invalid number has the reason in its row")
    func lookUp() async throws {
        let api = try await held()
        let body =
            #"{"numbers": ["212 220 0123", "\#(home)2122200124", "--", "\#(home)2122200123"], "since": "2026-01-01"}"#
        let reply = try await api.ask(.post, "/v1/numbers/lookup", as: api.core.telnyxToken, body)
        #expect(reply.status == 200)
        let items = try #require(reply["items"]?.elements)
        #expect(items.map { $0["state"] } == [.string("assigned"), .string("available"), nil, .string("assigned")])
        #expect(items[0]["number"] == .string("\(home)2122200123") && items[0]["ocn"] == .string("9104"))
        #expect(items[0]["obstacles"] == .array([]) && items[0]["disconnected"] == "no-data")
        #expect(items[1]["obstacles"] == .array([.string("not-assigned")]))
        #expect(items[2]["number"] == .string("--") && items[2]["code"] == .string("number"))
        #expect(items[2]["detail"] == .string("This is not a telephone number."))
        for (body, status) in [
            ("{}", 422), (#"{"numbers": ["1"], "since": "yesterday"}"#, 422), (#"{"numbers": []}"#, 200),
        ] {
            #expect(try await api.ask(.post, "/v1/numbers/lookup", as: api.core.telnyxToken, body).status == status)
        }
        let many = "[" + Array(repeating: "\"1\"", count: 10_001).joined(separator: ",") + "]"
        let refused = try await api.ask(.post, "/v1/numbers/lookup", as: api.core.telnyxToken, "{\"numbers\": \(many)}")
        #expect(refused.code == "field")
        #expect(try await api.ask(.post, "/v1/numbers/lookup", body).status == 401)
    }

    @Test("An order by filters runs as a job, and an order by list is answered immediately")
    func orders() async throws {
        let api = try await held()
        let token = api.core.verizonToken
        let update =
            #"{"operation": "update", "numbers": ["\#(home)2122200123", "\#(home)2122200124"], "fields": {"cnam": "JIM"}}"#
        let report = try await api.ask(.post, "/v1/orders", as: token, update)
        #expect(report["counts"]?["done"] == .number("1") && report["counts"]?["rejected"] == .number("1"))
        let suspend = #"{"operation": "suspend", "where": {"q": "jim", "state": "assigned"}}"#
        let job = try await api.ask(.post, "/v1/orders", as: token, suspend, key: "s-1")
        #expect(job.status == 202 && job["id"] == .string("s-1"))
        await api.core.registry.jobs.waitForJobs()
        let end = try await api.ask(.get, "/v1/orders/s-1", as: token)
        #expect(end["state"] == .string("done"))
        #expect(end["total"] == .number("1") && end["results"]?.elements?.first?["outcome"] == .string("done"))
        #expect(try await api.ask(.get, path)["state"] == .string("suspended"))
        let wrong = [
            (#"{"operation": "suspend", "where": {"state": "gone"}}"#, "where.state"),
            (#"{"operation": "suspend", "where": {"colour": "red"}}"#, "where.colour"),
            (#"{"operation": "allocate", "where": {"all": true}}"#, "where"),
            (#"{"operation": "update", "where": {"all": true}}"#, "fields"),
            (#"{"operation": "lock", "numbers": [], "locks": ["door"]}"#, "locks"),
        ]
        for (body, field) in wrong {
            let reply = try await api.ask(.post, "/v1/orders", as: token, body)
            #expect(reply["field"] == .string(field), "\(reply.text)")
        }
    }

    @Test("An order with too many numbers is rejected as too large, however many it has", arguments: [10_001, 10_002])
    func tooMany(count: Int) async throws {
        let api = try await APIFixture()
        let numbers = (0..<count).map { #""+\#(12_122_200_000 + $0)""# }.joined(separator: ",")
        let body = #"{"operation": "allocate", "numbers": [\#(numbers)]}"#
        let reply = try await api.ask(.post, "/v1/orders", as: api.core.verizonToken, body)
        #expect(reply.status == 422 && reply.code == "order-too-large")
    }
}

import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing
import Wire

@Suite("Adding, removing and selecting single tags", .inEachCountry)
struct TagTests {
    private let api: APIFixture
    private let token: String
    private let path = "/v1/numbers/\(home)2122200101"

    init() async throws {
        api = try await APIFixture()
        token = api.core.verizonToken
        let bodies = [#"{"tags": ["fax", "lobby"]}"#, #"{"cnam": "FAXON LLC"}"#, #"{"tags": ["fax-old", "Fax"]}"#]
        for (place, body) in bodies.enumerated() {
            try await api.must(.post, "/v1/numbers/\(home)212220010\(place + 1)/allocate", as: token, body)
        }
    }

    private func tags(_ path: String) async throws -> JSONValue? { try await api.must(.get, path, as: token)["tags"] }

    @Test("The other tags stay")
    func edit() async throws {
        try await api.must(.patch, path, as: token, #"{"addTags": ["audit", "fax"], "remove_tags": "lobby,absent"}"#)
        #expect(try await tags(path) == ["audit", "fax"])
    }

    @Test(
        "Null is the same as leaving a member out, unless it is a field",
        arguments: ["addTags", "remove_tags", "custom"]
    )
    func null(member: String) async throws {
        try await api.must(.patch, path, as: token, #"{"\#(member)": null}"#)
        #expect(try await tags(path) == ["fax", "lobby"])
        let order =
            #"{"operation": "update", "numbers": ["\#(home)2122200101"], "fields": {"tags": "a", "\#(member)": null}}"#
        try await api.must(.post, "/v1/orders", as: token, order)
        #expect(try await tags(path) == ["a"])
    }

    @Test("An edit that waits for another applies to the other's result")
    func concurrent() async throws {
        let key = RegisterKeys.key(RegistryFixture.number("\(home)2122200101"))
        api.core.registers.pause(key)
        async let first = api.ask(.patch, path, as: token, #"{"addTags": "a"}"#)
        await api.core.registers.arrival(key)
        async let second = api.ask(.patch, path, as: token, #"{"addTags": "b"}"#)
        api.core.registers.resume(key)
        _ = try await (first, second)
        #expect(try await tags(path) == ["a", "b", "fax", "lobby"])
    }

    @Test("Adding and removing a tag are different requests")
    func requestID() async throws {
        #expect(try await api.ask(.patch, path, as: token, #"{"addTags": "a"}"#, key: "t").status == 200)
        #expect(try await api.ask(.patch, path, as: token, #"{"removeTags": "a"}"#, key: "t").status != 200)
    }

    @Test("Contradictions, invalid tags and a 21st tag are refused")
    func refusals() async throws {
        let many = (1...19).map { "t\($0)" }.joined(separator: ",")
        let wrong = [
            (#"{"addTags": "a", "tags": "b"}"#, "addTags"), (#"{"addTags": "a", "removeTags": "a"}"#, "removeTags"),
            (#"{"addTags": "a b"}"#, "addTags"), (#"{"removeTags": []}"#, "removeTags"),
            (#"{"addTags": "\#(many)"}"#, "addTags"),
        ]
        for (body, field) in wrong {
            #expect(try await api.ask(.patch, path, as: token, body)["field"] == .string(field), "\(body)")
        }
        let release = #"{"operation": "release", "numbers": ["\#(home)2122200101"], "fields": {"removeTags": "fax"}}"#
        #expect(try await api.ask(.post, "/v1/orders", as: token, release)["field"] == "operation")
        #expect(try await api.ask(.get, "/v1/numbers?tag=fax,lobby", as: token)["field"] == "tag")
        #expect(try await tags(path) == ["fax", "lobby"])
    }

    @Test("A tag selects only itself in lists, exports and jobs")
    func select() async throws {
        for place in ["/v1/numbers?tag=fax", "/v1/numbers/export?tag=fax"] {
            let text = try await api.must(.get, place, as: token).text
            #expect(text.contains("2200101") && !text.contains("2200102") && !text.contains("2200103"), "\(place)")
        }
        var query = HoldingsQuery(limit: 1)
        query.tag = "fax"
        let world = try await CustomerWorld(api.core)
        let caller = api.core.verizonCaller
        #expect(try await api.core.registry.numbers.count(query, caller: caller).count == 1)
        let changes = try NumberChanges(["addTags": "audit"])
        let order = JobSpec(operation: .update, selection: .holdings(query), changes: changes)
        #expect(try await world.finish(order, world.request(caller)).total == 1)
        #expect(try await tags(path) == ["audit", "fax", "lobby"])
        #expect(try await tags("/v1/numbers/\(home)2122200103") == ["Fax", "fax-old"])
    }

    @Test("Customers and other carriers cannot filter by a carrier's tags")
    func privacy() async throws {
        let world = try await CustomerWorld(api.core)
        var query = HoldingsQuery(limit: 10)
        (query.tag, query.ocn) = ("fax", RegistryFixture.verizon)
        for caller in [world.user(of: world.acme), api.core.telnyxCaller] {
            #expect(await failure { try await api.core.registry.numbers.list(query, caller: caller) } != nil)
        }
    }
}

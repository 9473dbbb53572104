import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("The log of who changed what")
struct LogTests {
    private let api: APIFixture
    private var token: String { api.core.verizonToken }

    init() async throws {
        api = try await APIFixture()
        try await api.core.setDefaultLRNs(true)
        api.core.clock.advance(days: 1)
    }

    private static func number(_ line: Int) -> String { "+1212220\(1_000 + line)" }

    /// Follows every cursor. The fixture's own changes are a day older.
    private func log(_ filter: String = "", as other: String? = nil, limit: Int = 3) async throws -> [JSONValue] {
        var (entries, cursor): ([JSONValue], String?) = ([], "")
        while let place = cursor {
            let page = try await api.must(
                .get,
                "/v1/log?since=2026-02-01&limit=\(limit)" + filter + place,
                as: other ?? token
            )
            entries += page["items"]?.elements ?? []
            cursor = page["next"]?.string.map { "&cursor=" + $0 }
        }
        return entries
    }

    private func records(_ filter: String = "", as other: String? = nil) async throws -> [String] {
        try await log(filter, as: other).compactMap { $0["record"]?.string }
    }

    private func change(_ line: Int, _ verb: String, _ body: String = "{}", as other: String? = nil) async throws {
        api.core.clock.advance(seconds: 1)
        try await api.must(
            verb.isEmpty ? .patch : .post,
            "/v1/numbers/" + Self.number(line) + verb,
            as: other ?? token,
            body
        )
    }

    @Test("It lists every change once, newest first, across authors and days, and filters them")
    func filters() async throws {
        let key = try await api.must(.post, "/v1/api-keys", as: token, #"{"name": "Billing sync"}"#)["token"]?.string
        for line in 0..<8 {
            try await change(line, "/allocate", #"{"cnam": "OLD"}"#, as: line.isMultiple(of: 2) ? key : nil)
            if line % 3 == 2 { api.core.clock.advance(days: 1) }
        }
        try await change(20, "/allocate", as: api.core.telnyxToken)
        try await change(0, "", #"{"cnam": "NEW"}"#)
        #expect(try await records().dropLast() == [0, 7, 6, 5, 4, 3, 2, 1, 0].map(Self.number))
        #expect(try await records("&author=billing%20SYNC") == [6, 4, 2, 0].map(Self.number))
        #expect(try await records("&until=2026-02-02").dropLast() == [5, 4, 3, 2, 1, 0].map(Self.number))
        let history = try await log("&record=(212)%20220-1000", limit: 1)
        #expect(history.map { $0["change"]?["version"]?.integer } == [2, 1])
        #expect(history[1]["change"]?["actorName"]?.string == "Billing sync")
        #expect(try await records(as: api.core.telnyxToken) == [Self.number(20)])
        #expect(try await records(as: api.core.administratorToken).count == 11)
        #expect(try await api.must(.get, "/v1/log?format=csv", as: token).text.contains("cnam: OLD -> NEW"))
        for typo in [
            "author=nobody", "record=nonsense", "customer=none", "cursor=xyz", "job=typo",
            "until=2026-01-01&since=2026-01-02",
        ] {
            let reply = try await api.ask(.get, "/v1/log?" + typo, as: token)
            #expect(reply["field"]?.string == String(typo.prefix { $0 != "=" }), "\(reply.text)")
        }
    }

    @Test("A job that reuses a colleague's ID is still shown as its own author's")
    func sharedID() async throws {
        let key = try await api.must(.post, "/v1/api-keys", as: token, #"{"name": "Billing sync"}"#)["token"]?.string
        for (first, count, author) in [(0, 20, token), (20, 2, key)] {
            api.core.clock.advance(seconds: 1)
            let body = #"{"operation": "allocate", "range": {"first": "\#(Self.number(first))", "count": \#(count)}}"#
            try #require(try await api.ask(.post, "/v1/orders", as: author, body, key: "nightly").status == 200)
        }
        let jobs = try await log().prefix(2)
        #expect(jobs.map { $0["change"]?["actorName"]?.string == "Billing sync" } == [true, false])
        #expect(jobs.map { $0["record"]?.string } == [Self.number(20), Self.number(0)])
        #expect(try await records("&job=nightly").count == 22)
    }

    @Test("A job is one entry that opens, and a larger one costs a page no more")
    func job() async throws {
        func cost() async throws -> Int {
            let before = api.core.registers.lookUpCount
            _ = try await log(limit: 50)
            return api.core.registers.lookUpCount - before
        }
        func sync(_ lines: Range<Int>, key: String) async throws {
            api.core.clock.advance(seconds: 1)
            try await api.sync("number,state\n" + lines.map { Self.number($0) + ",suspended\n" }.joined(), key: key)
            while !api.core.registry.jobs.isIdle { await Task.yield() }
        }
        try await sync(0..<10, key: "small")
        let small = try await cost()
        try await sync(10..<1_210, key: "large")
        #expect(try await cost() <= 2 * small)
        let entries = try await log()
        #expect(
            entries.map { $0["job"]?.string } == ["large", "small"]
                && entries.map { $0["count"]?.integer } == [1_200, 10]
        )
        #expect(entries[0]["jobKind"]?.string == "import")
        #expect(try await records("&job=small") == (0..<10).flatMap { [Self.number($0), Self.number($0)] })
        #expect(try await api.ask(.get, "/v1/log?job=small", as: api.core.telnyxToken)["field"] == "job")
    }

    @Test("A customer's log has its former numbers until they left it, and nothing that was erased")
    func customer() async throws {
        try await api.sync(
            "number,customer_name,customer_reference\n\(Self.number(0)),Acme,A1\n\(Self.number(1)),Bolt,B1\n"
        )
        try await change(0, "", #"{"notes": "secret-note"}"#)
        try await change(0, "", #"{"customer": "B1"}"#)
        try await change(0, "", #"{"cnam": "BOLT"}"#)
        let entries = try await log("&customer=Acme")
        #expect(entries.map { $0["change"]?["version"]?.integer } == [3, 2, 1, 1])
        #expect(entries.contains { $0["name"]?.string == "Acme" })
        try await change(0, "/release")
        let erase = RegistryFixture.request("erase", api.core.administrator)
        _ = try await api.core.registry.erasures.erase(RegistryFixture.number(Self.number(0)), erase)
        #expect(try await !log().contains { $0.prettyText.contains("secret-note") })
        #expect(try await log("&customer=Acme").map { $0["kind"]?.string } == ["customer"])
    }

    @Test("A carrier keeps its past up to a port-out, and sees nothing of the next carrier")
    func portOut() async throws {
        try await change(0, "/allocate")
        api.core.clock.advance(seconds: 1)
        let hand = RegistryFixture.request("hand", api.core.verizonCaller)
        _ = try await api.core.registry.ports.handOver(
            RegistryFixture.number(Self.number(0)),
            to: RegistryFixture.telnyx,
            hand
        )
        try await change(0, "", #"{"notes": "rival"}"#, as: api.core.telnyxToken)
        for filter in ["", "&record=2122201000"] {
            #expect(
                try await log(filter).map { $0["change"]?["operation"]?.string } == [
                    "handOverNumber", "allocateNumber",
                ]
            )
        }
        #expect(try await log().first?["change"]?["changes"]?.elements?.isEmpty == true)
        #expect(try await api.ask(.get, "/v1/log?record=" + api.core.telnyxCaller.actor, as: token).status == 404)
        let rival = try #require(api.core.telnyxCaller.keyID)
        #expect(try await records("&author=" + rival).isEmpty)
    }
}

import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("Custom fields", .inEachCountry)
struct CustomFieldTests: MergerFixture {
    let owned: OwnedNumber
    private let path = OwnedNumber.path
    private static let all: Set = ["f_public", "f_shared", "f_personal", "f_audited", "f_private", "cost_center"]

    init() async throws {
        owned = try await OwnedNumber()
        for privacy in FieldPrivacy.allCases {
            let survives = privacy == .public || privacy == .personal
            try await add(#""name": "f_\#(privacy)", "privacy": "\#(privacy)", "survivesPort": \#(survives)"#, as: root)
        }
        try await add(#""name": "cost_center""#, as: owned.verizon)
        try await set(Self.all.map { #""\#($0)": "v-\#($0)""# }.joined(separator: ","))
    }

    private func add(_ members: String, as token: String) async throws {
        try await api.must(.post, "/v1/fields", as: token, "{\(members)}")
    }

    @discardableResult
    private func set(_ members: String) async throws -> JSONValue? {
        try await api.must(.patch, path, as: owned.verizon, #"{"custom": {\#(members)}}"#)["custom"]
    }

    /// The fields whose values a response has anywhere.
    private func seen(in address: String? = nil, as token: String?) async throws -> Set<String> {
        let reply = try await api.ask(.get, address ?? path, as: token)
        try #require(reply.status == 200, "\(reply.text)")
        return Self.all.filter { reply.text.contains("v-" + $0) }
    }

    private func importing(_ csv: String, _ query: String = "") async throws -> Reply {
        try await api.ask(
            .post,
            "/v1/numbers/import" + query,
            as: owned.verizon,
            csv,
            headers: [.contentType: "text/csv"]
        )
    }

    private func handOver() async throws {
        try await api.must(.post, path + "/port/hand-over", as: owned.verizon, #"{"ocn": "073H"}"#)
        api.core.clock.advance(seconds: 60)
    }

    @Test("Each reader sees its classes, in every output")
    func privacy() async throws {
        #expect(try await seen(as: nil) == ["f_public"])
        for address in [path, "/v1/changes?limit=1000"] {
            #expect(try await seen(in: address, as: owned.telnyx) == ["f_public", "f_shared"])
        }
        for address in [path, path + "/history", "/v1/numbers", "/v1/numbers/export"] {
            #expect(try await seen(in: address, as: owned.verizon) == Self.all)
            #expect(try await seen(in: address, as: root) == Self.all.subtracting(["f_private", "cost_center"]))
            #expect(try await seen(in: address, as: owned.acme) == ["f_public", "f_shared", "f_personal"])
        }
        for token in [root, owned.telnyx, owned.acme] {
            #expect(try await !api.must(.get, "/v1/fields", as: token).text.contains("cost_center"))
        }
        #expect(try await api.ask(.get, "/v1/numbers?custom=f_private", as: root).status == 422)
        #expect(try await api.ask(.get, "/v1/numbers?custom=f_audited", as: owned.acme).status == 422)
        #expect(try await api.ask(.patch, path, as: owned.acme, #"{"f_public": "mine"}"#).status == 422)
    }

    @Test("A port takes only the values that survive it, and a reversal brings back the rest")
    func port() async throws {
        try await handOver()
        #expect(try await seen(as: owned.telnyx) == ["f_public", "f_personal"])
        #expect(try await seen(in: path + "/history", as: owned.telnyx) == ["f_public", "f_shared"])
        for token in [owned.verizon, owned.telnyx] {
            try await api.must(.post, path + "/port/reverse", as: token, #"{"cause": "wrong-number"}"#)
        }
        #expect(try await seen(as: owned.verizon) == Self.all)
    }

    @Test("An erasure after a port removes the former carrier's values")
    func portErasure() async throws {
        try await handOver()
        api.core.clock.advance(days: 30)
        try await api.must(.post, path + "/erase", as: root)
        #expect(try await seen(in: path + "/history", as: root) == ["f_public", "f_personal"])
    }

    @Test("Personal values leave with their customer, and an erasure after the release removes all")
    func owners() async throws {
        try await api.must(.patch, path, as: owned.verizon, #"{"customer": "bolt"}"#)
        #expect(try await seen(as: owned.verizon) == Self.all.subtracting(["f_personal"]))
        try await api.must(.post, path + "/release", as: owned.verizon)
        try await api.must(.post, path + "/erase", as: root)
        #expect(try await seen(in: path + "/history", as: owned.verizon) == [])
    }

    @Test("A merger brings the values and the private definitions")
    func merger() async throws {
        #expect(try await api.ask(.patch, path, as: owned.telnyx, #"{"cost_center": "x"}"#).code == "unknown-field")
        try await merge()
        #expect(try await seen(in: "/v1/numbers/export", as: owned.telnyx) == Self.all)
    }

    @Test("Values get one spelling, and a wrong one names the field and the rule")
    func types() async throws {
        for members in [
            #""name": "fee", "type": "number""#, #""name": "fax", "type": "yes-no""#,
            #""name": "tier", "type": "choice", "choices": ["Gold", "Silver"]"#,
        ] {
            try await add(members, as: owned.verizon)
        }
        let values = try await set(#""fee": "007.50", "fax": true, "tier": " gold""#)
        #expect([values?["fee"], values?["fax"], values?["tier"]] == ["7.5", "yes", "Gold"])
        let wrong = [
            (#""fee": "1,200""#, "custom.fee must be a number"), (#""fax": "maybe""#, "custom.fax must be yes or no"),
            (#""tier": "Tin""#, "custom.tier must be one of Gold, Silver"), (#""tier": ["Gold"]"#, "single value"),
            (#""cost_centre": "1""#, "did you mean cost_center?"),
            (#""cost_center": "\#(String(repeating: "x", count: 201))""#, "at most 200"),
        ]
        for (member, text) in wrong {
            let reply = try await api.ask(.patch, path, as: owned.verizon, "{\(member)}")
            #expect(reply.text.contains(text), "\(reply.text)")
        }
    }

    @Test("A definition can't take a name in use, be wider than its author may, or pass the limit")
    func definitions() async throws {
        let names = ["cnam", "zip", "status", "Cost", "costcenter", "custom_cost_center", "f_public"].map {
            #""name": "\#($0)""#
        }
        let others = [#""privacy": "public""#, #""survivesPort": true"#, #""type": "choice""#].map {
            #""name": "x", "# + $0
        }
        for members in names + others {
            #expect(
                try await api.ask(.post, "/v1/fields", as: owned.verizon, "{\(members)}").status == 422,
                "\(members)"
            )
        }
        #expect(try await api.ask(.post, "/v1/fields", as: root, #"{"name": "cost_center"}"#).status == 422)
        for token in [owned.acme, try await owned.auditor()] {
            #expect(try await api.ask(.post, "/v1/fields", as: token, #"{"name": "x"}"#).status == 403)
        }
        #expect(try await api.ask(.delete, "/v1/fields/f_public", as: owned.verizon).status == 403)
        for count in 2...20 { try await add(#""name": "f\#(count)""#, as: owned.verizon) }
        #expect(
            try await api.ask(.post, "/v1/fields", as: owned.verizon, #"{"name": "x"}"#).text.contains("limit is 20")
        )
    }

    @Test("A removed field's values can be cleared, and a wider field of that name doesn't reveal them")
    func removal() async throws {
        for name in ["f_audited", "f_shared"] { try await api.must(.delete, "/v1/fields/" + name, as: root) }
        #expect(try await api.ask(.patch, path, as: owned.verizon, #"{"f_shared": "x"}"#).text.contains("was removed"))
        #expect(try await set(#""f_shared": null"#)?["f_shared"] == nil)
        try await add(#""name": "f_audited", "privacy": "public""#, as: root)
        try await set(#""f_audited": "v-f_audited""#)
        #expect(try await seen(as: nil) == ["f_public"])
        try await api.must(.delete, "/v1/fields/f_public", as: root)
        try await add(#""name": "f_public""#, as: root)
        try await set(#""f_public": "v-f_public""#)
        #expect(try await seen(as: nil) == [])
    }

    @Test("An export imports unchanged, and a heading is read in any spelling")
    func files() async throws {
        try await add(#""name": "tier", "type": "choice", "choices": ["a", "b"]"#, as: owned.verizon)
        try await set(#""tier": "b""#)
        try await api.must(.patch, "/v1/fields/tier", as: owned.verizon, #"{"choices": ["a"]}"#)
        #expect(try await importing("number,tier\n\(OwnedNumber.number),c\n").text.contains("must be one of a"))
        let export = try await api.must(.get, "/v1/numbers/export", as: owned.verizon).text
        #expect(try await importing(export)["unchanged"] == 1)
        let csv = "number,Cost Center\n\(OwnedNumber.number),0042\n"
        #expect(
            try await importing(csv, "?dryRun=true").text.contains(
                #""field":"custom.cost_center","old":"v-cost_center""#
            )
        )
        #expect(try await importing(csv)["changed"] == 1)
        #expect(try await importing(csv.replacing("0042", with: "42"))["unchanged"] == 1)
        #expect(try await importing(csv.replacing("0042", with: ""), "?blankCells=keep")["unchanged"] == 1)
        #expect(
            try await importing("number,Dept\n\(OwnedNumber.number),7\n", "?columns=Dept%3Dcost_center")["changed"] == 1
        )
    }

    @Test("Filters select by value or by range, also for a job")
    func filters() async throws {
        for last in 2...3 { try await allocate("\(home)212736000\(last)") }
        func count(_ query: String) async throws -> Int? {
            try await api.must(.get, "/v1/numbers?" + query, as: owned.verizon)["items"]?.elements?.count
        }
        for (filter, expected) in [("", 1), ("%3D", 2), ("%3Dv-cost_center", 1), ("%3Dv-cost", 0)] {
            #expect(try await count("custom=cost_center" + filter) == expected)
        }
        let range = "\(home.trunk)2127360001-\(home.trunk)2127360002"
        #expect(try await count("q=" + range) == 2)
        let order =
            #"{"operation": "update", "where": {"custom": "cost_center:none", "q": "\#(range)"}, "fields": {"cost_center": "a b"}}"#
        try await api.must(.post, "/v1/orders", as: owned.verizon, order)
        await api.core.registry.jobs.waitForJobs()
        #expect(try await count("custom=cost_center%3Da%20b") == 1)
    }

    @Test("A merger reports a field with two types, and makes it text")
    func clashingTypes() async throws {
        try await add(#""name": "site""#, as: owned.verizon)
        try await add(#""name": "site", "type": "number""#, as: owned.telnyx)
        let merger = #"{"from": "9104", "to": "073H"}"#
        #expect(try await api.must(.post, "/v1/mergers?dryRun=true", as: root, merger).text.contains("field-type"))
        try await api.must(.post, "/v1/mergers", as: root, merger)
        await api.core.registry.mergers.workOnce()
        try await api.must(.patch, path, as: owned.telnyx, #"{"site": "North"}"#)
    }

    @Test("A node that has not heard of a field asks the majority")
    func lagging() async throws {
        let peer = await api.lagging()
        try await add(#""name": "site""#, as: root)
        #expect(try await peer.must(.patch, path, as: owned.verizon, #"{"site": "A"}"#)["custom"]?["site"] == "A")
    }
}

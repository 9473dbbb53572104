import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing
import Wire

@Suite("Reclaiming undoes a release")
struct ReclaimTests {
    private let owned: OwnedNumber
    private let path: String = OwnedNumber.path
    private var api: APIFixture { owned.api }
    private var verizon: String { owned.verizon }

    init() async throws {
        owned = try await OwnedNumber()
        try await api.must(.post, "/v1/fields", as: verizon, #"{"name": "contract"}"#)
        let fields =
            #"{"routingNumber": "+12127380000", "reachability": "sip:a@b.example", "reference": "R", "contract": "C"}"#
        try await api.must(.patch, path, as: verizon, fields)
        try await api.must(.post, path + "/lock", as: owned.acme)
    }

    private func service(as token: String? = nil) async throws -> [JSONValue?] {
        let record = try await api.must(.get, path, as: token ?? verizon)
        return ["state", "routingNumber", "reachability", "reference", "custom", "cnam", "lock", "customer"].map {
            record[$0]
        }
    }

    private func steps(_ verbs: String...) async throws {
        for verb in verbs { try await api.must(.post, path + "/" + verb, as: verizon) }
    }

    /// Returns the order's report or its finished job.
    @discardableResult
    private func order(_ body: String, key: String, as token: String? = nil) async throws -> Reply {
        let reply = try await api.ask(.post, "/v1/orders", as: token ?? verizon, body, key: key)
        await api.core.registry.jobs.waitForJobs()
        return reply.status == 202 ? try await api.must(.get, "/v1/orders/" + key, as: token ?? verizon) : reply
    }

    @Test("The state, route, customer, fields and locks return, and the login doesn't")
    func restores() async throws {
        let subscriber = try await owned.subscriber()
        try await steps("lock", "suspend")
        let before = try await service()
        try await steps("release")
        #expect(await owned.notified(of: "released").contains(.mail(try #require(MailAddress("cat@acme.example")))))
        for verb in ["quarantine", "release", "quarantine", "release"] {
            try await api.must(.post, path + "/" + verb, as: owned.root)
        }
        for _ in 0..<2 { #expect(try await api.ask(.post, path + "/reclaim", as: verizon, key: "back").status == 200) }
        #expect(try await service() == before)
        #expect(try await api.ask(.get, "/v1/session", as: subscriber).status == 401)
        #expect(try await owned.logIn().status == 401)
        #expect(try await api.must(.post, path + "/unlock", as: owned.acme)["lock"] == ["carrier_port"])
    }

    @Test("Erased data and a removed customer stay away, with a warning", arguments: [true, false])
    func partly(isErased: Bool) async throws {
        try await steps("release")
        try await api.must(
            isErased ? .post : .delete,
            isErased ? path + "/erase" : "/v1/customers/acme",
            as: isErased ? owned.root : verizon
        )
        let job = try await order(#"{"operation": "reclaim", "where": {"state": "aging"}}"#, key: "back")
        #expect(job["warnings"]?.elements?.first?["code"] == "partly-restored")
        let record = try await api.must(.get, path, as: verizon)
        #expect(record["customer"] == .null && record["routingNumber"] == "+12127380000")
        #expect(!record.text.contains("sip:a@b.example"))
        #expect(try await api.must(.post, path + "/unlock", as: owned.subscriber())["lock"] == [])
    }

    @Test("Without the version from before the release, only an erased number is reclaimed")
    func missingHistory() async throws {
        try await steps("release")
        api.core.registers.forget(RegisterKeys.key(RegistryFixture.number(OwnedNumber.number)), version: 3)
        #expect(try await api.ask(.post, path + "/reclaim", as: verizon).text.contains("no reachable node"))
        try await api.must(.post, path + "/erase", as: owned.root)
        #expect(try await api.must(.post, path + "/reclaim", as: verizon).text.contains("partly-restored"))
    }

    @Test("A node that has missed the last change restores it all the same, or nothing")
    func lagging() async throws {
        let peer = await api.lagging()
        try await api.must(.patch, path, as: verizon, #"{"reference": "S"}"#)
        try await steps("release")
        let reply = try await peer.ask(.post, path + "/reclaim", as: verizon)
        #expect(reply.status == 503 || reply["reference"] == "S", "\(reply.text)")
    }

    @Test("A buyer undoes the seller's release, and gets the customer", arguments: ["", #", "blocks": ["212-736-0"]"#])
    func merger(blocks: String) async throws {
        let before = try await service()
        try await order(#"{"operation": "release", "where": {"all": true}}"#, key: "oops")
        try await api.must(.post, "/v1/mergers", as: owned.root, #"{"from": "9104", "to": "073H"\#(blocks)}"#)
        await api.core.registry.mergers.workOnce()
        try await order(#"{"operation": "reclaim", "where": {"releasedBy": "oops"}}"#, key: "back", as: owned.telnyx)
        let customer = try await api.must(.get, "/v1/customers/acme", as: owned.telnyx)["id"]
        #expect(try await service(as: owned.telnyx) == before.dropLast() + [customer])
        #expect(try await api.must(.post, path + "/unlock", as: owned.acme)["lock"] == [])
    }

    @Test(
        "A release names the order that undoes it and no other",
        arguments: [#""where": {"customer": "acme"}"#, #""numbers": ["+12127360001"]"#]
    )
    func bulk(selection: String) async throws {
        let before = try await service()
        for (line, key) in [(2, "oops2"), (3, "oops.1")] {
            try await api.must(.post, "/v1/numbers/+1212736000\(line)/allocate", as: verizon)
            try await order(#"{"operation": "release", "numbers": ["+1212736000\#(line)"]}"#, key: key)
        }
        let undo = try #require(try await order(#"{"operation": "release", \#(selection)}"#, key: "oops")["undo"])
        let body = String(decoding: undo.bytes, as: UTF8.self)
        #expect(try await order(body, key: "back", as: owned.telnyx)["state"] == "cancelled")
        #expect(
            try await order(body, key: "back")["results"]?.elements?.map { $0["number"] } == [
                "+12127360001", "+12127360003",
            ]
        )
        #expect(try await service() == before)
    }

    @Test("A carrier can undo an administrator's release of its numbers")
    func administrators() async throws {
        try await order(#"{"operation": "release", "where": {"ocn": "9104"}}"#, key: "oops", as: owned.root)
        try await order(#"{"operation": "reclaim", "where": {"releasedBy": "oops"}}"#, key: "back")
        #expect(try await service().first == "assigned")
    }

    @Test("An order with an empty filter changes nothing")
    func emptyFilters() async throws {
        let names = [
            "ocn", "areaCode", "block", "state", "type", "q", "reference", "customer", "tag", "custom", "route",
            "releasedBy",
        ]
        #expect(try await order(#"{"operation": "lock", "where": {}}"#, key: "all")["state"] == "done")
        let blanks = names.flatMap { name in ["null", #""""#, #"" ""#].map { #""\#(name)": \#($0)"# } }
        let codes = ["+1", "1", "+44 ", "+1 () -"].map { #""q": "\#($0)""# }
        for filter in blanks + codes + ["", #""all": false"#, #""custom": "contract=""#, #""custom": "contract= ""#] {
            #expect(
                try await order(#"{"operation": "release", "where": {\#(filter)}}"#, key: "k").status == 422,
                "\(filter)"
            )
        }
    }

    @Test("An undo takes reserved and administrative numbers back, unless somebody else has them by now")
    func freed() async throws {
        let paths = (2...4).map { "/v1/numbers/+1212736000\($0)" }
        try await api.must(.post, paths[0] + "/reserve", as: verizon, #"{"days": 9}"#)
        for path in paths[1...] { try await api.must(.post, path + "/administrative", as: verizon) }
        try await api.must(
            .patch,
            paths[1],
            as: verizon,
            #"{"reachability": "sip:vm@b.example", "cnam": "VOICEMAIL", "contract": "V"}"#
        )
        func held() async throws -> [[JSONValue?]] {
            try await api.items("/v1/numbers").map { item in
                ["number", "state", "state_until", "reachability", "cnam", "custom"].map { item[$0] }
            }
        }
        let before = try await held()
        try await order(#"{"operation": "release", "where": {"all": true}}"#, key: "oops")
        #expect(try await api.items("/v1/numbers").count == 1)
        #expect(try await api.ask(.post, paths[1] + "/reclaim", as: owned.telnyx).code == "not-assigned")
        #expect(try await api.ask(.post, paths[1] + "/reclaim", as: owned.telnyx, #"{"ocn": "9104"}"#).status == 403)
        try await api.must(.post, paths[2] + "/allocate", as: owned.telnyx)
        api.core.clock.advance(days: 1)
        api.core.registers.retryEveryWrite()
        let job = try await order(#"{"operation": "reclaim", "where": {"releasedBy": "oops"}}"#, key: "back")
        #expect(job["counts"]?["done"] == 3, "\(job.text)")
        #expect(try await held() == Array(before.dropLast()))
    }

    @Test("Long request IDs that differ only at their ends are undone separately")
    func longIDs() async throws {
        let start = String(repeating: "k", count: 60)
        try await api.sync("number,Status\n\(OwnedNumber.number),Disconnected", key: start + "jan")
        for (month, state) in [("feb", "aging"), ("jan", "assigned")] {
            try await order(#"{"operation": "reclaim", "where": {"releasedBy": "\#(start + month)"}}"#, key: month)
            #expect(try await service().first == .string(state))
        }
    }

    @Test("An administrator's undo finds a freed number, and says that its customer is gone")
    func freedWithoutCustomer() async throws {
        let other = "/v1/numbers/+12127360002"
        let customer = try await api.makeCustomer(as: verizon)
        try await api.must(.post, other + "/administrative", as: verizon)
        try await api.must(.patch, other, as: verizon, #"{"customer": "\#(customer)"}"#)
        try await order(#"{"operation": "release", "where": {"ocn": "9104"}}"#, key: "oops", as: owned.root)
        try await api.must(.delete, "/v1/customers/\(customer)", as: verizon)
        let job = try await order(
            #"{"operation": "reclaim", "where": {"releasedBy": "oops"}}"#,
            key: "back",
            as: owned.root
        )
        #expect(job["counts"]?["done"] == 2 && job.text.contains("partly-restored"), "\(job.text)")
    }

    @Test("An administrator undoes its release of a carrier's numbers after a merger has moved them")
    func administratorAfterMerger() async throws {
        try await order(#"{"operation": "release", "where": {"ocn": "9104"}}"#, key: "oops", as: owned.root)
        try await api.must(.post, "/v1/mergers", as: owned.root, #"{"from": "9104", "to": "073H"}"#)
        await api.core.registry.mergers.workOnce()
        try await order(#"{"operation": "reclaim", "where": {"releasedBy": "oops"}}"#, key: "back", as: owned.root)
        #expect(try await service(as: owned.telnyx).first == "assigned")
    }
}

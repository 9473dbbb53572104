import Formats
import HTTPTypes
import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing
import Wire

/// Verizon has a number at its third version, until a branch in which Telnyx has allocated it prevails.
@Suite("Forked records")
struct ForkTests {
    private static let number = "+12127360001"
    private let path = "/v1/numbers/\(number)"
    private let key = RegisterKey("n12127360001")
    private let api: APIFixture
    private let lost: DisplacedValue

    private var administrator: String { api.core.administratorToken }

    init() async throws {
        api = try await APIFixture()
        let other = try await APIFixture()
        try await other.must(.post, path + "/allocate", as: other.core.telnyxToken, #"{"cnam": "BERTA"}"#)
        try await api.must(.post, path + "/allocate", as: api.core.verizonToken)
        for name in ["AMY", "ANNA"] {
            try await api.must(.patch, path, as: api.core.verizonToken, #"{"cnam": "\#(name)"}"#)
        }
        lost = DisplacedValue(key: key, version: try #require(api.core.registers.local(key)).version)
        api.core.registers.fork(key, to: try #require(other.core.registers.store.registers[key]))
        await api.core.registry.runDueWork()
    }

    private func values() async throws -> [JSONValue] {
        let forks = try #require(try await api.must(.get, "/v1/cluster/forks", as: administrator)["items"]?.elements)
        return forks.flatMap { $0["values"]?.elements ?? [] }
    }

    private func keep(_ id: JSONValue?, as token: String? = nil, key: String? = nil) async throws -> Reply {
        let body = #"{"keep": "\#(id?.string ?? "")"}"#
        return try await api.ask(.post, "/v1/cluster/forks/resolve", as: token ?? administrator, body, key: key)
    }

    @Test("Both values are listed with what differs, for administrators only")
    func listed() async throws {
        let values = try await values()
        #expect(values.map { $0["isCurrent"] } == [true, false])
        #expect(values[0]["fields"]?.elements?.contains(["name": "ocn", "value": "073H"]) == true)
        #expect(values[1]["fields"]?.elements?.contains(["name": "ocn", "value": "9104"]) == true)
        #expect(try await api.ask(.get, "/v1/cluster/forks", as: api.core.verizonToken).status == 403)
        #expect(try await keep(values[1]["id"], as: api.core.verizonToken).status == 403)
        #expect(try await keep("00000000-00000000").status == 404)
        #expect(try await api.ask(.get, "/metrics").text.contains("e164_forked_records 1\n"))
        #expect(await api.core.registers.displaced(limit: 1).isEmpty)
    }

    @Test("A forked request is listed by name, with the state of each value")
    func request() async throws {
        let body = #"{"areaCode": "212", "purpose": "A hospital"}"#
        let asked = try await api.must(.post, "/v1/block-requests", as: api.core.verizonToken, body)
        let id = try #require(asked["id"]?.string)
        let open = try #require(
            api.core.registers.store.registers.first { RegisterKeys.kind(of: $0.key) == .blockRequest }
        )
        try await api.must(.post, "/v1/block-requests/\(id)/withdraw", as: api.core.verizonToken)
        api.core.registers.fork(open.key, to: open.value)
        await api.core.registry.runDueWork()
        let forks = try await api.must(.get, "/v1/cluster/forks", as: administrator)["items"]?.elements
        let fork = try #require(forks?.first { $0["record"]?.string == "block request \(id)" })
        let fields = fork["values"]?.elements?.map { $0["fields"]?.elements }
        #expect(fields == [[["name": "state", "value": "open"]], [["name": "state", "value": "withdrawn"]]])
    }

    @Test("The record refuses changes on every node and in bulk, but is read and routed")
    func frozen() async throws {
        let telnyx = api.core.telnyxToken
        #expect(try await api.must(.get, path + "/route", as: telnyx).text.contains("073H"))
        for (node, query) in [(api, ""), (api, "?dryRun=true"), (await api.lagging(), "")] {
            let refused = try await node.ask(.patch, path + query, as: telnyx, #"{"cnam": "DORA"}"#)
            #expect(refused.status == 409 && refused.code == "forked", "\(refused.text)")
        }
        try await api.must(.post, "/v1/numbers/+12127360002/allocate", as: telnyx)
        let order = #"{"operation": "release", "numbers": ["\#(Self.number)", "+12127360002"]}"#
        let released = try await api.ask(.post, "/v1/orders", as: telnyx, order)
        #expect(released.text.contains("forked"), "\(released.text)")
        #expect(try await api.must(.get, "/v1/numbers/+12127360002", as: telnyx)["state"] != "assigned")
        #expect(try await api.must(.get, path, as: telnyx)["version"]?.integer == 4)
    }

    @Test("The value that is kept gets a version above both, and the other is erased", arguments: [0, 1])
    func resolved(choice: Int) async throws {
        let (ocn, name, token) = [("073H", "BERTA", api.core.telnyxToken), ("9104", "ANNA", api.core.verizonToken)][
            choice
        ]
        #expect(try await keep(values()[choice]["id"])["version"]?.integer == 5)
        let record = try await api.must(.get, path, as: token)
        #expect(record["ocn"]?.string == ocn && record["cnam"]?.string == name)
        #expect(try await api.must(.get, path + "/history", as: administrator).text.contains("resolveFork"))
        let entries = try #require(api.core.registers.store.registers[lost.entry])
        #expect(entries.allSatisfy { DisplacedValue(content: $0.content) == nil })
        // A node that was offline reports the same value again.
        api.core.registers.keep(lost)
        await api.core.registry.runDueWork()
        #expect(try await values().isEmpty)
        try await api.must(.patch, path, as: token, #"{"cnam": "DORA"}"#)
    }

    @Test("A late retry at a lagging node doesn't undo a change that followed the resolution")
    func lateRetry() async throws {
        let (id, lagging) = (try await values()[1]["id"]?.string ?? "", await api.lagging())
        #expect(try await keep(.string(id), key: "once").status == 200)
        try await api.must(.patch, path, as: api.core.verizonToken, #"{"cnam": "DORA"}"#)
        let body = #"{"keep": "\#(id)"}"#
        #expect(
            try await lagging.ask(.post, "/v1/cluster/forks/resolve", as: administrator, body, key: "once").status
                == 404
        )
        #expect(try await api.must(.get, path, as: administrator)["cnam"] == "DORA")
    }

    @Test("A forked API key can be revoked, although this node's table had a later version of it")
    func revocation() async throws {
        let made = try await api.must(
            .post,
            "/v1/api-keys",
            as: administrator,
            #"{"name": "a", "role": "carrier", "ocn": "9104"}"#
        )
        let (id, token) = (made["id"]?.string ?? "", made["token"]?.string ?? "")
        let key = RegisterKey("k" + id)
        let first = try #require(api.core.registers.store.registers[key])
        for name in ["b", "c", "d"] {
            try await api.must(.patch, "/v1/api-keys/\(id)", as: administrator, #"{"name": "\#(name)"}"#)
        }
        api.core.registers.fork(key, to: first)
        await api.core.registry.runDueWork()
        try await api.must(.get, "/v1/numbers", as: token)
        try await api.must(.delete, "/v1/api-keys/\(id)", as: administrator)
        #expect(try await api.ask(.get, "/v1/numbers", as: token).status == 401)
    }

    @Test("A forked account can be disabled, but is erased only once no displaced value has its data")
    func erasure() async throws {
        let (path, key) = ("/v1/accounts/ann@verizon.example", RegisterKey("uann@verizon.example"))
        try await AccountTests.make(api, "ann@verizon.example", role: "carrier")
        let first = try #require(api.core.registers.store.registers[key])
        try await api.must(.post, path + "/disable", as: administrator)
        api.core.registers.fork(key, to: first)
        await api.core.registry.runDueWork()
        try await api.must(.post, path + "/disable", as: administrator)
        #expect(try await api.ask(.post, path + "/erase", as: administrator).code == "forked")
        for value in try await values() where value["isCurrent"] == true { _ = try await keep(value["id"]) }
        try await api.must(.post, path + "/erase", as: administrator)
    }

    @Test("A resolution that is interrupted leaves the record frozen, and its retry completes it", arguments: [0, 1])
    func interrupted(choice: Int) async throws {
        let id = try await values()[choice]["id"]
        // Two reads come first.
        api.core.registers.prepare(.unharmed, .unharmed, .unknown(isWritten: true))
        #expect(try await keep(id, key: "once").code == "unknown-outcome")
        #expect(try await api.ask(.post, path + "/release", as: administrator).code == "forked")
        #expect(try await keep(id, key: "once")["version"]?.integer == 5)
        #expect(try await api.must(.get, path, as: administrator)["ocn"]?.string == ["073H", "9104"][choice])
    }
}

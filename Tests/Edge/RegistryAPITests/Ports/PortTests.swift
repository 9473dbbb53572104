import Formats
import HTTPTypes
import Numbering
import RegistryAPI
import RegistryTestSupport
import Testing

@Suite("Porting over HTTP", .inEachCountry)
struct PortTests {
    let api: APIFixture
    let path = "/v1/numbers/\(home)2127360001"

    init() async throws {
        api = try await APIFixture()
        _ = try await api.ask(.post, path + "/allocate", as: api.core.verizonToken, #"{"notes": "calls back"}"#)
    }

    private var verizon: String { api.core.verizonToken }
    private var telnyx: String { api.core.telnyxToken }

    private func pin() async throws -> String {
        let reply = try await api.ask(.post, path + "/pin", as: verizon, #"{"mode": "generate"}"#)
        #expect(reply.status == 201, "\(reply.text)")
        #expect(reply["expires_at"] == .string("2026-02-07T12:00:00.123Z"))
        return try #require(reply["pin"]?.string)
    }

    @Test("The API contract by example: a PIN, a port, and a retry of the port")
    func contract() async throws {
        let pin = try await pin()
        let first = try await api.ask(.post, path + "/port", as: telnyx, #"{"pin": "\#(pin)"}"#, key: "port")
        #expect(first.status == 200, "\(first.text)")
        #expect(first["state"] == .string("completed"))
        #expect(first["number"]?["ocn"] == .string("073H") && first["number"]?["ported_from"] == .string("9104"))
        #expect(first["number"]?["notes"] == .null, "the losing carrier's remarks stay with it")
        let again = try await api.ask(.post, path + "/port", as: telnyx, #"{"pin": "\#(pin)"}"#, key: "port")
        #expect(again.status == 200 && again.headers[.replayed] == "true")
    }

    @Test("A wrong PIN gets the same response whether or not a PIN is set", arguments: [true, false])
    func wrong(isSet: Bool) async throws {
        if isSet { _ = try await pin() }
        let body = #"{"pin": "7Q4M-K2XD-9F3T"}"#
        for left in [4, 3, 2, 1, 0] {
            let reply = try await api.ask(.post, path + "/port", as: telnyx, body)
            #expect(reply.status == 403 && reply.code == "wrong-pin")
            #expect(reply["attemptsLeft"] == .number("\(left)"))
        }
        let locked = try await api.ask(.post, path + "/port", as: telnyx, body)
        #expect(locked.status == 429 && locked.code == "locked-out")
        #expect(locked["until"] == .string("2026-01-31T13:00:00.123Z"))
    }

    @Test("Without a PIN, the request goes to the losing carrier, which responds from its inbox")
    func inbox() async throws {
        let asked = try await api.ask(.post, path + "/port", as: telnyx)
        #expect(asked.status == 202 && asked["state"] == .string("pending"))
        #expect(asked["completes_at"] == .string("2026-02-03T\(home.choose(us: "05", gb: "00")):00:00.000Z"))
        let inbox = try await api.ask(.get, "/v1/port-queue?side=losing", as: verizon)
        let item = try #require(inbox["items"]?.elements?.first)
        #expect(item["state"] == .string("requested") && item["gaining"] == .string("073H"))
        #expect(item["deadline"] == .string("2026-02-03T\(home.choose(us: "05", gb: "00")):00:00.000Z"))
        let stranger = try await api.ask(.get, path)
        #expect(stranger["port"] == nil, "a port is the parties' business")
        let bad = try await api.ask(.post, path + "/port/reject", as: verizon, #"{"cause": "too-dear"}"#)
        #expect(bad.status == 422 && bad["field"] == .string("cause"))
        let other = try await api.ask(.post, path + "/port/reject", as: verizon, #"{"cause": "general"}"#)
        #expect(other.status == 422)
        let no = try await api.ask(.post, path + "/port/reject", as: verizon, #"{"cause": "not-authorised"}"#)
        #expect(no.status == 200 && no["state"] == .string("ended"))
        let again = try await api.ask(.post, path + "/port/resubmit", as: telnyx)
        #expect(again.status == 202)
        let foreign = try await api.ask(.post, path + "/port/approve", as: telnyx)
        #expect(foreign.status == 403 && foreign.code == "not-holder")
        let yes = try await api.ask(.post, path + "/port/approve", as: verizon)
        #expect(yes.status == 202 && yes["number"]?["port"]?["state"] == .string("approved"))
        let back = try await api.ask(.post, path + "/port/cancel", as: telnyx)
        #expect(back["state"] == .string("ended"))
        #expect(try await api.ask(.post, path + "/port/resubmit", as: telnyx).status == 202)
        let pending = try await api.ask(.post, path + "/port", as: telnyx)
        #expect(pending.status == 409 && pending.code == "port-pending")
        let release = try await api.ask(.post, path + "/release", as: verizon)
        #expect(release.status == 409 && release.code == "port-pending")
    }

    @Test("Each number in a request gets its own result, and one failure does not affect the rest")
    func several() async throws {
        let pin = try await pin()
        _ = try await api.ask(.post, "/v1/numbers/\(home)2127360002/allocate", as: verizon)
        let body = """
            {"numbers": ["\(home)2127360001", "nonsense", "\(home)2127360002", "\(home)2127360003", "(212) 736-0001"],
             "pins": [{"numbers": ["\(home)2127360001"], "pin": "\(pin)"}], "leaveOut": true}
            """
        let reply = try await api.must(.post, "/v1/port-ins", as: telnyx, body)
        #expect(reply.column("state", of: "groups") == ["completed", "requested"], "\(reply.text)")
        #expect(
            reply["notPortable"]?.elements?.map { $0["obstacles"]?.elements?.first?["code"] } == [
                "number", "not-assigned",
            ]
        )
        #expect(!reply.text.contains(pin))
    }

    @Test("An overlong PIN fails the whole request, and the error does not repeat it")
    func overlong() async throws {
        let long = String(repeating: "0", count: 65)
        let body =
            #"{"numbers": ["\#(home)2127360001"], "pins": [{"numbers": ["\#(home)2127360001"], "pin": "\#(long)"}]}"#
        let pin = try await api.ask(.post, "/v1/port-ins", as: telnyx, body)
        #expect(pin.status == 422 && pin["field"] == "pin" && !pin.text.contains(long), "\(pin.text)")
    }

    @Test("Portability is explained in plain words, and only the number's own users see the PIN status")
    func standing() async throws {
        let free = try await api.ask(.get, path + "/portability", as: telnyx)
        #expect(free["isEligible"] == .bool(true) && free["obstacles"]?.elements?.isEmpty == true)
        _ = try await api.ask(.post, path + "/lock", as: verizon)
        let locked = try await api.ask(.get, path + "/portability", as: telnyx)
        #expect(locked["obstacles"]?.elements?.first?["code"] == .string("port-lock"))
        #expect(try await api.ask(.get, path + "/pin/status", as: telnyx).status == 403)
        #expect(try await api.ask(.get, path + "/pin/status").status == 401)
        let none = try await api.ask(.get, path + "/pin/status", as: verizon)
        #expect(none["isSet"] == .bool(false))
        let refused = try await api.ask(.post, path + "/pin", as: verizon)
        #expect(refused.status == 409 && refused.code == "port-lock")
        _ = try await api.ask(.post, path + "/unlock", as: verizon)
        _ = try await pin()
        let set = try await api.ask(.get, path + "/pin/status", as: verizon)
        #expect(set["isSet"] == .bool(true) && set["kind"] == .string("generated"))
        #expect(try await api.ask(.delete, path + "/pin", as: verizon).status == 200)
        #expect(try await api.ask(.get, path + "/pin/status", as: verizon)["isSet"] == .bool(false))
    }

    @Test("Only the current carrier can hand over a number")
    func handOver() async throws {
        let foreign = try await api.ask(.post, path + "/port/hand-over", as: telnyx, #"{"ocn": "073H"}"#)
        #expect(foreign.status == 403)
        let done = try await api.ask(.post, path + "/port/hand-over", as: verizon, #"{"ocn": "073H"}"#)
        #expect(done.status == 200 && done["number"]?["ocn"] == .string("073H"))
    }

    @Test("A mistyped PIN is distinguished from a wrong one, and is never shown")
    func mistyped() async throws {
        let reply = try await api.ask(.post, path + "/port", as: telnyx, #"{"pin": "7Q4M-K2XD-9F3T-9"}"#)
        #expect(reply.status == 422 && reply["field"] == .string("pin") && !reply.text.contains("9F3T"))
        let chosen = try await api.ask(.post, path + "/pin", as: verizon, #"{"mode": "set", "pin": "480215"}"#)
        #expect(chosen.status == 422 && chosen["field"] == .string("mode") && !chosen.text.contains("480215"))
    }
}

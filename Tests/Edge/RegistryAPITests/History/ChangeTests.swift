import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryHTTP
import RegistryTestSupport
import Testing

@Suite("Changes over HTTP", .inEachCountry, .timeLimit(.minutes(Hang.minutes)))
struct ChangeTests {
    @Test("Changes to accounts, sessions, and keys contain no credentials")
    func people() async throws {
        let api = try await APIFixture()
        let administrator = api.core.administratorToken
        let body = #"{"mail": "jane@a.example", "name": "Jane", "ocn": "9104"}"#
        #expect(try await api.ask(.post, "/v1/accounts", as: administrator, body).status == 201)
        let invited = try await api.ask(.post, "/v1/accounts/jane@a.example/invite", as: administrator)
        let code = try #require(invited["code"]?.string)
        let password = "correct horse battery"
        let reset = #"{"code": "\#(code)", "password": "\#(password)"}"#
        #expect(try await api.ask(.post, "/v1/accounts/jane@a.example/reset", as: nil, reset).status == 200)
        let logIn = #"{"mail": "jane@a.example", "password": "\#(password)"}"#
        let token = try #require(try await api.ask(.post, "/v1/session", as: nil, logIn)["token"]?.string)
        let changes = try await api.ask(.get, "/v1/changes", as: administrator)
        for kind in ["account", "session", "apiKey"] { #expect(changes.text.contains(#""kind":"\#(kind)""#)) }
        for secret in [code, password, token, String(token.suffix(20)), "scrypt", administrator, api.core.verizonToken]
        {
            #expect(!changes.text.contains(secret))
        }
        let carrier = try await api.ask(.get, "/v1/changes", as: api.core.verizonToken)
        #expect(!carrier.text.contains("jane@a.example"))
    }

    @Test("A page has the latest version of each record, without the fields that the caller cannot see")
    func page() async throws {
        let api = try await APIFixture()
        let start = try await api.ask(.get, "/v1/changes?after=latest", as: api.core.telnyxToken)
        let cursor = try #require(start["next"]?.string)
        let body = #"{"cnam": "ANNA", "notes": "secret remark"}"#
        _ = try await api.ask(.post, "/v1/numbers/\(home)2122200001/allocate", as: api.core.verizonToken, body)
        let other = try await api.ask(.get, "/v1/changes?after=\(cursor)&kind=number", as: api.core.telnyxToken)
        #expect(other.status == 200)
        let item = try #require(other["items"]?.elements?.first)
        #expect(item["key"] == .string("\(home)2122200001"))
        #expect(item["record"]?["cnam"] == .string("ANNA"))
        #expect(item["record"]?["notes"] == nil)
        #expect(item["actor"] == nil)
        let own = try await api.ask(.get, "/v1/changes?after=\(cursor)", as: api.core.verizonToken)
        #expect(own["items"]?.elements?.first?["record"]?["notes"] == .string("secret remark"))
        #expect(own["items"]?.elements?.first?["actor"] != nil)
        #expect(own["restarted"] == .bool(false))
        #expect(try await api.ask(.get, "/v1/changes").status == 401)
        #expect(try await api.ask(.get, "/v1/changes?after=x", as: api.core.verizonToken).status == 422)
    }

    @Test("A stream sends past changes, new changes, and heartbeats with the cursor")
    func stream() async throws {
        let api = try await APIFixture()
        let (path, token) = ("/v1/changes?kind=number", api.core.verizonToken)
        _ = try await api.ask(.post, "/v1/numbers/\(home)2122200001/allocate", as: token)
        async let pending = api.events(path, as: token, untilHeartbeatAfter: "\(home)2122200002")
        // The change is sent once, whether it happens before or after the stream's first poll.
        _ = try await api.ask(.post, "/v1/numbers/\(home)2122200002/allocate", as: token)
        let events = try await pending.filter { $0.contains("event: number") }
        #expect(events.count == 2)
        #expect(events.allSatisfy { $0.hasPrefix("id: ") && $0.contains("\ndata: {\"kind\":\"number\"") })
        let id = String(try #require(events.first?.split(separator: "\n").first?.dropFirst(4)))
        let resumed = try await api.events(path, as: token, lastEvent: id, untilHeartbeatAfter: "\(home)2122200002")
        #expect(resumed.count { $0.contains("event: number") } == 1)
    }

    @Test("A node that is not current says so in a page, and ends a stream", arguments: [false, true])
    func stale(isDiskFull: Bool) async throws {
        let api = try await APIFixture()
        let (path, token) = ("/v1/changes?kind=number", api.core.verizonToken)
        _ = try await api.ask(.post, "/v1/numbers/\(home)2122200001/allocate", as: token)
        #expect(try await api.ask(.get, path, as: token)["isCurrent"] == .bool(true))
        if isDiskFull { api.core.registers.setDiskFull(true) } else { api.core.registers.setQuorumReachable(false) }
        let page = try await api.ask(.get, path, as: token)
        try #require(page["isCurrent"] == .bool(false))
        let cursor = try #require(page["next"]?.string)
        let stream = try await api.ask(.get, path, as: token, headers: [.accept: "text/event-stream"])
        #expect(stream.status == 200 && stream.text.contains("event: number"))
        #expect(stream.text.hasSuffix("\nid: \(cursor)\n\n: stale\n\n"))
        let told = try await api.ask(
            .get,
            path + "&staleEvent=true",
            as: token,
            headers: [.accept: "text/event-stream"]
        )
        #expect(told.text.contains("\nid: \(cursor)\n\nevent: stale\ndata: {"))
    }

    @Test("A stream that starts at the end gives a cursor at once, and asks proxies not to buffer it")
    func opening() async throws {
        var settings = StreamSettings()
        settings.lifetime = .zero
        let api = try await APIFixture(streams: settings)
        let (path, token) = ("/v1/changes?after=latest", api.core.verizonToken)
        let stream = try await api.ask(.get, path, as: token, headers: [.accept: "text/event-stream"])
        #expect(stream.text.contains("\nid: "))
        let buffering = try #require(HTTPField.Name("X-Accel-Buffering"))
        #expect(stream.headers[buffering] == "no")
    }

    @Test("A stream ends after its lifetime")
    func lifetime() async throws {
        var settings = StreamSettings()
        settings.lifetime = .zero
        let api = try await APIFixture(streams: settings)
        let reply = try await api.ask(
            .get,
            "/v1/changes",
            as: api.core.verizonToken,
            headers: [.accept: "text/event-stream"]
        )
        #expect(reply.headers[.contentType] == "text/event-stream" && reply.text.hasPrefix("retry: "))
    }

    @Test("The number of streams per node is limited")
    func slots() async throws {
        var settings = StreamSettings()
        settings.maximumCount = 0
        let api = try await APIFixture(streams: settings)
        let reply = try await api.ask(
            .get,
            "/v1/changes",
            as: api.core.verizonToken,
            headers: [.accept: "text/event-stream"]
        )
        #expect(reply.status == 503)
        #expect(reply.code == "overloaded")
    }
}

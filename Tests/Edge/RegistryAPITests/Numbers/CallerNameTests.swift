import Formats
import HTTPTypes
import Registry
import RegistryHTTP
import RegistryTestSupport
import Testing

@Suite("Caller names for a PBX")
struct CallerNameLookUpTests {
    private let api: APIFixture
    private let path = "/v1/numbers/+12122200123"

    init() async throws {
        api = try await APIFixture()
        try await api.must(.post, path + "/allocate", as: api.core.verizonToken, #"{"cnam": "O'Neil & Co."}"#)
    }

    private func lookUp(_ callerID: String, as token: String? = nil, at node: APIFixture? = nil) async throws -> Reply {
        let path: String = "/v1/numbers/\(callerID)/cnam?format=text"
        let reply = try await (node ?? api).ask(.get, path, as: token ?? api.core.telnyxToken)
        #expect(reply.headers[.contentType] == "text/plain; charset=utf-8")
        return reply
    }

    @Test("The body is the name as it is delivered, without the characters that a PBX could misread")
    func name() async throws {
        for callerID in ["+12122200123", "%2B12122200123", "2122200123"] {
            let reply = try await lookUp(callerID)
            #expect(reply.status == 200 && reply.text == "O'NEIL & CO.")
        }
        try await api.must(.patch, path, as: api.core.verizonToken, #"{"cnam": "%s \"A\" $b;<c>"}"#)
        #expect(try await lookUp("2122200123").text == "S A B C")
    }

    @Test(
        "An unknown caller gets an empty body",
        arguments: ["2122200124", "2129110000", "9995550123", "anonymous", "101", "", "n/a", "%FF", "export"]
    )
    func unknown(callerID: String) async throws {
        let reply = try await lookUp(callerID)
        #expect(reply.status == 200 && reply.text == "")
    }

    @Test("Not even its carrier's PBX displays the name of a released number")
    func released() async throws {
        try await api.must(.post, path + "/release", as: api.core.verizonToken)
        let reply = try await lookUp("2122200123", as: api.core.verizonToken)
        #expect(reply.status == 200 && reply.text == "")
    }

    @Test("A failure keeps its status, and has no body")
    func failures() async throws {
        let narrow = try await api.makeKey(#""scopes": ["readRoutes"],"#, as: api.core.telnyxToken).token
        let replies: [Reply] = [
            try await api.ask(.get, path + "/cnam?format=text"),
            try await lookUp("2122200123", as: "e164_abcd_wrong"), try await lookUp("2122200123", as: narrow),
            try await api.ask(.get, path + "/cnam?format=text&x=1", as: api.core.telnyxToken),
            try await lookUp("2122200123", at: api.starting()),
        ]
        #expect(replies.map(\.status) == [401, 401, 403, 422, 503] && replies.map(\.text).joined() == "")
        #expect(replies.last?.headers[.retryAfter] != nil)
        let operation = try await api.ask(.get, "/v1/openapi.json")["paths"]?["/v1/numbers/{number}/cnam"]?["get"]
        for reply in replies {
            let content = operation?["responses"]?["\(reply.status)"]?["content"]
            #expect(content?["text/plain"]?["schema"]?["maxLength"] == 0, "\(reply.status) is documented")
        }
    }

    @Test("A refused lookup is logged once a minute, without the key or the number")
    func logged() async throws {
        let log = RecordedLog()
        let node = APIFixture(api.core, registry: api.core.registry, streams: StreamSettings(), log: log)
        _ = try await lookUp("2122200123", at: node)
        #expect(log.warnings.isEmpty)
        for _ in 0..<3 { _ = try await lookUp("2122200123", as: "e164_abcd_wrong", at: node) }
        #expect(log.warnings.count == 1)
        api.core.clock.advance(seconds: 60)
        _ = try await node.ask(.get, path + "/cnam?format=text")
        #expect(log.warnings.count == 2)
        for line in log.warnings {
            #expect(line.contains("showNumber") && !line.contains("e164_abcd") && !line.contains("2122200123"))
        }
    }

    @Test("Without the format, the name is as it was stored, and errors are explained")
    func plain() async throws {
        let telnyx: String = api.core.telnyxToken
        #expect(try await api.ask(.get, path + "/cnam?consistency=local", as: telnyx).text == "O'Neil & Co.")
        #expect(try await api.ask(.get, "/v1/numbers/+12122200124/cnam", as: telnyx).code == "not-assigned")
    }
}

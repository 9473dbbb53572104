import HTTPTypes
import Hummingbird
import HummingbirdTesting
import NIOCore
import Numbering
import Registry
import RegistryAPI
import RegistryHTTP
import RegistryTestSupport
import Testing

@Suite("Limits and credentials of streams", .timeLimit(.minutes(Hang.minutes)))
struct StreamGuardTests {
    enum Pace: CaseIterable, Sendable {
        case quiet, busy, stalled
    }

    private struct Reader: ResponseBodyWriter {
        let isStalled: Bool
        let onFinish: @Sendable () -> Void

        func write(_ buffer: ByteBuffer) async throws {
            if isStalled { try await Task.sleep(for: .seconds(3_600)) }
        }

        consuming func finish(_ trailingHeaders: HTTPFields?) async throws { onFinish() }
    }

    private static var configuration: APIConfiguration {
        var configuration = APIConfiguration()
        configuration.streams.credentialInterval = .milliseconds(10)
        return configuration
    }

    private func revokeVerizonKey(_ api: APIFixture) async throws {
        let id = try #require(api.core.verizonToken.split(separator: "_").dropFirst().first)
        try #require(try await api.ask(.delete, "/v1/api-keys/\(id)", as: api.core.administratorToken).status == 200)
    }

    @Test(
        "Revoking a key ends an event stream and breaks off a download",
        arguments: Pace.allCases,
        ["text/event-stream", "text/csv", "application/gzip"]
    )
    func revocation(pace: Pace, type: String) async throws {
        let api = try await APIFixture()
        let (starts, started) = AsyncStream.makeStream(of: Void.self)
        let endless = ResponseBody { writer in
            started.finish()
            if pace == .quiet { try await Task.sleep(for: .seconds(3_600)) }
            while true { try await writer.write(ByteBuffer(string: "x")) }
        }
        let response = try StreamGuard(sessions: api.core.registry.sessions, configuration: Self.configuration)
            .guarding(
                Response(status: .ok, headers: [.contentType: type], body: endless),
                for: (api.core.verizonCaller, api.core.verizonToken[...]),
                eventKind: .events
            )
        let isEventStream = type == "text/event-stream"
        try await confirmation(expectedCount: isEventStream ? 1 : 0) { finished in
            let writing = Task { try await response.body.write(Reader(isStalled: pace == .stalled) { finished() }) }
            for await _ in starts {}
            try await revokeVerizonKey(api)
            if isEventStream {
                try await writing.value
            } else {
                await #expect(throws: StreamGuard.AccessEnded.self) { try await writing.value }
            }
        }
    }

    @Test("The change stream ends when its key is revoked, and frees its slot")
    func changeStream() async throws {
        let api = try await APIFixture()
        var configuration = Self.configuration
        configuration.streams.heartbeat = .seconds(3_600)
        let slots = configuration.streamSlots
        let app = Application(
            responder: RegistryAPI.responder(registry: api.core.registry, configuration: configuration)
        )
        let headers: HTTPFields = [.accept: "text/event-stream", .authorization: "Bearer " + api.core.verizonToken]
        async let status = app.test(.router) {
            try await $0.execute(uri: "/v1/changes", method: .get, headers: headers).status
        }
        try await poll { slots.statistics(of: .events).open > 0 }
        try await revokeVerizonKey(api)
        #expect(try await status == .ok)
        #expect(slots.statistics(of: .events).open == 0)
    }

    @Test(
        "Every download needs a slot",
        arguments: ["/v1/numbers/export", "/v1/snapshots/latest", "/v1/reports/disconnected?format=csv"]
    )
    func downloads(path: String) async throws {
        let api = try await APIFixture(streams: StreamSettings(connections: 0))
        let reply = try await api.ask(.get, path, as: api.core.verizonToken)
        #expect(reply.status == 503 && reply.code == "overloaded" && reply.headers[.retryAfter] == "1", "\(reply.text)")
    }

    @Test("A carrier takes at most half of the free slots, however many keys it uses")
    func fairness() {
        let slots = StreamSlots()
        func takeAll(_ role: Role, _ ocn: OCN) -> [StreamSlots.Slot] {
            (0..<20).compactMap {
                slots.take(.exports, for: Caller(role: role, ocn: ocn, actor: "key:\($0)"), limit: 16)
            }
        }
        var held = [
            takeAll(.carrier, RegistryFixture.verizon), takeAll(.ocnManager, RegistryFixture.verizon),
            takeAll(.customer, RegistryFixture.verizon), takeAll(.carrier, RegistryFixture.telnyx),
            takeAll(.carrier, RegistryFixture.defunct),
        ]
        #expect(held.map(\.count) == [8, 0, 4, 2, 1])
        #expect(slots.take(.snapshots, for: nil, limit: 1) != nil)
        held.removeAll()
        #expect(slots.statistics(of: .exports).open == 0)
    }
}

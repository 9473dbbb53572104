import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryAPI
import RegistryTestSupport
import Testing

@Suite("Messages over HTTP")
struct MessageTests {
    @Test("Only system administrators can view provider status and send a test message")
    func services() async throws {
        let api = try await APIFixture()
        let (root, carrier) = (api.core.administratorToken, api.core.verizonToken)
        let body = #"{"telephone": "+12125550188", "channel": "voice"}"#
        #expect(try await api.ask(.get, "/v1/messages/services", as: root).status == 404, "nobody sends anything here")
        api.core.registry.messages.show(TestDeliveries())
        let services = try await api.ask(.get, "/v1/messages/services", as: root)
        #expect(services["items"]?.elements?.first?["state"] == "fails")
        #expect(services["items"]?.elements?.first?["problemSince"] == "2026-01-31T12:00:00.000Z")
        let sent = try await api.ask(.post, "/v1/messages/test", as: root, body)
        #expect(sent.status == 200 && sent["state"] == "sent", "\(sent.text)")
        #expect(try await api.ask(.post, "/v1/messages/test", as: root, "{}").status == 422)
        #expect(try await api.ask(.get, "/v1/messages/services", as: carrier).status == 403)
        #expect(try await api.ask(.post, "/v1/messages/test", as: carrier, body).status == 403)
    }
}

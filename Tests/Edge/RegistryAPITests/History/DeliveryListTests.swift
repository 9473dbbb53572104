import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("Lists of messages and webhook deliveries have all that a node keeps")
struct DeliveryListTests {
    /// Newest first, with three at each time, so that a page ends among them.
    private static let queued: [(id: String, time: Timestamp)] = (0..<2_100).map {
        ("\(10_000 + $0)", Timestamp(millisecondsSinceEpoch: UInt64(1_500 - $0 / 3)))
    }

    private struct Deliveries: HookDeliveries {
        func problem(of address: WebAddress) -> String? { nil }

        func deliveries(of hook: String) -> [HookDelivery] {
            queued.map {
                HookDelivery(
                    id: $0.id,
                    event: $0.id,
                    type: "number.port",
                    node: 1,
                    state: "sent",
                    attempts: 1,
                    queuedAt: $0.time,
                    time: $0.time,
                    answer: nil,
                    body: "{}"
                )
            }
        }

        func failingHooks() -> Set<String> { [] }

        func test(_ hook: HookRecord, request: Numbering.RequestID) -> HookDelivery? { nil }

        func resend(_ delivery: String, of hook: HookRecord, request: Numbering.RequestID) -> HookDelivery? { nil }
    }

    private func expectAll(at path: String, _ api: APIFixture) async throws {
        var ids: [String] = []
        var query: String? = ""
        while let cursor = query {
            let page: Reply = try await api.must(.get, path + "?limit=1000" + cursor, as: api.core.administratorToken)
            ids += page["items"]?.elements?.compactMap { $0["id"]?.string } ?? []
            query = page["next"]?.string.map { "&cursor=" + $0 }
        }
        #expect(ids == Self.queued.map(\.id))
    }

    @Test("A webhook's deliveries")
    func deliveries() async throws {
        let api: APIFixture = try await APIFixture()
        api.core.registry.hooks.show(Deliveries())
        let hook: Reply = try await api.must(
            .post,
            "/v1/hooks",
            as: api.core.verizonToken,
            #"{"url": "https://a.example/"}"#
        )
        try await expectAll(at: "/v1/hooks/\(hook["id"]?.string ?? "")/deliveries", api)
    }

    @Test("Messages")
    func messages() async throws {
        let api: APIFixture = try await APIFixture()
        let messages: [MessageState] = Self.queued.map {
            MessageState(
                id: $0.id,
                event: "test",
                channel: "mail",
                owner: 1,
                state: "sent",
                attempts: 1,
                queuedAt: $0.time,
                time: $0.time,
                problem: nil
            )
        }
        api.core.registry.messages.show(TestDeliveries(messages: messages))
        try await expectAll(at: "/v1/messages", api)
    }
}

import Formats
import GuardedHTTP
import HTTPTestSupport
import Networks
import Notification
import Numbering
import Registry
import RegistryHTTP
import RegistryTestSupport
import Server
import Testing

@Suite("The order of webhook events", .timeLimit(.minutes(1)))
struct HookPriorityTests {
    private struct Clock: MessageClock {
        let clock: RegistryTestSupport.TestClock

        var now: Timestamp { clock.now }

        func wait(until time: Timestamp) async {}
    }

    @Test("A port's event doesn't wait behind the events of a bulk change, in the feed or in the queue")
    func portFirst() async throws {
        let fixture = try await RegistryFixture()
        let (registry, verizon) = (fixture.registry, fixture.verizonCaller)
        let server = LocalServer { _, _ in .init(200, "") }
        try await server.run { address in
            let draft = HookDraft(address: try #require(WebAddress(address)), ocn: verizon.ocn)
            _ = try await registry.hooks.add(draft, RegistryFixture.request("hook", verizon))
            let dispatcher = WebhookDispatcher(
                registry: registry,
                members: [1],
                networks: try #require(AddressNetworks(["127.0.0.1"])),
                clock: Clock(clock: fixture.clock),
                room: 20
            )
            let first = RegistryFixture.number("+12122201000")
            let order = JobSpec(operation: .allocate, selection: .range(first: first, count: 150))
            _ = try await registry.jobs.place(order, RegistryFixture.request("many", verizon))
            while await dispatcher.feed.step() {}
            fixture.clock.advance(seconds: 1)
            let request = RegistryFixture.request("port", fixture.telnyxCaller)
            _ = try await registry.ports.request(of: first, to: nil, pin: nil, request)
            for _ in 0..<4 {
                while await dispatcher.feed.step() {}
                await dispatcher.sender.sendDue()
            }
        }
        let types = try server.asked.map { try JSONParser.parse($0.body)["type"]?.string }
        #expect(types.firstIndex(of: "number.port") == 0)
        #expect(types.count == 151)
    }
}

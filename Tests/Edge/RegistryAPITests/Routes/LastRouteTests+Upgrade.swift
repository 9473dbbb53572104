import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

extension LastRouteTests {
    @Test(
        "A port that 0.6.0 accepted without a route waits for one, or else expires",
        arguments: [false, true],
        [false, true]
    )
    func earlierRelease(isOrder: Bool, losesMajority: Bool) async throws {
        let (number, clock) = ("/v1/numbers/+12127360002", api.core.clock)
        try await api.must(.post, number + "/allocate", as: verizon)
        try await api.must(.patch, "/v1/ocns/073H", as: telnyx, lrn)
        let order = #"{"numbers": ["+12127360002"], "dueAt": "\#(clock.now.adding(days: 3))"}"#
        let placed = try await api.must(
            .post,
            isOrder ? "/v1/port-ins" : number + "/port",
            as: telnyx,
            isOrder ? order : "{}"
        )
        let port = isOrder ? "/v1/port-orders/" + (placed.order ?? "") : number + "/port"
        try await api.must(.patch, "/v1/ocns/073H", as: telnyx, noLRN)
        try api.core.dropRoute(ofPort: RegistryFixture.number("+12127360002"))
        let soon = #"{"dueAt": "\#(clock.now.adding(milliseconds: 300_000))"}"#
        let hastened = try await api.ask(
            .post,
            port + (isOrder ? "/move" : "/approve"),
            as: isOrder ? telnyx : verizon,
            soon
        )
        #expect(hastened["field"] == "routing", "\(hastened.text)")
        try await api.must(.post, port + "/approve", as: verizon, "{}")
        func wait(days: Int) async throws -> JSONValue? {
            for _ in 0..<days * 48 {
                clock.advance(seconds: 1_800)
                await api.core.registry.runDueWork()
            }
            return try await api.must(.get, number, as: root)["ocn"]
        }
        if losesMajority {
            await api.core.registry.runDueWork()
            let history = try await api.must(.get, number + "/history", as: root)
            #expect(!history.text.contains("auto"), "\(history.text)")
            clock.advance(seconds: 5 * 86_400)
            #expect(try await api.must(.get, number, as: root)["ocn"] == "9104")
            let shown = try await api.must(.get, port, as: telnyx)
            #expect((isOrder ? shown["state"] : shown["number"]?["port"]?["state"]) == "expired", "\(shown.text)")
            return
        }
        #expect(try await wait(days: 5) == "9104")
        #expect(warnings(try await api.must(.get, port, as: telnyx)) == ["no-route"])
        clock.advance(seconds: 1)
        try await api.must(.patch, "/v1/ocns/073H", as: telnyx, lrn)
        #expect(try await wait(days: 2) == "073H")
    }

    @Test("A port without a route that is disputed during the upgrade doesn't complete afterward")
    func disputedInEarlierRelease() async throws {
        let number = "/v1/numbers/+12127360002"
        try await api.must(.post, number + "/allocate", as: verizon)
        try await api.must(.patch, "/v1/ocns/073H", as: telnyx, lrn)
        try await api.must(.post, number + "/port", as: telnyx, "{}")
        try await api.must(.post, number + "/port/dispute", as: verizon, #"{"cause": "general"}"#)
        try await api.must(.patch, "/v1/ocns/073H", as: telnyx, noLRN)
        try api.core.dropRoute(ofPort: RegistryFixture.number("+12127360002"))
        await api.core.registry.runDueWork()
        try await api.must(.post, number + "/port/approve", as: verizon, "{}")
        api.core.clock.advance(days: 5)
        let shown = try await api.must(.get, number, as: root)
        #expect(shown["ocn"] == "9104" && shown["port"]?["state"] == "expired", "\(shown.text)")
    }
}

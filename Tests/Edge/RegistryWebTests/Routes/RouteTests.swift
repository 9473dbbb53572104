import HTTPTypes
import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Testing

@Suite("Where calls go, on the pages")
struct RouteTests {
    @Test("A line that is deleted in the form is cleared even if the node has not heard of it")
    func staleLine() async throws {
        let web = try await WebFixture()
        let path = "/ocns/9104/routing"
        let peer = await web.core.peer(NodeID(2))
        web.core.registers.fallBehind()
        var draft = OCNDraft()
        draft.areaRouting[try #require(AreaCode("907"))] = RegistryFixture.number("+19075550000")
        let request = RegistryFixture.request("line", web.core.verizonCaller)
        _ = try await peer.registry.ocns.put(RegistryFixture.verizon, draft, mustExist: true, request)

        #expect(
            try await web.post(path, as: .carrier, ["old.routing": "907 +19075550000", "routing": ""]).status == 303
        )
        #expect(peer.registry.records.tables.ocn(RegistryFixture.verizon)?.record.routing.areas == [])
    }

    @Test("A carrier says where its calls go on its own page, in place of what was there")
    func carrier() async throws {
        let web = try await WebFixture()
        let form = ["routingNumber": "(212) 555-0000", "routing": "907 +19075550000\n\n415  +14155550000"]
        #expect(try await web.post("/ocns/9104/routing", as: .carrier, form).status == 303)
        let tables = web.core.registry.records.tables
        #expect(tables.ocn(RegistryFixture.verizon)?.record.routing.areas.count == 2)
        let page = try await web.ask(.get, "/ocns/9104", as: .carrier).text
        #expect(page.contains(#"value="+12125550000""#) && page.contains("415 +14155550000\n907 +19075550000"))
        let edit = ["routingNumber": "", "routing": "907 +19075550001"]
        #expect(try await web.post("/ocns/9104/routing", as: .carrier, edit).status == 303)
        let routing = try #require(tables.ocn(RegistryFixture.verizon)?.record.routing)
        #expect(routing.standard == nil && routing.areas.map(\.description) == ["1-907 +19075550001"])
        #expect(try await web.post("/ocns/9104/routing", as: .carrier, ["routing": "907"]).status == 422)
        #expect(try await web.post("/ocns/073H/routing", as: .carrier, form).status == 403)
        #expect(!(try await web.ask(.get, "/ocns/073H", as: .carrier)).text.contains("/routing"))
    }
}

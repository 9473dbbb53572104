import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("A carrier's contacts")
struct CarrierContactsTests {
    let web: WebFixture
    let desk = ["contactName0": "Port Desk", "contactMail0": "ports@verizon.example", "contactPhone0": "212-220-0100"]

    init() async throws {
        web = try await WebFixture()
    }

    private func page(_ visitor: WebFixture.Visitor, _ ocn: String = "9104") async throws -> String {
        try await web.ask(.get, "/ocns/" + ocn, as: visitor).text
    }

    @Test("The page says who gets port notices, to the carrier and administrators only")
    func recipients() async throws {
        #expect(try await page(.ocnManager).contains("OCN managers: ocnmanager@test.example."))
        #expect(try await page(.carrier).contains("OCN managers."))
        #expect(try await page(.systemAdministrator, "073H").contains("No one receives this carrier's port notices"))
        #expect(try await web.post("/ocns/9104/contacts", as: .ocnManager, desk).status == 303)
        for visitor in WebFixture.Visitor.allCases {
            let text = try await page(visitor)
            let isInside = [.carrier, .ocnManager, .systemAdministrator].contains(visitor)
            #expect(text.contains("Port notices go to ports@verizon.example.") == isInside, "\(visitor)")
            #expect(text.contains("Port Desk") == isInside, "\(visitor)")
            #expect(text.contains("Save contacts") == (isInside && visitor != .carrier), "\(visitor)")
        }
        let removal = desk.merging(["contactRemove0": "1"]) { $1 }
        #expect(try await web.post("/ocns/9104/contacts", as: .systemAdministrator, removal).status == 303)
        #expect(web.core.registry.records.tables.ocn(RegistryFixture.verizon)?.record.contacts == [])
    }

    @Test("A row with a mistake is refused, and comes back as it was typed")
    func mistakes() async throws {
        for (field, value) in [("contactName0", ""), ("contactMail0", "no address"), ("contactPhone0", "none")] {
            let reply = try await web.post("/ocns/9104/contacts", as: .ocnManager, desk.merging([field: value]) { $1 })
            #expect(reply.status == 422 && reply.text.contains("data-problem=\"\(field)\""), "\(field)")
            #expect(reply.text.contains("name=\"\(field)\"") && reply.text.contains("value=\"\(value)\""), "\(field)")
        }
    }

    @Test("An OCN manager changes only its own carrier's contacts, and nothing else with them")
    func rights() async throws {
        #expect(try await web.post("/ocns/073H/contacts", as: .ocnManager, desk).status == 403)
        #expect(try await web.post("/ocns/9104/contacts", as: .carrier, desk).status == 403)
        func status(_ visitor: WebFixture.Visitor, _ more: String = "") async throws -> Int {
            let headers: HTTPFields = [
                .authorization: "Bearer " + (web.sessions[visitor] ?? ""), .contentType: "application/json",
            ]
            let body = #"{"contacts": [{"name": "Desk"}]\#(more)}"#
            return try await web.ask(.patch, "/v1/ocns/9104", body: body, headers: headers).status
        }
        #expect(try await status(.ocnManager) == 200)
        #expect(try await status(.ocnManager, #", "company": "Other""#) == 403)
        #expect(try await status(.carrier) == 403)
        #expect(try await status(.customer) == 403)
    }
}

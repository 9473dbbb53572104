import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("A change of customer keeps the SIP address only if asked, and otherwise warns", .inEachCountry)
struct KeptAddressTests {
    private let web: WebFixture
    private let number = "\(home)2122200123"
    private var path: String { "/numbers/" + number }

    init() async throws {
        web = try await WebFixture()
        try #require(
            try await web.post(path + "/update", as: .carrier, ["reachability": "sip:pbx.example.net"]).status == 303
        )
        try #require(try await web.post("/customers", as: .carrier, ["name": "Bolt", "reference": "B"]).status == 303)
    }

    private func hasAddress() throws -> Bool {
        !web.core.registry.routes.entry(of: try #require(TelephoneNumber(e164: number))).reachability.isEmpty
    }

    @Test(arguments: [false, true]) func oneNumber(isKept: Bool) async throws {
        #expect(try await web.ask(.get, path, as: .carrier).text.contains("keepReachability"))
        let reply = try await web.post(
            path + "/update",
            as: .carrier,
            ["customer": "B", "keepReachability": isKept ? "yes" : ""]
        )
        #expect(reply.headers[values: .setCookie].contains { $0.contains("e164_warning=After") } != isKept)
        #expect(try hasAddress() == isKept)
    }

    @Test(arguments: [false, true]) func inBulk(isKept: Bool) async throws {
        let reply = try await web.post(
            "/numbers/actions",
            as: .carrier,
            [
                "number": number, "operation": "update", "field": "customer", "value": "B", "run": "real",
                "keepReachability": isKept ? "yes" : "",
            ]
        )
        #expect(reply.text.contains("SIP address is removed") != isKept)
        #expect(try hasAddress() == isKept)
    }
}

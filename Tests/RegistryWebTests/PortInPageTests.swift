import HTTPTypes
import RegistryTestSupport
import Testing

@Suite("The port-in form", .inEachCountry)
struct PortInPageTests {
    private let web: WebFixture

    init() async throws { web = try await WebFixture() }

    @Test(arguments: [
        ("/ports/request?number=1", "/ports/new?number=1"), ("/port-orders/new", "/ports/new"), ("/orders", "/find"),
    ])
    func oldAddress(old: String, new: String) async throws {
        #expect(try await web.ask(.get, old, as: .carrier).location == new)
    }

    @Test(
        "No answer has a list's PIN, and a mask without its PIN ports nothing",
        arguments: ["2122200123,7Q4M-K2XD-9F3T-6", "a,b,PIN\n2122200123,2122200777,48021599", "2122200123;48021599"]
    )
    func secrets(list: String) async throws {
        let page = try await web.post("/ports/new", as: .systemAdministrator, ["csv": list, "ocn": "073H"]).text
        #expect(page.contains("••1••") && !page.contains("7Q4M") && !page.contains("48021599"))
        let fields = try WebFixture.portForm(in: page).merging(["pin.kept": "", "run": "checked"]) { $1 }
        #expect(try await web.post("/ports/new", as: .systemAdministrator, fields).status == 422)
    }
}

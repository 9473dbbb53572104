import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import RegistryWeb
import Testing

@Suite("The lookup field")
struct LookUpTests {
    @Test(
        "A number is found however it is written, with an extension too",
        arguments: [
            "212-220-0123%20ext.%207", "(212)%20220-0123", "212%E2%80%A2220%E2%80%A20123", "212-22O-O123",
            "212-220-0123x7",
        ]
    )
    func numbers(text: String) async throws {
        let web = try await WebFixture()
        for visitor in [WebFixture.Visitor.nobody, .carrier] {
            let reply = try await web.ask(.get, "/lookup?q=" + text, as: visitor)
            #expect(reply.status == 303 && reply.location == "/numbers/+12122200123", "\(reply.location ?? reply.text)")
        }
    }

    @Test("A list's results show each number's route")
    func route() async throws {
        let web = try await WebFixture()
        let lrn = try #require(web.core.registry.routes.route(of: RegistryFixture.number("+12122200123")).lrn)
        let page: String = try await web.post("/lookup", as: .carrier, ["csv": "+12122200123"]).text
        #expect(page.contains("\(lrn.digits.suffix(4))</td>"))
    }

    @Test("Only a visitor who may see the caller name is told anything about it")
    func callerName() async throws {
        let web = try await WebFixture()
        #expect(try await web.ask(.get, "/numbers/+12122200123", as: .carrier).text.contains("JANE DOE"))
        let page: String = try await web.ask(.get, "/numbers/+12122200123").text
        #expect(page.contains("Verizon") && !page.contains("JANE DOE") && !page.contains("not set"))
    }

    @Test("A number's page shows a legal hold to its carrier, and not to the public")
    func legalHold() async throws {
        let web = try await WebFixture()
        let request = RegistryFixture.request("hold", web.core.administrator)
        _ = try await web.core.registry.numbers.lock(RegistryFixture.number("+12122200123"), .legalHold, request)
        #expect(try await web.ask(.get, "/numbers/+12122200123", as: .carrier).text.contains("Legal hold"))
        #expect(try await !web.ask(.get, "/numbers/+12122200123").text.contains("lock-line"))
    }

    @Test("A leading plus sign in a URL is read as part of the number")
    func plus() async throws {
        let web = try await WebFixture()
        #expect(try await web.ask(.get, "/lookup?q=+442079460958").location == "/numbers/+442079460958")
    }

    @Test("A password pasted with surrounding whitespace still logs in", arguments: ["", " ", "\t"])
    func copiedPassword(blank: String) async throws {
        let web = try await WebFixture()
        let fields = ["name": "carrier@test.example", "password": WebFixture.password + blank]
        #expect(try await web.post("/login", fields).status == 303)
        #expect(try await web.post("/login", fields.merging(["password": "wrong" + blank]) { $1 }).status == 401)
    }

    @Test("An invalid number gets an explanation and is not used as a text search")
    func explained() async throws {
        let web = try await WebFixture()
        let reply = try await web.ask(.get, "/lookup?q=212-2200%20fax", as: .carrier)
        #expect(reply.status == 422 && reply.text.contains("The number contains letters where digits are expected."))
        #expect(try await web.ask(.get, "/lookup?q=JANE", as: .carrier).location == "/numbers?q=JANE")
        #expect(try await web.ask(.get, "/lookup?q=55XX").location == "/find?contains=55XX")
    }
}

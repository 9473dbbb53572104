import HTTPTypes
import Numbering
import RegistryTestSupport
import Testing

@Suite("The port-in form", .inEachCountry)
struct PortInPageTests {
    private let web: WebFixture

    init() async throws { web = try await WebFixture() }

    @Test("Numbers with the same chosen PIN all port, and none does with a wrong one")
    func chosenPIN() async throws {
        var porting = PortingPolicy()
        porting.allowsChosenPINs = true
        let web = try await WebFixture(porting: porting)
        let numbers = ["\(home)2122200901", "\(home)2122200902"]
        let list = numbers.joined(separator: "\n")
        _ = try await web.post("/import", as: .carrier, ["csv": "number\n" + list, "run": "real"])
        for number in numbers {
            _ = try await web.post("/numbers/\(number)/pin", as: .carrier, ["mode": "set", "pin": "480215"])
        }
        for (pin, result) in [("480216", "0 numbers submitted"), ("480215", "2 numbers submitted")] {
            let page = try await web.portIn(as: .systemAdministrator, ["csv": list, "pin": pin, "ocn": "073H"]).text
            #expect(page.contains(result), "\(page)")
            #expect(page.contains("was not tried") == (pin == "480216"))
        }
    }

    @Test("The preview shows one row for each way in which the numbers were read")
    func readings() async throws {
        let list: String = "number\n\(home)2122200901\n\(home)2122200902\n"
        _ = try await web.post("/import", as: .carrier, ["csv": list, "run": "real"])
        let page: String = try await web.post("/ports/new", as: .systemAdministrator, ["csv": list, "ocn": "073H"]).text
        #expect(page.contains(/Line 2: \S+2122200901 is \S+2122200901/) && !page.contains("Line 3:"), "\(page)")
    }

    @Test(
        "No answer has a list's PIN, and a mask without its PIN ports nothing",
        arguments: ["2122200123,8R5N-K2XD-9F3T-6", "a,b,PIN\n2122200123,2122200777,48021599", "2122200123;48021599"]
    )
    func secrets(list: String) async throws {
        let page = try await web.post("/ports/new", as: .systemAdministrator, ["csv": list, "ocn": "073H"]).text
        #expect(page.contains("••1••") && !page.contains("8R5N") && !page.contains("48021599"))
        let fields = try WebFixture.portForm(in: page).merging(["pin.kept": "", "run": "checked"]) { $1 }
        #expect(try await web.post("/ports/new", as: .systemAdministrator, fields).status == 422)
    }
}

import HTTPTypes
import Testing

/// Lists that the console doesn't take as they are.
struct ListDoubtTests {
    @Test("A list with a date under an unknown heading places nothing until that column is ignored")
    func portDate() async throws {
        let web = try await WebFixture()
        var form = ["csv": "Phone Number,PIN,Go Live\n2122200123,48203917,2031-03-15", "ocn": "073H"]
        let asked = try await web.post("/ports/new", as: .systemAdministrator, form)
        #expect(
            asked.status == 422 && asked.text.contains("value=\"go live=ignore\">")
                && !asked.text.contains("48203917")
        )
        (form["listColumn"], form["run"]) = ("go live=ignore", "dry")
        let answered = try await web.post("/ports/new", as: .systemAdministrator, form).text
        #expect(answered.contains(/go live=ignore"\s+checked/) && !answered.contains("may matter"))
    }

    @Test("An overlong list is refused without showing its PINs")
    func overlong() async throws {
        let list = String(repeating: "2122200123,48203917\n", count: 21_000)
        let page = try await WebFixture().post("/ports/new", as: .carrier, ["csv": list])
        #expect(page.status == 422 && page.text.contains("can have at most") && !page.text.contains("48203917"))
    }
}

import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("Edit forms")
struct EditFormTests {
    /// A form with two fields, one for each of two people who edit at the same time.
    struct Edit: Sendable, CustomTestStringConvertible {
        let page: String
        let action: String
        let visitor: WebFixture.Visitor
        let first: (name: String, value: String)
        let second: (name: String, value: String)

        var testDescription: String { page + action }
    }

    static let edits = [
        Edit(
            page: "/numbers/+12122200123",
            action: "/update",
            visitor: .carrier,
            first: ("cnam", "TAB TWO"),
            second: ("reference", "R-9")
        ),
        Edit(
            page: "/customers/A-1077",
            action: "",
            visitor: .carrier,
            first: ("contact", "Pat"),
            second: ("name", "Acme Two")
        ),
        Edit(
            page: "/ocns/9104",
            action: "",
            visitor: .systemAdministrator,
            first: ("company", "Verizon Two"),
            second: ("state", "NJ")
        ),
        Edit(
            page: "/ocns/9104",
            action: "/contacts",
            visitor: .ocnManager,
            first: ("contactName0", "Desk"),
            second: ("contactMail0", "desk@test.example")
        ),
        Edit(
            page: "/area-codes/1-212",
            action: "",
            visitor: .systemAdministrator,
            first: ("place", "Gotham"),
            second: ("overlay", "646")
        ),
    ]

    private func form(_ edit: Edit, in page: String) throws -> PageForm {
        try #require(PageForm.all(in: page, at: edit.page).first { $0.values["old." + edit.first.name] != nil })
    }

    @Test(
        "After a conflict, the form keeps the user's input and saves it without undoing the other change",
        arguments: edits
    )
    func conflict(edit: Edit) async throws {
        let web = try await WebFixture()
        let opened = try form(edit, in: try await web.ask(.get, edit.page, as: edit.visitor).text)
        func save(_ form: PageForm, _ field: (name: String, value: String)) async throws -> WebFixture.Reply {
            var values = form.values.filter { $0.key != "request" }
            values[field.name] = field.value
            // Text areas and menus are not edited here.
            values = values.filter { values["old." + $0.key] == nil || !["notes", "reachability"].contains($0.key) }
            return try await web.post(form.action, as: edit.visitor, values)
        }
        #expect(try await save(opened, edit.first).status == 303)
        let refused = try await save(opened, edit.second)
        #expect(refused.status >= 400 && refused.text.contains("Saving keeps that change."))
        #expect(!refused.text.contains(#"class="card edit" id="edit">"#))
        let again = try form(edit, in: refused.text)
        #expect(
            again.values[edit.first.name] == edit.first.value && again.values[edit.second.name] == edit.second.value
        )
        #expect(try await save(again, edit.second).status == 303)
        let saved = try form(edit, in: try await web.ask(.get, edit.page, as: edit.visitor).text)
        #expect(
            saved.values[edit.first.name] == edit.first.value && saved.values[edit.second.name] == edit.second.value
        )
    }

    @Test("A second customer of the same name is added only on purpose")
    func namesake() async throws {
        let web = try await WebFixture()
        let fields = ["name": "acme inc", "reference": ""]
        let asked = try await web.post("/customers", as: .carrier, fields)
        #expect(asked.status == 409 && asked.text.contains("Acme Inc., A-1077") && asked.text.contains("namesake"))
        #expect(try await web.post("/customers", as: .carrier, fields.merging(["namesake": "1"]) { $1 }).status == 303)
    }

    @Test("Reloading the page of a new API key says that the key exists")
    func reloadedKey() async throws {
        let web = try await WebFixture()
        let fields = ["name": "Billing", "days": "30", "request": "one-form"]
        #expect(try await web.post("/keys", as: .carrier, fields).text.contains("shown only once"))
        web.core.clock.advance(seconds: 5)
        let again = try await web.post("/keys", as: .carrier, fields)
        #expect(again.status == 200 && again.text.contains("already submitted"))
    }

    @Test("A ported number is held since the day of its port")
    func heldSince() async throws {
        let web = try await WebFixture()
        func since() async throws -> Substring? {
            try await web.ask(.get, "/numbers/+12122200123").text.firstMatch(of: /\ since (\w+ \d+, \d+)/)?.1
        }
        let allocated = try #require(try await since())
        web.core.clock.advance(days: 20)
        let request = RegistryFixture.request("hand-over", web.core.verizonCaller)
        _ = try await web.core.registry.ports.handOver(WebFixture.number, to: RegistryFixture.telnyx, request)
        #expect(try #require(try await since()) != allocated)
    }
}

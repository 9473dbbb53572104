import HTTPTypes
import RegistryTestSupport
import Testing

@Suite("Bulk actions ask first", .inEachCountry)
struct BulkChangeTests {
    private let web: WebFixture

    init() async throws { web = try await WebFixture() }

    @Test("No page offers to apply a bulk action without a preview", arguments: ["/numbers", "/orders"])
    func noShortcut(path: String) async throws {
        let page = try await web.ask(.get, path, as: .carrier).text
        #expect(page.contains(#"name="run" value="dry""#) && !page.contains(#"name="run" value="real""#))
    }

    @Test("Erasing a field is previewed with the count and the old values, and the result names the field")
    func erase() async throws {
        let fields = ["number": "\(home)2122200123", "operation": "update", "field": "cnam", "value": ""]
        let preview = try await web.post("/numbers/actions", as: .carrier, fields).text
        for text in ["Erase the Caller name field.", "JANE DOE", "existing value on 1 number", ">Update 1 number<"] {
            #expect(preview.contains(text), "\(text)")
        }
        #expect(try await web.ask(.get, "/numbers", as: .carrier).text.contains("JANE DOE"))
        let form = try #require(PageForm.all(in: preview, at: "/").first { $0.action == "/numbers/actions" })
        let result = try await web.post(form.action, as: .carrier, form.values.merging(["run": "real"]) { $1 }).text
        #expect(result.contains("Erase the Caller name field.") && result.contains("JANE DOE"))
        #expect(!(try await web.ask(.get, "/numbers", as: .carrier)).text.contains("JANE DOE"))
    }

    @Test("The bulk controls stay in view while numbers are selected")
    func stickyControls() async throws {
        let page = try await web.ask(.get, "/numbers", as: .carrier).text
        #expect(page.contains(#"id="actions""#) && page.contains(#"id="bulk-actions""#))
        let path = try #require(page.firstMatch(of: /href="([^"]*console\.css)"/)).1
        let styles = try await web.ask(.get, String(path)).text
        #expect(styles.contains("form:has(input:checked) > .bulk-bar { position: sticky; top:"))
    }

    @Test("A release names the customer that loses its number")
    func release() async throws {
        let fields = ["how": "list", "csv": "2122200123", "operation": "release"]
        let preview = try await web.post("/orders", as: .carrier, fields).text
        #expect(preview.contains(">Release 1 number<") && preview.contains("<del>Acme Inc.</del>"))
        #expect(try await web.ask(.get, "/v1/numbers/\(home)2122200123/state").text == "assigned")
    }

    @Test("A mistyped number stops an all-or-nothing order")
    func typo() async throws {
        let fields = ["how": "list", "csv": "2122200150\n21222001512122200152", "allOrNothing": "1", "run": "real"]
        let reply = try await web.post("/orders", as: .carrier, fields)
        #expect(reply.status == 422 && reply.text.contains("“21222001512122200152”"))
        #expect(try await web.ask(.get, "/v1/numbers/\(home)2122200150/state").text == "available")
    }

    @Test("An order that is too large to preview at once is previewed as a job")
    func large() async throws {
        let fields = ["how": "range", "first": "2122210000", "count": "1001", "cnam": "BOLT", "run": "dry"]
        let job = try #require(try await web.post("/orders", as: .carrier, fields).location)
        let page = try await web.ask(.get, job, as: .carrier).text
        #expect(page.contains("Preview of changes") && page.contains("Set Caller name to “BOLT”."))
    }
}

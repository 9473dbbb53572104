import HTTPTypes
import Numbering
import RegistryTestSupport
import Testing

@Suite("Bulk actions ask first", .inEachCountry)
struct BulkChangeTests {
    private let web: WebFixture

    init() async throws { web = try await WebFixture() }

    @Test("No page offers to apply a bulk action without a preview", arguments: ["/numbers", "/find"])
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
        let fields = ["csv": "2122200123", "operation": "release"]
        let preview = try await web.post("/numbers/actions", as: .carrier, fields).text
        #expect(preview.contains(">Release 1 number<") && preview.contains("<del>Acme Inc.</del>"))
        #expect(try await web.ask(.get, "/v1/numbers/\(home)2122200123/state").text == "assigned")
    }

    @Test("A pasted list reports a typo, and can't be combined with a selection or reach past the carrier's filter")
    func pasted() async throws {
        let fields = ["csv": "2122200123\n21222001512122200152", "operation": "lock"]
        let reply = try await web.post("/numbers/actions", as: .carrier, fields).text
        #expect(reply.contains(">Lock 1 number<") && reply.contains("not a valid telephone number"))
        #expect(try await web.post("/numbers/actions", as: .carrier, fields.merging(["all": "1"]) { $1 }).status == 422)
        let other = try await web.post(
            "/numbers/actions",
            as: .systemAdministrator,
            fields.merging(["ocn": "073H"]) { $1 }
        ).text
        #expect(other.contains(">rejected<") && !other.contains(">Lock 1 number<"))
    }

    @Test("A run is allocated with its customer and tags, in one row that links to its numbers")
    func allocation() async throws {
        let offers = try await web.ask(
            .get,
            "/find?areaCode=\(home.trunk)212&startsWith=2200&consecutive=25&endsWith=00",
            as: .carrier
        ).text
        #expect(offers.matches(of: /name="runStart" value="\+\d+(\d{4})"/).map(\.1) == ["0000", "0200"])
        let fields = ["runStart": "\(home)2122200200", "consecutive": "25", "customer": "Acme", "tags": "dec,vip"]
        let result = try await web.post("/find", as: .carrier, fields).text
        #expect(result.ranges(of: #"tag-ok">done<"#).count == 1)
        let link = try #require(result.firstMatch(of: /href="(\/numbers\?q=[^"]+)"/)).1
        #expect(try await web.ask(.get, link + "&tag=vip&customer=A-1077", as: .carrier).text.contains("25 numbers"))
        let tagging = [
            "csv": "2122200200 to 2122200224", "operation": "update", "field": TagEdit.add.rawValue, "value": "jan",
        ]
        #expect(
            try await web.post("/numbers/actions", as: .carrier, tagging).text.contains(
                "<del>dec, vip</del> → <strong>dec, jan, vip</strong>"
            )
        )
    }

    @Test("An order that is too large to preview at once is previewed as a job")
    func large() async throws {
        let fields = ["count": "1001", "cnam": "BOLT", "run": "dry"]
        let job = try #require(try await web.post("/find", as: .carrier, fields).location)
        let page = try await web.ask(.get, job, as: .carrier).text
        #expect(page.contains("Preview of changes") && page.contains("Set Caller name to “BOLT”."))
    }
}

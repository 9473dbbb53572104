import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

/// A billing system's file, with its own headings and words, on the import page and in the API.
struct ImportMappingTests {
    private let web: WebFixture

    init() async throws {
        web = try await WebFixture()
        for (name, reference) in [("Acme Corp", "A-1"), ("Bolt Inc", "B-1"), ("Bolt Inc", "B-2")] {
            var draft = CustomerDraft()
            (draft.name, draft.reference) = (name, reference)
            let request = RegistryFixture.request("add-" + reference, web.core.verizonCaller)
            _ = try await web.core.registry.customers.add(draft, request)
        }
    }

    @Test("A column that only looks like a field is offered, and rejects no row")
    func suggestions() async throws {
        let file =
            "TN,Svc Zip,Plan\n"
            + (10..<20).map { "21222009\($0),10025,\($0 < 19 ? "Wireless" : "Gold")" }.joined(separator: "\n")
        let preview = try await web.post("/import", as: .carrier, ["csv": file]).text
        #expect(preview.contains(">10 new<") && preview.contains("look useful: svc zip, plan"))
        #expect(preview.contains("This looks like: ZIP code.") && preview.contains("This looks like: Line type."))
    }

    @Test("A mapping from the console applies to the next file with those headings, there and in the API")
    func keptMapping() async throws {
        let (header, key): (String, HTTPFields) = (
            "TN,Svc Zip,Plan\n", [.authorization: "Bearer " + web.core.verizonToken, .contentType: "text/csv"]
        )
        _ = try await web.post(
            "/import",
            as: .carrier,
            ["csv": header + "2122200910,10025,x", "column": "svc zip=location_zip", "run": "real"]
        )
        let next = try await web.post("/import", as: .ocnManager, ["csv": header + "2122200911,10027,x"]).text
        #expect(next.contains("value=\"svc zip=location_zip\" selected"))
        _ = try await web.ask(
            .post,
            "/v1/numbers/import?unknownColumns=ignore",
            body: header + "2122200912,10027,x",
            headers: key
        )
        #expect(try await web.ask(.get, "/v1/numbers/+12122200912", headers: key).text.contains("\"10027\""))
    }

    @Test("While the numbers are missing, the page asks for them and still knows the other columns")
    func question() async throws {
        let page = try await web.post("/import", as: .carrier, ["csv": "Old,New,ZIP\n2122200900,2122200901,10025"])
        #expect(page.text.contains("Which column has the numbers?"))
        #expect(page.text.contains("<option value=\"\">ZIP code<") && !page.text.contains(" field."))
    }

    @Test("Rejections are grouped by reason, and an unknown line type can be mapped")
    func rejections() async throws {
        let rows = (10..<20).map { "21222009\($0),Centrex," } + ["2122200920,POTS,Bolt Inc"]
        var form = ["csv": "TN,Line Type,Customer\n" + rows.joined(separator: "\n")]
        let page = try await web.post("/import", as: .carrier, form).text
        let counts = page.matches(of: /fw-bold">(\d+)<\/td>/).map { String($0.1) }
        #expect(counts == ["10", "1"] && page.matches(of: /mt-1">Line \d+:/).count == 4)
        #expect(page.contains("is the name of several customers") && page.contains("\"Centrex=landline\""))
        (form["lineType"], form["run"]) = ("Centrex=landline", "real")
        let result = try await web.post("/import", as: .carrier, form).text
        #expect(result.matches(of: /mt-1">Line \d+:/).count == 1 && !result.contains("Nothing has changed"))
    }

    @Test("The API takes customers by name and maps line types")
    func api() async throws {
        let key: HTTPFields = [.authorization: "Bearer " + web.core.verizonToken, .contentType: "text/csv"]
        let file = "number,type,customer\n2122200900,Centrex,acme corp"
        _ = try await web.ask(.post, "/v1/numbers/import?lineTypes=Centrex%3Dlandline", body: file, headers: key)
        #expect(try await web.ask(.get, "/v1/numbers?customer=A-1", headers: key).text.contains("\"landline\""))
    }

    @Test("A caller that may not list a carrier's customers can't find them by name")
    func hiddenNames() async throws {
        let key: HTTPFields = [.authorization: "Bearer " + web.core.administratorToken, .contentType: "text/csv"]
        let file = "number,ocn,customer\n2122200900,9104,Acme Corp"
        let report = try await web.ask(.post, "/v1/numbers/import", body: file, headers: key).text
        #expect(report.contains("is not the ID or reference of a customer"))
    }

    @Test("Jobs and an import's page tell a running import from one whose node is silent, and open those of 0.6.0")
    func interrupted() async throws {
        let jobs = { try await web.ask(.get, "/jobs", as: .carrier).text }
        var job = JobSummary(
            try #require(RequestID("file")),
            kind: "import",
            by: web.core.verizonCaller,
            at: web.core.registry.records.now
        )
        (job.importState, job.node, job.total, job.position, job.file) = (.working, 2, 30_000, 3, "march.csv")
        await web.core.registry.jobs.store(import: job)
        #expect(try await jobs().contains(">running<"))
        web.core.clock.advance(seconds: 31)
        let page = try await jobs()
        #expect(
            page.contains(">interrupted<") && page.contains("3 of 30,000 rows processed") && page.contains("march.csv")
        )
        #expect(try await web.ask(.get, "/imports/file", as: .carrier).text.contains("Import the file again"))
        // Without a state, the record is as 0.6.0 wrote it.
        (job.importState, job.total, job.done) = (nil, 4, 4)
        await web.core.registry.jobs.store(import: job)
        #expect(try await web.ask(.get, "/imports/file", as: .carrier).text.contains("4 of 4 changed"))
    }
}

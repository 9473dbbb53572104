import Formats
import HTTPTypes
import RegistryTestSupport
import Testing
import Workbooks

/// The import, migration and list lookup pages.
@Suite(.inEachCountry)
struct ImportPageTests {
    private static func words(_ page: String) -> String {
        page.replacing(/<[^>]*>/, with: " ").split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }

    @Test("An import shows what is new and what it overwrites, and its button imports the same file")
    func preview() async throws {
        let web = try await WebFixture()
        _ = try await web.post("/import", as: .carrier, ["csv": "number,cnam\n2122200905,OLD NAME", "run": "real"])
        let preview = try await web.post("/import", as: .carrier, ["csv": "From,To,cnam\n2122200900,0909,NEW NAME"])
        #expect(Self.words(preview.text).contains("9 new, 1 changed"), "\(Self.words(preview.text))")
        #expect(Self.words(preview.text).contains("OLD NAME NEW NAME"))
        #expect(try await web.ask(.get, "/numbers/\(home)2122200900").text.contains("state-available"))
        _ = try await web.post(preview.importPath + "/confirm", as: .carrier)
        _ = try await web.endedImport(at: preview.importPath, as: .carrier)
        #expect(try await web.ask(.get, "/numbers/\(home)2122200909", as: .carrier).text.contains("NEW NAME"))
    }

    @Test("A form that names an unknown carrier comes back as it was filled in")
    func unknownCarrier() async throws {
        let web = try await WebFixture()
        let fields = [
            "csv": "number\n2122200905", "kind": "migration", "ocn": "Nobody", "name": "Old CRM", "ported": "1",
        ]
        let page = try await web.post("/import", as: .systemAdministrator, fields)
        #expect(page.status == 422)
        for kept in [#"value="Nobody""#, #"value="Old CRM""#, #""migration" selected"#, #""ported" value="1" checked"#]
        {
            #expect(page.text.contains(kept))
        }
    }

    @Test("An import's overwritten values are ranges that link to their numbers")
    func ranges() async throws {
        let web = try await WebFixture()
        _ = try await web.post(
            "/import",
            as: .carrier,
            ["csv": "From,To,cnam\n2122200900,0909,OLD NAME", "run": "real"]
        )
        let page = try await web.post("/import", as: .carrier, ["csv": "From,To,cnam\n2122200900,0909,NEW NAME"]).text
        #expect(page.ranges(of: "(10 numbers)").count == 1)
        let link = try #require(page.firstMatch(of: /href="(\/numbers\?q=[^"]+)"/)).1
        #expect(try await web.ask(.get, String(link), as: .carrier).text.ranges(of: "OLD NAME").count == 10)
    }

    @Test("A preview counts the values that blank cells clear, and its button keeps the choice to keep them")
    func blankCells() async throws {
        let web = try await WebFixture()
        _ = try await web.post("/import", as: .carrier, ["csv": "number,cnam\n2122200905,OLD NAME", "run": "real"])
        let csv = "number,cnam,reference\n2122200905,,B-2"
        let clearing = Self.words(try await web.post("/import", as: .carrier, ["csv": csv]).text)
        #expect(clearing.contains("1 changed 1 value cleared"))
        let doubted = try await web.post("/import", as: .carrier, ["csv": "number,Status\n2122200905,OK"])
        #expect(!doubted.text.contains("import-confirm") && doubted.text.contains("may be the status"))
        _ = try await web.post("/import", as: .carrier, ["csv": csv, "keepBlank": "1", "run": "real"])
        let number = try await web.ask(.get, "/numbers/\(home)2122200905", as: .carrier).text
        #expect(number.contains("OLD NAME") && number.contains("B-2"))
    }

    @Test(
        "A form that takes a list asks which column of a table has the numbers",
        arguments: ["/ports/new", "/numbers/actions", "/lookup"]
    )
    func listColumn(path: String) async throws {
        let web = try await WebFixture()
        var form = ["operation": "lock", "due": "2026-02-07T22:00", "ocn": "073H", "run": "dry"]
        if path == "/numbers/actions" { form["ocn"] = "9104" }
        for header in ["left,right", "number,extension", "number,wtn"] {
            (form["csv"], form["listColumn"]) = (header + "\n2122200777,2122200123", nil)
            let choice = header.split(separator: ",")[1] + "=number"
            let asked = try await web.post(path, as: .systemAdministrator, form)
            #expect(asked.status == 422 && asked.text.contains("<option value=\"\(choice)\">"), "\(header)")
            form["listColumn"] = String(choice)
            let answered = try await web.post(path, as: .systemAdministrator, form)
            #expect(
                answered.status == 200
                    && answered.text.contains("value=\"\(choice)\"" + (path == "/numbers/actions" ? ">" : " selected>"))
            )
            #expect(answered.text.contains("\(home)2122200123") && !answered.text.contains("\(home)2122200777"))
        }
    }

    @Test("An administrator's rows need a carrier, and the page offers the numbers that the file lacks")
    func carrier() async throws {
        let web = try await WebFixture()
        var form = ["csv": "number\n2122200901"]
        #expect(try await web.post("/import", as: .systemAdministrator, form).text.contains("1 rejected"))
        form["ocn"] = "9104"
        let page = try await web.post("/import", as: .systemAdministrator, form)
        #expect(Self.words(page.text).contains("1 new Import numbers") && page.text.contains("The file lacks"))
        let absent = try await web.ask(.get, page.importPath + "/absent", as: .systemAdministrator)
        #expect(absent.text == "number\n\(home)2122200123\n")
        #expect(try await web.ask(.get, page.importPath + "/absent", as: .carrier).status == 404)
    }

    @Test("A rejected number of a range is listed on its own")
    func rejectedInRange() async throws {
        let web = try await WebFixture()
        let page = try await web.post("/import", as: .carrier, ["csv": "number,cnam\n2122200901,A\n2122200900-02,B"])
        #expect(Self.words(page.text).contains("Line 3: 2122200901,B This row duplicates line 2."))
    }

    @Test("A migration stops at a column that may be the status, and offers to map it and then its values")
    func mapping() async throws {
        let web = try await WebFixture()
        var form = [
            "csv": "TN,Line Usage\n2122200911,W\n2122200912,Spare", "ocn": "9104", "run": "real", "kind": "migration",
        ]
        let stopped = try await web.post("/import", as: .systemAdministrator, form)
        #expect(!stopped.text.contains("import-results") && stopped.text.contains("may be the status"))
        #expect(stopped.text.contains("<option value=\"line usage=state\">"))
        (form["column"], form["run"]) = ("line usage=state", "dry")
        let preview = try await web.post("/import", as: .systemAdministrator, form)
        #expect(preview.text.contains("<option value=\"W=suspended\">") && preview.text.contains("id=\"reasons\""))
        (form["status"], form["run"]) = ("W=suspended", "real")
        _ = try await web.post("/import", as: .systemAdministrator, form)
        #expect(try await web.ask(.get, "/numbers/\(home)2122200911").text.contains("state-suspended"))
        #expect(try await web.ask(.get, "/numbers/\(home)2122200912").text.contains("state-available"))
    }

    @Test("An import stops at a column that may be the status, and offers every state for its values")
    func importStatuses() async throws {
        let web = try await WebFixture()
        var form = ["csv": "TN,Line Usage\n2122200911,Working\n2122200912,D\n2122200913,Reserved", "run": "real"]
        let stopped = try await web.post("/import", as: .carrier, form)
        #expect(!stopped.text.contains("import-results") && stopped.text.contains("may be the status"))
        #expect(stopped.text.contains("<option value=\"line usage=state\">"))
        (form["column"], form["run"]) = ("line usage=state", "dry")
        let preview = try await web.post("/import", as: .carrier, form).text
        for text in ["D=assigned", "D=skip", "D=aging", "2 new, 1 rejected"] {
            #expect(preview.contains(text), "\(text)")
        }
        (form["status"], form["run"]) = ("D=skip", "real")
        let result = Self.words(try await web.post("/import", as: .carrier, form).text)
        #expect(result.contains("2 new 1 skipped"), "\(result)")
        #expect(try await web.ask(.get, "/numbers/\(home)2122200913").text.contains("state-reserved"))
        #expect(try await web.ask(.get, "/numbers/\(home)2122200911").text.contains("state-assigned"))
        #expect(try await web.ask(.get, "/numbers/\(home)2122200912").text.contains("state-available"))
    }

    @Test("An uploaded workbook becomes text, whose ranges a lookup expands and returns as a workbook")
    func workbook() async throws {
        let web = try await WebFixture()
        var writer = TableWriter(.xlsx, columns: ["First number", "Count"])
        writer.write(["212-220-0900", "12"])
        let text = try await web.upload(writer.finish()).text
        #expect(text == "First number,Count\n212-220-0900,12\n")
        #expect(Self.words(try await web.post("/lookup", as: .carrier, ["csv": text]).text).contains("12 available"))
        let file = try await web.post("/lookup", as: .carrier, ["csv": text, "format": "xlsx"])
        #expect(file.headers[.contentType] == TableWriter.Format.xlsx.mediaType)
        let old = [0xD0, 0xCF, 0x11, 0xE0] + [UInt8](repeating: 0, count: 1_000)
        #expect(try await web.upload(old).text.contains("an old Excel file"))
    }
}

import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import RegistryWeb
import Testing

@Suite("Pages for many numbers", .inEachCountry)
struct ManyNumbersTests {
    /// Three more numbers of the carrier, `+12122201000` to `+12122201002`.
    private func fixture() async throws -> WebFixture {
        let web = try await WebFixture()
        let first = RegistryFixture.number("\(home)2122201000")
        let order = JobSpec(operation: .allocate, selection: .range(first: first, count: 3))
        let request = RegistryFixture.request("many", web.core.verizonCaller)
        _ = try await web.core.registry.jobs.place(order, request)
        return web
    }

    private func state(_ web: WebFixture, _ number: String) async throws -> String {
        try await web.ask(.get, "/v1/numbers/\(number)/state").text
    }

    @Test("A pasted list is a table, and a file with the same rows")
    func lookUp() async throws {
        let web = try await fixture()
        #expect(try await web.ask(.get, "/lookup").location == "/")
        #expect(try await web.ask(.get, "/lookup", as: .carrier).text.contains("look-up-form"))
        let list = "(212) 220-1000\n\(home)2122201999\n12"
        let table = try await web.post("/lookup", as: .carrier, ["csv": list, "since": "2026-01-31"])
        #expect(table.status == 200 && table.text.contains("Verizon") && table.text.contains("available"))
        let file = try await web.post("/lookup", as: .carrier, ["csv": list, "run": "csv"])
        let lines = file.text.split(separator: "\n")
        #expect(lines.count == 4 && lines[1].hasPrefix("\(home)2122201000,assigned,9104,"), "\(file.text)")
        #expect(try await web.post("/lookup", as: .carrier, ["csv": "none"]).status == 422)
    }

    @Test("What is ticked is tried first, then carried out")
    func ticked() async throws {
        let web = try await fixture()
        let list = try await web.ask(.get, "/numbers", as: .carrier)
        #expect(
            list.text.contains(#"name="number" value="\#(home)2122201000""#)
                || list.text.contains("\(home.code)2122201000")
        )
        var fields = ["number": "\(home)2122201000", "operation": "suspend", "run": "dry"]
        let tried = try await web.post("/numbers/actions", as: .carrier, fields)
        #expect(tried.status == 200 && tried.text.contains("Preview of changes"))
        #expect(try await state(web, "\(home)2122201000") == "assigned")
        fields["run"] = "real"
        #expect(try await web.post("/numbers/actions", as: .carrier, fields).text.contains("Results"))
        #expect(try await state(web, "\(home)2122201000") == "suspended")
        let nothing = try await web.post("/numbers/actions", as: .carrier, ["operation": "suspend", "run": "real"])
        #expect(nothing.status == 422)
    }

    @Test("A release's results and its job have a button that undoes it")
    func undo() async throws {
        let web = try await fixture()
        let fields = [
            "csv": "\(home)2122201000\n\(home)2122201001", "operation": "release", "run": "real", "request": "oops",
        ]
        #expect(try await web.post("/numbers/actions", as: .carrier, fields).text.contains("/orders/oops/undo"))
        #expect(try await web.ask(.get, "/jobs", as: .carrier).text.contains("/orders/oops/undo"))
        let preview = try #require(try await web.post("/orders/oops/undo", as: .carrier).location)
        #expect(try await web.endedJob(at: preview).contains("Restore 2 numbers"))
        #expect(try await state(web, "\(home)2122201001") == "aging")
        _ = try await web.endedJob(at: try #require(try await web.post(preview + "/carry-out", as: .carrier).location))
        #expect(try await state(web, "\(home)2122201001") == "assigned")
    }

    @Test("All that match are listed and tried by an order, which a button carries out")
    func all() async throws {
        let web = try await fixture()
        let fields = [
            "all": "1", "block": home.block("212220-1"), "operation": "update", "field": "reference", "value": "B-4711",
            "run": "real",
        ]
        let order = try #require(try await web.post("/numbers/actions", as: .carrier, fields).location)
        #expect(order.hasPrefix("/orders/"))
        let tried = try await web.endedJob(at: order)
        #expect(tried.contains("/carry-out"))
        #expect(!(try await web.ask(.get, "/numbers", as: .carrier)).text.contains("B-4711"))
        let real = try #require(try await web.post(order + "/carry-out", as: .carrier).location)
        #expect(!(try await web.endedJob(at: real)).contains("/carry-out"))
        let found = try await web.ask(.get, "/numbers?reference=B-4711", as: .carrier)
        #expect(found.text.contains(">3 numbers<"))
        #expect(!(try await web.ask(.get, "/numbers", as: .systemAdministrator)).text.contains("B-4711"))
    }
}

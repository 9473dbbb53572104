import Formats
import HTTPTypes
import RegistryTestSupport
import Testing

/// Blank cells and status columns in imports of numbers.
struct ImportSafetyTests {
    @discardableResult
    private func load(_ csv: String, _ api: APIFixture, _ query: String = "") async throws -> Reply {
        let path = "/v1/numbers/import" + query
        return try await api.ask(.post, path, as: api.core.verizonToken, csv, headers: [.contentType: "text/csv"])
    }

    @Test("A blank cell clears a value and is counted, unless blank cells keep their values")
    func blankCells() async throws {
        let api = try await APIFixture()
        let show = { try await api.ask(.get, "/v1/numbers/+12122200100", as: api.core.verizonToken) }
        try await load("number,cnam,reference\n2122200100,OLD,A-1\n2122200101,OLD,A-2", api)
        let file = "number,cnam,reference\n2122200100,NEW,\n2122200101,,\n2122200102,,"
        #expect(try await load(file, api, "?dryRun=true")["cleared"]?.integer == 3)
        let kept = try await load(file, api, "?blankCells=keep")
        #expect(kept["cleared"] == nil && kept["changed"]?.integer == 2 && kept["unchanged"]?.integer == 1)
        let number = try await show()
        #expect(number["cnam"] == "NEW" && number["reference"] == "A-1")
        #expect(try await load(file, api)["cleared"]?.integer == 3)
        #expect(try await show()["reference"]?.string == nil)
    }

    @Test("One unknown status in every row is a warning, but not in a later chunk of a file")
    func uniformStatus() async throws {
        let api = try await APIFixture()
        let file = "number,Status\n2122200100,W\n2122200101,W"
        #expect(try await load(file, api, "?unknownColumns=ignore&firstLine=5001").status == 422)
        #expect(try await load(file + "\n2122200102,D", api, "?unknownColumns=ignore").status == 422)
        let reply = try await load(file, api, "?unknownColumns=ignore")
        #expect(reply["changed"]?.integer == 2)
        #expect(reply["warnings"]?.elements?.first?.string?.contains("'W' in every row") == true)
    }
}

import HTTPTypes
import RegistryTestSupport
import Testing

@Suite("Tags, columns and consecutive numbers in the console", .inEachCountry)
struct InventoryTests {
    private let web: WebFixture

    init() async throws { web = try await WebFixture() }

    private func page(_ path: String) async throws -> String { try await web.ask(.get, path, as: .carrier).text }

    @Test("Tags are added one at a time, and a link keeps the tag filter and the columns")
    func tagsAndColumns() async throws {
        for tag in ["fax", "audit"] {
            let fields = [
                "number": "\(home)2122200123", "operation": "update", "field": "addTags", "value": tag, "run": "real",
            ]
            #expect(try await web.post("/numbers/actions", as: .carrier, fields).text.contains("Add “\(tag)”"))
        }
        #expect(try await page("/numbers?tag=fa").contains("No numbers match."))
        let standard = try await page("/numbers?tag=fax")
        #expect(standard.contains("<td>JANE DOE</td>") && !standard.contains("audit,fax"))
        let chosen = try await page("/numbers?tag=fax&column=tags&page=1")
        #expect(chosen.contains(">audit,fax</td>") && !chosen.contains("JANE DOE"))
        #expect(chosen.contains(#"href="/numbers?tag=fax&amp;column=tags" rel="bookmark""#))
        for text in [standard, chosen] {
            #expect(text.ranges(of: "<th scope").count == text.ranges(of: "<td").count)
        }
    }

    @Test("A run is found and allocated as a whole")
    func find() async throws {
        let found = try await page("/find?areaCode=\(home.trunk)212&startsWith=2200&consecutive=200")
        #expect(found.contains(#"name="runStart" value="\#(home)2122200"#) && !found.contains("\(home)2122200122"))
        #expect(found.contains("200 numbers in a row"))
        let fields = ["runStart": "\(home)2122201000", "consecutive": "10"]
        #expect(try await web.post("/find", as: .carrier, fields).text.contains("10 numbers are yours."))
    }

    @Test("An order for consecutive numbers passes over scattered ones")
    func order() async throws {
        var fields = ["areaCode": home.trunk + "212", "contains": "777777", "count": "11"]
        #expect(try await web.post("/find", as: .carrier, fields).text.contains("Allocate 11 numbers"))
        fields["consecutive"] = "1"
        #expect(try await web.post("/find", as: .carrier, fields).text.contains("more numbers in a row"))
    }
}

import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import RegistryWeb
import Testing

@Suite("Reports and activity in the console")
struct ReportPageTests {
    private func lines(_ path: String, _ web: WebFixture) async throws -> [String] {
        try await web.ask(.get, path, as: .carrier).text.split(whereSeparator: \.isNewline).dropFirst().map(String.init)
    }

    @Test("Without a block there is no utilization and no time to exhaust")
    func withoutBlock() async throws {
        let web = try await WebFixture()
        let page = try await web.ask(.get, "/reports", as: .carrier).text
        #expect(page.contains("no block") && !page.contains("0%") && !page.contains("0 months"))
        for name in ["Assigned", "Intermediate", "Reserved", "Aging", "Administrative", "Available"] {
            #expect(page.contains(">\(name)</th>"))
        }
        #expect(try await lines("/reports?format=csv", web) == ["212,,1,0,0,0,0,,0,,0.0,"])
    }

    @Test("Only assigned numbers inside the blocks count toward utilization")
    func withBlock() async throws {
        let web = try await WebFixture()
        let registry = web.core.registry
        let grant = RegistryFixture.request("grant", web.core.administrator)
        _ = try await registry.blocks.change(RegistryFixture.block("1212220-0"), .grant(RegistryFixture.verizon), grant)
        let outside = RegistryFixture.number("+12123300000")
        let caller = web.core.verizonCaller
        _ = try await registry.numbers.allocate(outside, to: nil, changes: .none, RegistryFixture.request("a", caller))
        _ = try await registry.numbers.release(outside, RegistryFixture.request("r", caller))
        #expect(try await lines("/reports?format=csv", web) == ["212,,1,0,0,1,0,999,1000,0.1,0.2,5994.0"])
        #expect(try await web.ask(.get, "/reports?format=xlsx", as: .carrier).text.hasPrefix("PK"))
        #expect(try await web.ask(.get, "/reports?format=csv&ocn=073H", as: .carrier).status == 403)
    }

    @Test("Disconnected numbers are listed for a period that includes its last day")
    func disconnected() async throws {
        let web = try await WebFixture()
        let request = RegistryFixture.request("release", web.core.verizonCaller)
        _ = try await web.core.registry.numbers.release(WebFixture.number, request)
        let path = "/reports/disconnected?"
        #expect(try await web.ask(.get, path, as: .carrier).text.contains("not reassigned"))
        let day = try await lines(path + "format=csv&from=2026-01-31&through=2026-01-31", web)
        #expect(day.count == 1 && day[0].hasSuffix("12122200123,2026-01-31,9104,no"), "\(day)")
        #expect(try await lines(path + "format=csv&through=2026-01-30", web).isEmpty)
    }

    @Test("Each form that changes a customer can call that a correction", arguments: [false, true], 0..<3)
    func correction(isCorrection: Bool, form: Int) async throws {
        let web = try await WebFixture()
        let number = WebFixture.number.description
        _ = try await web.post("/customers", as: .carrier, ["name": "Bolt", "reference": "B"])
        let forms = [
            ("/numbers/\(number)", "/numbers/\(number)/update", ["customer": "B"]),
            (
                "/numbers", "/numbers/actions",
                ["number": number, "operation": "update", "field": "customer", "value": "B", "run": "real"]
            ),
            ("/import", "/import", ["csv": "number,customer\n\(number),B", "run": "real"]),
        ]
        let (page, action, _) = forms[form]
        var fields = forms[form].2
        #expect(try await web.ask(.get, page, as: .carrier).text.contains("correctCustomer"))
        fields["correctCustomer"] = isCorrection ? "yes" : ""
        _ = try await web.post(action, as: .carrier, fields)
        #expect(try await lines("/reports/disconnected?format=csv", web).count == (isCorrection ? 0 : 1))
    }

    @Test("Activity lists a carrier's own changes, newest first, across pages")
    func activity() async throws {
        let web = try await WebFixture()
        for index in 0..<120 {
            let caller = index.isMultiple(of: 2) ? web.core.verizonCaller : web.core.telnyxCaller
            let number = RegistryFixture.number("+1212330\(1_000 + index)")
            let request = RegistryFixture.request("n\(index)", caller)
            web.core.clock.advance(milliseconds: 1)
            _ = try await web.core.registry.numbers.allocate(number, to: nil, changes: .none, request)
        }
        var listed: [String] = []
        var path: String? = "/activity"
        while let current = path {
            let page = try await web.ask(.get, current, as: .carrier).text
            listed += page.matches(of: /"mb-1"><a href="\/numbers\/([+0-9]+)"/).map { String($0.1) }
            path = page.firstMatch(of: /href="(\/activity\?cursor=\w+)/).map { String($0.1) }
        }
        #expect(
            Array(listed.prefix(61)) == stride(from: 1_118, through: 1_000, by: -2).map { "+1212330\($0)" } + [
                "+12122200123"
            ]
        )
        #expect(try await web.ask(.get, "/activity?ocn=073H", as: .carrier).status == 403)
    }
}

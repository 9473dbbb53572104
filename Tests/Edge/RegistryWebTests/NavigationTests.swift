import HTTPTypes
import Testing

@Suite("The sidebar")
struct NavigationTests {
    private let web: WebFixture

    init() async throws { web = try await WebFixture() }

    /// The markup of each entry, with its pages.
    private func entries(_ path: String, as visitor: WebFixture.Visitor) async throws -> [Substring] {
        let page = try await web.ask(.get, path, as: visitor).text
        let start = try #require(page.firstRange(of: #"id="sidebar""#)).upperBound
        let end = try #require(page[start...].firstRange(of: "</nav>")).lowerBound
        return Array(page[start..<end].split(separator: #"<li class="entry"#).dropFirst())
    }

    private func name(_ entry: Substring) -> String {
        String(entry.firstMatch(of: /<\/svg>([A-Za-z ]*[a-z])/)?.1 ?? "")
    }

    @Test("Each role has at most seven entries, and staff have Ports second")
    func roles() async throws {
        let carrier = ["Home", "Ports", "Numbers", "Customers", "Blocks", "Reports", "Settings"]
        let expected: [WebFixture.Visitor: [String]] = [
            .subscriber: ["My number"], .customer: ["My numbers"],
            .carrier: carrier, .ocnManager: carrier,
            .systemAdministrator: ["Home", "Ports", "Numbers", "Carriers", "Blocks", "Reports", "Settings"],
        ]
        for (visitor, names) in expected {
            #expect(try await entries("/help", as: visitor).map(name) == names)
        }
    }

    @Test(
        "A page unfolds its entry alone, and is marked there",
        arguments: [
            ("/ports", "Ports", "/ports"), ("/ports?view=all&q=1", "Ports", "/ports"),
            ("/ports/new", "Ports", "/ports/new"), ("/port-reversals", "Ports", "/ports"),
            ("/fields", "Settings", "/ocns/9104"),
            ("/jobs", "Numbers", "/jobs"), ("/numbers/+12122200123", "Numbers", "/numbers"),
            ("/reports/disconnected", "Reports", "/reports/disconnected"), ("/ocns/9104", "Settings", "/ocns/9104"),
        ]
    )
    func current(path: String, entry: String, link: String) async throws {
        let all = try await entries(path, as: .carrier)
        #expect(all.filter { $0.contains("<details open") }.map(name) == [entry])
        #expect(all.joined().matches(of: /href="([^"]*)" aria-current/).map { String($0.1) } == [link])
    }

    @Test("An entry shows the count of a page that is folded under it")
    func badge() async throws {
        _ = try await web.post("/block-requests", as: .carrier, ["areaCode": "212", "purpose": "Growth"])
        let all = try await entries("/help", as: .systemAdministrator)
        #expect(all.contains { $0.contains(#"</svg>Blocks <span class="badge-count">1<"#) })
    }
}

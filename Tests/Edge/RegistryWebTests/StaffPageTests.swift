import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import RegistryWeb
import Testing

@Suite("A carrier's staff in the console")
struct StaffPageTests {
    private let web: WebFixture
    private let clerk: String = "/people/carrier@test.example"

    init() async throws { web = try await WebFixture() }

    private func page(_ path: String, as visitor: WebFixture.Visitor = .ocnManager) async throws -> String {
        try await web.ask(.get, path, as: visitor).text
    }

    @Test("No page offers a read-only login a link that it can't open, or a form that changes a record")
    func readOnly() async throws {
        try #require(try await web.post(clerk + "/role", as: .ocnManager, ["newRole": "readOnly"]).status == 303)
        var (open, seen): ([String], Set<String>) = (["/home", "/numbers/\(WebFixture.number)"], [])
        var forms: Set<String> = []
        while let path = open.popLast() {
            guard seen.insert(String(path.prefix { $0 != "?" })).inserted else { continue }
            let reply = try await web.ask(.get, path, as: .carrier)
            #expect(reply.status < 400, "\(path)")
            open += reply.text.matches(of: /<a [^>]*href="(\/[^"#]*)/).map { $0.1.replacing("&amp;", with: "&") }.map(
                String.init
            )
            .filter {
                !$0.hasPrefix("/v1") && !$0.hasPrefix("/blocks/") && !$0.hasPrefix("/numbers/+")
                    || $0.contains("2200123")
            }
            forms.formUnion(reply.text.matches(of: /method="post"\s+action="([^"]*)"/).map { String($0.1) })
        }
        #expect(seen.isSuperset(of: ["/numbers", "/customers", "/ports", "/activity"]))
        // The last two surround a list, and have no button for this visitor.
        #expect(
            forms.filter { path in
                !["/me", "/logout", "/theme", "/lookup", "/find", "/numbers/actions"].contains { path.hasPrefix($0) }
            } == []
        )
        #expect(try await web.post("/customers", as: .carrier, ["name": "Acme"]).text.contains("read-only"))
        try #require(try await web.post(clerk + "/role", as: .ocnManager, ["newRole": "carrier"]).status == 303)
        #expect(try await web.post("/customers", as: .carrier, ["name": "Acme"]).status == 303)
    }

    @Test(
        "Disabling a person keeps or ends each key and webhook, and a key that was not asked about says that it stopped"
    )
    func departure() async throws {
        var tokens: [String: String] = [:]
        for name in ["kept", "ended", "unasked"] {
            let text = try await web.post("/keys", as: .carrier, ["name": name]).text
            tokens[name] = String(try #require(text.firstMatch(of: /e164_\w{8,}_\w+/)).0)
        }
        try await #require(
            web.post("/hooks", as: .carrier, ["url": "https://joe.example/in", "kind": "port"]).status < 400
        )
        let form = try await page(clerk + "/disable")
        func field(_ name: String) throws -> String {
            String(try #require(form.firstMatch(of: try Regex<(Substring, Substring)>(#"for="([^"]*)">"# + name))).1)
        }
        let choices = try [field("kept"): "keep", field("ended"): "end", field("joe.example"): "end"]
        try #require(try await web.post(clerk + "/disable", as: .ocnManager, choices).status == 303)
        let keys = web.core.registry.apiKeys
        #expect(tokens.filter { (try? keys.authenticate(Substring($0.value))) != nil }.map(\.key) == ["kept"])
        #expect(try await !page("/hooks").contains("joe.example"))
        let list = try await page("/keys")
        #expect(list.matches(of: />stopped</).count == 1 && list.matches(of: />revoked</).count == 1)
        let adopt = String(try #require(list.firstMatch(of: /\/keys\/\w+\/adopt/)).0)
        try #require(try await web.post(adopt, as: .ocnManager).status == 303)
        #expect((try? keys.authenticate(Substring(tokens["unasked"] ?? ""))) != nil)
    }

    @Test("A carrier's sidebar has at most 18 pages, and its own page leads to the others")
    func sidebar() async throws {
        let text = try await page("/ocns/9104")
        let sidebar = try #require(text.firstMatch(of: /(?s)<li class="entry.*?<\/nav>/)).0
        #expect(Set(sidebar.matches(of: /href="(\/[a-z][^"#]*)"/).map(\.1)).count <= 18)
        #expect(["/fields", "/erase", "/policy", "/cluster"].allSatisfy { text.contains("href=\"\($0)\"") })
    }
}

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

    @Test("A run is reserved for as long as the button says, and its numbers are then offered the customer's address")
    func reservation() async throws {
        try #require(try await web.post("/customers", as: .carrier, ["name": "Acme", "reference": "A1"]).status < 400)
        let run = ["consecutive": "3", "reserve": "+12122201000", "customer": "A1"]
        #expect(try await web.post("/find", as: .carrier, run).text.contains("held for 30 days"))
        #expect(try await page("/numbers/+12122201003").contains("Reserve for \(ReserveNumber.standardDays) days"))
        let (first, second) = ("/numbers/+12122201000", "/numbers/+12122201001")
        #expect(try await page(first).contains(first + "/allocate"))
        for path in [first, second] { try #require(try await web.post(path + "/allocate", as: .carrier).status == 303) }
        #expect(try await !page(second).contains("address-offer"))

        var change = ["csv": "2122201000", "operation": "update", "field": "reachability", "run": "real"]
        for (address, isShared) in [("sip:2122201000@pbx.example", false), ("sip:pbx.example", true)] {
            change["value"] = address
            try #require(try await web.post("/numbers/actions", as: .carrier, change).status < 400)
            #expect(try await page(second).contains("address-offer") == isShared)
        }
        let sold = try await web.post("/find", as: .carrier, ["number": "+12122201005", "customer": "A1"]).text
        let offer = try #require(
            sold.firstMatch(of: /(?s)id="address-offer".*?name="csv" value="(.*?)".*?name="value" value="(.*?)"/)
        )
        (change["csv"], change["value"]) = (String(offer.1), String(offer.2))
        try #require(try await web.post("/numbers/actions", as: .carrier, change).status < 400)
        #expect(try await page("/numbers/+12122201005").contains("First to sip:pbx.example"))
    }

    @Test("A carrier's sidebar has at most 18 pages, and its own page leads to the others")
    func sidebar() async throws {
        let text = try await page("/ocns/9104")
        let sidebar = try #require(text.firstMatch(of: /(?s)<li class="entry.*?<\/nav>/)).0
        #expect(Set(sidebar.matches(of: /href="(\/[a-z][^"#]*)"/).map(\.1)).count <= 18)
        #expect(["/fields", "/erase", "/policy", "/cluster"].allSatisfy { text.contains("href=\"\($0)\"") })
    }
}

import Foundation
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import RegistryWeb
import TestTiers
import Testing

@Suite("A crawl of all pages")
struct CrawlTests {
    /// Bytes of a page without its files. Together with them it is under 300 kB, which the browser tests measure.
    private static let weight = 200_000
    /// Pages of one visitor.
    private static let limit = 220
    private static let link = PagePattern(##"href="(/[^"#]*)[^"]*""##)
    static let visitors: [WebFixture.Visitor] = Budget.isDeep ? WebFixture.Visitor.allCases : [.carrier]

    /// The forms that the crawl must reach, by the suffixes of their actions.
    private static let expected: [WebFixture.Visitor: [String]] = [
        .nobody: ["/login", "/forgot", "/register", "/find", "/lookup"],
        .subscriber: ["/contact", "/contact/verify", "/update", "/me/password", "/pin", "/ports/new"],
        .customer: ["/contact", "/update", "/me/password", "/pin", "/ports/new"],
        .carrier: [
            "/customers", "/people", "/contact", "/import", "/numbers/actions", "/update", "/take",
            "/keys",
            "/ports/new",
        ],
        .ocnManager: ["/people"],
        .systemAdministrator: ["/ocns", "/area-codes", "/blocks", "/change"],
    ]

    /// Pages that show something of everything: numbers in several states, a port, contacts, blocks, keys.
    private func filled() async throws -> WebFixture {
        var porting = PortingPolicy()
        porting.allowsChosenPINs = true
        let web = try await WebFixture(policy: NumberingPolicy(allowsFictionalNumbers: true), porting: porting)
        let registry = web.core.registry
        let order = JobSpec(
            operation: .allocate,
            selection: .range(first: RegistryFixture.number("+12122201000"), count: 120)
        )
        _ = try await registry.jobs.place(order, RegistryFixture.request("many", web.core.verizonCaller))
        for (line, verb) in [(1_001, "suspend"), (1_002, "release"), (1_003, "lock")] {
            #expect(try await web.post("/numbers/+1212220\(line)/\(verb)", as: .carrier).status == 303)
        }
        let asked = RegistryFixture.request("ask", web.core.telnyxCaller)
        _ = try await registry.ports.request(of: RegistryFixture.number("+12122201004"), to: nil, pin: nil, asked)
        // One verified contact, and one that is awaiting verification.
        let contact = "/numbers/\(WebFixture.number)/contact"
        #expect(try await web.post(contact, as: .subscriber, ["mail": "jane@home.example"]).status == 303)
        let code = try #require(web.core.outbox.contactCode)
        #expect(try await web.post(contact + "/verify", as: .subscriber, ["code": code]).status == 303)
        #expect(try await web.post(contact, as: .subscriber, ["mail": "jane@work.example"]).status == 303)
        let pages = [
            ("/blocks", ["block": "1212555-0", "ocn": "9104"]), ("/people", ["mail": "x@test.example", "name": "X"]),
            ("/keys", ["name": "crawl", "ocn": "9104"]),
        ]
        for (path, fields) in pages {
            let reply = try await web.post(path, as: .systemAdministrator, fields)
            #expect(reply.status < 500, "\(path): \(reply.status)")
        }
        return web
    }

    /// Where links of a page lead within the console, without files and what only leaves or streams.
    private func links(_ page: String) -> [String] {
        Self.link.matches(in: page).map { PageForm.unescaped($0[1]) }.filter { path in
            !path.hasPrefix("/assets/") && !path.hasPrefix("/v1/") && !path.hasPrefix("//")
        }
    }

    /// The kind of page. A few of the many number pages are enough.
    private func kind(_ path: String) -> String {
        String(path.map { $0.isNumber ? "0" : $0 }.prefix(60))
    }

    private func crawl(_ web: WebFixture, as visitor: WebFixture.Visitor) async throws -> [(String, WebFixture.Reply)] {
        var waiting = [
            "/", "/numbers", "/help", "/ports", "/my-number", "/my-numbers", "/find?areaCode=212", "/blocks?all=1",
        ]
        waiting += ["/blocks/1212220-1", "/blocks/1212555-0", "/numbers/+12122201004", "/area-codes/1-212", "/reports"]
        var seen = Set(waiting)
        var kinds: [String: Int] = [:]
        var pages: [(String, WebFixture.Reply)] = []
        while !waiting.isEmpty, pages.count < Self.limit {
            let path = waiting.removeFirst()
            let reply = try await web.ask(.get, path, as: visitor)
            pages.append((path, reply))
            for link in links(reply.text) + [reply.location].compactMap(\.self) where seen.insert(link).inserted {
                kinds[kind(link), default: 0] += 1
                if kinds[kind(link), default: 0] <= 4 { waiting.append(link) }
            }
        }
        return pages
    }

    @Test("No page has a broken link, shows a time in UTC or is too large", arguments: visitors)
    func links(visitor: WebFixture.Visitor) async throws {
        let web = try await filled()
        let pages = try await crawl(web, as: visitor)
        #expect(pages.count > 30)
        let starts: Set<String> = ["/numbers", "/ports", "/my-number", "/my-numbers", "/reports"]
        for (path, reply) in pages where !starts.contains(path) {
            #expect([200, 303].contains(reply.status), "\(path) as \(visitor): \(reply.status)")
            #expect(reply.text.utf8.count < Self.weight, "\(path) as \(visitor) has \(reply.text.utf8.count) bytes")
            // The fixture has no time zone for its messages.
            guard path != "/outbox" else { continue }
            let shown = reply.text.utf8.split(separator: UInt8(ascii: "<")).map { piece in
                String(decoding: piece.drop { $0 != UInt8(ascii: ">") }, as: UTF8.self)
            }
            let times = shown.filter { strstr($0, ":") != nil && $0.contains(/\d-\d\dT\d\d:|:\d\d( [AP]M)? UTC/) }
            #expect(times.isEmpty, "\(path) as \(visitor): \(times)")
        }
    }

    @Test(
        "At a node without the carrier's key, no page or form shows sealed text",
        arguments: visitors
    )
    func keyless(visitor: WebFixture.Visitor) async throws {
        let web = try await WebFixture()
        let core = web.core
        var cluster = try await SharedCluster(core)
        let keyring = Keyring([.make(identifiers: core.registry.records.identifiers)])
        try await cluster.admit("delta", carriers: [], keyring: keyring)
        try await cluster.list([RegistryFixture.verizon, RegistryFixture.telnyx], with: "delta")
        let owner = cluster.companies[3].registry
        await owner.records.adoptCompanyKeys()
        _ = try await PrivateRecords(at: owner, of: core)
        // The subscriber and the customer see only their own number.
        let (word, request) = (PrivateRecords.word, RegistryFixture.request("seal", core.verizonCaller))
        let number = try await owner.numbers.update(WebFixture.number, changes: NumberChanges(["notes": word]), request)
        var draft = CustomerDraft()
        draft.name = word
        _ = try await owner.customers.change(#require(number.record.customer), draft, request)
        var order = PortOrderDraft(numbers: [WebFixture.number], dueAt: nil)
        order.reference = word
        _ = try await owner.portOrders.place(order, RegistryFixture.request("order", core.telnyxCaller))

        let starts = core.registers.store.ciphertextStarts
        try #require(!starts.isEmpty)
        var pages = try await crawl(web, as: visitor)
        var sent: Set<String> = ["/logout"]
        for (path, page) in pages {
            for form in PageForm.all(in: page.text, at: path)
            where form.isPost && !form.action.hasPrefix("/me/") && sent.insert(kind(form.action)).inserted {
                pages.append(("POST " + form.action, try await web.post(form.action, as: visitor, form.values)))
            }
        }
        for (path, page) in pages {
            let text = (page.text + (page.location ?? "")).lowercased()
            let found = starts.union([SealedText.mark, word.lowercased()]).filter { strstr(text, $0) != nil }
            let status = page.status
            #expect(found.isEmpty && status != 500, "\(path): \(status), \(found)")
        }
    }

    static let hostile: [String] = [
        "<script>alert(1)</script>", "\"'><img src=x onerror=alert(1)>", "\u{202E}0155-512-212\u{2066}", "📞🧑‍🚀 12",
        String(repeating: "x", count: 10_000), String(repeating: "1", count: 10_000),
    ]

    @Test(
        "Every text field of every form shows hostile text as text, or refuses it with a reason",
        arguments: visitors
    )
    func fields(visitor: WebFixture.Visitor) async throws {
        let web = try await filled()
        let forms = try await forms(web, as: visitor)
        for end in Self.expected[visitor] ?? [] {
            #expect(forms.contains { $0.action.hasSuffix(end) }, "\(visitor) comes by no form of \(end)")
        }
        for form in forms {
            for field in form.texts {
                for text in Self.hostile {
                    try await send(text, in: field, of: form, web, as: visitor)
                }
            }
        }
    }

    /// One form of each kind.
    private func forms(_ web: WebFixture, as visitor: WebFixture.Visitor) async throws -> [PageForm] {
        var forms: [String: PageForm] = [:]
        for (path, reply) in try await crawl(web, as: visitor) {
            for form in PageForm.all(in: reply.text, at: path) where !form.texts.isEmpty {
                forms[kind(form.action) + form.texts.sorted().joined()] = form
            }
        }
        return Array(forms.values)
    }

    /// These are never shown again, no matter who typed them.
    private static let secrets: Set<String> = ["password", "present", "again", "code", "pin", "clientSecret"]

    @Test(
        "A rejected form keeps what was typed and marks the invalid field",
        arguments: visitors
    )
    func refusals(visitor: WebFixture.Visitor) async throws {
        let web = try await filled()
        for form in try await forms(web, as: visitor) where form.isPost {
            var fields = form.values
            fields["request"] = nil
            for (index, name) in form.texts.enumerated() { fields[name] = "odd ~\(index)" }
            let reply = try await web.post(form.action, as: visitor, fields)
            guard reply.status >= 400 else { continue }
            let place = "\(form.action) as \(visitor), \(reply.status)"
            for name in form.texts where !Self.secrets.contains(name) {
                #expect(reply.text.contains(fields[name] ?? ""), "\(place) loses \(name)")
            }
            guard let match = reply.text.firstMatch(of: /data-problem="([^"]+)"/) else { continue }
            let isThere = reply.text.matches(of: /(?:name|data-field)="([^"]+)"/).contains {
                $0.1.split(separator: " ").contains(match.1)
            }
            #expect(isThere, "\(place) blames \(match.1), which it doesn't have")
        }
    }

    private func send(
        _ text: String,
        in field: String,
        of form: PageForm,
        _ web: WebFixture,
        as visitor: WebFixture.Visitor
    ) async throws {
        let place = "\(field) of \(form.action) as \(visitor), with \(text.prefix(30))"
        let body = form.body(field, text)
        var reply: WebFixture.Reply
        if form.isPost {
            var fields = form.values
            fields[field] = text
            // Use a fresh form each time, because a reused request ID is rejected before any validation.
            fields["request"] = nil
            reply = try await web.post(form.action, as: visitor, fields)
        } else {
            reply = try await web.ask(.get, form.action + "?" + body, as: visitor)
        }
        #expect(reply.status < 500, "\(place): \(reply.status)")
        check(reply, text, place)
        if let location = reply.location {
            #expect(location.hasPrefix("/") && !location.hasPrefix("//"), "\(place): \(location)")
            reply = try await web.ask(.get, location, as: visitor)
            check(reply, text, place + ", afterwards")
        }
        if reply.status >= 400 {
            #expect(reply.text.contains("<h1"), "\(place) is refused without a page")
        }
    }

    private func check(_ reply: WebFixture.Reply, _ text: String, _ place: String) {
        for piece in ["<script>alert", "<img src=x"] where text.contains(piece) {
            #expect(!reply.text.contains(piece), "\(place) is written as it is")
        }
        #expect(reply.status < 500, "\(place): \(reply.status)")
    }
}

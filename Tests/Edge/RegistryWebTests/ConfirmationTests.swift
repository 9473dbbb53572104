import HTTPTypes
import Numbering
import Registry
import RegistryAPI
import RegistryTestSupport
import RegistryWeb
import Testing

@Suite("Forms show their losses first", .inEachCountry) struct ConfirmationTests {
    /// Routes that are the last step of a task whose earlier step showed the node's dry run, or that ask a question
    /// of their own.
    private static let reviewed: Set<String> = [
        "/proposals/{id}/approve", "/people/{mail}/disable", "/keys/{id}/adopt",
        "/numbers/actions", "/my-numbers/actions", "/orders/{id}/carry-out", "/orders/{id}/cancel",
        "/imports/{id}/confirm", "/imports/{id}/cancel", "/erase", "/mergers", "/policy", "/keys/{id}/revoke",
        "/ports/new",
        "/port-orders/{id}/approve", "/port-orders/{id}/now", "/numbers/{number}/reverse", "/port-orders/{id}/reverse",
    ]

    /// Handlers that only read, add, restore, or answer a request, and handlers that take a password or a code.
    private static let harmless: Set<String> = [
        "/theme", "/lookup", "/find", "/import", "/import/upload", "/imports/{id}/preview", "/import/file",
        "/erase/review", "/mergers/review", "/policy/review", "/orders/{id}/undo",
        "/messages/test", "/experiment/race", "/experiment/cut",
        "/login", "/login/company", "/login/program", "/login/passkey", "/login/recovery", "/logout",
        "/logout-everywhere", "/forgot", "/register", "/me/password", "/me/passkeys", "/me/sessions/{id}/end",
        "/numbers/{number}/allocate", "/numbers/{number}/reserve", "/numbers/{number}/administrative",
        "/numbers/{number}/resume", "/numbers/{number}/subscribe", "/numbers/{number}/contact",
        "/numbers/{number}/contact/verify", "/numbers/{number}/port/dispute", "/port-orders/{id}/dispute",
        "/port-orders/{id}/resubmit",
        "/numbers/{number}/port/resubmit", "/numbers/{number}/port/dismiss", "/numbers/{number}/invite",
        "/port-orders/{id}/dismiss", "/port-reversals/{id}/reject",
        "/port-reversals/{id}/cancel", "/mergers/{id}/stop",
        "/customers", "/customers/{id}/people", "/customers/{id}/people/{mail}/invite",
        "/customers/{id}/people/{mail}/enable", "/people", "/people/{mail}/invite", "/people/{mail}/enable", "/keys",
        "/hooks", "/hooks/{id}/start", "/hooks/{id}/test", "/hooks/{id}/deliveries/{delivery}/resend",
        "/blocks", "/blocks/{block}/take", "/block-requests", "/block-requests/{id}/grant",
        "/block-requests/{id}/refuse", "/block-requests/{id}/withdraw", "/proposals/{id}/reject", "/area-codes",
        "/ocns",
        "/ocns/{ocn}/certificates", "/ocns/{ocn}/identity-provider/test",
        // These change only what a port that has not happened yet will set.
        "/numbers/{number}/port/routing", "/port-orders/{id}/routing",
        "/numbers/{number}/port/remark", "/numbers/{number}/port/correct", "/numbers/{number}/port/move",
        "/port-orders/{id}/remark", "/port-orders/{id}/correct",
    ]

    private let web: WebFixture
    private let number = "/numbers/\(home)2122200123"

    /// Acme's number has a caller name and a location, and Bolt is another customer.
    init() async throws {
        web = try await WebFixture()
        let place = ["location_zip": "10025", "location": "Lobby"]
        try #require(try await web.post(number + "/update", as: .carrier, place).status == 303)
        try #require(try await web.post("/customers", as: .carrier, ["name": "Bolt", "reference": "B"]).status == 303)
    }

    private var isUnchanged: Bool {
        get async throws { try await web.ask(.get, "/numbers", as: .carrier).text.contains("JANE DOE") }
    }

    @Test("Every form is previewed, reviewed or harmless")
    func classified() {
        let handlers = RegistryWeb.handlers(web.site, web.core.registry).filter { $0.method == .post }.map(\.path)
        let lists = Array(PageHandler.previewed) + Array(Self.reviewed) + Array(Self.harmless)
        #expect(Set(handlers).subtracting(lists).isEmpty, "decide whether these forms can lose something")
        #expect(Set(lists).subtracting(handlers).isEmpty && lists.count == Set(lists).count)
    }

    @Test("Every form of a previewed handler asks for its preview")
    func marked() async throws {
        let patterns = PageHandler.previewed.map { $0.split(separator: "/") }
        let pages = [
            number, "/my-numbers", "/customers/A-1077", "/people", "/me", "/ocns/9104", "/area-codes/\(home.code)-212",
        ]
        var count = 0
        for visitor in WebFixture.Visitor.allCases {
            for page in pages {
                let text = try await web.ask(.get, page, as: visitor).text
                for form in text.matches(of: /<form\s+method="post"\s+action="([^"]*)"([^>]*)>/) {
                    let parts = form.1.split(separator: "/")
                    let isPreviewed = patterns.contains { pattern in
                        pattern.count == parts.count && zip(pattern, parts).allSatisfy { $0 == $1 || $0.first == "{" }
                    }
                    guard isPreviewed else { continue }
                    count += 1
                    #expect(form.2.contains("data-confirm="), "\(form.1) on \(page) as \(visitor)")
                }
            }
        }
        #expect(count > 20)
    }

    @Test("Moving a number to another customer in bulk lists every loss")
    func bulk() async throws {
        let fields = ["number": "\(home)2122200123", "operation": "update", "field": "customer", "value": "Bolt"]
        let preview = try await web.post("/numbers/actions", as: .carrier, fields).text
        for old in ["JANE DOE", "10025", "Lobby", "Acme Inc."] { #expect(preview.contains("<del>\(old)</del>")) }
        for label in ["Caller name", home.choose(us: "ZIP code", gb: "Postal code"), "Location", "Password"] {
            #expect(preview.contains("\(label): this removes or replaces the existing value on 1 number."), "\(label)")
        }
        #expect(try await isUnchanged)
    }

    @Test("The preview of a background job lists the losses of its numbers", .timeLimit(.minutes(Hang.minutes)))
    func job() async throws {
        let fields = ["all": "1", "operation": "release"]
        let path = try #require(try await web.post("/numbers/actions", as: .carrier, fields).location)
        let page = try await web.endedJob(at: path)
        #expect(page.contains("<del>Acme Inc.</del>") && page.contains("Password: <del>hidden</del>"))
    }

    @Test("An edit that moves a number to another customer lists every loss, and is saved once confirmed")
    func edit() async throws {
        let fields = ["customer": "Bolt", "confirm": "", "confirmTitle": "Save changes"]
        let asked = try await web.post(number + "/update", as: .carrier, fields)
        let lines = [
            "Caller name: “JANE DOE” is removed",
            home.choose(us: "ZIP code", gb: "Postal code") + ": “10025” is removed", "Location: “Lobby” is removed",
            "Customer: “Acme Inc.” becomes “Bolt”", "Password: removed",
        ]
        for line in lines { #expect(asked.text.contains("<li>\(line)</li>"), "\(line)") }
        #expect(try await isUnchanged)
        let form = try #require(PageForm.all(in: asked.text, at: "/").first { $0.action.hasSuffix("/update") })
        #expect(try await web.post(form.action, as: .carrier, form.values).status == 303)
        #expect(try await !isUnchanged)
    }

    @Test("An edit that loses nothing is saved without a question")
    func harmlessEdit() async throws {
        #expect(try await web.post(number + "/update", as: .carrier, ["notes": "new", "confirm": ""]).status == 303)
    }

    @Test("The script's request for a preview never carries out a form")
    func script() async throws {
        let token = try WebFixture.token(try await web.ask(.get, "/help", as: .carrier))
        func preview(_ path: String, _ body: String = "") async throws -> String {
            let body = "confirm=preview&token=" + token + body
            return try await web.ask(.post, path, as: .carrier, body: body, headers: [.accept: "application/json"]).text
        }
        #expect(try await preview(number + "/release").contains("State: “assigned” becomes “aging”"))
        #expect(try await preview("/customers", "&name=Nut") == #"{"losses":[]}"#)
        #expect(try await isUnchanged)
        #expect(!(try await web.ask(.get, "/customers", as: .carrier)).text.contains("Nut"))
        web.core.registers.setQuorumReachable(false)
        #expect(try await preview(number + "/release").contains("what would be lost is unknown"))
    }

    @Test("A question doesn't repeat a PIN")
    func secret() async throws {
        let fields = ["mode": "set", "pin": "83920571", "confirm": "Sure."]
        let asked = try await web.post(number + "/pin", as: .subscriber, fields).text
        #expect(asked.contains(#"type="password" name="pin""#) && !asked.contains("83920571"))
    }
}

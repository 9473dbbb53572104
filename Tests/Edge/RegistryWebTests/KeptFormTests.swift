import HTTPTypes
import Registry
import RegistryTestSupport
import Testing

@Suite("Forms that outlast a session or a quorum", .inEachCountry)
struct KeptFormTests {
    private let web: WebFixture
    private let number = "/numbers/\(home)2122200123"

    init() async throws { web = try await WebFixture() }

    /// Submits a form as a browser does, after the carrier's session has expired.
    private func submitLate(_ path: String, from page: String, _ body: String) async throws -> WebFixture.Reply {
        let token = try WebFixture.token(try await web.ask(.get, "/help", as: .carrier))
        web.core.clock.advance(seconds: 2 * 3_600)
        let headers: HTTPFields = [.accept: "text/html", .referer: "http://localhost" + page]
        return try await web.ask(.post, path, as: .carrier, body: body + "&token=" + token, headers: headers)
    }

    /// Logs in and opens the page that the login leads to.
    private func logIn(_ role: String, after reply: WebFixture.Reply) async throws -> WebFixture.Reply {
        let login = try await web.ask(.get, try #require(reply.location))
        let next = try #require(PageForm.all(in: login.text, at: "/").first { $0.action == "/login" }?.values["next"])
        let opened = try await web.post(
            "/login",
            ["name": role + "@test.example", "password": WebFixture.password, "next": next]
        )
        let cookies = (reply.cookies + opened.cookies).map { $0.prefix { $0 != ";" } }.joined(separator: "; ")
        return try await web.ask(.get, try #require(opened.location), headers: [.cookie: cookies])
    }

    @Test("After the login, the form is filled in, unfolded and not yet submitted")
    func restored() async throws {
        let body = "cnam=NEW+NAME&type=voip&notes=" + WebFixture.encoded("a \"secret\" </textarea>") + "&version=1"
        let reply = try await submitLate(number + "/update", from: number, body)
        #expect(reply.status == 303 && !"\(reply.headers)".contains(/NEW.{1,3}NAME/))
        let page = try await logIn("carrier", after: reply)
        let form = try #require(PageForm.all(in: page.text, at: number).first { $0.action.hasSuffix("/update") })
        #expect(form.values["cnam"] == "NEW NAME" && form.values["old.cnam"] == "JANE DOE")
        #expect(form.values["version"] == "1")
        #expect(
            page.text.contains(#"value="voip" selected"#) && page.text.contains(#"id="edit" open"#)
        )
        #expect(page.text.contains("a &quot;secret&quot; &lt;/textarea&gt;</textarea>"))
        #expect(page.cookies.contains { $0.hasPrefix("e164_form=;") })
    }

    @Test("Another user who logs in gets nothing")
    func otherUser() async throws {
        let reply = try await submitLate(number + "/update", from: number, "cnam=NEW+NAME")
        #expect(!(try await logIn("ocnManager", after: reply)).text.contains("NEW NAME"))
    }

    @Test("Each user has a key of their own for drafts, and a visitor has none")
    func draftKey() async throws {
        var keys: [String] = []
        for visitor in [WebFixture.Visitor.carrier, .carrier, .ocnManager, .subscriber, .nobody] {
            keys.append(try await web.ask(.get, "/draft-key", as: visitor).text)
        }
        #expect(keys[0] == keys[1] && Set(keys).count == 4 && keys.last == "{}")
    }

    @Test("A long list is kept too, with its checkboxes")
    func large() async throws {
        let list = (1_000..<2_000).map { "212220\($0)" }.joined(separator: "%0A")
        let reply = try await submitLate("/ports/new", from: "/ports/new", "complex=1&csv=" + list)
        let page = try await logIn("carrier", after: reply).text
        #expect(page.contains("2122201998\n2122201999</textarea>"))
        #expect(page.contains(#"name="complex" value="1" checked"#))
    }

    @Test("A later step of a task, which has no page to return to, is offered as a summary with every value")
    func laterStep() async throws {
        let body = "operation=suspend&number=%2B\(home.code)2122200123&run=real"
        let reply = try await submitLate("/numbers/actions", from: "/numbers/actions", body)
        let page = try await logIn("carrier", after: reply)
        let form = try #require(PageForm.all(in: page.text, at: "/").first { $0.action == "/numbers/actions" })
        #expect(page.status == 200 && form.values["number"] == "\(home)2122200123" && form.values["run"] == "real")
        #expect(try await web.ask(.get, "/v1/numbers/\(home)2122200123/state").text == "assigned")
    }

    @Test("Without JavaScript, a destructive action asks on a page of its own")
    func confirmation() async throws {
        let page = try await web.ask(.get, number, as: .carrier).text
        #expect(page.contains(#"<noscript><input type="hidden" name="confirm" value="The number is disconnected"#))
        let asked = try await web.post(
            number + "/release",
            as: .carrier,
            ["confirm": "Gone.", "confirmTitle": "Release"]
        )
        #expect(asked.status == 200 && asked.text.contains("<h1>Release?</h1>"))
        #expect(try await web.ask(.get, "/v1/numbers/\(home)2122200123/state").text == "assigned")
        let form = try #require(PageForm.all(in: asked.text, at: "/").first { $0.action.hasSuffix("/release") })
        #expect(try await web.post(form.action, as: .carrier, form.values).status == 303)
    }

    @Test(
        "A node that is catching up says so, changes nothing, shows no port queue, and denies the existence of nothing"
    )
    func catchingUp() async throws {
        web.core.registers.setBehind(true)
        let page = try await web.ask(.get, "/numbers", as: .carrier)
        #expect(page.status == 200 && page.text.contains("still catching up. What you see may be out of date."))
        for path in ["/ports", "/ports/export", "/ocns/777Z"] {
            #expect(try await web.ask(.get, path, as: .carrier).status == 503, "\(path)")
        }
        let proposals = web.core.registers.proposalCount
        let refused = try await web.post(number + "/update", as: .carrier, ["cnam": "LATER", "old.cnam": "JANE DOE"])
        #expect(refused.status == 503 && web.core.registers.proposalCount == proposals)
    }

    @Test("Without a quorum, pages show the local copy and say so, and a refused form keeps its input")
    func noQuorum() async throws {
        web.core.registers.setQuorumReachable(false)
        let paths = [
            number, "/numbers/\(home)2122200999", number + "/history", "/customers/A-1077", "/ocns/9104", "/numbers",
        ]
        for path in paths {
            let page = try await web.ask(.get, path, as: .carrier)
            #expect(page.status == 200 && page.text.contains("local copy"), "\(path)")
        }
        #expect(try await web.ask(.get, "/v1/numbers/\(home)2122200123").status == 503)
        let refused = try await web.post(number + "/update", as: .carrier, ["cnam": "LATER", "old.cnam": "JANE DOE"])
        #expect(refused.status == 503 && refused.text.contains(#"value="LATER""#))
        let fields = ["name": "Acme Two", "old.name": "Acme Inc.", "reference": ""]
        let customer = try await web.post("/customers/A-1077", as: .carrier, fields)
        #expect(customer.status == 503 && customer.text.contains(#"value="Acme Two""#))
    }
}

import HTTPTypes
import Hummingbird
import HummingbirdTesting
import Logging
import NIOCore
import Numbering
import Registry
import RegistryAPI
import RegistryHTTP
import RegistryTestSupport
import RegistryWeb
import Testing

@Suite("The demo's one-click logins and checklist")
struct DemoTests {
    /// A browser that keeps its cookies, in front of a demo's node.
    private final class Visitor {
        let app: Application<SiteResponder>
        let web: WebFixture
        var cookies: [String: String] = [:]

        /// The second carrier's persona has no account, like one whose password was changed.
        init(hasSamples: Bool = true) async throws {
            let web = try await WebFixture()
            self.web = web
            func persona(_ name: String, _ role: Role, _ ocn: String?, _ login: LogInName? = nil) throws
                -> DemoConfiguration.Persona
            {
                let mail = try #require(MailAddress("\(name)@test.example"))
                return DemoConfiguration.Persona(
                    name: name,
                    label: name,
                    role: role,
                    ocn: ocn.flatMap { OCN($0) },
                    login: login ?? .account(mail),
                    password: WebFixture.password
                )
            }
            let personas = [
                try persona("subscriber", .subscriber, "9104", .number(WebFixture.number)),
                try persona("carrier", .carrier, "9104"), try persona("other", .carrier, "073H"),
                try persona("systemAdministrator", .systemAdministrator, nil),
            ]
            let api = APIConfiguration()
            var configuration = WebConfiguration(api: api, isSecure: false)
            configuration.assetFolders = []
            (configuration.templates, configuration.registrar) = (
                TemplateKeys.checked, RegistryFixture.verizon
            )
            configuration.demo = DemoConfiguration(
                personas: personas,
                block: hasSamples ? BlockPrefix("1212220-5") : nil,
                dnsPort: nil
            )
            let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
            let responder = RegistryWeb.responder(
                api: RegistryAPI.responder(registry: web.core.registry, configuration: api),
                registry: web.core.registry,
                configuration: configuration,
                logger: logger
            )
            app = Application(responder: responder, logger: logger)
        }

        func ask(_ path: String, form: String? = nil, headers: HTTPFields = [:]) async throws
            -> WebFixture.Reply
        {
            var fields = headers
            fields[.cookie] = cookies.map { "\($0.key)=\($0.value)" }.joined(separator: "; ")
            fields[.contentType] = "application/x-www-form-urlencoded"
            let all = fields
            let reply = try await app.test(.router) { client in
                let response = try await client.executeRequest(
                    uri: path,
                    method: form == nil ? .get : .post,
                    headers: all,
                    body: form.map { ByteBuffer(string: $0) }
                )
                TemplateKeys.check(response.body)
                return WebFixture.Reply(
                    status: response.status.code,
                    headers: response.headers,
                    text: String(buffer: response.body)
                )
            }
            for cookie in reply.cookies {
                let parts = cookie.prefix { $0 != ";" }.split(separator: "=", maxSplits: 1).map(String.init)
                cookies[parts[0]] = parts.count > 1 ? parts[1] : nil
            }
            return reply
        }

        func post(_ path: String, _ form: String = "", headers: HTTPFields = [:]) async throws
            -> WebFixture.Reply
        {
            let token = try WebFixture.token(try await ask("/help"))
            return try await ask(path, form: "token=\(token)&" + form, headers: headers)
        }
    }

    @Test("A real node has no demo route, and no page shows a trace of one")
    func realNode() async throws {
        let web = try await WebFixture()
        for path in ["/demo/login", "/demo/step", "/demo/restart", "/demo/number"] {
            #expect(try await web.post(path, ["persona": "administrator"]).status == 404)
        }
        for path in ["/", "/login", "/demo/route"] {
            #expect(try await !web.ask(.get, path).text.contains(/demo[-.]|action="\/demo/), "\(path)")
        }
    }

    @Test("A button logs in with the persona's password, which no page contains")
    func logIn() async throws {
        let visitor = try await Visitor()
        let page = try await visitor.ask("/login").text
        #expect(page.contains(#"name="persona" value="carrier""#) && !page.contains(WebFixture.password))
        #expect(try await visitor.ask("/demo/login", form: "persona=carrier").status == 403)
        #expect(try await visitor.post("/demo/login", "persona=nobody").status == 404)
        #expect(try await visitor.post("/demo/login", "persona=carrier&next=//elsewhere.example").location == "/home")
        #expect(try await visitor.ask("/me").text.contains("carrier@test.example"))
        let refused = try await visitor.post("/demo/login", "persona=other")
        #expect(refused.status == 403 && refused.text.contains("Its password was changed"))
    }

    @Test(
        "A request through a proxy gets no one-click login",
        arguments: [
            ("X-Forwarded-For", "192.0.2.1"), ("Forwarded", "192.0.2.1"), ("Via", "192.0.2.1"), ("Connection", "close"),
        ]
    )
    func proxy(header: String, value: String) async throws {
        let visitor = try await Visitor()
        let name = try #require(HTTPField.Name(header))
        let headers: HTTPFields = [name: value]
        #expect(try await !visitor.ask("/login", headers: headers).text.contains("persona"))
        #expect(try await visitor.post("/demo/login", "persona=carrier", headers: headers).status == 403)
        #expect(visitor.cookies["e164_session"] == nil)
    }

    @Test("An ordinary signup is the first step, and the steps can be closed and opened again")
    func ownSignup() async throws {
        let (visitor, path) = (try await Visitor(), "/numbers/+12127360005/subscribe")
        let code = try #require(
            try await visitor.post(path, "mail=a@home.example").text.firstMatch(of: /trial-code">([^<]+)/)
        ).1
        _ = try await visitor.post(
            path,
            "mail=a@home.example&code=\(code)&password=plain+words+here&again=plain+words+here"
        )
        #expect(try await visitor.ask("/help").text.contains("Step 2 of 6"))
        _ = try await visitor.post("/demo/close")
        #expect(try await !visitor.ask("/help").text.contains("demo-guide"))
        _ = try await visitor.post("/demo/step", "step=pin")
        #expect(try await visitor.ask("/help").text.contains("Step 2 of 6"))
    }

    @Test("The checklist follows the number's record, also backward and into a port without a PIN")
    func detours() async throws {
        let visitor = try await Visitor()
        let path = "/numbers/+12122205001"
        #expect(try await visitor.post("/demo/step", "step=port").location == "/demo/number")
        #expect(try await visitor.post("/demo/number", "number=%2B12122205001").location == path)
        #expect(try await visitor.post(path + "/pin").text.contains("Step 3 of 6"))
        _ = try await visitor.post(path + "/pin/clear")
        #expect(try await visitor.ask("/help").text.contains("Step 2 of 6"))
        let checked =
            try WebFixture.portForm(in: try await visitor.post("/ports/new", "csv=2122205001&ocn=073H").text)[
                "draft.checked"
            ] ?? ""
        _ = try await visitor.post("/ports/new", "csv=2122205001&ocn=073H&run=checked&draft.checked=" + checked)
        #expect(try await visitor.ask("/help").text.contains("it waits for carrier to approve it"))
        #expect(try await visitor.post("/demo/step", "step=port").status == 303)
        _ = try await visitor.post(path + "/port/approve")
        #expect(try await visitor.ask("/help").text.contains("has to wait for its due date"))
        #expect(try await visitor.post("/demo/restart").location == "/demo/number")
        #expect(try await visitor.ask("/help").text.contains("Step 1 of 6"))
    }

    @Test("The checklist moves on once there is a PIN, even if the node's own copy lags")
    func lagging() async throws {
        let visitor = try await Visitor()
        _ = try await visitor.post("/demo/number", "number=%2B12122205001")
        let registers = visitor.web.core.registers
        let withoutPIN = registers.store
        _ = try await visitor.post("/numbers/+12122205001/pin")
        registers.fallBehind(to: withoutPIN)
        #expect(try await visitor.ask("/help").text.contains("Step 3 of 6"))
    }

    @Test("Without sample data or enough nodes, the checklist says what is missing")
    func bare() async throws {
        let visitor = try await Visitor(hasSamples: false)
        let page = try await visitor.ask("/").text
        #expect(page.contains("needs the sample data") && page.contains("at least three nodes"))
        #expect(try await visitor.ask("/demo/number").location == "/")
    }

    @Test("Home shows the totals of the inventory")
    func totals() async throws {
        let web = try await WebFixture()
        let totals = /id="total-(\w+)"[^>]*><span\sclass="figure">(\w+)/
        let page = try await web.ask(.get, "/home", as: .carrier).text
        #expect(page.matches(of: totals).map { "\($0.1) \($0.2)" } == ["numbers 1", "blocks 0", "customers 1"])
        let all = try await web.ask(.get, "/home", as: .systemAdministrator).text
        #expect(all.matches(of: totals).map { "\($0.1)" } == ["numbers", "blocks", "carriers"])
    }
}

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

/// The console over a registry in memory, with somebody of each role.
struct WebFixture: Sendable {
    let core: RegistryFixture
    let app: Application<SiteResponder>
    let site: Site

    /// Everybody who may visit a page.
    enum Visitor: String, CaseIterable, Sendable {
        case nobody, subscriber, carrier, ocnManager, systemAdministrator, customer

        var role: Role? { Role(rawValue: rawValue) }
    }

    /// The tokens of open sessions.
    var sessions: [Visitor: String]

    static var number: TelephoneNumber { RegistryFixture.number("\(home)2122200123") }
    static let password = "correct horse battery"

    init(
        isSecure: Bool = false,
        limits: RegistryLimits = RegistryFixture.limits,
        policy: NumberingPolicy = NumberingPolicy(),
        porting: PortingPolicy = PortingPolicy(),
        certificates: [CertificateTerm] = [],
        orderQueue: RequestQueue? = nil,
        hasCompanyKey: Bool = false,
        onReading: @escaping @Sendable () -> Void = {}
    ) async throws {
        core = try await RegistryFixture(limits: limits, policy: policy, porting: porting, hasCompanyKey: hasCompanyKey)
        var api = APIConfiguration().following(core.registry)
        api.numbering = { [numbering = api.numbering] in
            onReading()
            return numbering()
        }
        api.certificates = { certificates }
        if let orderQueue { api.orderQueue = orderQueue }
        let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
        var configuration = WebConfiguration(api: api, isSecure: isSecure)
        configuration.assetFolders = []
        configuration.hasOutbox = true
        configuration.templates = TemplateKeys.checked
        configuration.registrar = RegistryFixture.verizon
        let responder = RegistryWeb.responder(
            api: RegistryAPI.responder(registry: core.registry, configuration: api),
            registry: core.registry,
            configuration: configuration,
            logger: logger
        )
        site = responder.site
        app = Application(responder: responder, logger: logger)
        sessions = try await Self.logInAll(core)
    }

    /// The same visitors at another node.
    init(_ other: WebFixture, at registry: Registry) {
        (core, sessions) = (other.core, other.sessions)
        var configuration = WebConfiguration(api: APIConfiguration().following(registry), isSecure: false)
        configuration.assetFolders = []
        configuration.templates = TemplateKeys.checked
        let responder = RegistryWeb.responder(
            api: RegistryAPI.responder(registry: registry, configuration: configuration.api),
            registry: registry,
            configuration: configuration,
            logger: other.app.logger
        )
        site = responder.site
        app = Application(responder: responder, logger: other.app.logger)
    }

    /// Makes an account of each role and a number with a subscriber, and logs all of them in.
    private static func logInAll(_ core: RegistryFixture) async throws -> [Visitor: String] {
        let registry = core.registry
        var sessions: [Visitor: String] = [:]
        for role in [Role.carrier, .ocnManager, .systemAdministrator] {
            let mail = try #require(MailAddress("\(role.rawValue)@test.example"))
            var draft = AccountDraft()
            draft.name = "Test \(role.rawValue)"
            draft.role = role
            draft.ocn = role == .systemAdministrator ? .some(nil) : RegistryFixture.verizon
            _ = try await registry.accounts.make(
                mail,
                draft,
                RegistryFixture.request("make-\(role.rawValue)", core.administrator)
            )
            let issued = try await registry.accounts.invite(
                mail,
                RegistryFixture.request("invite-\(role.rawValue)", core.administrator)
            )
            sessions[Visitor(rawValue: role.rawValue) ?? .nobody] = try await logIn(.account(mail), issued, registry)
        }
        _ = try await registry.numbers.allocate(
            number,
            to: nil,
            changes: try NumberChanges(["cnam": "JANE DOE"]),
            RegistryFixture.request("number", core.verizonCaller)
        )
        sessions[.customer] = try await logInCustomer(core)
        let issued = try await registry.accounts.inviteSubscriber(
            of: number,
            RegistryFixture.request("invite-number", core.verizonCaller)
        )
        sessions[.subscriber] = try await logIn(.number(number), issued, registry)
        return sessions
    }

    /// Somebody of a customer that has the number.
    private static func logInCustomer(_ core: RegistryFixture) async throws -> String {
        let registry = core.registry
        let mail = try #require(MailAddress("customer@test.example"))
        var customer = CustomerDraft()
        customer.name = "Acme Inc."
        customer.reference = "A-1077"
        let made = try await registry.customers.add(customer, RegistryFixture.request("customer", core.verizonCaller))
        var draft = AccountDraft()
        draft.name = "Test customer"
        draft.role = .customer
        draft.customer = made.record.id
        _ = try await registry.accounts.make(mail, draft, RegistryFixture.request("make-customer", core.verizonCaller))
        let changes = try NumberChanges(["customer": "A-1077"])
        let named = RegistryFixture.request("name-customer", core.verizonCaller)
        _ = try await registry.numbers.update(number, changes: changes, named)
        let invitation = RegistryFixture.request("invite-customer", core.verizonCaller)
        return try await logIn(.account(mail), try await registry.accounts.invite(mail, invitation), registry)
    }

    private static func logIn(_ name: LogInName, _ issued: IssuedCode, _ registry: Registry) async throws -> String {
        let origin = RequestOrigin()
        let code = try #require(issued.code?.text)
        _ = try await registry.accounts.setPassword(of: name, code: code, to: password, from: origin)
        return try await registry.sessions.logIn(name, password: password, from: origin).token.text
    }

    // MARK: - Asking

    struct Reply: Sendable {
        let status: Int
        let headers: HTTPFields
        let text: String

        var location: String? { headers[.location] }
        var cookies: [String] { headers[values: .setCookie] }
    }

    func ask(
        _ method: HTTPRequest.Method,
        _ path: String,
        as visitor: Visitor = .nobody,
        body: String? = nil,
        headers: HTTPFields = [:]
    ) async throws -> Reply {
        var headers = headers
        if let token = sessions[visitor] { headers[.cookie] = "e164_session=" + token }
        if body != nil, headers[.contentType] == nil {
            headers[.contentType] = "application/x-www-form-urlencoded"
        }
        let sent = headers
        return try await app.test(.router) { client in
            let buffer = body.map { ByteBuffer(string: $0) }
            let response = try await client.executeRequest(uri: path, method: method, headers: sent, body: buffer)
            TemplateKeys.check(response.body)
            return Reply(
                status: response.status.code,
                headers: response.headers,
                text: String(buffer: response.body)
            )
        }
    }

    /// Waits for the end of the carrier's job, and returns its page.
    func endedJob(at path: String) async throws -> String {
        await core.registry.jobs.waitForJobs()
        let page = try await ask(.get, path, as: .carrier)
        #expect(page.status == 200 && !page.text.contains("data-reload"))
        return page.text
    }

    /// Fills a form in as a browser does: with the token of a page that the visitor saw.
    func post(
        _ path: String,
        as visitor: Visitor = .nobody,
        _ fields: [String: String] = [:],
        from page: String? = nil
    ) async throws -> Reply {
        if path == "/import", page == nil { return try await importing(fields, as: visitor) }
        var (fields, headers) = (fields, HTTPFields())
        if page == nil, let session = sessions[visitor] {
            // All of a session's pages have this token, and rendering one takes longer than most forms do.
            fields["token"] = FormToken.make(session)
        } else {
            let seen = try await ask(.get, page ?? "/help", as: visitor)
            if visitor == .nobody, let cookie = seen.cookies.first(where: { $0.contains("visitor") }) {
                headers[.cookie] = String(cookie.prefix { $0 != ";" })
            }
            fields["token"] = try Self.token(seen)
        }
        let body = fields.map { $0.key + "=" + Self.encoded($0.value) }.joined(separator: "&")
        return try await ask(.post, path, as: visitor, body: body, headers: headers)
    }

    /// Previews a port-in, and presses the preview's button.
    func portIn(as visitor: Visitor, _ fields: [String: String]) async throws -> Reply {
        let preview = try await post("/ports/new", as: visitor, fields.filter { $0.key != "run" }).text
        let run = try #require(preview.firstMatch(of: /form="port-form" name="run" value="(\w+)"/), "\(preview)").1
        return try await post(
            "/ports/new",
            as: visitor,
            fields.merging(Self.portForm(in: preview)) { $1 }.merging(["run": String(run)]) { $1 }
        )
    }

    static func portForm(in page: String) throws -> [String: String] {
        var values = try #require(PageForm.all(in: page, at: "").first { $0.action == "/ports/new" }).values
        for match in page.matches(of: /<textarea[^>]*id="list"[^>]*>([^<]*)</) {
            values["csv"] = PageForm.unescaped(String(match.1))
        }
        for match in page.matches(of: /id="(due|account\.\w+)"[^>]*value="([^"]*)"/) {
            values[String(match.1)] = String(match.2)
        }
        return values
    }

    /// The token of a page's forms.
    static func token(_ reply: Reply) throws -> String {
        String(try #require(reply.text.firstMatch(of: /name="token" value="([0-9a-f]{40})"/)).1)
    }

    static func encoded(_ text: String) -> String {
        text.utf8.map { byte in
            switch byte {
            case 0x30...0x39, 0x41...0x5A, 0x61...0x7A: String(UnicodeScalar(byte))
            default: "%" + (byte < 16 ? "0" : "") + String(byte, radix: 16)
            }
        }.joined()
    }
}

extension DevelopmentOutbox {
    /// The latest code that proves a contact or a forgotten password's owner.
    var contactCode: String? {
        entries.lazy.compactMap { entry in
            switch entry.event {
            case .accessCode(let code, _), .passwordReset(let code, _): code
            default: nil
            }
        }.first
    }
}

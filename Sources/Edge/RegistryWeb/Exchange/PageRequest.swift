import Formats
import HTTPTypes
import Hummingbird
import Logging
import NIOCore
import Numbering
import Registry
import RegistryHTTP

/// A page request: the caller, the submitted values, and helpers that build the response.
package struct PageRequest: Sendable {
    let http: Request
    let context: APIRequestContext
    let site: Site
    let country: PageCountry
    /// The logged-in user, or `nil` for an anonymous visitor.
    let caller: Caller?
    let session: Identifier?
    /// The session token, used to call other nodes on the visitor's behalf. The value is `nil` for anonymous visitors.
    let sessionToken: String?
    let cookies: Cookies
    /// The CSRF token for this visitor's forms.
    let formToken: String
    /// The value of a new visitor cookie to set, if the request did not include one.
    private let newVisitor: String?
    private(set) var query: FormValues
    /// The submitted form values. There are no values if the request contains no form.
    var form = FormValues()
    /// The form to fill in again on this page, because its user has logged in again.
    var keptForm: KeptForm?
    /// The visitor's open ports, for the sidebar. The value is `nil` for roles that have no work queue.
    var portCounts: PortQueueCounts?
    /// How many block requests await a system administrator's decision, as text for the sidebar.
    var pendingBlockRequests = ""

    var records: Records { site.records }
    var now: Timestamp { site.records.now }

    init(_ http: Request, context: APIRequestContext, site: Site) async throws {
        self.http = http
        self.context = context
        self.site = site
        country = PageCountry(site.records.tables.policy.numbering)
        let cookies = Cookies(http, isSecure: site.isSecure(http, context))
        self.cookies = cookies
        query = FormValues(http.uri.query ?? "", isQuery: true) ?? FormValues()
        var authentication: Authentication?
        let token = cookies[Cookies.session]
        // Only session tokens are accepted in the cookie, not API key tokens.
        if let token, SessionToken.isToken(token[...]) {
            authentication = try? await site.sessions.authentication(by: token[...], isWrite: http.method == .post)
        }
        caller = authentication?.caller
        session = authentication?.session
        sessionToken = authentication == nil ? nil : token
        let visitor = cookies[Cookies.visitor].flatMap { $0.utf8.count == 36 ? $0 : nil }
        let made = site.records.identifiers.gusi().uuid
        newVisitor = authentication == nil && visitor == nil ? made : nil
        formToken = FormToken.make(sessionToken ?? visitor ?? made)
        country.follow(number: caller?.number)
        keptForm = await formToRestore()
    }

    // MARK: - Request values

    /// Rejects forms that were not submitted from a console page. `session` is an ended session to check against.
    func checkToken(of session: String? = nil) throws {
        let site = http.headers[.known("Sec-Fetch-Site")]
        let isForeign = site.map { $0 != "same-origin" && $0 != "none" } ?? false
        guard !isForeign, FormToken.isRight(form[FormToken.field], session.map(FormToken.make) ?? formToken) else {
            throw Explanation(
                .forbidden,
                "form-token",
                "This form is out of date.",
                detail: "You may have logged in or out since the page loaded, or cookies may be disabled.",
                advice: "Nothing was changed. Go back, reload the page, and try again."
            )
        }
    }

    /// The absolute URL of a path as the visitor sees it, such as `https://a.example.net:8441/login`.
    func seen(_ path: String) -> String {
        (site.isSecure(http, context) ? "https://" : "http://")
            + context.authority(of: http, through: site.configuration.api.proxies) + path
    }

    /// A path parameter.
    func parameter(_ name: String) throws -> String {
        guard let text = context.parameters[name[...]]?.percentDecoded else { throw Explanation.notFound }
        return text
    }

    /// A parsed path parameter. There is no page for one that can't be parsed.
    func parameter<Value>(_ name: String, _ parse: (String) -> Value?) throws -> Value {
        guard let value = parse(try parameter(name)) else { throw Explanation.notFound }
        return value
    }

    /// The UUID in the path.
    func identifier() throws -> Identifier { try parameter("id") { Identifier(uuid: $0) } }

    /// The telephone number in the path.
    func number() throws -> TelephoneNumber {
        let number = try site.configuration.api.number(try parameter("number"))
        country.follow(number: number)
        return number
    }

    /// Reads a number from a form, and marks its field if it is invalid.
    func number(_ text: String, typedIn field: String) throws -> TelephoneNumber {
        do {
            return try site.configuration.api.number(text)
        } catch {
            var explanation = Explanation(error)
            explanation.field = field
            throw explanation
        }
    }

    /// The caller, for pages that require a login.
    func person() throws -> Caller {
        guard let caller else { throw Explanation(.unauthorized, "unauthorised", "Please log in.") }
        return caller
    }

    /// Returns a registry request with the caller and the form's request ID. The request ID makes resubmitting a form
    /// idempotent.
    func command() throws -> RegistryRequest {
        let id = form["request"].flatMap { Numbering.RequestID($0) } ?? records.identifiers.requestID()
        let version = form["version"].flatMap { UInt64($0) }
        return RegistryRequest(id: id, caller: try person(), expectedVersion: version)
    }

    var origin: RequestOrigin { context.origin(of: http, through: site.configuration.api.proxies) }

    /// The requested URL without the host.
    var ownAddress: String {
        http.uri.path + (http.uri.query.map { "?" + $0 } ?? "")
    }

    /// Whether the permissions table allows this visitor to perform an operation.
    func may(_ operation: Numbering.Operation, _ resource: AuthorizationTable.Resource) -> Bool {
        guard let caller else { return false }
        return (try? AuthorizationTable.authorize(operation, caller: caller, resource: resource)) != nil
    }

    /// Fields whose values are never echoed back.
    private static let secrets: Set<String> = [
        "password", "present", "again", "code", "pin", "clientSecret", FormToken.field,
    ]

    /// The values of a rejected form by field name, so that templates can refill it, as in `typed.mail`.
    var typed: Display {
        Display(form.pairs.filter { !Self.secrets.contains($0.name) }.map { ($0.name, $0.value as Any) }) { first, _ in
            first
        }
    }

    /// Returns a request for the page that the submitted form was on, using the query values that the form included.
    func ofPage(with names: Set<String>) -> PageRequest {
        var request = self
        request.query = form.keeping(names)
        return request
    }

    // MARK: - Responses

    /// Renders a page. `display` supplies the values that the layout does not provide.
    func page(
        _ template: String,
        title: String,
        _ display: Display = [:],
        status: HTTPResponse.Status = .ok
    ) -> Response {
        if let keptForm { return restoring(keptForm, on: template, title: title, display) }
        return respond(html(template, title: title, display), status: status)
    }

    /// Renders a page with a form. If the form has failed, the page shows the error and has its status.
    func page(_ template: String, title: String, _ display: Display, problem: Explanation?) -> Response {
        var display = display
        if let problem { display["problem"] = AlertDisplay.make(problem) }
        return page(template, title: title, display, status: problem?.status ?? .ok)
    }

    func html(_ template: String, title: String, _ display: Display) -> String {
        var display = display.merging(FrameDisplay.make(self, title: title)) { own, _ in own }
        display["page"] = title
        return site.templates.render(template, display, isAmerican: country.plan.has(.americanTerms))
    }

    func respond(_ text: String, status: HTTPResponse.Status) -> Response {
        var response = Response(
            status: status,
            headers: [.contentType: "text/html; charset=utf-8"],
            body: .init(byteBuffer: ByteBuffer(string: text))
        )
        if let newVisitor { set(&response, Cookies.visitor, newVisitor, seconds: nil) }
        for name in [Cookies.notice, Cookies.warning] where cookies[name] != nil {
            set(&response, name, "", seconds: 0)
        }
        return response
    }

    /// Redirects to a console path. If the target is not a console path, the visitor is redirected to the home page.
    /// `warnings` get their own banners, because a notice looks like good news.
    func redirect(_ path: String, notice: String? = nil, warnings: [String] = []) -> Response {
        let target = Self.isOwnPath(path) ? path : "/"
        var response = Response(status: .seeOther, headers: [.location: target])
        if let notice { set(&response, Cookies.notice, notice.percentEncoded, seconds: 30) }
        carryRouteWarnings(in: &response, and: warnings)
        return response
    }

    func set(_ response: inout Response, _ name: String, _ value: String, seconds: Int?) {
        let isSecure = site.isSecure(http, context)
        response.headers.append(Cookies.header(name, value, seconds: seconds, isSecure: isSecure))
    }

    /// Whether every browser resolves the path to this host. The path must start with a slash, and its second character
    /// must not be a slash or backslash. The path must also have no control characters, because browsers strip them.
    static func isOwnPath(_ path: String) -> Bool {
        let bytes = Array(path.utf8)
        guard bytes.count <= 2_000, bytes.first == UInt8(ascii: "/") else { return false }
        if bytes.count > 1, bytes[1] == UInt8(ascii: "/") || bytes[1] == UInt8(ascii: "\\") { return false }
        return bytes.allSatisfy { (0x21...0x7E).contains($0) && $0 != UInt8(ascii: "\\") }
    }

    /// A small JSON response for the console's scripts.
    func json(_ write: (inout JSONWriter) -> Void) -> Response {
        var writer = JSONWriter()
        write(&writer)
        // Escape `<` in case a client treats the response as HTML. In JSON, `<` occurs only inside strings.
        let bytes = writer.buffer.readableBytesView.split(
            separator: UInt8(ascii: "<"),
            omittingEmptySubsequences: false
        ).joined(separator: Array("\\u003c".utf8))
        return Response(
            status: .ok,
            headers: [.contentType: "application/json", .cacheControl: "no-store"],
            body: .init(byteBuffer: ByteBuffer(bytes: Array(bytes)))
        )
    }

    /// Renders an error page. If a form's outcome is unknown, the page resubmits the form automatically, unless it
    /// had a secret or a list. The page can't contain those, and without them the form would be a different request.
    func errorPage(_ explanation: Explanation) -> Response {
        let isLeftOut = { (name: String) in Self.secrets.contains(name) || name == "csv" }
        let isRepeatable = !form.pairs.contains {
            isLeftOut($0.name) && $0.name != FormToken.field && !$0.value.isEmpty
        }
        let advice = isRepeatable ? "" : "Check whether the change was saved before you fill in the form again."
        var display: Display = [
            "title": explanation.title,
            "detail": explanation.detail,
            "advice": explanation.isUnknown ? advice : explanation.advice,
            "status": "\(explanation.status.code)",
            "code": explanation.code,
            "requestID": context.id,
            "isUnknown": explanation.isUnknown && isRepeatable, "isProposed": explanation.isProposed,
        ]
        if explanation.isUnknown, isRepeatable {
            display["action"] = http.uri.path
            display["fields"] = form.pairs.filter { !isLeftOut($0.name) }.map { pair -> Display in
                ["name": pair.name, "value": pair.value]
            }
        }
        if let number = explanation.takenNumber { display["near"] = "/find?like=" + number.description.percentEncoded }
        return page("error", title: explanation.title, display, status: explanation.status)
    }
}

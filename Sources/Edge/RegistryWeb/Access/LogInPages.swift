import Formats
import Hummingbird
import Numbering
import Registry
import RegistryHTTP

/// Logging in and out.
struct LogInPages: Sendable {
    let sessions: Sessions
    let company: CompanyLogInPages

    var handlers: [PageHandler] {
        [
            PageHandler(.get, "/login", .anybody) { request in Self.form(request) },
            PageHandler(.post, "/login", .anybody, handle: logIn),
            PageHandler(.post, "/logout", .person, handle: logOut),
            PageHandler(.post, "/logout-everywhere", .person, handle: logOutEverywhere),
        ]
    }

    static func form(_ request: PageRequest, name: String? = nil, problem: Explanation? = nil) -> Response {
        let isSubscriber = (request.form["as"] ?? request.query["as"]) == "subscriber"
        let target = request.form["next"] ?? request.query["next"] ?? ""
        var display: Display = [
            "isSubscriber": isSubscriber, "name": name ?? request.query["name"] ?? "",
            "target": target, "targetQuery": target.percentEncoded,
            "challenge": PasskeyChallenge.make(request.formToken, at: request.now),
            "domain": request.passkeyDomain,
            "hasProviders": request.site.sessions.hasProviders,
        ]
        if let company = request.records.nodeCompany { display["nodeCompany"] = company }
        // Someone who has started to use a password needs the form, not the demo's buttons above it.
        if let demo = request.demo, problem == nil, request.query["name"] == nil {
            display["demo"] = ["personas": demo.personas.map(DemoDisplay.persona)] as Display
        }
        return request.page("login", title: "Log in", display, problem: problem)
    }

    private func logIn(_ request: PageRequest) async throws -> Response {
        let text = request.form["name"] ?? ""
        do {
            let name = try Self.name(text, request, isSubscriber: request.form["as"] == "subscriber")
            guard let password = request.form.raw("password"), !password.isEmpty else {
                throw Explanation.field("password", "is required")
            }
            do throws(RequestFailure) {
                let step = try await begin(name, password: password, request)
                return Self.continuing(step, request, target: request.form["next"])
            } catch {
                guard error.refusal == .identityProviderNeeded, case .account(let mail) = name else { throw error }
                return try await company.lead(request, mail)
            }
        } catch {
            return Self.form(request, name: text, problem: try request.explanation(of: error))
        }
    }

    private func begin(_ name: LogInName, password: String, _ request: PageRequest) async throws(RequestFailure)
        -> LogInStep
    {
        do throws(RequestFailure) {
            return try await sessions.beginLogIn(name, password: password, from: request.origin)
        } catch {
            // Spaces around a password are usually a copy-and-paste mistake, but they can be part of the password.
            // Retry without the spaces only if the exact text fails.
            guard error.refusal == .wrongCredentials, let trimmed = request.form["password"], trimmed != password
            else { throw error }
            return try await sessions.beginLogIn(name, password: trimmed, from: request.origin)
        }
    }

    /// Goes on from a correct password: to the target, or first to the passkey if the account needs one.
    static func continuing(_ step: LogInStep, _ request: PageRequest, target: String?) -> Response {
        switch step {
        case .opened(let session): return opened(session, request, target: target)
        case .passkeyNeeded(let step):
            var response = request.redirect("/login/passkey" + (target.map { "?next=" + $0.percentEncoded } ?? ""))
            request.set(&response, Cookies.step, step.text, seconds: 600)
            return response
        }
    }

    /// Redirects to the page that the visitor originally requested.
    static func opened(_ opened: NewSession, _ request: PageRequest, target wanted: String? = nil) -> Response {
        let target = (wanted ?? request.form["next"]).flatMap { PageRequest.isOwnPath($0) && $0 != "/" ? $0 : nil }
        var response = request.redirect(target ?? opened.caller.role.home)
        request.set(&response, Cookies.session, opened.token.text, seconds: nil)
        request.set(&response, Cookies.visitor, "", seconds: 0)
        return response
    }

    /// Parses the login name that the visitor entered.
    static func name(_ text: String, _ request: PageRequest, isSubscriber: Bool) throws -> LogInName {
        guard isSubscriber else {
            guard let mail = MailAddress(text) else { throw Explanation.field("mail", MailAddress.rule) }
            return .account(mail)
        }
        return .number(try request.number(text, typedIn: "name"))
    }

    private func logOut(_ request: PageRequest) async throws -> Response {
        if let session = request.session {
            _ = try await sessions.end(session, request.command())
        }
        return ended(request, "You are logged out.")
    }

    private func logOutEverywhere(_ request: PageRequest) async throws -> Response {
        try await sessions.endAll(request.command())
        return ended(request, "You are logged out of all sessions.")
    }

    private func ended(_ request: PageRequest, _ notice: String) -> Response {
        var response = request.redirect("/", notice: notice)
        request.set(&response, Cookies.session, "", seconds: 0)
        return response
    }
}

/// An error shown above a form.
enum AlertDisplay {
    static func make(_ explanation: Explanation) -> Display {
        [
            "title": explanation.title, "detail": explanation.detail, "advice": explanation.advice,
            "field": explanation.field ?? "", "isProposed": explanation.isProposed,
            "near": explanation.takenNumber.map { "/find?like=" + $0.description.percentEncoded } ?? "",
        ]
    }
}

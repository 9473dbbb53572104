import Formats
import Hummingbird
import Numbering
import Registry
import RegistryHTTP

/// Sets a first password, or resets a forgotten one, with an access code.
struct PasswordPages: Sendable {
    let accounts: Accounts

    var handlers: [PageHandler] {
        [
            PageHandler(.get, "/forgot", .anybody) { request in forgot(request) },
            PageHandler(.post, "/forgot", .anybody, handle: sendCode),
            PageHandler(.get, "/register", .anybody) { request in register(request) },
            PageHandler(.post, "/register", .anybody, handle: setPassword),
        ]
    }

    private func isSubscriber(_ request: PageRequest) -> Bool {
        (request.form["as"] ?? request.query["as"]) == "subscriber"
    }

    private func forgot(_ request: PageRequest, problem: Explanation? = nil) -> Response {
        let display: Display = ["isSubscriber": isSubscriber(request), "name": request.form["name"] ?? ""]
        return request.page("forgot", title: "Forgot password", display, problem: problem)
    }

    private func sendCode(_ request: PageRequest) async throws -> Response {
        do {
            let text = request.form["name"] ?? ""
            let name = try LogInPages.name(text, request, isSubscriber: isSubscriber(request))
            // A subscriber chooses which contact receives the code. The response doesn't reveal whether that contact
            // exists.
            let contact = isSubscriber(request) ? request.form["to"].flatMap { ContactKind(rawValue: $0) } : nil
            try await accounts.requestReset(of: name, to: contact, from: request.origin)
            let role = isSubscriber(request) ? "as=subscriber&" : ""
            let condition = isSubscriber(request) ? "" : request.records.resetCondition
            return request.redirect(
                "/register?\(role)reset=1&name=" + text.percentEncoded,
                notice: "If this account exists\(condition), a code is on its way."
            )
        } catch {
            return forgot(request, problem: try request.explanation(of: error))
        }
    }

    private func register(_ request: PageRequest, problem: Explanation? = nil) -> Response {
        let display: Display = [
            "isSubscriber": isSubscriber(request), "name": request.form["name"] ?? request.query["name"] ?? "",
            "isReset": (request.form["reset"] ?? request.query["reset"]) != nil,
        ]
        return request.page("register", title: "Set your password", display, problem: problem)
    }

    private func setPassword(_ request: PageRequest) async throws -> Response {
        do {
            let text = request.form["name"] ?? ""
            let name = try LogInPages.name(text, request, isSubscriber: isSubscriber(request))
            let password = try Self.newPassword(request)
            try await accounts.setPassword(
                of: name,
                code: request.form["code"] ?? "",
                to: password,
                from: request.origin
            )
            let role = isSubscriber(request) ? "as=subscriber&" : ""
            return request.redirect(
                "/login?\(role)name=" + text.percentEncoded,
                notice: "Your password is set. You can now log in."
            )
        } catch {
            return register(request, problem: try request.explanation(of: error))
        }
    }

    /// Reads a new password and checks it against its confirmation.
    static func newPassword(_ request: PageRequest) throws -> String {
        guard let password = request.form.raw("password"), !password.isEmpty else {
            throw Explanation.field("password", "is required")
        }
        guard request.form.raw("again") == password else {
            throw Explanation.field("again", "must match the new password")
        }
        return password
    }
}

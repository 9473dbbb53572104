import HTTPTypes
import Hummingbird
import Numbering
import Registry

/// Passkey login, alone or after a password, and passkey management on `/me`.
struct PasskeyPages: Sendable {
    let sessions: Sessions
    let profile: ProfilePages

    var handlers: [PageHandler] {
        [
            PageHandler(.get, "/login/passkey", .anybody) { request in try await secondStep(request) },
            PageHandler(.post, "/login/passkey", .anybody, handle: logIn),
            PageHandler(.post, "/login/recovery", .anybody) { request in try await secondStep(request) },
            PageHandler(.post, "/me/recovery-code", .operation(.setPasskey), handle: newRecoveryCode),
            PageHandler(.post, "/me/passkeys", .operation(.setPasskey), failingOn: profile.page, handle: add),
            PageHandler(.post, "/me/passkeys/{id}/remove", .operation(.setPasskey), handle: remove),
        ]
    }

    // MARK: - Logging in

    /// The step after the password: verifies a passkey, or enrolls one. Every passkey but the first needs the recovery
    /// code.
    private func secondStep(_ request: PageRequest, problem: Explanation? = nil) async throws -> Response {
        guard let step = request.cookies[Cookies.step], let account = await sessions.account(afterPassword: step) else {
            return LogInPages.form(request, problem: Self.tooLate)
        }
        var (code, problem) = (request.form["recoveryCode"], problem)
        if let typed = code, !(await sessions.isRecoveryCode(typed, afterPassword: step)) {
            (code, problem) = (nil, Self.wrongCode)
        }
        let usable = request.usable(account.passkeys)
        let isAdding = account.passkeys.isEmpty || code != nil
        let display: Display = [
            "isAdding": isAdding, "isFirst": account.passkeys.isEmpty, "isElsewhere": !isAdding && usable.isEmpty,
            "target": request.form["next"] ?? request.query["next"] ?? "", "recoveryCode": code ?? "",
            "challenge": PasskeyChallenge.make(step, at: request.now), "host": request.host,
            "domain": isAdding ? request.passkeyDomain : usable.first?.domain ?? "",
            "domains": Set(account.passkeys.map(\.domain)).sorted().joined(separator: ", "),
            "allowed": usable.map { Hexadecimal.encode($0.id) }.joined(separator: " "),
            "user": account.mail.text, "userID": request.newPasskeyUserHandle(),
        ]
        return request.page("login-passkey", title: "Log in", display, problem: problem)
    }

    private func logIn(_ request: PageRequest) async throws -> Response {
        let step = request.cookies[Cookies.step].flatMap { request.form.flag("step") ? $0 : nil }
        do {
            let session: NewSession
            let isAdding = step != nil && request.form["key"] != nil
            if let step, isAdding {
                let (passkey, code) = (try Self.newPasskey(request), request.form["recoveryCode"])
                session = try await sessions.finishLogIn(
                    step,
                    adding: passkey,
                    recoveryCode: code,
                    from: request.origin
                )
            } else if let step {
                session = try await sessions.finishLogIn(step, with: Self.answer(request), from: request.origin)
            } else {
                session = try await sessions.logIn(
                    with: Self.answer(request),
                    challengedBy: request.formToken,
                    from: request.origin
                )
            }
            var response = LogInPages.opened(session, request)
            if isAdding { response = await showingRecoveryCode(instead: response, session, request) }
            request.set(&response, Cookies.step, "", seconds: 0)
            return response
        } catch {
            let isWrong = (error as? RequestFailure) == .rejected(.wrongCredentials)
            let explanation = try isWrong ? Self.notGood : request.explanation(of: error)
            if step != nil { return try await secondStep(request, problem: explanation) }
            return LogInPages.form(request, problem: explanation)
        }
    }

    /// Replaces the redirect after a login with a page that shows a new recovery code and then leads to the same place.
    private func showingRecoveryCode(
        instead redirect: Response,
        _ session: NewSession,
        _ request: PageRequest
    ) async -> Response {
        let command = RegistryRequest(id: request.records.identifiers.requestID(), caller: session.caller)
        guard let code = try? await sessions.newRecoveryCode(command) else { return redirect }
        var response = Self.page(showing: code, next: redirect.headers[.location] ?? "/", request)
        response.headers[fields: .setCookie] = redirect.headers[fields: .setCookie]
        return response
    }

    private static func page(showing code: String?, next: String, _ request: PageRequest) -> Response {
        request.page("recovery-code", title: "Your recovery code", ["code": code ?? "", "target": next])
    }

    private static let wrongCode = Explanation(
        .forbidden,
        "passkey",
        "That recovery code is incorrect or was already used.",
        advice: "Enter your most recent code."
    )

    private static let tooLate = Explanation(
        .forbidden,
        "passkey",
        "Enter your password first.",
        detail: "Then use your passkey within 10 minutes."
    )

    private static let notGood = Explanation(
        .forbidden,
        "passkey",
        "That passkey was not accepted.",
        detail: "The passkey may have been removed or belong to another account or registry, or the page expired.",
        advice: "Try again, or log in with your password."
    )

    // MARK: - Managing passkeys

    private func add(_ request: PageRequest) async throws -> Response {
        let passkey = try Self.newPasskey(request)
        do {
            _ = try await sessions.add(passkey, challengedBy: request.formToken, request.command())
        } catch RequestFailure.rejected(.wrongCredentials) {
            throw Self.notGood
        }
        return request.redirect("/me", notice: "Passkey added. You can now log in with this passkey.")
    }

    private func remove(_ request: PageRequest) async throws -> Response {
        let id = try request.parameter("id") { Hexadecimal.decode($0) }
        return try await request.failing(on: profile.page) {
            _ = try await sessions.removePasskey(id, request.command())
            return request.redirect("/me", notice: "Passkey removed.")
        }
    }

    private func newRecoveryCode(_ request: PageRequest) async throws -> Response {
        Self.page(
            showing: try await sessions.newRecoveryCode(request.command()),
            next: "/me",
            request
        )
    }

    // MARK: - Script requests

    private static func bytes(_ name: String, _ request: PageRequest) throws -> [UInt8] {
        guard let bytes = request.form[name].flatMap({ Hexadecimal.decode($0) }) else { throw notGood }
        return bytes
    }

    private static func answer(_ request: PageRequest) throws -> PasskeyAnswer {
        PasskeyAnswer(
            id: try bytes("id", request),
            clientData: try bytes("client", request),
            deviceData: try bytes("device", request),
            signature: try request.form["signature"] == nil ? [] : bytes("signature", request)
        )
    }

    private static func newPasskey(_ request: PageRequest) throws -> NewPasskey {
        NewPasskey(
            answer: try answer(request),
            publicKey: try bytes("key", request),
            domain: request.form["domain"] ?? "",
            name: request.form["name"] ?? BrowserWords.make(request.origin.client)
        )
    }
}

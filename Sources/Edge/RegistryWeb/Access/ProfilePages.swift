import Hummingbird
import Numbering
import Registry

/// `/me`: the current user's sessions and password.
struct ProfilePages: Sendable {
    let sessions: Sessions
    let accounts: Accounts

    var handlers: [PageHandler] {
        [
            PageHandler(.get, "/me", .person) { request in try page(request) },
            PageHandler(.post, "/me/password", .person, handle: changePassword),
            PageHandler(.post, "/me/sessions/{id}/end", .person, handle: endSession),
            PageHandler(.get, "/my-number", .operation(.setPassword)) { request in
                guard let number = request.caller?.number else { return request.redirect("/") }
                return request.redirect("/numbers/\(number)")
            },
        ]
    }

    func page(_ request: PageRequest, problem: Explanation? = nil) throws -> Response {
        let caller = try request.person()
        let sessions = try sessions.list(of: caller)
        var display: Display = [
            "actor": caller.actor,
            "sessions": sessions.reversed().map { entry -> Display in
                [
                    "id": entry.record.id.base32, "client": entry.record.client.orPlaceholder,
                    "browser": BrowserWords.make(entry.record.client.orPlaceholder),
                    "network": entry.record.network.orPlaceholder,
                    "method": BrowserWords.make(entry.record.method),
                    "created": request.site.timeDisplay(entry.record.createdAt),
                    "used": request.site.timeDisplay(entry.record.lastUsedAt),
                    "isCurrent": entry.record.id == request.session, "token": request.formToken,
                    "request": request.records.identifiers.requestID().text,
                ]
            },
        ]
        if let account = caller.account.flatMap({ request.records.tables.account($0)?.record }) {
            display["passkeys"] = Self.passkeys(of: account, request)
        }
        if let ocn = caller.ocn, let carrier = request.site.carrierDisplay(ocn) { display["carrier"] = carrier }
        return request.page("me", title: "Your account", display, problem: problem)
    }

    private static func passkeys(of account: AccountRecord, _ request: PageRequest) -> Display {
        [
            "challenge": PasskeyChallenge.make(request.formToken, at: request.now),
            "domain": request.passkeyDomain, "user": account.mail.text,
            "userID": request.newPasskeyUserHandle(), "isEmpty": account.passkeys.isEmpty,
            "hasRecoveryCode": account.recoveryCode != nil,
            "allowed": account.passkeys.map { Hexadecimal.encode($0.id) }.joined(separator: " "),
            "rows": account.passkeys.map { passkey -> Display in
                [
                    "id": Hexadecimal.encode(passkey.id), "name": passkey.name.orPlaceholder, "domain": passkey.domain,
                    "created": request.site.timeDisplay(passkey.createdAt), "token": request.formToken,
                    "request": request.records.identifiers.requestID().text,
                ]
            },
        ]
    }

    private func changePassword(_ request: PageRequest) async throws -> Response {
        do {
            let password = try PasswordPages.newPassword(request)
            try await accounts.changePassword(
                from: request.form.raw("present") ?? "",
                to: password,
                by: request.person(),
                from: request.origin
            )
            var response = request.redirect(
                "/login",
                notice: "Password changed and all sessions ended. Log in with your new password."
            )
            request.set(&response, Cookies.session, "", seconds: 0)
            return response
        } catch {
            return try page(request, problem: request.explanation(of: error))
        }
    }

    private func endSession(_ request: PageRequest) async throws -> Response {
        let id = try request.parameter("id") { Identifier(base32: $0) }
        _ = try await sessions.end(id, request.command())
        return request.redirect("/me", notice: "Session ended.")
    }
}

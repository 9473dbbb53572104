import Formats
import Hummingbird
import Numbering
import Registry
import RegistryHTTP

/// `/people/{mail}/disable`: disables a person, and keeps or ends each of their API keys and webhooks.
struct DeparturePages: Sendable {
    let registry: Registry

    var handlers: [PageHandler] {
        let access = PageHandler.Access.operation(.manageAccounts)
        return [
            PageHandler(.get, "/people/{mail}/disable", access) { request in
                _ = try registry.accounts.show(AccountPages.mail(request), visibleTo: request.person())
                return try show(request)
            },
            PageHandler(.post, "/people/{mail}/disable", access, failingOn: show, handle: disable),
        ]
    }

    private func show(_ request: PageRequest, problem: Explanation? = nil) throws -> Response {
        let (mail, caller) = (try AccountPages.mail(request), try request.person())
        let (keys, hooks) = registry.belongings(of: mail, visibleTo: caller)
        let display: Display = [
            "mail": mail.text, "path": "/people/\(mail.text.percentEncoded)/disable",
            "activity": "/activity?author=" + mail.text.percentEncoded, "hasKeys": !keys.isEmpty,
            "hasHooks": !hooks.isEmpty,
            "keys": keys.map { key -> Display in
                [
                    "id": key.id, "name": key.name.orPlaceholder, "canKeep": key.ocn != nil,
                    "used": key.lastUsedAt.map { "last used " + TimeWords.ago($0, now: request.now) } ?? "never used",
                ]
            },
            // The rest of a URL often has a token.
            "hooks": hooks.map { ["id": $0.id, "name": WebAddress($0.url)?.host ?? $0.id] as Display },
        ]
        return request.page("departure", title: "Disable " + mail.text, display, problem: problem)
    }

    /// The kept keys change hands first, so that their programs never stop. What the form didn't show stays as it is.
    private func disable(_ request: PageRequest) async throws -> Response {
        let (mail, command) = (try AccountPages.mail(request), try request.command())
        var draft = AccountDraft()
        draft.isDisabled = true
        let (keys, hooks) = registry.belongings(of: mail, visibleTo: command.caller)
        for key in keys where request.form["key-" + key.id] == "keep" {
            try await registry.apiKeys.adopt(key.id, command)
        }
        try await registry.accounts.change(mail, draft, command)
        for key in keys where request.form["key-" + key.id] == "end" {
            // Each key that it created has a choice of its own.
            try await registry.apiKeys.revoke(key.id, keepingKeys: true, command)
        }
        for hook in hooks where request.form["hook-" + hook.id] == "end" {
            _ = try await registry.hooks.change(hook.id, HookEdit(state: .removed), command)
        }
        return request.redirect("/people", notice: "The account is disabled.")
    }
}

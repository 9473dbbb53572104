import Numbering
import Wire

extension Records {
    /// Returns a caller with the rights that it has now, or `nil` if its API key or account no longer works.
    func present(_ author: Caller) async -> Caller? {
        // Work that waited for a node to come back must not rest on what that node knew before.
        if author.actor.hasPrefix("key:"), let key = RegisterKeys.key(apiKey: String(author.actor.dropFirst(4))) {
            await ask(for: [key])
            guard let known = RegisterKeys.apiKey(key).flatMap(tables.knownAPIKey) else { return author }
            return try? tables.caller(of: known, at: now)
        }
        guard let mail = MailAddress(author.actor) else { return author }
        await ask(for: [RegisterKeys.key(mail)])
        guard let account = tables.account(mail)?.record else { return author }
        var caller = Caller(role: account.role, ocn: account.ocn, actor: author.actor, customer: account.customer)
        (caller.credential.company, caller.scopes) = (account.company, account.caller.scopes)
        return account.isDisabled ? nil : caller
    }
}

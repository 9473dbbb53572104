import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/accounts`: manages the user accounts of carriers and of the registry.
struct AccountController: Controller {
    let registry: Registry

    var routes: [Route] {
        let api = API.v1.accounts
        return [
            Route(api.list, list), Route(api.create, create), Route(api.show, show), Route(api.update, update),
            Route(api.history, history),
            Route(api.disable) { (call) throws(Problem) in try await set(call, isDisabled: true) },
            Route(api.enable) { (call) throws(Problem) in try await set(call, isDisabled: false) },
            Route(api.removePasskeys, removePasskeys), Route(api.forgetIdentity, forgetIdentity),
        ]
    }

    private func list(
        _ call: APIRequest,
        _ query: Model<API.AccountQuery>
    ) throws(Problem) -> Reply<API.Page<API.Account>> {
        var wanted = AccountQuery(limit: query.page.limit)
        (wanted.ocn, wanted.role, wanted.customer, wanted.after) = (
            query.ocn, query.role, query.customer, query.page.cursor
        )
        let page = try accounts.list(wanted, caller: try call.identifiedCaller()).get()
        let sponsors = Sponsors(records)
        return Reply(page, cursor: \.self) { entry in
            var account = model(entry)
            if sponsors?.isUnconfirmed(entry.record) == true { account.isUnconfirmed = true }
            return account
        }
    }

    private func show(_ call: APIRequest) throws(Problem) -> Reply<API.Account> {
        try Reply(accounts.show(try call.mail(), visibleTo: try call.identifiedCaller()), to: call, model)
    }

    private func history(
        _ call: APIRequest,
        _ query: Model<API.HistoryQuery>
    ) async throws(Problem) -> Reply<API.History> {
        let (mail, caller) = (try call.mail(), try call.identifiedCaller())
        var answer = await accounts.history(of: mail, query.window, caller: caller)
        if let erased = await accounts.history(ofErased: mail, query.window, caller: caller) { answer = erased }
        return try Reply(answer, query) { $0.mail = mail.text }
    }

    private func create(_ call: APIRequest, _ body: Model<API.AccountDraft>) async throws(Problem) -> Reply<API.Account>
    {
        let draft = Self.draft(body.fields, isDisabled: false)
        return try Reply(await accounts.make(body.mail, draft, try call.command()), to: call, model)
    }

    private func update(
        _ call: APIRequest,
        _ body: Model<API.AccountChange>
    ) async throws(Problem) -> Reply<API.Account> {
        let draft = Self.draft(body.fields, isDisabled: body.isDisabled)
        return try Reply(await accounts.change(try call.mail(), draft, try call.command()), to: call, model)
    }

    private func set(_ call: APIRequest, isDisabled: Bool) async throws(Problem) -> Reply<API.Account> {
        try await update(call, Model { $0.isDisabled = isDisabled })
    }

    private func removePasskeys(_ call: APIRequest) async throws(Problem) -> Reply<API.Account> {
        try Reply(await accounts.removePasskeys(of: try call.mail(), try call.command()), to: call, model)
    }

    private func forgetIdentity(_ call: APIRequest) async throws(Problem) -> Reply<API.Account> {
        try Reply(await accounts.forgetIdentity(of: try call.mail(), try call.command()), to: call, model)
    }

    private static func draft(_ fields: Model<API.AccountFields>, isDisabled: Bool?) -> AccountDraft {
        var draft = AccountDraft()
        draft.name = fields.name
        draft.role = fields.role
        draft.customer = fields.customer
        draft.ocn = fields.ocn.map(\.value)
        draft.isDisabled = isDisabled
        return draft
    }

    private func model(_ entry: Versioned<AccountRecord>) -> Model<API.Account> { Model(entry, now: records.now) }
}

extension APIRequest {
    /// The email address in the path.
    func mail() throws(Problem) -> MailAddress { try parameter("mail", as: .emailAddress) }
}

extension Model<API.Account> {
    init(_ entry: Versioned<AccountRecord>, now: Timestamp) {
        let record = entry.record
        self.init {
            $0.mail = record.mail.text
            $0.name = record.name
            $0.role = record.role
            $0.ocn = record.ocn
            $0.customer = record.customer?.description
            $0.isVerified = record.isVerified
            $0.isDisabled = record.isDisabled
            $0.hasPassword = record.password != nil
            $0.lockedUntil = record.passwordAttempts.lockOut(at: now)
            $0.codeExpiresAt = record.accessCode.flatMap { $0.isUsable(at: now) ? $0.expiresAt : nil }
            $0.createdAt = record.createdAt
            $0.updatedAt = record.updatedAt
            $0.version = entry.version
        }
    }
}

import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/accounts`: manages the user accounts of carriers and of the registry.
struct AccountController: Controller {
    let registry: Registry

    var handlers: [Handler] {
        let api = API.v1.accounts
        return [
            Handler(api.list, list), Handler(api.create, create), Handler(api.show, show), Handler(api.update, update),
            Handler(api.history, history),
            Handler(api.disable) { call in try await set(call, isDisabled: true) },
            Handler(api.enable) { call in try await set(call, isDisabled: false) },
            Handler(api.removePasskeys, removePasskeys), Handler(api.forgetIdentity, forgetIdentity),
        ]
    }

    private func list(_ call: APIRequest, _ query: Model<API.AccountQuery>) throws -> Reply<API.Page<API.Account>> {
        var wanted = AccountQuery(limit: query.page.limit)
        (wanted.ocn, wanted.role, wanted.customer, wanted.after) = (
            query.ocn, query.role, query.customer, query.page.cursor
        )
        let page = try accounts.list(wanted, caller: try call.identifiedCaller())
        return Reply(page, cursor: \.self) { model($0) }
    }

    private func show(_ call: APIRequest) throws -> Reply<API.Account> {
        Reply(try accounts.show(try call.mail(), visibleTo: try call.identifiedCaller()), model)
    }

    private func history(_ call: APIRequest, _ query: Model<API.HistoryQuery>) async throws -> Reply<API.History> {
        let (mail, caller) = (try call.mail(), try call.identifiedCaller())
        // An erased account's history takes the place of this answer, even of a failure.
        let current = await Answer.of { try await accounts.history(of: mail, query.window, caller: caller) }
        let erased = try await accounts.history(ofErased: mail, query.window, caller: caller)
        return Reply(try erased ?? current.get(), query) { $0.mail = mail.text }
    }

    private func create(_ call: APIRequest, _ body: Model<API.AccountDraft>) async throws -> Reply<API.Account> {
        let draft = Self.draft(body.fields, isDisabled: false)
        return Reply(try await accounts.make(body.mail, draft, try call.command()), model)
    }

    private func update(_ call: APIRequest, _ body: Model<API.AccountChange>) async throws -> Reply<API.Account> {
        let draft = Self.draft(body.fields, isDisabled: body.isDisabled)
        let (mail, command) = (try call.mail(), try call.command())
        return Reply(try await accounts.change(mail, draft, command)) { entry in
            var account: Model<API.Account> = model(entry)
            guard body.isDisabled == true else { return account }
            let (keys, hooks) = registry.belongings(of: mail, visibleTo: command.caller)
            if !keys.isEmpty { account.apiKeys = keys.prefix(records.limits.pageSize).map { Model(descendant: $0) } }
            if !hooks.isEmpty { account.hooks = hooks.map(\.id) }
            return account
        }
    }

    private func set(_ call: APIRequest, isDisabled: Bool) async throws -> Reply<API.Account> {
        try await update(call, Model { $0.isDisabled = isDisabled })
    }

    private func removePasskeys(_ call: APIRequest) async throws -> Reply<API.Account> {
        Reply(try await accounts.removePasskeys(of: try call.mail(), try call.command()), model)
    }

    private func forgetIdentity(_ call: APIRequest) async throws -> Reply<API.Account> {
        Reply(try await accounts.forgetIdentity(of: try call.mail(), try call.command()), model)
    }

    private static func draft(_ fields: Model<API.AccountFields>, isDisabled: Bool?) -> AccountDraft {
        var draft = AccountDraft()
        draft.name = fields.name
        draft.role = fields.role
        draft.customer = fields.customer
        draft.ocn = fields.ocn.map(\.value)
        (draft.isDisabled, draft.isReadOnly) = (isDisabled, fields.isReadOnly)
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
            $0.name = record.name.orPlaceholder
            $0.role = record.role
            $0.ocn = record.ocn
            $0.customer = record.customer?.description
            $0.isVerified = record.isVerified
            $0.isDisabled = record.isDisabled
            $0.isReadOnly = record.isReadOnly ? true : nil
            $0.hasPassword = record.password != nil
            $0.lockedUntil = record.passwordAttempts.lockOut(at: now)
            $0.codeExpiresAt = record.accessCode.flatMap { $0.isUsable(at: now) ? $0.expiresAt : nil }
            $0.createdAt = record.createdAt
            $0.updatedAt = record.updatedAt
            $0.version = entry.version
        }
    }
}

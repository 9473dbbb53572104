import HTTPTypes
import Hummingbird
import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/session` and `/v1/sessions`: logging in and out.
struct SessionController: Controller {
    let registry: Registry

    var handlers: [Handler] {
        let api = API.v1.sessions
        return [
            Handler(api.logIn, logIn), Handler(api.whoAmI, whoAmI), Handler(api.logOut, logOut),
            Handler(api.changePassword, changePassword), Handler(api.list, list),
            Handler(api.logOutEverywhere, logOutEverywhere), Handler(api.end, end),
        ]
    }

    private func logIn(_ call: APIRequest, _ body: Model<API.LogIn>) async throws -> Reply<API.OpenedSession> {
        let opened: NewSession
        if let code = body.code {
            guard let verifier = body.verifier else { throw Problem.field("verifier", "is required") }
            try body.allowOnly("code", "verifier")
            opened = try await withoutRequestID {
                try await sessions.logIn(code: code, verifier: verifier, from: call.origin)
            }
        } else {
            let name: LogInName =
                switch (body.mail, body.number) {
                case (let mail?, nil): .account(mail)
                case (nil, let number?): .number(try call.configuration.number(number))
                default: throw Problem.field("mail", "is required unless number is given")
                }
            guard let password = body.password else { throw Problem.field("password", "is required") }
            try body.allowOnly("mail", "number", "password")
            opened = try await withoutRequestID {
                try await sessions.logIn(name, password: password, from: call.origin)
            }
        }
        return Reply {
            $0.token = opened.token.text
            $0.identity = identity(opened.caller)
            $0.session = Self.model(opened.session.record, current: opened.session.record.id)
        }
    }

    private func whoAmI(_ call: APIRequest) throws -> Reply<API.WhoAmI> {
        let caller = try call.identifiedCaller()
        var session: Versioned<SessionRecord>?
        if let id = call.session { session = try sessions.list(of: caller).first { $0.record.id == id } }
        return Reply {
            $0.identity = identity(caller)
            $0.session = session.map { Self.model($0.record, current: call.session) }
        }
    }

    private func changePassword(_ call: APIRequest, _ body: Model<API.PasswordChange>) async throws -> Reply<API.Told> {
        let caller = try call.identifiedCaller()
        try await withoutRequestID {
            try await accounts.changePassword(
                from: body.currentPassword,
                to: body.password,
                by: caller,
                from: call.origin
            )
        }
        return Reply { $0.detail = "Your password was changed and all sessions were ended. Log in again." }
    }

    private func list(_ call: APIRequest, _ query: Model<API.PageQuery>) throws -> Reply<API.Page<API.Session>> {
        let all = try sessions.list(of: try call.identifiedCaller())
        return Reply(sorted: all, by: \.record.id.base32, query, asOf: records.now) {
            Self.model($0.record, current: call.session)
        }
    }

    private func logOut(_ call: APIRequest) async throws -> Reply<API.Unparsed> {
        guard let session = call.session else {
            throw Problem(.forbidden, "An API key has no session to log out of. Revoke it at /v1/api-keys instead.")
        }
        try await sessions.end(session, try call.command())
        return ended
    }

    private func logOutEverywhere(_ call: APIRequest) async throws -> Reply<API.Unparsed> {
        try await sessions.endAll(try call.command())
        return ended
    }

    private func end(_ call: APIRequest) async throws -> Reply<API.Unparsed> {
        let id = try call.id(of: "session") { Identifier(base32: $0) }
        try await sessions.end(id, try call.command())
        return ended
    }

    private var ended: Reply<API.Unparsed> { Reply(raw: Response(status: .noContent)) }

    private func identity(_ caller: Caller) -> Model<API.Identity> {
        let tables = records.tables
        return Model {
            $0.actor = caller.actor
            $0.role = caller.role
            $0.ocn = caller.ocn
            $0.company = caller.ocn.flatMap(tables.company)
            $0.account = caller.account?.text
            $0.name =
                caller.keyID == nil ? caller.account.flatMap { tables.account($0)?.record.name.orPlaceholder } : nil
            $0.number = caller.number
            $0.customer = caller.customer?.description
            $0.scopes = caller.scopes.map { Array($0) }
        }
    }

    private static func model(_ record: SessionRecord, current: Identifier?) -> Model<API.Session> {
        Model {
            $0.fields = Model(record)
            $0.network = record.network.isEmpty ? nil : record.network.orPlaceholder
            $0.isCurrent = record.id == current
        }
    }
}

extension Model<API.AccountSession> {
    init(_ entry: Versioned<SessionRecord>) {
        self.init {
            if case .account(let mail) = entry.record.holder { $0.account = mail.text }
            $0.fields = Model<API.SessionFields>(entry.record)
            $0.endedAt = entry.record.endedAt
        }
    }
}

extension Model<API.SessionFields> {
    fileprivate init(_ record: SessionRecord) {
        self.init {
            $0.id = record.id.base32
            $0.client = record.client.orPlaceholder
            $0.method = record.method.flatMap { API.SessionMethod(rawValue: $0.name) }
            $0.createdAt = record.createdAt
            $0.lastUsedAt = record.lastUsedAt
            $0.expiresAt = record.expiresAt
        }
    }
}

import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/api-keys`: manages API keys.
struct APIKeyController: Controller {
    /// The most keys that each list in the response to a revocation has.
    private static let listLimit = 1_000

    let registry: Registry

    var handlers: [Handler] {
        let api = API.v1.apiKeys
        return [
            Handler(api.list, list), Handler(api.create, create), Handler(api.show, show), Handler(api.update, update),
            Handler(api.revoke) { call in try await revoke(call, keepingKeys: false) },
            Handler(api.revokeOnly) { call in try await revoke(call, keepingKeys: true) },
            Handler(api.history, history),
        ]
    }

    private func list(_ call: APIRequest, _ query: Model<API.PageQuery>) throws -> Reply<API.Page<API.APIKey>> {
        let all = try apiKeys.list(visibleTo: try call.identifiedCaller())
        return Reply(sorted: all, by: \.record.id, query, asOf: records.now) { model($0) }
    }

    private func show(_ call: APIRequest) throws -> Reply<API.APIKey> {
        let entry = try apiKeys.show(try call.parameter("id"), visibleTo: try call.identifiedCaller())
        return Reply(model(entry), version: entry.version)
    }

    private func model(_ entry: Versioned<APIKeyRecord>) -> Model<API.APIKey> {
        var key = Model<API.APIKey>(entry)
        if apiKeys.isStopped(entry.record) { key.isStopped = true }
        return key
    }

    private func history(_ call: APIRequest, _ query: Model<API.HistoryQuery>) async throws -> Reply<API.History> {
        let id = try call.parameter("id")
        let history = try await apiKeys.history(of: id, query.window, caller: try call.identifiedCaller())
        return Reply(history, query) { $0.id = id }
    }

    private func create(_ call: APIRequest, _ body: Model<API.APIKeyDraft>) async throws -> Reply<API.APIKey> {
        let command = try call.command()
        let draft = APIKeyDraft(
            name: body.name,
            role: body.role,
            ocn: body.role.isForAllCarriers ? body.ocn : body.ocn ?? command.caller.ocn,
            scopes: body.limits.scopes,
            expiresAt: body.limits.expiresAt?.value
        )
        let made = try await apiKeys.make(draft, command)
        var key = Model<API.APIKey>(made)
        if made.token == nil {
            key.note = "The token was returned to an earlier attempt of this request. If it was lost, create a new key."
        }
        return Reply(
            key,
            status: made.proposal == nil ? nil : .accepted,
            version: made.key.version,
            isReplay: made.isReplay
        )
    }

    private func update(_ call: APIRequest, _ body: Model<API.APIKeyChange>) async throws -> Reply<API.APIKey> {
        if body.adopt == true {
            guard body.json.members?.count == 1 else { throw Problem.field("adopt", "must be the only member") }
            return Reply(try await apiKeys.adopt(try call.parameter("id"), try call.command()), model)
        }
        let entry = try await apiKeys.change(
            try call.parameter("id"),
            name: body.name,
            scopes: body.limits.scopes,
            expiresAt: body.limits.expiresAt.map(\.value),
            try call.command()
        )
        return Reply(entry, model)
    }

    private func revoke(_ call: APIRequest, keepingKeys: Bool) async throws -> Reply<API.APIKey> {
        let id = try call.parameter("id")
        let command = try call.command()
        let done: APIKeyRevocation
        do throws(RequestFailure) {
            done = try await apiKeys.revoke(id, keepingKeys: keepingKeys, command)
        } catch {
            // A thief may have rotated a stolen key, so "already revoked" alone would be false comfort.
            guard case .rejected(.revoked(let since)) = error,
                let revoker = records.tables.apiKey(id)?.record.revokedBy,
                revoker != id, APIKeyRecord.actorPrefix + revoker != command.caller.actor
            else { throw error }
            var problem = Problem(refused: .revoked(since: since))
            problem.detail = "API key \(revoker) already revoked this key. If you don't know that key, revoke it too."
            throw problem
        }
        var key = Model<API.APIKey>(done.key)
        key.revokedKeys = done.revoked.prefix(Self.listLimit).map { Model(descendant: $0) }
        key.keptKeys = done.kept.prefix(Self.listLimit).map { Model(descendant: $0) }
        let unlisted = max(0, done.revoked.count - Self.listLimit) + max(0, done.kept.count - Self.listLimit)
        if unlisted > 0 { key.unlistedKeyCount = unlisted }
        return Reply(key, version: done.key.version, isReplay: done.isReplay)
    }
}

extension Model<API.DescendantKey> {
    init(descendant record: APIKeyRecord) {
        self.init {
            $0.id = record.id
            $0.name = record.name.orPlaceholder
            $0.role = record.role
            $0.ocn = record.ocn
            $0.createdAt = record.createdAt
            $0.lastUsedAt = record.lastUsedAt
        }
    }
}

extension Model<API.APIKey> {
    init(_ made: NewAPIKey) {
        self.init(made.key)
        if let token = made.token { self.token = token.text }
        if let proposal = made.proposal { self.proposal = proposal }
    }

    init(_ entry: Versioned<APIKeyRecord>) {
        let record = entry.record
        self.init {
            $0.id = record.id
            $0.name = record.name.orPlaceholder
            $0.role = record.role
            $0.ocn = record.ocn
            $0.scopes = record.scopes
            $0.createdAt = record.createdAt
            $0.expiresAt = record.expiresAt
            $0.revokedAt = record.revokedAt
            $0.owner = record.owner?.text
            $0.lastUsedAt = record.lastUsedAt
            $0.version = entry.version
            $0.makers = record.makers
            $0.revokedBy = record.revokedBy
        }
    }
}

import Formats
import Hummingbird
import Numbering
import Registry

/// `/keys`: API keys, whose tokens are shown once.
struct KeyPages: Sendable {
    let apiKeys: APIKeys

    var handlers: [PageHandler] {
        [
            PageHandler(.get, "/keys", .operation(.manageAPIKeys)) { request in try list(request) },
            PageHandler(.post, "/keys", .operation(.manageAPIKeys), failingOn: list, handle: make),
            PageHandler(.post, "/keys/{id}/revoke", .operation(.manageAPIKeys), failingOn: list, handle: revoke),
            PageHandler(.post, "/keys/{id}/adopt", .operation(.manageAPIKeys), failingOn: list) { request in
                try await apiKeys.adopt(request.parameter("id"), request.command())
                return request.redirect("/keys", notice: "The API key is now yours, and works again.")
            },
        ]
    }

    private func list(_ request: PageRequest, problem: Explanation? = nil) throws -> Response {
        let keys = try apiKeys.list(visibleTo: request.person())
        let now = request.now
        let role = request.caller?.role ?? .subscriber
        let granted = [Role.carrier, .ocnManager, .systemAdministrator, .auditor].filter { role.mayGrant($0) }
        var descendants: [String: [APIKeyRecord]] = [:]
        for key in keys.map(\.record) where key.revokedAt == nil {
            for maker in key.makers { descendants[maker, default: []].append(key) }
        }
        let display: Display = [
            "isAdministrator": role == .systemAdministrator, "name": request.form["name"] ?? "",
            "ocn": request.form["ocn"] ?? "", "isEmpty": keys.isEmpty,
            "roles": Choices.display(granted.map { ($0.rawValue, $0.label) }, chosen: request.form["role"]),
            "scopes": Numbering.Operation.allCases.filter { operation in
                operation.isForAPIKeys && AuthorizationTable.permission(for: operation, role: role) != .denied
            }.map { ["name": $0.rawValue, "text": $0.words] as Display },
            "rows": keys.sorted { $0.record.createdAt > $1.record.createdAt }.map { entry -> Display in
                let (key, isStopped) = (entry.record, apiKeys.isStopped(entry.record))
                var row: Display = [
                    "id": key.id, "name": key.name.orPlaceholder, "role": key.role.label,
                    "created": request.site.timeDisplay(key.createdAt),
                    "isUsable": key.isUsable(at: now),
                    "isStopped": isStopped, "isGood": key.isUsable(at: now) && !isStopped,
                    "canAdopt": isStopped && key.ocn != nil,
                    "status": key.revokedAt != nil
                        ? "revoked" : isStopped ? "stopped" : key.isUsable(at: now) ? "good" : "expired",
                    "scopeCount": "\(key.scopes.count)", "owner": key.owner?.text ?? "",
                ]
                if let carrier = request.site.carrierDisplay(key.ocn) { row["carrier"] = carrier }
                if let used = key.lastUsedAt { row["used"] = request.site.timeDisplay(used) }
                if let end = key.expiresAt { row["until"] = request.site.timeDisplay(end) }
                if let revoker = key.revokedBy { row["revokedBy"] = revoker }
                if let made = descendants[key.id] { row["made"] = Self.display(ofDescendants: made) }
                return row
            },
        ]
        return request.page("keys", title: "API keys", display, problem: problem)
    }

    /// The keys that a revocation would take along. The row lists all of them, and the question names the first few.
    private static func display(ofDescendants keys: [APIKeyRecord]) -> Display {
        let named = keys.prefix(10).map { "\($0.name.orPlaceholder) (\($0.id))" }
        let more = keys.count > named.count ? ", and \(keys.count - named.count) more that its row lists" : ""
        return [
            "keyCount": keys.count == 1 ? "1 key" : "\(keys.count) keys",
            "summary": named.joined(separator: ", ") + more,
            "madeKeys": keys.map { ["madeName": $0.name.orPlaceholder, "madeID": $0.id] as Display },
        ]
    }

    private func make(_ request: PageRequest) async throws -> Response {
        let form = request.form
        guard let name = form["name"] else { throw Explanation.field("name", "is required") }
        let role = form["role"].flatMap { Role(rawValue: $0) } ?? .carrier
        let named = try request.ocn("ocn")
        var draft = APIKeyDraft(
            name: name,
            role: role,
            ocn: role.isForAllCarriers ? nil : named ?? request.caller?.ocn
        )
        let scopes = form.all("scope").compactMap { Numbering.Operation(rawValue: $0) }
        if !scopes.isEmpty { draft.scopes = scopes }
        if let days = form["days"].flatMap({ Int($0) }), days > 0 {
            draft.expiresAt = request.now.adding(days: min(days, 3_650))
        }
        let made: NewAPIKey
        do {
            made = try await apiKeys.make(draft, request.command())
        } catch RequestFailure.rejected(.requestIDReused) {
            // The expiration counts from now, so a reloaded form differs from the request that created the key.
            return request.page("secret", title: "New API key", ["name": name, "back": "/keys"])
        }
        return request.page(
            "secret",
            title: "New API key",
            [
                "secret": made.token?.text ?? "", "isShown": made.token != nil, "what": "API key",
                "name": made.key.record.name.orPlaceholder, "proposal": made.proposal ?? "",
                "back": "/keys",
            ]
        )
    }

    private func revoke(_ request: PageRequest) async throws -> Response {
        let (id, keepsKeys) = (try request.parameter("id"), request.form["keepKeys"] != nil)
        let done = try await apiKeys.revoke(id, keepingKeys: keepsKeys, request.command())
        let count = done.revoked.count
        let others = count == 0 ? "" : ", along with \(count) \(count == 1 ? "key" : "keys") created with it"
        return request.redirect("/keys", notice: "The API key is revoked\(others).")
    }
}

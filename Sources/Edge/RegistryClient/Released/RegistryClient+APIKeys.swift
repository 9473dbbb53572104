import Formats
import Numbering
import RegistryContract

/// A newly created API key.
public struct NewAPIKey: Sendable {
    /// The key's record, without the token.
    public var record: JSONValue
    /// The token, which is returned only once. `nil` if an earlier attempt created the key and that attempt's response
    /// was lost.
    public var key: APIKey?
}

@available(*, deprecated, message: "Use the typed methods under `client.v1`.")
extension RegistryClient {
    /// Creates an API key.
    ///
    /// - Parameters:
    ///   - name: What the key is for.
    ///   - role: `carrier`, `ocnManager`, `systemAdministrator` or `auditor`.
    ///   - ocn: The carrier. Use `nil` for the caller's own carrier or for a system administrator key.
    ///   - scopes: The allowed operations. `nil` allows every operation that the role permits except `eraseData`.
    ///   - expiresAt: An RFC 3339 time, or `nil` to never expire.
    ///   - id: The idempotency key, or `nil` to generate one.
    /// - Returns: The key's record and token.
    /// - Throws: `ClientError` if the request fails.
    public func createAPIKey(
        name: String,
        role: String = "carrier",
        ocn: String? = nil,
        scopes: [String]? = nil,
        expiresAt: String? = nil,
        id: RequestID? = nil
    ) async throws(ClientError) -> NewAPIKey {
        let request = v1.apiKeys.create.request((), id: id) {
            $0.name = name
            $0[text: \.role] = role
            $0[text: \.ocn] = ocn
            $0.limits[json: \.scopes] = scopes.map { .array($0.map { .string($0) }) }
            $0.limits[text: \.expiresAt] = expiresAt
        }
        let made = try await value(request)
        let shown = (made.members ?? []).filter { $0.name != "token" }
        return NewAPIKey(record: .object(shown), key: made["token"]?.text.flatMap { APIKey($0) })
    }

    /// Permanently revokes an API key.
    public func revokeAPIKey(_ key: String, id: RequestID? = nil) async throws(ClientError) -> JSONValue {
        try await value(v1.apiKeys.revoke.request(key, id: id))
    }

    /// Changes an API key's name, scopes or expiration. A `nil` argument leaves that field unchanged. `expiresAt` is an
    /// RFC 3339 time, or `.null` to never expire.
    public func changeAPIKey(
        _ key: String,
        name: String?,
        scopes: [String]?,
        expiresAt: JSONValue?,
        version: Int? = nil,
        id: RequestID? = nil
    ) async throws(ClientError) -> JSONValue {
        let request = v1.apiKeys.update.request(key, version: version, id: id) {
            $0.name = name
            $0.limits[json: \.scopes] = scopes.map { .array($0.map { .string($0) }) }
            $0.limits[json: \.expiresAt] = expiresAt
        }
        return try await value(request)
    }
}

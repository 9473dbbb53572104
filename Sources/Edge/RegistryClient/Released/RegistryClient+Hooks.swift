import Formats
import Numbering
import RegistryContract

/// Webhooks, which notify other systems of number events.
@available(*, deprecated, message: "Use the typed methods under `client.v1`.")
extension RegistryClient {
    /// Creates a webhook. The response includes its `secret`, which is returned only once.
    ///
    /// `kinds` can include `allocate`, `release`, `port` and `update`, and `nil` means all. A `nil` `ocn` means the
    /// caller's carrier, or all carriers for a system administrator.
    public func createHook(
        url: String,
        kinds: [String]? = nil,
        ocn: String? = nil,
        id: RequestID? = nil
    ) async throws(ClientError) -> JSONValue {
        let request = v1.hooks.create.request((), id: id) {
            $0.url = url
            $0[json: \.kinds] = kinds.map { .array($0.map { .string($0) }) }
            $0[text: \.ocn] = ocn
        }
        return try await value(request)
    }

    public func hook(_ hook: String) async throws(ClientError) -> JSONValue {
        try await value(v1.hooks.show.request(hook))
    }

    /// Changes a webhook. A `nil` argument leaves that field unchanged. `state` is `active` or `paused`.
    public func changeHook(
        _ hook: String,
        url: String?,
        kinds: [String]?,
        state: String?,
        version: Int? = nil,
        id: RequestID? = nil
    ) async throws(ClientError) -> JSONValue {
        let request = v1.hooks.update.request(hook, version: version, id: id) {
            $0.url = url
            $0[json: \.kinds] = kinds.map { .array($0.map { .string($0) }) }
            $0[text: \.state] = state
        }
        return try await value(request)
    }

    public func removeHook(_ hook: String, id: RequestID? = nil) async throws(ClientError) -> JSONValue {
        try await value(v1.hooks.remove.request(hook, id: id))
    }

    /// Rotates a webhook's signing secret and returns the new secret, which cannot be retrieved again. The old secret
    /// stays valid for 24 hours.
    public func renewHookSecret(_ hook: String, id: RequestID? = nil) async throws(ClientError) -> JSONValue {
        try await value(v1.hooks.rotateSecret.request(hook, id: id))
    }

    /// Sends a test event and returns the result.
    public func testHook(_ hook: String, id: RequestID? = nil) async throws(ClientError) -> JSONValue {
        try await value(v1.hooks.test.request(hook, id: id))
    }

    /// Resends an event and returns the result.
    public func resend(_ delivery: String, of hook: String, id: RequestID? = nil) async throws(ClientError) -> JSONValue
    {
        try await value(v1.hooks.resend.request((hook, delivery), id: id))
    }
}

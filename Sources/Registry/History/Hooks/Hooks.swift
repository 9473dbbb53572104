import Crypto
import Numbering
import Synchronization
import Wire

/// The settings for a new webhook.
public struct HookDraft: Hashable, Sendable {
    package var address: WebAddress
    public var kinds: [NumberEvent.Kind]
    /// The carrier whose numbers the webhook covers, or `nil` for all carriers.
    public var ocn: OCN?

    package init(address: WebAddress, kinds: [NumberEvent.Kind] = NumberEvent.Kind.allCases, ocn: OCN?) {
        self.address = address
        self.kinds = kinds
        self.ocn = ocn
    }
}

/// Changes to a webhook. Properties that are `nil` are left unchanged.
public struct HookEdit: Hashable, Sendable {
    package var address: WebAddress?
    public var kinds: [NumberEvent.Kind]?
    public var state: HookState?

    package init(address: WebAddress? = nil, kinds: [NumberEvent.Kind]? = nil, state: HookState? = nil) {
        self.address = address
        self.kinds = kinds
        self.state = state
    }
}

/// A webhook and its newly generated secret.
public struct NewHook: Sendable {
    package let hook: Versioned<HookRecord>
    /// The webhook's signing secret. The value is `nil` if an earlier attempt of the request generated the secret,
    /// because only that attempt knew it.
    public let secret: HookSecret?

    package var isReplay: Bool { hook.isReplay }
}

/// Manages webhooks, which notify carriers of events on their numbers.
public final class Hooks: Sendable {
    /// The maximum number of webhooks per carrier.
    public static let limit = 20

    let records: Records
    let portOrderBook: PortOrderBook
    private let seal: SecretSeal
    private let deliveries = Mutex<(any HookDeliveries)?>(nil)

    init(records: Records, portOrderBook: PortOrderBook) {
        self.records = records
        self.portOrderBook = portOrderBook
        seal = SecretSeal(records: records)
    }

    // MARK: - Changing

    /// Creates a webhook. The webhook's ID is derived from the request ID, so a retry does not create a second webhook.
    package func add(_ draft: HookDraft, _ request: RegistryRequest) async throws(RequestFailure) -> NewHook {
        let seed = SHA256.hash(data: Array("hook \(request.caller.principal) \(request.id)".utf8))
        let id = Base32.encode(Array(seed).prefix(10))
        guard let key = RegisterKeys.key(hook: id) else { throw .unreadable }
        try records.authorize(.manageHooks, caller: request.caller, resource: .init(ocn: draft.ocn))
        try refuse(refusal(of: draft.address) ?? refusalOfOneMore(draft, id, request.caller))
        return try await withSecret(of: id) { sealed in
            let add = AddHook(
                context: records.context(request),
                id: id,
                ocn: draft.ocn,
                address: draft.address,
                kinds: draft.kinds,
                secret: sealed
            )
            let command = Command<HookRecord>(key: key) { [self] in sealable(add.decide(current: $0, version: $1)) }
            return try await records.run(records.guardingAccess(command, by: request.caller, carrier: { $0.ocn }))
        }
    }

    package func change(
        _ id: String,
        _ edit: HookEdit,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<HookRecord> {
        guard let key = RegisterKeys.key(hook: id) else { throw .rejected(.notFound) }
        try refuse(edit.address.flatMap(refusal))
        let change = ChangeHook(
            context: records.context(request),
            address: edit.address,
            kinds: edit.kinds,
            state: edit.state
        )
        return try await records.run(key) { [self] (current: HookRecord?, version: UInt64) in
            if let current, records.bars(request.caller, from: current) { return .refuse(.denied(.otherOCN)) }
            let decision = change.decide(current: current, version: version)
            return edit.address == nil ? decision : sealable(decision)
        }
    }

    /// Rotates a webhook's signing secret. The old secret stays valid for 24 hours.
    package func renewSecret(of id: String, _ request: RegistryRequest) async throws(RequestFailure) -> NewHook {
        guard let key = RegisterKeys.key(hook: id) else { throw .rejected(.notFound) }
        // A lagging node can refuse a new webhook here. The command decides on the current record either way.
        _ = try show(id, visibleTo: request.caller)
        return try await withSecret(of: id) { sealed in
            let change = ChangeHook(context: records.context(request), secret: sealed)
            return try await records.run(key) { [self] in sealable(change.decide(current: $0, version: $1)) }
        }
    }

    private func withSecret(
        of id: String,
        _ write: ([UInt8]) async throws -> Versioned<HookRecord>
    ) async throws(RequestFailure) -> NewHook {
        let secret = HookSecret(bytes: records.identifiers.bytes(32))
        let sealed = try await seal.seal(secret.bytes, of: id)
        let hook = try await requesting { try await write(sealed) }
        // Another attempt of this request may have been committed first, with a different signing secret.
        return NewHook(hook: hook, secret: hook.record.secret == sealed ? secret : nil)
    }

    private func refusal(of address: WebAddress) -> Refusal? {
        let problem = deliveries.withLock { $0 }?.problem(of: address)
        return problem.map { .field(FieldError(field: "url", value: address.text, rule: $0)) }
    }

    /// Refuses a new webhook if the carrier has reached its limit on webhooks. The check uses only this node's data, so
    /// two concurrent requests can both pass it.
    private func refusalOfOneMore(_ draft: HookDraft, _ id: String, _ caller: Caller) -> Refusal? {
        let others = records.tables.hooks.filter {
            $0.record.ocn == draft.ocn && $0.record.state != .removed && !records.bars(caller, from: $0.record)
        }
        guard others.count >= Self.limit, !others.contains(where: { $0.record.id == id }) else { return nil }
        let rule = "cannot be added because the limit is \(Self.limit) webhooks; remove a webhook first"
        return .field(FieldError(field: "url", value: draft.address.text, rule: rule))
    }

    // MARK: - Reading

    /// Lists the webhooks that the caller manages, sorted by ID.
    package func list(visibleTo caller: Caller) throws(RequestFailure) -> [Versioned<HookRecord>] {
        try records.authorize(.manageHooks, caller: caller, resource: .init(ocn: caller.ocn))
        return records.tables.hooks.filter { hook in
            hook.record.state != .removed && !records.bars(caller, from: hook.record)
                && records.denial(of: .manageHooks, caller: caller, resource: .init(ocn: hook.record.ocn)) == nil
        }
    }

    /// Returns a webhook. A webhook that the caller cannot see is reported as not found.
    package func show(_ id: String, visibleTo caller: Caller) throws(RequestFailure) -> Versioned<HookRecord> {
        guard let hook = try list(visibleTo: caller).first(where: { $0.record.id == id }) else {
            throw .rejected(.notFound)
        }
        return hook
    }

    // MARK: - Deliveries

    /// Registers the component that delivers events.
    package func show(_ deliveries: any HookDeliveries) {
        self.deliveries.withLock { $0 = deliveries }
    }

    /// Returns a webhook's recent deliveries, as known to this node.
    package func deliveries(of id: String, for caller: Caller) async throws(RequestFailure) -> [HookDelivery] {
        try await ask(id, caller) { deliveries, hook in await deliveries.deliveries(of: hook.id) }
    }

    /// Returns the IDs of the caller's active webhooks whose receivers are not accepting events, as known to this node.
    package func failing(visibleTo caller: Caller) async -> Set<String> {
        guard let visible = try? list(visibleTo: caller), let deliveries = deliveries.withLock({ $0 }) else {
            return []
        }
        return await deliveries.failingHooks().intersection(
            visible.filter { isDelivered($0.record) }.map(\.record.id)
        )
    }

    /// Sends a test event from this node and returns the result.
    package func test(_ id: String, _ request: RegistryRequest) async throws(RequestFailure) -> HookDelivery {
        try await ask(id, request.caller) { deliveries, hook in await deliveries.test(hook, request: request.id) }
    }

    /// Resends an event from this node and returns the result.
    package func resend(_ delivery: String, of id: String, _ request: RegistryRequest) async throws(RequestFailure)
        -> HookDelivery
    {
        try await ask(id, request.caller) { deliveries, hook in
            await deliveries.resend(delivery, of: hook, request: request.id)
        }
    }

    private func ask<Value>(
        _ id: String,
        _ caller: Caller,
        _ question: (any HookDeliveries, HookRecord) async -> Value?
    ) async throws(RequestFailure) -> Value {
        let hook = try show(id, visibleTo: caller).record
        try refuse(refusalOfDelivery(hook))
        guard let deliveries = deliveries.withLock({ $0 }), let value = await question(deliveries, hook) else {
            throw .rejected(.notFound)
        }
        return value
    }

    // MARK: - Delivery

    /// Returns a webhook if it is active and this node delivers it.
    package func active(_ id: String) -> HookRecord? {
        records.tables.hook(id).flatMap { isDelivered($0.record) ? $0.record : nil }
    }

    /// Returns a webhook's valid signing secrets, starting with the current secret. The list is empty if this node
    /// cannot decrypt the secrets.
    package func secrets(of hook: HookRecord) async -> [HookSecret] {
        guard let secret = await seal.open(hook.secret, of: hook.id).map(HookSecret.init) else { return [] }
        guard let former = hook.formerSecret, records.now < former.until,
            let second = await seal.open(former.sealed, of: hook.id).map(HookSecret.init)
        else { return [secret] }
        return [secret, second]
    }

    /// Disables a webhook whose receiver reported that the URL no longer exists.
    public func markGone(_ id: String) async {
        _ = try? await change(id, HookEdit(state: .gone), records.ownRequest)
    }
}

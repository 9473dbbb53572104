import Crypto
import Numbering
import Synchronization
import Wire

/// What a webhook should be.
public struct HookDraft: Hashable, Sendable {
    public var address: WebAddress
    public var kinds: [NumberEvent.Kind]
    /// The carrier whose numbers it is about; `nil` for everybody's.
    public var ocn: OCN?

    public init(address: WebAddress, kinds: [NumberEvent.Kind] = NumberEvent.Kind.allCases, ocn: OCN?) {
        self.address = address
        self.kinds = kinds
        self.ocn = ocn
    }
}

/// What becomes of a webhook; what is `nil` stays.
public struct HookEdit: Hashable, Sendable {
    public var address: WebAddress?
    public var kinds: [NumberEvent.Kind]?
    public var state: HookState?

    public init(address: WebAddress? = nil, kinds: [NumberEvent.Kind]? = nil, state: HookState? = nil) {
        self.address = address
        self.kinds = kinds
        self.state = state
    }
}

/// A webhook with a secret that was just made.
public struct NewHook: Sendable {
    public let hook: Versioned<HookRecord>
    /// `nil` when the request made it at an earlier attempt: it was shown to that attempt only.
    public let secret: HookSecret?
}

/// Webhooks: addresses of carriers that are told of what happens to their numbers.
public final class Hooks: Sendable {
    /// The most hooks of one carrier.
    public static let limit = 20

    let records: Records
    private let seal: SecretSeal
    private let deliveries = Mutex<(any HookDeliveries)?>(nil)

    init(records: Records) {
        self.records = records
        seal = SecretSeal(records: records)
    }

    // MARK: - Changing

    /// Makes a webhook. Its id follows from the request id, so that a repeated request makes no second one.
    public func add(_ draft: HookDraft, _ request: RegistryRequest) async -> Answer<NewHook> {
        let seed = SHA256.hash(data: Array("hook \(request.caller.principal) \(request.id)".utf8))
        let id = Base32.encode(Array(seed).prefix(10))
        guard let key = RegisterKeys.key(hook: id) else { return .unreadable }
        let resource = AuthorisationTable.Resource(ocn: draft.ocn)
        if let refusal = records.denial(of: .manageHooks, caller: request.caller, resource: resource)
            ?? refusal(of: draft.address) ?? refusalOfOneMore(draft, id)
        {
            return .rejected(refusal)
        }
        return await withSecret(of: id) { sealed in
            let add = AddHook(
                context: records.context(request),
                id: id,
                ocn: draft.ocn,
                address: draft.address,
                kinds: draft.kinds,
                secret: sealed
            )
            return await records.run(key, add.decide)
        }
    }

    public func change(
        _ id: String,
        _ edit: HookEdit,
        _ request: RegistryRequest
    ) async -> Answer<Versioned<HookRecord>> {
        guard let key = RegisterKeys.key(hook: id) else { return .rejected(.notFound) }
        if let refusal = edit.address.flatMap(refusal) { return .rejected(refusal) }
        let change = ChangeHook(
            context: records.context(request),
            address: edit.address,
            kinds: edit.kinds,
            state: edit.state
        )
        return await records.run(key, change.decide)
    }

    /// Gives a hook a new secret. The present one signs along for a day.
    public func renewSecret(of id: String, _ request: RegistryRequest) async -> Answer<NewHook> {
        guard let key = RegisterKeys.key(hook: id) else { return .rejected(.notFound) }
        if case .rejected(let refusal) = show(id, visibleTo: request.caller) { return .rejected(refusal) }
        return await withSecret(of: id) { sealed in
            await records.run(key, ChangeHook(context: records.context(request), secret: sealed).decide)
        }
    }

    private func withSecret(
        of id: String,
        _ write: ([UInt8]) async -> Answer<Versioned<HookRecord>>
    ) async -> Answer<NewHook> {
        let secret = HookSecret(bytes: records.identifiers.bytes(32))
        switch await seal.seal(secret.bytes, of: id) {
        case .done(let sealed, _):
            return await write(sealed).map { hook in
                // Another attempt may have won with a different secret.
                NewHook(hook: hook, secret: hook.record.secret == sealed ? secret : nil)
            }
        case .rejected(let refusal): return .rejected(refusal)
        case .unavailable(let reason): return .unavailable(reason)
        case .unknown: return .unknown
        case .unreadable: return .unreadable
        }
    }

    private func refusal(of address: WebAddress) -> Refusal? {
        let problem = deliveries.withLock { $0 }?.problem(of: address)
        return problem.map { .field(FieldError(field: "url", value: address.text, rule: $0)) }
    }

    /// As far as this node knows: of two that come at once both may find room.
    private func refusalOfOneMore(_ draft: HookDraft, _ id: String) -> Refusal? {
        let others = records.tables.hooks.filter { $0.record.ocn == draft.ocn && $0.record.state != .removed }
        guard others.count >= Self.limit, !others.contains(where: { $0.record.id == id }) else { return nil }
        let rule = "would exceed the limit of \(Self.limit) webhooks; remove one first"
        return .field(FieldError(field: "url", value: draft.address.text, rule: rule))
    }

    // MARK: - Looking

    /// Lists the webhooks that the caller manages, sorted by ID.
    public func list(visibleTo caller: Caller) -> Answer<[Versioned<HookRecord>]> {
        if let denial = records.denial(of: .manageHooks, caller: caller, resource: .init(ocn: caller.ocn)) {
            return .rejected(denial)
        }
        let visible = records.tables.hooks.filter { hook in
            hook.record.state != .removed
                && records.denial(of: .manageHooks, caller: caller, resource: .init(ocn: hook.record.ocn)) == nil
        }
        return .done(visible, isRepetition: false)
    }

    /// One webhook; one that the caller may not see counts as not there.
    public func show(_ id: String, visibleTo caller: Caller) -> Answer<Versioned<HookRecord>> {
        switch list(visibleTo: caller) {
        case .done(let hooks, _):
            guard let hook = hooks.first(where: { $0.record.id == id }) else { return .rejected(.notFound) }
            return .done(hook, isRepetition: false)
        case .rejected(let refusal): return .rejected(refusal)
        case .unknown, .unavailable, .unreadable: return .rejected(.notFound)
        }
    }

    // MARK: - Deliveries

    /// Says who sends the events.
    public func show(_ deliveries: any HookDeliveries) {
        self.deliveries.withLock { $0 = deliveries }
    }

    /// The last deliveries of a hook, as this node knows them.
    public func deliveries(of id: String, for caller: Caller) async -> Answer<[HookDelivery]> {
        await ask(id, caller) { deliveries, hook in await deliveries.deliveries(of: hook.id) }
    }

    /// Sends an event that says nothing, from this node, and tells what became of it.
    public func test(_ id: String, _ request: RegistryRequest) async -> Answer<HookDelivery> {
        await ask(id, request.caller) { deliveries, hook in await deliveries.test(hook, request: request.id) }
    }

    /// Sends an event again from this node, and tells what became of it.
    public func resend(_ delivery: String, of id: String, _ request: RegistryRequest) async -> Answer<HookDelivery> {
        await ask(id, request.caller) { deliveries, hook in
            await deliveries.resend(delivery, of: hook, request: request.id)
        }
    }

    private func ask<Value>(
        _ id: String,
        _ caller: Caller,
        _ question: (any HookDeliveries, HookRecord) async -> Value?
    ) async -> Answer<Value> {
        switch show(id, visibleTo: caller) {
        case .done(let hook, _):
            guard let deliveries = deliveries.withLock({ $0 }), let value = await question(deliveries, hook.record)
            else {
                return .rejected(.notFound)
            }
            return .done(value, isRepetition: false)
        case .rejected(let refusal): return .rejected(refusal)
        case .unknown, .unavailable, .unreadable: return .rejected(.notFound)
        }
    }

    // MARK: - Delivery

    /// A hook that is told of something; `nil` for one that is paused, gone or removed.
    public func active(_ id: String) -> HookRecord? {
        records.tables.hook(id).flatMap { $0.record.state == .active ? $0.record : nil }
    }

    /// What signs a hook's events now, the present secret first; empty when it can't be opened here.
    public func secrets(of hook: HookRecord) async -> [HookSecret] {
        guard let secret = await seal.open(hook.secret, of: hook.id).map(HookSecret.init) else { return [] }
        guard let former = hook.formerSecret, records.now < former.until,
            let second = await seal.open(former.sealed, of: hook.id).map(HookSecret.init)
        else { return [secret] }
        return [secret, second]
    }

    /// Switches a hook off whose receiver says that it is gone.
    public func markGone(_ id: String) async {
        _ = await change(id, HookEdit(state: .gone), records.ownRequest)
    }
}

/// A webhook: a URL to which the registry sends events about a carrier's numbers.
public struct HookRecord: RegistryRecord {
    /// The webhook's ID, in lowercase letters and digits.
    public var id: String
    /// The carrier whose numbers the webhook covers, or `nil` for all carriers (system administrators only).
    public var ocn: OCN?
    /// The URL that receives the events, in `WebAddress` form. The URL is empty after the webhook is removed.
    public var url: String
    /// The subscriptions in ascending order, without duplicates.
    public var subscriptions: [Subscription]
    public var state: HookState
    /// The encrypted signing secret (see `Sources/Registry/Hooks/HookSeal.swift`). The secret is empty after the
    /// webhook is removed.
    public var secret: [UInt8]
    /// The previous signing secret. For 24 hours after a rotation, events are signed with both the previous and the new
    /// secret.
    public var formerSecret: FormerSecret?
    public var createdAt: Timestamp
    /// Who created the webhook: an account's email address, or an API key's ID such as `key:ab12`.
    public var madeBy: String
    /// The member company of a webhook for all carriers, unless it was created with one operator or by release 0.5.0.
    package var company: String?
    public var provenance: Provenance
    public var requests: RequestRing

    /// A subscribed event kind and the time the subscription began. Events that occurred before the subscription began
    /// are not delivered.
    public struct Subscription: Hashable, Sendable {
        public var kind: NumberEvent.Kind
        public var since: Timestamp

        public init(_ kind: NumberEvent.Kind, since: Timestamp) {
            self.kind = kind
            self.since = since
        }
    }

    public struct FormerSecret: Hashable, Sendable {
        public var sealed: [UInt8]
        public var until: Timestamp

        public init(sealed: [UInt8], until: Timestamp) {
            self.sealed = sealed
            self.until = until
        }
    }

    /// How long the previous secret stays valid after a rotation, in milliseconds: one day.
    public static let overlap: Int64 = 86_400_000

    public init(
        id: String,
        ocn: OCN?,
        url: String,
        subscriptions: [Subscription],
        state: HookState = .active,
        secret: [UInt8],
        formerSecret: FormerSecret? = nil,
        createdAt: Timestamp,
        madeBy: String,
        provenance: Provenance,
        requests: RequestRing = RequestRing()
    ) {
        self.id = id
        self.ocn = ocn
        self.url = url
        self.subscriptions = subscriptions
        self.state = state
        self.secret = secret
        self.formerSecret = formerSecret
        self.createdAt = createdAt
        self.madeBy = madeBy
        self.provenance = provenance
        self.requests = requests
    }

    public var kinds: [NumberEvent.Kind] { subscriptions.map(\.kind) }

    /// The time from which the webhook receives events, or `nil` if the webhook is not active or has no subscriptions.
    public var since: Timestamp? { state == .active ? subscriptions.map(\.since).min() : nil }

    /// Whether the webhook receives an event that occurred at `time`.
    public func hears(_ event: NumberEvent, at time: Timestamp) -> Bool {
        guard state == .active, ocn.map(event.carriers.contains) ?? true else { return false }
        return subscriptions.contains { $0.kind == event.kind && $0.since <= time }
    }
}

/// Whether a webhook receives events.
@nonexhaustive(warn)
public enum HookState: String, CaseIterable, Sendable {
    case active
    /// The carrier paused the webhook. Events that occur while a webhook is paused are never delivered.
    case paused
    /// The receiver responded with 410 Gone. The carrier can reactivate the webhook.
    case gone
    /// The webhook was permanently removed.
    case removed
}

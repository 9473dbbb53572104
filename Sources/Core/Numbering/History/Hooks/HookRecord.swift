/// A webhook: a URL to which the registry sends events about a carrier's numbers.
package struct HookRecord: RegistryRecord {
    /// The webhook's ID, in lowercase letters and digits.
    package var id: String
    /// The carrier whose numbers the webhook covers, or `nil` for all carriers (system administrators only).
    package var ocn: OCN?
    /// The URL that receives the events, in `WebAddress` form. The URL is empty after the webhook is removed.
    package var url: String
    /// The subscriptions in ascending order, without duplicates.
    package var subscriptions: [Subscription]
    package var state: HookState
    /// The encrypted signing secret (see `SecretSeal`). The secret is empty after the
    /// webhook is removed.
    package var secret: [UInt8]
    /// The previous signing secret. For 24 hours after a rotation, events are signed with both the previous and the new
    /// secret.
    package var formerSecret: FormerSecret?
    package var createdAt: Timestamp
    /// Who created the webhook: an account's email address, or an API key's ID such as `key:ab12`.
    package var madeBy: String
    /// The member company of a webhook for all carriers, unless it was created with one operator or by release 0.5.0.
    package var company: String?
    package var provenance: Provenance
    package var requests: RequestRing

    /// A subscribed event kind and the time the subscription began. Events that occurred before the subscription began
    /// are not delivered.
    package struct Subscription: Hashable, Sendable {
        package var kind: NumberEvent.Kind
        package var since: Timestamp

        package init(_ kind: NumberEvent.Kind, since: Timestamp) {
            self.kind = kind
            self.since = since
        }
    }

    package struct FormerSecret: Hashable, Sendable {
        package var sealed: [UInt8]
        package var until: Timestamp

        package init(sealed: [UInt8], until: Timestamp) {
            self.sealed = sealed
            self.until = until
        }
    }

    /// How long the previous secret stays valid after a rotation, in milliseconds: one day.
    package static let overlap: Int64 = 86_400_000

    package init(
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

    package var kinds: [NumberEvent.Kind] { subscriptions.map(\.kind) }

    /// The time from which the webhook receives events, or `nil` if the webhook is not active or has no subscriptions.
    package var since: Timestamp? { state == .active ? subscriptions.map(\.since).min() : nil }

    /// Whether the webhook receives an event that occurred at `time`.
    package func hears(_ event: NumberEvent, at time: Timestamp) -> Bool {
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

/// A way in which a number changes hands.
public enum NumberTransition: CaseIterable, Sendable {
    /// The owner stays and the carrier changes.
    case port
    /// The number is disconnected and starts aging. Service data stays for a carrier that reclaims it.
    case release
    /// The carrier takes the number away from a customer, for another customer or for none.
    case customerChange
    /// A different subscriber takes control while the service stays the same. Either the number gets its first
    /// customer, or a new invitation replaces its subscriber account.
    case subscriberChange
}

/// What a transition does to one property.
public enum PropertyFate: Sendable {
    case kept
    /// The value is removed, or replaced by one that is unrelated to it.
    case reset
    /// Only the part that belonged to the departing party is removed.
    case trimmed
}

extension NumberProperty {
    // swift-format-ignore
    /// What happens to the property. The command that causes the transition then sets its own values, such as the new OCN.
    ///
    /// Sources: RFC 8396, section 4.2.3; RFC 8226, section 10, for the certificate.
    public func fate(on transition: NumberTransition) -> PropertyFate {
        let row: (port: PropertyFate, release: PropertyFate, customer: PropertyFate, subscriber: PropertyFate) =
            switch self {
            case .id, .number, .state, .stateUntil, .createdAt, .ocn, .portedFrom, .originalOCN, .type,
                .serviceIndicator, .businessClass, .provenance, .requests:
                                                           (.kept,    .kept,    .kept,    .kept)
            // Credentials and contacts.
            case .pin, .accessCode:                        (.reset,   .reset,   .reset,   .reset)
            case .password, .passwordAttempts, .sessionGeneration:
                                                           (.kept,    .reset,   .reset,   .reset)
            case .contacts:                                (.trimmed, .reset,   .reset,   .reset)
            case .port:                                    (.kept,    .reset,   .trimmed, .trimmed)
            case .portProtection:                          (.trimmed, .reset,   .trimmed, .trimmed)
            case .locks:                                   (.trimmed, .trimmed, .kept,    .kept)
            case .certificate, .reachability:              (.reset,   .reset,   .reset,   .kept)
            // What describes the owner.
            case .gusi:                                    (.kept,    .reset,   .reset,   .kept)
            case .cnam, .locationZIP, .location, .collect: (.kept,    .kept,    .reset,   .kept)
            // What belongs to the carrier.
            case .customer:                                (.reset,   .reset,   .reset,   .kept)
            case .reference, .routingNumber:               (.reset,   .reset,   .kept,    .kept)
            case .otc, .rao, .bsp, .altSPID, .notes, .tags, .allocatedBy:
                                                           (.reset,   .kept,    .kept,    .kept)
            case .gainingRoutingNumber:                    (.kept,    .reset,   .kept,    .kept)
            }
        return switch transition {
        case .port: row.port
        case .release: row.release
        case .customerChange: row.customer
        case .subscriberChange: row.subscriber
        }
    }
}

/// A way in which a number changes hands.
package enum NumberTransition: CaseIterable, Sendable {
    /// The number is ported to another carrier and keeps its owner.
    case port
    /// The number is disconnected and starts aging. A reclaim takes what is reset here from the history.
    case release
    /// The carrier removes the number from a customer, and either assigns it to another customer or leaves it without a
    /// customer.
    case customerChange
    /// A different subscriber takes control while the service stays the same. This transition occurs when the number
    /// gets its first customer and has no subscriber or was just ported, or when a new invitation replaces its subscriber
    /// account.
    case subscriberChange
}

/// What a transition does to one property.
package enum PropertyFate: Sendable {
    case kept
    /// The value is removed or replaced with an unrelated value.
    case reset
    /// Only the part of the value that belonged to the previous owner or carrier is removed.
    case trimmed
}

extension NumberProperty {
    // swift-format-ignore
    /// Returns what happens to the property when the number changes hands. The command that causes the transition then
    /// sets its own values, such as the new OCN.
    ///
    /// Sources: RFC 8396, section 4.2.3; RFC 8226, section 10, for the certificate.
    package func fate(on transition: NumberTransition) -> PropertyFate {
        let row: (port: PropertyFate, release: PropertyFate, customer: PropertyFate, subscriber: PropertyFate)? =
            switch self {
            case .id, .number, .state, .stateUntil, .createdAt, .ocn, .portedFrom, .originalOCN,
                .businessClass, .tenure, .provenance, .requests:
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
            // Properties that describe the number's owner.
            case .gusi:                                    (.kept,    .reset,   .reset,   .kept)
            case .cnam, .locationZIP, .location:           (.kept,    .kept,    .reset,   .kept)
            // Properties that belong to the carrier.
            case .customer:                                (.reset,   .reset,   .reset,   .kept)
            case .routingNumber, .arrivalLRN:              (.reset,   .reset,   .kept,    .kept)
            case .altSPID, .tags, .allocatedBy:            (.reset,   .kept,    .kept,    .kept)
            case .gainingRoutingNumber:                    (.kept,    .reset,   .kept,    .kept)
            case .custom:                                  (.trimmed, .trimmed, .trimmed, .kept)
            default: nil
            }
        guard let row else { return PlainField.of(property: self).handling.survives(transition) ? .kept : .reset }
        return switch transition {
        case .port: row.port
        case .release: row.release
        case .customerChange: row.customer
        case .subscriberChange: row.subscriber
        }
    }
}

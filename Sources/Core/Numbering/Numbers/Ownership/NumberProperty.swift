/// A stored property of `NumberRecord`, with the same name as in that type.
///
/// Each case must define who can see the property (`access`) and what happens to it when the number changes hands
/// (`fate(on:)`). A plain field's row does that for it, and every `NumberField` must name its property.
/// `ClassificationTests` fails if a stored property has no case here.
package enum NumberProperty: String, CaseIterable, Sendable {
    case id, number, gusi
    case state, stateUntil, locks, createdAt
    case ocn, portedFrom, originalOCN, allocatedBy
    case cnam, certificate, locationZIP, location, otc, rao, bsp, collect, altSPID, serviceIndicator, reachability
    case type, businessClass, notes, tags, reference, customer, routingNumber
    case pin, password, accessCode, passwordAttempts, sessionGeneration, contacts
    case port, gainingRoutingNumber, arrivalLRN, portProtection
    case tenure, provenance, requests
    /// Each value has its own class, so nobody is shown the list as a whole.
    case custom

    /// Who can see the property.
    package var access: FieldAccess {
        switch self {
        case .id, .number, .state, .stateUntil, .locks, .createdAt, .ocn, .portedFrom, .originalOCN, .certificate,
            .altSPID, .routingNumber, .arrivalLRN:
            .public
        case .gusi, .cnam, .reachability, .businessClass: .semiRestricted
        case .tags, .provenance: .restricted
        case .customer: .own
        case .port, .gainingRoutingNumber: .portParties
        case .locationZIP, .location: .personal
        case .contacts, .portProtection: .personalAccount
        case .pin, .password, .accessCode, .passwordAttempts, .sessionGeneration, .allocatedBy, .tenure, .requests,
            .custom:
            .secret
        default: PlainField.of(property: self).handling.privacy.access
        }
    }

    /// Whether the property identifies the subscriber but must be widely visible for calls to work. Such a property is
    /// treated as personal data in past versions and once the number is out of service.
    package var identifiesSubscriber: Bool { self == .cnam || self == .reachability }
}

extension NumberField {
    /// The stored property that the field shows or is derived from.
    package var property: NumberProperty {
        switch self {
        case .id, .version, .updatedAt: .id
        case .number: .number
        case .cnam: .cnam
        case .ocn, .assignee: .ocn
        case .certificate: .certificate
        case .locationZIP: .locationZIP
        case .location: .location
        case .altSPID: .altSPID
        case .reachability: .reachability
        case .gusi: .gusi
        case .pin: .pin
        case .password: .password
        case .accessCode: .accessCode
        case .createdAt: .createdAt
        case .state: .state
        case .stateUntil: .stateUntil
        case .lock: .locks
        case .businessClass: .businessClass
        case .portedFrom: .portedFrom
        case .originalOCN: .originalOCN
        case .tags: .tags
        case .routingNumber: .routingNumber
        case .customer: .customer
        default: PlainField.of(self).property
        }
    }
}

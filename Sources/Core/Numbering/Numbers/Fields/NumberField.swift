/// A field of a number's record, identified by its API name.
///
/// The visibility of fields is based on RFC 8396, section 2.2.
package enum NumberField: String, CaseIterable, Sendable {
    case id
    case number
    case cnam
    case ocn
    case assignee
    case certificate
    case locationZIP = "location_zip"
    case location
    case otc
    case rao
    case bsp
    case collect
    case altSPID = "alt_spid"
    case serviceIndicator = "service_indicator"
    case reachability
    case type
    case gusi
    case pin
    case password
    case accessCode = "accesscode"
    case createdAt = "created_at"
    case updatedAt = "updated_at"
    case state
    case stateUntil = "state_until"
    case lock
    case version
    case businessClass = "business_class"
    case portedFrom = "ported_from"
    case originalOCN = "original_ocn"
    case notes
    case tags
    case reference
    case routingNumber
    case customer

    /// The field's name in the API, in exports and in the history.
    package var name: String {
        rawValue
    }

    /// A request looks up each field several times, and the compiler's own version hashes the name.
    package init?(rawValue name: String) {
        let length: Int = name.utf8.count
        guard length < Self.byLength.count, let known = Self.byLength[length].first(where: { $0.name == name })
        else { return nil }
        self = known.field
    }

    private static let longestName: Int = allCases.map(\.name.utf8.count).max() ?? 0
    private static let byLength: [[(name: String, field: NumberField)]] = (0...longestName).map { length in
        allCases.filter { $0.name.utf8.count == length }.map { ($0.name, $0) }
    }

    /// The names of the fields that an update can change.
    package static let settableNames: [String] = allCases.filter { $0.editors != .registry }.map(\.name)

    /// Who can see the field while the number is in service.
    package var access: FieldAccess { property.access }

    /// Who can change the field with an update.
    package var editors: FieldEditors {
        switch self {
        case .cnam, .collect, .reachability:
            .carrierAndSubscriber
        case .id, .number, .ocn, .assignee, .gusi, .pin, .password, .accessCode, .createdAt, .updatedAt,
            .state, .stateUntil, .lock, .version, .portedFrom, .originalOCN:
            .registry
        default: .carrier
        }
    }

    /// Whether a caller can see this field of a record. A `nil` caller represents an anonymous member of the public.
    package func isVisible(to caller: Caller?, in record: NumberRecord) -> Bool {
        record.shows(property, to: caller)
    }
}

/// Who can change a field with an update. A system administrator can change anything a carrier can.
package enum FieldEditors: String, CaseIterable, Sendable {
    /// No caller can edit the field with an update. Such a field is either derived or changed by dedicated commands.
    case registry
    case carrier
    case carrierAndSubscriber

    /// Whether the role can edit the field.
    package func include(_ role: Role) -> Bool {
        switch self {
        case .registry: false
        case .carrier: !role.isServed && role != .auditor
        case .carrierAndSubscriber: role != .auditor
        }
    }
}

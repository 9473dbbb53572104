/// The privacy classes that a plain field can have. See `docs/concepts/PRIVACY.md`.
public enum FieldPrivacy: String, CaseIterable, Sendable {
    case `public`, shared, audited, personal, `private`

    package var access: FieldAccess {
        switch self {
        case .public: .public
        case .shared: .semiRestricted
        case .audited: .restricted
        case .personal: .personal
        case .private: .own
        }
    }
}

/// Who can see a plain field's value, and what becomes of it when the number changes hands.
package struct FieldHandling: Hashable, Sendable {
    package let privacy: FieldPrivacy
    package let survivesPort: Bool
    private let describesOwner: Bool

    package init(_ privacy: FieldPrivacy, survivesPort: Bool = false, describesOwner: Bool = false) {
        self.privacy = privacy
        self.survivesPort = survivesPort
        self.describesOwner = describesOwner || privacy == .personal
    }

    package func survives(_ transition: NumberTransition) -> Bool {
        switch transition {
        case .port: survivesPort
        case .release: privacy != .private
        case .customerChange: !describesOwner
        case .subscriberChange: true
        }
    }
}

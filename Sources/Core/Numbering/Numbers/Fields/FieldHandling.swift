/// The privacy classes that a plain field can have, from the widest. See `docs/concepts/PRIVACY.md`.
@nonexhaustive(warn)
public enum FieldPrivacy: String, CaseIterable, Sendable {
    case `public`, shared, personal, audited, `private`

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

    /// Whether no more people can see a value than under another handling, now or after a port.
    func isWithin(_ other: FieldHandling) -> Bool {
        FieldPrivacy.allCases.drop { $0 != other.privacy }.contains(privacy) && (!survivesPort || other.survivesPort)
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

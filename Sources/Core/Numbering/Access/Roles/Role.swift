/// A caller's role in the registry.
///
/// See `docs/concepts/ACCOUNTS.md`.
@nonexhaustive(warn)
public enum Role: String, CaseIterable, Sendable {
    /// A person who is responsible for one telephone number, and logs in with that number and a password.
    case subscriber
    /// A number administrator, who is responsible for the numbers of one carrier.
    case carrier
    /// A user who is responsible for one carrier and manages its number administrators.
    case ocnManager
    /// A user who administers the whole registry, including every carrier.
    case systemAdministrator
    /// A user at a carrier's customer, responsible for all of that customer's numbers.
    case customer
    /// A user who has a system administrator's read access to numbers and carriers, but cannot change anything.
    case auditor

    /// Whether the role is a subscriber or customer of a carrier, as opposed to a role that acts for a carrier.
    package var isServed: Bool { self == .subscriber || self == .customer }

    /// Whether the role covers all carriers instead of belonging to one.
    package var isForAllCarriers: Bool { self == .systemAdministrator || self == .auditor }

    /// Whether this role can grant `role` to others. Callers other than system administrators can grant roles only
    /// within their own OCN.
    package func mayGrant(_ role: Role) -> Bool {
        switch self {
        case .subscriber, .customer, .auditor: false
        case .carrier: role == .carrier
        case .ocnManager: role == .carrier || role == .ocnManager
        case .systemAdministrator: true
        }
    }

    /// Whether this role can create, update and disable accounts with `role`. Callers other than system administrators
    /// can manage accounts only within their own OCN.
    package func mayAdminister(_ role: Role) -> Bool {
        switch self {
        case .subscriber, .customer, .auditor: false
        case .carrier: role == .customer
        case .ocnManager: role == .carrier || role == .customer
        case .systemAdministrator: role != .subscriber
        }
    }
}

extension Role {
    /// The role's display name, for messages and pages.
    package var words: String {
        switch self {
        case .subscriber: "subscriber"
        case .carrier: "number administrator"
        case .ocnManager: "OCN manager"
        case .systemAdministrator: "system administrator"
        case .customer: "customer"
        case .auditor: "auditor"
        }
    }
}

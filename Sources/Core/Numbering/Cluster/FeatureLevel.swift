/// What a release can read. A cluster uses a feature only when every member has reached the feature's level.
///
/// A node can't read a record with an operation or role that it doesn't know, and it ignores unknown kinds of records.
/// Add a level for the first such change after each release, and list the release's operations in
/// `Operation.featureLevel`.
public struct FeatureLevel: Hashable, Comparable, Sendable {
    public let rawValue: Int

    public init(_ rawValue: Int) {
        self.rawValue = rawValue
    }

    /// The first release.
    public static let first = FeatureLevel(1)
    /// Adds port orders, customers, auditors, webhooks, passkeys, identity providers, block requests, LRNs and carrier
    /// certificates.
    public static let second = FeatureLevel(2)
    /// Adds erasure and the cluster's policy. From this level on, nodes announce their version.
    public static let third = FeatureLevel(3)
    /// Adds numbering plans, the routing of ports, and remarks on the rejection or dispute of a single port.
    public static let fourth = FeatureLevel(4)
    /// Adds the lock `legal_hold`, the policy that ports need a route, the erasure of a former carrier's notes,
    /// reversals in which a buyer answers for the gaining carrier, resolved forks, node IDs above 63, custom fields,
    /// jobs that select a range, carriers that decline subscribers' ports, and member companies.
    package static let fifth = FeatureLevel(5)
    /// Adds sealed private data, and cheap hashes of generated PINs. An older node can verify such a hash, but its quick
    /// refusal reveals that there is a PIN.
    package static let sixth: FeatureLevel = FeatureLevel(6)
    /// This program's level.
    public static let current = sixth

    /// The commit of the first release with this level, which ends the output of its `e164 --version`. The value is
    /// `nil` for a level that is new in this program.
    public var firstRelease: String? {
        switch self {
        case .first: "cc6ae42"
        case .second: "1a2d542"
        case .third: "8af6fd6b"
        case .fourth: "a2c0b825"
        case .fifth: "7cddcefe"
        default: nil
        }
    }

    public static func < (one: FeatureLevel, other: FeatureLevel) -> Bool { one.rawValue < other.rawValue }
}

extension Operation {
    /// The level that a node needs to read a record that mentions this operation. An operation that is not listed is
    /// new in this release.
    public var featureLevel: FeatureLevel {
        switch self {
        case .logIn, .setPassword, .manageSessions, .refusePIN, .completePort: .first
        case .takeOverNumber, .setRouting, .manageCertificates, .setPasskey, .manageHooks, .manageCustomers,
            .inviteCustomer, .listOwnNumbers, .setCustomerPIN, .requestBlock, .manageIdentityProvider,
            .assignMailDomains:
            .second
        case .eraseData, .readRoutes, .mergeCarriers, .reversePort, .managePolicy: .third
        case .resolveFork: .fifth
        default: isInFirstRelease ? .first : .current
        }
    }
}

extension Role {
    /// The level that a node needs to read a record that mentions this role.
    public var featureLevel: FeatureLevel {
        switch self {
        case .subscriber, .carrier, .ocnManager, .systemAdministrator: .first
        case .customer, .auditor: .second
        }
    }
}

/// Locks that prohibit operations on a number. A lock stays in effect until the party that owns it, or a system
/// administrator, removes it.
///
/// Source: the client and server statuses of RFC 5731, section 2.3.
public struct NumberLocks: OptionSet, Hashable, Sendable {
    public let rawValue: UInt8

    public init(rawValue: UInt8) {
        self.rawValue = rawValue
    }

    /// The subscriber forbids porting.
    public static let subscriberPort = NumberLocks(rawValue: 1 << 0)
    /// The carrier forbids porting.
    public static let carrierPort = NumberLocks(rawValue: 1 << 1)
    /// The registry forbids porting.
    public static let registryPort = NumberLocks(rawValue: 1 << 2)
    /// The registry forbids updating fields.
    public static let registryUpdate = NumberLocks(rawValue: 1 << 3)
    /// The registry forbids releasing the number.
    public static let registryRelease = NumberLocks(rawValue: 1 << 4)

    /// The number's history must not be erased. This lock stays when the number is released, and forbids nothing else.
    public static let legalHold = NumberLocks(rawValue: 1 << 5)
    /// The locks that put a number under a legal hold.
    package static let holds: NumberLocks = [.legalHold, .registryUpdate]

    /// Every lock and its API name, in a fixed order.
    public static let named: [(name: String, lock: NumberLocks)] = [
        ("subscriber_port", .subscriberPort),
        ("carrier_port", .carrierPort),
        ("registry_port", .registryPort),
        ("registry_update", .registryUpdate),
        ("registry_release", .registryRelease),
        ("legal_hold", .legalHold),
    ]

    /// Returns the locks that a role can set and remove.
    package static func settable(by role: Role) -> NumberLocks {
        switch role {
        case .subscriber, .customer: .subscriberPort
        case .carrier, .ocnManager: .carrierPort
        case .systemAdministrator: NumberLocks(named.map(\.lock))
        case .auditor: []
        }
    }

    /// Returns the lock to use when a caller with this role does not specify a lock.
    package static func own(of role: Role) -> NumberLocks {
        role == .systemAdministrator ? .registryPort : settable(by: role)
    }

    /// The API names of the locks that are set.
    public var names: [String] {
        Self.named.filter { contains($0.lock) }.map(\.name)
    }
}

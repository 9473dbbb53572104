/// Who can see a field of a record. These access levels are used to filter all output and to generate
/// `docs/concepts/PRIVACY.md`.
///
/// Source: RFC 8396, section 2.2.
package enum FieldAccess: String, CaseIterable, Sendable {
    /// Anyone can see the field, even without logging in.
    case `public`
    /// Every carrier, system administrators, auditors, and the number's subscriber and customer can see the field.
    case semiRestricted
    /// The record's carrier, system administrators and auditors can see the field.
    case restricted
    /// The record's carrier and system administrators can see the field.
    case managed
    /// Only the carrier that the record belongs to can see the field.
    case own
    /// The port's two carriers, the current carrier, the number's subscriber or customer, system administrators and
    /// auditors can see the field.
    case portParties
    /// The port's two carriers and system administrators can see the field.
    case portCarriers
    /// The number's subscriber or customer, its carrier, system administrators and auditors can see the field.
    case personal
    /// The user or customer that the record belongs to, their carrier and system administrators can see the field.
    case personalAccount
    /// No role can see the value. The history shows only that the value changed.
    case secret

    /// Whether a caller is among those who can see the field.
    ///
    /// - Parameters:
    ///   - caller: The caller, or `nil` for the anonymous public.
    ///   - stake: How the caller relates to the record.
    /// - Returns: Whether the field may be shown.
    package func admits(_ caller: Caller?, with stake: Stake) -> Bool {
        guard let caller else { return self == .public }
        let overseesAll = caller.role.isForAllCarriers && caller.enforcedBoundary == nil
        let (oversees, overseesPort) = (overseesAll || stake.overseesCarrier, overseesAll || stake.overseesPort)
        let isAdministrator = caller.role == .systemAdministrator
        return switch self {
        case .public: true
        case .semiRestricted: !caller.role.isServed || stake.isOwner
        case .restricted: stake.isCarrier || oversees
        case .managed: stake.isCarrier || isAdministrator && oversees
        case .own: stake.isCarrier
        case .portParties: stake.isPortCarrier || stake.isCarrier || stake.isOwner || oversees || overseesPort
        case .portCarriers: stake.isPortCarrier || isAdministrator && overseesPort
        case .personal: stake.isOwner || stake.isCarrier || oversees
        case .personalAccount: stake.isOwner || stake.isCarrier || isAdministrator && oversees
        case .secret: false
        }
    }
}

/// How a caller relates to one record.
package struct Stake: Sendable {
    /// Whether the caller acts for the carrier that the record belongs to.
    package let isCarrier: Bool
    /// Whether the caller acts for the gaining or the losing carrier of the record's port.
    package let isPortCarrier: Bool
    /// Whether the caller is the record's subscriber, customer or account user.
    package let isOwner: Bool
    /// Whether the record's carrier, or one of its port's, is on the caller's side of a `CompanyBoundary`. A stake that
    /// doesn't say gives a company's administrator nothing.
    fileprivate var overseesCarrier: Bool = false
    fileprivate var overseesPort: Bool = false

    package init(isCarrier: Bool = false, isPortCarrier: Bool = false, isOwner: Bool = false) {
        self.isCarrier = isCarrier
        self.isPortCarrier = isPortCarrier
        self.isOwner = isOwner
    }

    /// The stake in a record of a carrier, which may have a port.
    package init(of caller: Caller?, in carrier: OCN?, port: (OCN, OCN?)? = nil, isOwner: Bool = false) {
        self = caller?.stake(in: carrier, port: port, isOwner: isOwner) ?? Stake(isOwner: isOwner)
    }

    /// The stake in a port.
    package init(of caller: Caller?, between gaining: OCN, and losing: OCN?) {
        self.init(isPortCarrier: caller?.isCarrier(gaining) == true || caller?.isCarrier(losing) == true)
        overseesPort = caller?.oversees(gaining) == true || losing != nil && caller?.oversees(losing) == true
    }

    /// The stake in the account or API key of `holder`.
    package init(of caller: Caller, inCredentialOf holder: Caller, isOwner: Bool = false) {
        self.init(isCarrier: caller.isCarrier(holder.ocn), isOwner: isOwner)
        overseesCarrier = caller.role.isForAllCarriers && !caller.isBarred(from: holder)
    }
}

extension Caller {
    /// Every field of an answer asks for this. As a method, it borrows the caller, where an optional would copy it.
    func stake(in carrier: OCN?, port: (OCN, OCN?)?, isOwner: Bool) -> Stake {
        let between = port.map { Stake(of: self, between: $0, and: $1) } ?? Stake()
        var stake = Stake(isCarrier: isCarrier(carrier), isPortCarrier: between.isPortCarrier, isOwner: isOwner)
        (stake.overseesCarrier, stake.overseesPort) = (oversees(carrier), between.overseesPort)
        return stake
    }
}

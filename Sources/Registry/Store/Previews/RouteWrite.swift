import Numbering

/// What the route guard does about a command.
enum RouteRule: Equatable, Sendable {
    case standard
    /// The command can't take a route, or is one step of a change that the guard has judged as a whole.
    case exempt
    /// The command gets this refusal if it changes a number's customer and takes its last route.
    indirect case keptForNewCustomer(Refusal)
}

/// A decided write that can change where calls go. Making one reads no other record, so the replica's thread can do it.
indirect enum RouteWrite: Equatable, Sendable {
    case number(old: NumberRecord?, new: NumberRecord)
    case order(old: PortRecord, new: PortRecord)
    case block(BlockRecord)
    case carrier(OCN, old: CarrierRouting, new: CarrierRouting)
    case plan(CountryRecord)

    /// Whether it changes the routes of numbers whose own records stay the same.
    var isInherited: Bool {
        switch self {
        case .number, .order: false
        case .block, .carrier, .plan: true
        }
    }

    /// False if the write alone shows that there is nothing to warn of.
    var isDoubtful: Bool {
        switch self {
        case .number(_, let new) where new.plansOwnPort: true
        case .number(let old, let new):
            OwnRoute(new) != nil
                && (old?.reachability != new.reachability
                    || new.routingNumber == nil && old.flatMap { OwnRoute($0) } != OwnRoute(new))
        case .order(_, let new): new.provenance.operation == .setRouting
        case .block, .carrier, .plan: true
        }
    }

    /// Whether it plans a port.
    var isPort: Bool {
        if case .number(_, let new) = self { new.plansOwnPort } else { !isInherited }
    }

    /// The numbers that the written record names.
    var numbers: [TelephoneNumber] {
        switch self {
        case .number(_, let new): [new.number]
        case .order(_, let new): new.numbers
        case .block, .carrier, .plan: []
        }
    }

    var changesCustomer: Bool {
        if case .number(let old?, let new) = self { old.customer != new.customer } else { false }
    }

    /// The carrier whose default LRN can make the write harmless.
    var receiver: OCN? {
        switch self {
        case .number(let old, let new): new.schedulesPort(after: old) ? new.port?.gaining : new.ocn
        case .order(_, let new): new.gaining
        case .block, .carrier, .plan: nil
        }
    }
}

extension NumberRecord {
    static var affectsRoutes: Bool { true }

    func routeWrite(replacing old: Self?) -> RouteWrite? {
        if plansOwnPort || isBackInService(after: old) { return .number(old: old, new: self) }
        // A port is judged when it is planned, because nothing can stop it once it is due.
        guard let old, let route = OwnRoute(old), provenance.operation != .completePort,
            route != OwnRoute(self) || old.reachability != reachability || old.port != port
        else { return nil }
        return .number(old: old, new: self)
    }

    /// Whether this version starts a port outside any order, or sets its routing.
    var plansOwnPort: Bool {
        switch provenance.operation {
        case .requestPort, .handOverNumber, .restorePort, .resubmitPort, .setRouting:
            port != nil && port?.order == nil && !amendsPort
        default: false
        }
    }

    /// Whether this version plans a port, or brings the one that is pending in `old` forward, as *Port now* does.
    func schedulesPort(after old: Self?) -> Bool {
        if plansOwnPort { return true }
        guard let port, let former = old?.port, former.isOpen, former.order == nil else { return false }
        return port.dueAt < former.dueAt && (port.isOpen || port.state == .completed)
    }

    /// An allocation doesn't count, because a new number often gets its route later.
    func isBackInService(after old: Self?) -> Bool {
        switch provenance.operation {
        case .reclaimNumber, .resumeNumber, .quarantineNumber:
            old.flatMap { OwnRoute($0) } == nil && OwnRoute(self) != nil
        case .setAdministrative: isTakenBack
        default: false
        }
    }
}

extension PortRecord {
    static var affectsRoutes: Bool { true }

    func routeWrite(replacing old: Self?) -> RouteWrite? {
        guard let old, old.routing != routing || provenance.operation == .approvePort else { return nil }
        return .order(old: old, new: self)
    }
}

extension BlockRecord {
    static var affectsRoutes: Bool { true }

    func routeWrite(replacing old: Self?) -> RouteWrite? {
        old.map { BlockRoute($0) } == BlockRoute(self) && old?.keptLRNs == keptLRNs ? nil : .block(self)
    }
}

extension OCNRecord {
    static var affectsRoutes: Bool { true }

    func routeWrite(replacing old: Self?) -> RouteWrite? {
        guard let old, old.routing != routing else { return nil }
        return .carrier(ocn, old: old.routing, new: routing)
    }
}

extension CountryRecord {
    static var affectsRoutes: Bool { true }

    /// A plan only decides which kinds of number a default LRN suits.
    func routeWrite(replacing old: Self?) -> RouteWrite? {
        plan.suitsSameLRNs(as: old?.plan) ? nil : .plan(self)
    }
}

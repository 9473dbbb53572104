import Numbering

/// The inherited routes that a change withdraws, or makes some numbers rely on.
struct RouteScope: Equatable, Sendable {
    var isWithdrawal: Bool
    /// `nil` stands for every carrier.
    var carrier: OCN?
    var numbers: ClosedRange<UInt64> = 0...UInt64.max

    /// Whether two changes that are harmless alone could take a route together.
    func conflicts(with other: RouteScope) -> Bool {
        (isWithdrawal || other.isWithdrawal) && (carrier == nil || other.carrier == nil || carrier == other.carrier)
            && numbers.overlaps(other.numbers)
    }
}

extension RouteScope {
    init(changing block: BlockPrefix) {
        self.init(isWithdrawal: true, numbers: block.numbers.lowerBound.value...block.numbers.upperBound.value)
    }

    /// Returns `nil` if there are no numbers.
    init?(relying numbers: [TelephoneNumber], on carrier: OCN?) {
        guard let first = numbers.min(), let last = numbers.max() else { return nil }
        self.init(isWithdrawal: false, carrier: carrier, numbers: first.value...last.value)
    }

    /// Returns `nil` if the write can't take a last route, whatever other records say. Nothing is looked up but plans.
    init?(_ write: RouteWrite, under policy: PolicyInForce) {
        switch write {
        case .number(let old, let new):
            let isPort: Bool = new.schedulesPort(after: old)
            let record: NumberRecord = isPort ? new.afterPort ?? new : new
            guard record.reliesOnOthers(under: policy) else { return nil }
            if !isPort {
                guard let old, OwnRoute(old) != nil else { return nil }
                guard !old.reliesOnOthers(under: policy) || (old.ocn, old.originalOCN) != (new.ocn, new.originalOCN)
                else { return nil }
            }
            self.init(relying: [new.number], on: record.ocn)
        case .order(let old, let new):
            guard old.routing != new.routing else { return nil }
            let bare = new.numbers.filter { old.routing.routes($0) && !new.routing.routes($0) }
            self.init(relying: bare, on: new.gaining)
        case .block(let new): self.init(changing: new.prefix)
        case .carrier(let ocn, let old, let new):
            guard !new.covers(old, under: policy) else { return nil }
            self.init(isWithdrawal: true, carrier: ocn)
        case .plan: self.init(isWithdrawal: true)
        }
    }

    init?(covering scopes: [RouteScope]) {
        guard let first = scopes.first else { return nil }
        self = first
        for scope in scopes {
            isWithdrawal = isWithdrawal || scope.isWithdrawal
            if scope.carrier != carrier { carrier = nil }
            numbers =
                min(numbers.lowerBound, scope.numbers.lowerBound)...max(numbers.upperBound, scope.numbers.upperBound)
        }
    }
}

extension NumberRecord {
    /// Whether it is in service, and only other records can route it. The LRN that a port has recorded stays with the number.
    func reliesOnOthers(under policy: PolicyInForce) -> Bool {
        inheritsRoute && !policy.suits(default: OwnRoute(self)?.portRoutingNumber, for: number)
    }
}

extension CarrierRouting {
    /// Whether every number that had a default LRN under `old` is sure to have one under this routing.
    fileprivate func covers(_ old: CarrierRouting, under policy: PolicyInForce) -> Bool {
        let (before, after, areaCodes) = (Set(old.areas), Set(areas), Set(areas.map(\.areaCode)))
        let standards = old.standard == standard ? [] : [old.standard, standard].compactMap(\.self)
        let changed = standards + before.symmetricDifference(after).map(\.routingNumber)
        let needingStandard =
            [old.standard] + old.areas.filter { !areaCodes.contains($0.areaCode) }.map(\.routingNumber)
        return old == .none
            || changed.allSatisfy { policy.planWithKinds(of: $0) == nil }
                && needingStandard.allSatisfy { $0 == nil || $0?.callingCode == standard?.callingCode }
    }
}

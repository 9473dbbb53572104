import Numbering

/// The inherited routes that a change withdraws, or makes some numbers rely on.
struct RouteScope: Sendable {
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

    /// Without numbers, the order can be for any.
    init(ordering numbers: [TelephoneNumber], to gaining: OCN) {
        let values = numbers.map(\.value)
        self.init(isWithdrawal: false, carrier: gaining, numbers: (values.min() ?? 0)...(values.max() ?? .max))
    }

    /// Returns `nil` if the write leaves its number with a route of its own.
    init?(_ write: RouteWrite) {
        switch write {
        case .number(_, let new):
            var record = new
            if new.plansOwnPort, let port = new.port {
                // A port keeps the default LRN that it started with.
                guard new.gainingRoutingNumber == nil, port.isOpen || OwnRoute(new)?.portRoutingNumber == nil else {
                    return nil
                }
                if port.isOpen { record = new.ported(to: port.gaining, with: port.routing) }
            }
            guard record.inheritsRoute else { return nil }
            self.init(isWithdrawal: false, carrier: record.ocn, numbers: new.number.value...new.number.value)
        case .order(_, let new): self.init(isWithdrawal: false, carrier: new.gaining)
        case .block(let new): self.init(changing: new.prefix)
        case .carrier(let ocn, _, _): self.init(isWithdrawal: true, carrier: ocn)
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

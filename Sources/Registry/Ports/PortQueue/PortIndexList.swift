import Numbering

/// One of the index's lists that together make up a queue.
struct PortIndexList: Sendable {
    enum Kind: Sendable {
        case open(PortSide)
        case ended(PortSide)
        case failed
        case reversals
    }

    fileprivate let kind: Kind
    fileprivate let prefix: [UInt8]
    fileprivate var start: [UInt8] = []
    fileprivate var end: [UInt8]?
    fileprivate let subject: @Sendable ([UInt8]) -> PortEntry.Subject?

    /// Visits the ports from a row on, until `body` returns `false`. Returns the row at which it did.
    func forEach(
        from row: [UInt8] = [],
        hiding hidden: Set<OCN>,
        in view: any LocalView,
        _ body: (PortEntry.Subject) -> Bool
    ) -> [UInt8]? {
        var rows = view.index(prefix: prefix, from: row.starts(with: prefix) ? row : prefix + start)
        while let row = rows.row, end.map({ row.lexicographicallyPrecedes(prefix + $0) }) ?? true {
            if let next = RegistryIndex.end(of: hidden, at: row, under: prefix) {
                rows = view.index(prefix: prefix, from: next)
                continue
            }
            if let subject = subject(row), !body(subject) { return row }
            rows.next()
        }
        return nil
    }

    /// A port can be in several lists. This is true for exactly one of them.
    func isMain(for entry: PortEntry, in scope: PortSnapshot.Scope) -> Bool {
        func isFirst(_ side: PortSide) -> Bool {
            side == .gaining || scope.ocn != nil || scope.hidden.contains(entry.gaining)
        }
        return switch kind {
        case .open(let side): isFirst(side)
        case .ended(let side): isFirst(side) && entry.task == nil
        case .failed: !entry.state.isOpen && entry.task != nil
        case .reversals: true
        }
    }
}

extension PortSnapshot.Scope {
    func lists(_ policy: PortingPolicy, at now: Timestamp) -> [PortIndexList] {
        func both(_ kind: PortIndexList.Kind, _ numbers: [UInt8], _ orders: [UInt8], before end: [UInt8]? = nil)
            -> [PortIndexList]
        {
            // Each row has an OCN and a time before the number.
            let head: Int = numbers.count + (ocn == nil ? 4 : 0) + RegistryIndex.timeLength
            return [
                PortIndexList(kind: kind, prefix: numbers, end: end) {
                    TelephoneNumber(utf8: $0.dropFirst(head)).map { .number($0) }
                },
                PortIndexList(kind: kind, prefix: orders, end: end) {
                    RegistryIndex.trailingID(of: $0).map { .order($0) }
                },
            ]
        }
        // Every port has one gaining carrier, so that side alone lists all carriers' ports.
        let sides: [PortSide] = ocn == nil && hidden.isEmpty ? [.gaining] : [.losing, .gaining]
        let ports: [PortIndexList] = sides.flatMap {
            both(
                isEnded ? .ended($0) : .open($0),
                RegistryIndex.ports($0, isEnded: isEnded, of: ocn),
                RegistryIndex.portOrders($0, isEnded: isEnded, of: ocn)
            )
        }
        guard let ocn, !isEnded else { return ports }
        let oldest: [UInt8] = RegistryIndex.newestFirst(now.adding(days: -policy.resubmissionDays))
        // The rows of expired reversals stay, and sort before the others.
        let reversals = PortIndexList(
            kind: .reversals,
            prefix: RegistryIndex.openReversals(of: ocn),
            start: RegistryIndex.text(of: now.millisecondsSinceEpoch)
        ) {
            RegistryIndex.trailingID(of: $0).map { .reversal($0) }
        }
        return [reversals] + ports
            + both(.failed, RegistryIndex.failedPorts(of: ocn), RegistryIndex.failedPortOrders(of: ocn), before: oldest)
    }
}

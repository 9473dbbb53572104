import Numbering

extension PortOrders {
    /// Finds the losing carrier of a draft's numbers, and the reasons that any of them are not portable.
    func report(of wanted: WantedNumbers, _ draft: PortOrderDraft, _ place: PlacePortOrder) -> PortOrderReport {
        let (now, gaining) = (records.now, place.gaining)
        let takesIdle = draft.pin == nil
        let plan = takesIdle ? wanted.numbers.first.flatMap(records.tables.policy.plan(of:)) : nil
        let unregistered = zip(wanted.numbers, wanted.records).map { number, record in
            takesIdle && record?.state != .assigned ? records.unregistered(number, wantedBy: gaining) : nil
        }
        let starts = zip(wanted.records, unregistered).map(place.context.record)
        func mainCarrier(of records: [NumberRecord?]) -> OCN? {
            var counts: [OCN: Int] = [:]
            for case let record? in records where !record.isAvailable(at: now) {
                if let ocn = record.ocn, ocn != gaining { counts[ocn, default: 0] += 1 }
            }
            return counts.min { ($1.value, $0.key.description) < ($0.value, $1.key.description) }?.key
        }
        // The gaps in a range must not outvote the customer's numbers.
        let losing =
            mainCarrier(of: zip(starts, unregistered).map { $0?.isIdle == true && $1 != nil ? nil : $0 })
            ?? mainCarrier(of: starts)
        var report = PortOrderReport(numbers: wanted.numbers, losing: losing)
        if let hash = wanted.pinHash { report.pin = VerifiedPIN(hash: hash, coolsUntil: now) }
        for (number, record) in zip(wanted.numbers, starts) {
            var obstacles = NumberRecord.obstacles(
                toOrdering: record,
                from: losing,
                to: gaining,
                place.gainingRecord,
                at: now,
                requestedUnder: plan
            )
            if obstacles.isEmpty, let pin = report.pin, let hash = pin.hash, let record {
                obstacles = record.obstacles(toMovingBy: hash, dueAt: place.dueAt, place.policy, at: now)
                if obstacles.isEmpty {
                    report.pin?.coolsUntil = max(pin.coolsUntil, record.coolsUntil(place.policy, at: now))
                }
            }
            if !obstacles.isEmpty {
                report.obstacles[number] = obstacles
            } else if record?.settled(at: now).isIdle == true {
                report.idle.append(number)
            }
        }
        return report
    }
}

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
        // A port-in has divided a list by carrier, but a PIN's numbers can have several after a merger.
        let carriers: [OCN] = starts.compactMap { $0?.isAvailable(at: now) == false ? $0?.ocn : nil }
        let losing: OCN? = Dictionary(grouping: carriers.filter { $0 != gaining }) { $0 }
            .min { ($1.value.count, $0.key.description) < ($0.value.count, $1.key.description) }?.key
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

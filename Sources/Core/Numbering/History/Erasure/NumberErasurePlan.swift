/// Reads a number's versions, oldest first, to find which versions contain data about former owners and finished ports.
///
/// The plan marks a version for erasure only if `Tenures` proves that its owner has left. Gaps in the history can
/// therefore cause less data to be erased, but never more.
package struct NumberErasurePlan: Sendable {
    package private(set) var tenures: Tenures
    /// Whether the latest port can still be reversed, in which case the tenure that a reversal would resume is kept.
    package var isPortReversible = false

    /// Whether the port in the latest version can be tried again, and so keeps its data.
    package var keepsLatestPort = false
    private let cutoff: Timestamp
    private var portsThrough: UInt64 = 0
    /// The last version before the latest port was requested.
    private var beforeLatestPort: UInt64 = 0
    private var carriers: Set<OCN> = []

    /// - Parameters:
    ///   - cutoff: Data is kept if the owner left, or the port finished, after this time.
    ///   - earlier: The record's existing erasure rules.
    package init(cutoff: Timestamp, earlier: [ErasureRule]) {
        self.cutoff = cutoff
        tenures = Tenures(erasures: earlier)
    }

    /// Updates the plan with the next version of the number's record.
    package mutating func read(_ record: NumberRecord, version: UInt64) {
        let former = tenures.last?.record.port
        if (record.port?.requestedAt, record.port?.gaining) != (former?.requestedAt, former?.gaining) {
            beforeLatestPort = version - 1
        }
        tenures.read(record, version: version)
        carriers.formUnion([record.ocn, record.port?.gaining, record.port?.losing].compactMap(\.self))
        if record.port.map({ !$0.isOpen && $0.changedAt <= cutoff }) ?? (record.updatedAt <= cutoff) {
            portsThrough = version
        }
    }

    /// If the number's current reservation expired by `time`, treats the reservation's data as belonging to a former
    /// owner.
    package mutating func expireReservation(by time: Timestamp) {
        guard let (version, record) = tenures.last, record.state == .reserved, let end = record.stateUntil, end <= time,
            record.port?.isOpen != true
        else { return }
        tenures.endOpenSpans(version, end)
    }

    /// Whether a carrier ever held the number or was a party to one of its ports.
    package func involves(_ carrier: OCN) -> Bool { carriers.contains(carrier) }

    /// Returns the carriers whose data a caller's erasure covers. `nil` stands for all.
    package func carriers(erasableBy caller: Caller) -> [OCN?] {
        if let own = caller.carrier { return involves(own) ? [own] : [] }
        return caller.enforcedBoundary == nil ? [nil] : carriers.filter { caller.oversees($0) }.sorted()
    }

    /// Returns the rules that erase one carrier's data, or all carriers' data if `carrier` is `nil`.
    package func rules(for carrier: OCN?) -> [ErasureRule] {
        var rules = [ownersRule(for: carrier)]
        if carrier == nil {
            // The versions of a mistaken port lie in the middle of a tenure, where only a carrier's rule can reach them.
            let holders = Set(tenures.spans.compactMap(\.carrier)).sorted { $0.description < $1.description }
            rules += holders.map(ownersRule).filter { $0.through > rules[0].through }
        }
        rules.append(
            ErasureRule(
                .portDetails,
                through: min(portsThrough, keepsLatestPort ? beforeLatestPort : .max),
                carrier: carrier
            )
        )
        let final = tenures.ports.dropLast(isPortReversible ? 1 : 0).last {
            $0.reversedIn == nil && $0.id.portedAt <= cutoff
        }
        // A version that is missing may have reversed the port.
        if let final,
            !tenures.spans.contains(where: { $0.tenure == nil && $0.versions.upperBound > final.version })
        {
            rules.append(ErasureRule(.carrierNotes, through: final.version - 1, carrier: carrier))
        }
        return rules.filter { $0.through > 0 }
    }

    /// Whether a version has data about a former owner or a finished port, even if that data can't be erased yet.
    package func hasPastData(_ record: NumberRecord, version: UInt64) -> Bool {
        let hasDetails = version <= portsThrough && record.port != record.port?.publicFacts
        let hasNotes =
            tenures.ports.contains { $0.reversedIn == nil && version < $0.version }
            && record != record.withoutCarrierNotes
        return hasDetails || hasNotes || tenures.hasFormerOwnersData(record, version: version)
    }

    /// A rule covers all of a carrier's versions up to some version, so it must stop before the first that has to stay.
    private func ownersRule(for carrier: OCN?) -> ErasureRule {
        let resumable = tenures.reversiblePort.flatMap { isPortReversible ? tenures.restoredSpans(by: $0) : nil }
        var through: UInt64 = 0
        for (index, span) in tenures.spans.enumerated() {
            if let end = span.end, end.time <= cutoff, resumable?.contains(index) != true {
                through = span.versions.upperBound
            } else if carrier == nil || span.carrier == carrier || span.tenure == nil {
                break
            }
        }
        // A released number's port has its details and routing in versions that have no owner.
        if let last = tenures.last?.record, last.isIdle, let port = last.port, port.isOpen || keepsLatestPort {
            through = min(through, beforeLatestPort)
        }
        return ErasureRule(.formerSubscribers, through: through, carrier: carrier)
    }
}

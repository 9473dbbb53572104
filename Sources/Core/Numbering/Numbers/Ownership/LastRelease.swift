/// Reads an aging number's versions, oldest first, to find what the number was before its release.
package struct LastRelease: Sendable {
    /// The version before the release. A number that was migrated while aging has none.
    package private(set) var former: (version: UInt64, record: NumberRecord)?
    /// The release, and then each version in which a merger gave the number to another carrier.
    package private(set) var holders: [NumberRecord] = []
    /// Whether none of the versions that matter is missing.
    package private(set) var isKnown: Bool = true

    private var last: (version: UInt64, record: NumberRecord)?
    /// A quarantined number is as vacant as it was before.
    private var isVacant: Bool = true

    package init() {}

    package mutating func read(_ record: NumberRecord, version: UInt64) {
        defer { last = (version, record) }
        if version != (last?.version ?? 0) + 1 {
            self = LastRelease()
            isKnown = false
        }
        guard record.state == .aging || record.state == .quarantined, record.id == last?.record.id ?? record.id else {
            self = LastRelease()
            isVacant = record.state == .aging
            return
        }
        let hasMoved = last.map { $0.record.ocn != record.ocn } ?? false
        switch record.provenance.operation {
        // A release can be the first version to store the port that brought the number back into service.
        case .releaseNumber where !isVacant || hasMoved: (former, holders, isKnown) = (last, [record], true)
        case .mergeCarriers where hasMoved: holders.append(record)
        default: if hasMoved { (former, holders) = (nil, []) }
        }
        if record.state == .aging { isVacant = true }
    }

    /// Whether the data from before the release was erased. A buyer's erasure doesn't reach the seller's versions, and must
    /// count all the same.
    package func isErased(by rules: [ErasureRule], carrier: OCN?) -> Bool {
        let carriers: [OCN?] = [nil, carrier, former?.record.ocn] + holders.map(\.ocn)
        return rules.contains {
            $0.subject == .formerSubscribers && carriers.contains($0.carrier)
                && $0.through >= former?.version ?? (last?.version ?? 1) - 1
        }
    }

    /// Returns what a reclaim brings back, as the releasing carrier held it. `order` is the `boundOrder` of `former`.
    package func restorable(order: PortRecord?, isErased: Bool) -> NumberRecord? {
        guard var record = former?.record.asHeld(by: holders.first?.ocn, order: order) else { return nil }
        (record.arrivalLRN, record.port) = (record.portInLRN, nil)
        return isErased ? record.publicFacts : record
    }
}

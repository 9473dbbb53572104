/// Reads a number's versions, oldest first, and finds how far its former subscribers and its finished ports reach.
///
/// A version is erasable only if a version that was read proves it. Gaps in the history make the plan erase less, never more.
public struct NumberErasurePlan: Sendable {
    private let cutoff: Timestamp
    private var previous: (number: UInt64, record: NumberRecord)?
    private var subscribersThrough: UInt64
    private var portsThrough: UInt64 = 0
    private var carriers: Set<OCN> = []

    /// - Parameters:
    ///   - cutoff: Subscribers who left later, and ports that finished later, are kept.
    ///   - earlier: The rules that the record has already. Erased versions no longer show a change of customer.
    public init(cutoff: Timestamp, earlier: [ErasureRule]) {
        self.cutoff = cutoff
        subscribersThrough = earlier.filter { $0.subject == .formerSubscribers }.map(\.through).max() ?? 0
    }

    /// Takes the next version into account.
    public mutating func read(_ record: NumberRecord, version: UInt64) {
        defer { previous = (version, record) }
        carriers.formUnion([record.ocn, record.port?.gaining, record.port?.losing].compactMap(\.self))
        let last = previous?.number ?? 0
        let hasNewOwner = previous.map { record.hasOtherOwner(than: $0.record) } ?? true
        let isOldEnough = record.updatedAt <= cutoff
        if hasNewOwner, isOldEnough { subscribersThrough = max(subscribersThrough, last) }
        // A number that is aging still has its last subscriber's name and location.
        let isVacant = record.state == .aging || record.state == .available
        if isVacant, hasNewOwner ? isOldEnough : subscribersThrough >= last {
            subscribersThrough = max(subscribersThrough, version)
        }
        if record.port.map({ !$0.isOpen && $0.changedAt <= cutoff }) ?? isOldEnough { portsThrough = version }
    }

    /// Treats a current reservation that ran out by `time` as a former subscriber's.
    public mutating func expireReservation(by time: Timestamp) {
        guard let previous, previous.record.state == .reserved, previous.record.isAvailable(at: min(time, cutoff))
        else { return }
        subscribersThrough = previous.number
    }

    /// Whether a carrier ever held the number or was a party to one of its ports.
    public func involves(_ carrier: OCN) -> Bool { carriers.contains(carrier) }

    /// Returns the rules that erase one carrier's data, or everybody's for `nil`.
    public func rules(for carrier: OCN?) -> [ErasureRule] {
        [
            ErasureRule(.formerSubscribers, through: subscribersThrough, carrier: carrier),
            ErasureRule(.portDetails, through: portsThrough, carrier: carrier),
        ].filter { $0.through > 0 }
    }
}

extension NumberRecord {
    /// A port clears the customer but keeps the subscriber, so only a change within one carrier counts.
    fileprivate func hasOtherOwner(than former: NumberRecord) -> Bool {
        gusi != former.gusi || (former.customer != nil && former.customer != customer && former.ocn == ocn)
    }
}

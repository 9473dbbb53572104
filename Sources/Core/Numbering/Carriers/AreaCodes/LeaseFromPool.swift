/// Leases part of a carrier's monthly open pool quota to a node.
///
/// Leases shrink as the carrier approaches its limit, so that little quota sits unused on nodes that don't need it. The
/// command is not added to the record's list of recent requests. See rule B2 of `docs/concepts/RULES.md`.
package struct LeaseFromPool: Sendable {
    package var context: CommandContext
    /// How many numbers are needed now.
    package var count: Int
    /// The carrier's quota, in numbers per month.
    package var limit: Int

    /// The maximum lease size, unless `count` is larger.
    package static let largestPortion = 500

    package init(context: CommandContext, count: Int, limit: Int) {
        self.context = context
        self.count = count
        self.limit = limit
    }

    /// Decides the outcome from the OCN's current record and its version.
    ///
    /// The new record's `poolUse.last` is the size of the lease, which may be less than `count`.
    package func decide(current: OCNRecord?, version: UInt64) -> Decision<OCNRecord> {
        guard var record = current else {
            return .refuse(.notFound)
        }
        // Never go back to an earlier month, even if this node's clock is behind.
        let month = max(PoolUse.month(of: context.now), record.poolUse?.month ?? 0)
        var use = record.poolUse.flatMap { $0.month == month ? $0 : nil } ?? PoolUse(month: month)
        let left = limit - Int(use.leased)
        guard left > 0 else {
            return .refuse(.poolLimit(limit, until: PoolUse.end(of: month)))
        }
        use.last = UInt32(min(left, max(count, min(Self.largestPortion, left / 10))))
        use.leased += use.last
        record.poolUse = use
        record.provenance = context.provenance(of: .allocateNumber, after: record.provenance)
        return .write(record)
    }
}

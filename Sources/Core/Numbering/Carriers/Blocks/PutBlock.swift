/// Sets or clears the holder of a block.
package struct PutBlock: Sendable {
    /// The reason for the change of holder. Each reason has its own preconditions.
    package enum Purpose: Hashable, Sendable {
        /// The carrier receives a block that has no holder.
        case grant
        /// The carrier receives another carrier's block.
        case transfer
        /// The holder donates the block to the open pool. `inUse` is the count of the block's numbers that are in use.
        case donate(inUse: Int)
        /// The registry returns the block to the open pool, regardless of how many numbers are in use.
        case reclaim
        /// The registry sets the holder to match its own block lists, regardless of the previous holder.
        case correction
    }

    package var context: CommandContext
    package var prefix: BlockPrefix
    package var purpose: Purpose
    /// The new holder, or `nil` for the open pool.
    package var holder: OCN?
    /// The block's LRN. `nil` keeps the current LRN if the holder does not change.
    package var routingNumber: TelephoneNumber?
    /// The holder's entry in the OCN table.
    package var holderRecord: OCNRecord?
    /// The status and kind of the block's area code, or `nil` if it has no record.
    package var areaCode: AreaCodeStanding?
    package var policy: NumberingPolicy
    /// Whether to refuse the command when the block has no record.
    package var mustExist: Bool
    /// Whether the old holder's in-flight allocations must finish before the new holder can allocate. Waiting for those
    /// allocations would be too slow for an import of a million blocks.
    package var isFenced: Bool
    /// The block's rate center. `nil` keeps the current rate center.
    package var rateCenter: RateCenter?
    /// With `nil`, a closed block stays closed while it has a holder, and any other block becomes open.
    package var availability: BlockAvailability?
    /// Another held or withheld block that shares numbers with this one, outside +1.
    package var overlapped: BlockPrefix?
    /// The latest time among the LRNs that overlapping blocks keep. This block's must follow it, whatever the clocks say.
    package var keptAfter = Timestamp.epoch
    /// The held or withheld blocks from which this one takes its numbers, in a split or a join.
    package var replaced: [BlockRecord] = []
    /// Whether the block is only a part of what a list has in one row, and so can have any size.
    package var isPart = false
    /// A refusal that rests on other records. It applies only if the command would write.
    package var obstacle: Refusal?
    /// The holder of the CO code, who has a thousands-block without a record. Only a company's administrator needs it.
    package var codeHolder: OCN?
    /// The blocks that the companies have voted to take from the holder's company, or are voting on.
    package var contested: [BlockPrefix] = []

    package init(
        context: CommandContext,
        prefix: BlockPrefix,
        purpose: Purpose = .correction,
        holder: OCN?,
        holderRecord: OCNRecord?,
        areaCode: AreaCodeStanding?,
        policy: NumberingPolicy,
        mustExist: Bool = false,
        isFenced: Bool = true
    ) {
        self.context = context
        self.prefix = prefix
        self.purpose = purpose
        self.holder = holder
        self.holderRecord = holderRecord
        self.areaCode = areaCode
        self.policy = policy
        self.mustExist = mustExist
        self.isFenced = isFenced
    }

    /// The maximum count of numbers that can be in use in a donated block: 10%.
    ///
    /// Source: 47 CFR 52.20; rule B1 of `docs/concepts/RULES.md`.
    package static func contaminationLimit(of prefix: BlockPrefix) -> Int {
        prefix.size / 10
    }

    /// Decides the outcome from the block's current record and version (`nil` and 0 if it has no record).
    package func decide(current: BlockRecord?, version: UInt64) -> Decision<BlockRecord> {
        var digest = context.digest(of: .manageBlocks)
        digest.combine(holder?.description)
        digest.combine(purpose.name)
        // Add the optional values only when they are set, so that requests without them have the same digest as in
        // older releases.
        if let routingNumber { digest.combine(routingNumber.digits) }
        if let rateCenter { digest.combine(rateCenter.text) }
        if let availability { digest.combine(availability.rawValue) }
        return context.decideOnce(.manageBlocks, digest, in: current, version: version) { () throws(Refusal) in
            try context.require(.manageBlocks, on: .common)
            if mustExist, current == nil {
                throw .notFound
            }
            // A part of a block is treated as that block.
            let former = current?.isFree == false ? current : replaced.first { $0.prefix.encloses(prefix) } ?? current
            try refuse(
                refusalOfHolder(after: former) ?? refusalOfExtent(after: current) ?? refusal(by: former)
                    ?? obstacle ?? context.mismatch(with: version) ?? refusalAtBoundary(after: current)
            )
            var record = BlockRecord(
                prefix: prefix,
                holder: holder,
                companyType: holderRecord?.companyType,
                // A new holder does not inherit the old holder's LRN.
                routingNumber: routingNumber ?? (current?.holder == holder ? current?.routingNumber : inheritedLRN),
                rateCenter: rateCenter ?? current?.rateCenter,
                deactivation: current?.deactivation,
                provenance: context.provenance(of: .manageBlocks, after: current?.provenance),
                requests: current?.requests ?? RequestRing()
            )
            record.availability = availability ?? (holder != nil && former?.availability == .closed ? .closed : .open)
            let keptAt = max(context.now, keptAfter.adding(milliseconds: 1))
            record.keepLRNs(of: current, at: keptAt)
            // This block decides for a wider one's numbers at once, so it must keep that one's LRN.
            for old in replaced where prefix.isRange && old.prefix.size >= prefix.size {
                if let carrier = old.holder, let lrn = old.routingNumber,
                    carrier != holder || record.routingNumber == nil
                {
                    record.keep(lrn, for: carrier, at: keptAt)
                }
            }
            if isFenced, current == nil || former?.holder != holder {
                record.deactivation = Deactivation(began: version + 1)
            }
            return .write(record)
        }
    }

    /// The LRN of the holder's own blocks that this one replaces, if they agree. Otherwise, each of them keeps its own.
    package var inheritedLRN: TelephoneNumber? {
        let lrns = Set(replaced.filter { $0.holder == holder }.map(\.routingNumber))
        return lrns.count == 1 ? lrns.first ?? nil : nil
    }

    /// A company can give a block to another, but not take one from it, alter it or choose its LRN.
    private func refusalAtBoundary(after current: BlockRecord?) -> Refusal? {
        let caller = context.caller
        guard caller.enforcedBoundary != nil else { return nil }
        let olds = replaced + [current].compactMap(\.self)
        let holders = olds.map(\.holder) + [current == nil ? codeHolder : nil]
        if holders.contains(where: { $0 != holder && caller.isBarred(from: $0) }) { return .denied(.needsVote) }
        if current?.holder != holder, contested.contains(where: { $0.numbers.overlaps(prefix.numbers) }) {
            return .denied(.needsVote)
        }
        guard caller.isBarred(from: holder) else { return nil }
        let alters = olds.contains {
            $0.holder == holder
                && (availability ?? $0.availability != $0.availability
                    || $0.rateCenter != nil && rateCenter ?? $0.rateCenter != $0.rateCenter)
        }
        let reroutes =
            routingNumber != nil && routingNumber != (current?.holder == holder ? current?.routingNumber : inheritedLRN)
        return replaced.contains { $0.holder == holder } || alters || reroutes ? .denied(.otherOCN) : nil
    }

    private func refusalOfHolder(after current: BlockRecord?) -> Refusal? {
        guard let holder else {
            return nil
        }
        // A plan that changed after a block was granted doesn't keep it from changing hands.
        let isPlanFixed = policy.plan(of: prefix.numbers.lowerBound).has(.builtIn)
        return holderRecord.refusalAsHolder(holder)
            ?? (isPlanFixed || current?.holder == nil ? refusalToAnyHolder : nil)
    }

    /// The refusal if the numbering plan lets no carrier hold the block.
    package var refusalToAnyHolder: Refusal? {
        do throws(RuleViolation) {
            // An N11 CO code is allowed only if a carrier holds it (rule N6), so check the block as if it were already
            // granted.
            try policy.checkBlock(prefix, facts: CodeFacts(areaCode: areaCode, blockHolder: holder ?? OCN("HELD")))
            return nil
        } catch {
            return .rule(error)
        }
    }

    /// A block that is already held or withheld can always change hands, even if the plan has changed since.
    package func refusalOfExtent(after current: BlockRecord?) -> Refusal? {
        guard current?.holder == nil, current?.availability != .withheld else { return nil }
        let code = prefix.numbers.lowerBound.callingCode
        guard let plan = policy.plan(code: code) else { return .rule(.noPlan(code)) }
        // What a list omits can have any size.
        guard
            isPart || holder == nil && !replaced.isEmpty || plan.blockSizes.isEmpty
                || plan.blockSizes.contains(prefix.size)
        else {
            let sizes = plan.blockSizes.map { "\($0)" }.joined(separator: ", ")
            return .rule(
                RuleViolation(
                    .blockExtent,
                    "\(prefix.written) has \(prefix.size) numbers, but the block sizes of +\(code) are \(sizes)"
                )
            )
        }
        return overlapped.map {
            .rule(
                RuleViolation(
                    .blockExtent,
                    "\(prefix.written) overlaps block \($0.written); transfer or reclaim the numbers that they share"
                )
            )
        }
    }

    private func refusal(by current: BlockRecord?) -> Refusal? {
        let (present, isWithheld) = (current?.holder, current?.availability == .withheld)
        switch purpose {
        case .grant where isWithheld, .correction where isWithheld && availability == nil:
            return .rule(
                RuleViolation(.blockNotOpen, "block \(prefix.written) is withheld; reclaim it to make it free")
            )
        case .reclaim where isWithheld:
            return nil
        case .grant:
            return present.flatMap { $0 == holder ? nil : .blockHeldBy($0) }
        case .transfer, .reclaim:
            return present == nil ? .blockNotHeld : nil
        case .donate(let inUse):
            let limit = Self.contaminationLimit(of: prefix)
            return present == nil
                ? .blockNotHeld : inUse > limit ? .contaminated(inUse: inUse, limit: limit) : nil
        case .correction:
            return nil
        }
    }
}

extension PutBlock.Purpose {
    /// The name used in the request digest. The name omits the count of numbers in use, which can differ between
    /// retries.
    fileprivate var name: String {
        switch self {
        case .grant: "grant"
        case .transfer: "transfer"
        case .donate: "donate"
        case .reclaim: "reclaim"
        case .correction: "correction"
        }
    }
}

/// How the numbers of one thousands-block are routed before, during and after a merger.
///
/// A number inherits its LRN from its block or its carrier, and a merger changes both, in separate writes. Wherever the
/// inherited LRN would differ at any point, the merger stores the old one on the number or the block.
package struct MergerRouting: Sendable {
    /// The records that enclose a number.
    struct Blocks: Sendable {
        var thousands: BlockRoute?
        var code: BlockRoute?
    }

    let before: Blocks
    let now: Blocks
    private(set) var after: Blocks
    /// The LRNs that the blocks around the numbers keep.
    package var kept: [KeptLRN] = []
    package var plan: NumberingPlan?
    private let scope: MergerScope
    private let sourceRouting: CarrierRouting
    private let targetRouting: CarrierRouting

    /// Outside +1, a block counts as a CO code without thousands-blocks, and `prefix` is `nil` if there is no block.
    package init(
        _ step: MergerStep,
        prefix: BlockPrefix?,
        thousands: BlockRecord?,
        code: BlockRecord?,
        source: CarrierRouting,
        target: CarrierRouting
    ) {
        let scope = step.scope
        func original(_ block: BlockRecord) -> BlockRoute {
            BlockRoute(holder: step.hasMoved(block) ? scope.source : block.holder, routingNumber: block.routingNumber)
        }
        self.scope = scope
        sourceRouting = source
        targetRouting = target
        now = Blocks(thousands: thousands.map(BlockRoute.init), code: code.map(BlockRoute.init))
        before = Blocks(thousands: thousands.map(original), code: code.map(original))
        after = before
        kept = (thousands?.keptLRNs ?? []) + (code?.keptLRNs ?? [])
        guard let prefix else { return }

        let movesCode = before.code?.holder == scope.source && scope.covers(prefix.wholeCode)
        if movesCode { after.code = BlockRoute(holder: scope.target, routingNumber: code?.routingNumber) }
        guard let holder = (before.thousands ?? before.code)?.holder, thousands != nil || !movesCode,
            holder == scope.source && scope.covers(prefix) || holder == scope.target && movesCode
        else { return }
        after.thousands = BlockRoute(holder: scope.target, routingNumber: thousands?.routingNumber)
        // Calls to numbers that are not recorded as in use are routed by the block.
        let first = prefix.numbers.lowerBound
        let old = lrn(of: first, nil, in: before)
        if old != lrn(of: first, nil, in: after) {
            after.thousands = BlockRoute(holder: scope.target, routingNumber: old ?? carrierLRN(holder, first))
        }
    }

    /// The thousands-block's holder and LRN after the merger, or `nil` if its record needs no change.
    package var changedThousandsBlock: BlockRoute? { after.thousands == now.thousands ? nil : after.thousands }

    /// Returns the LRN of a number while it has the route `own` and lies in `blocks`.
    func lrn(of number: TelephoneNumber, _ own: OwnRoute?, in blocks: Blocks) -> TelephoneNumber? {
        route(of: number, own, in: blocks).lrn
    }

    func route(of number: TelephoneNumber, _ own: OwnRoute?, in blocks: Blocks) -> NumberRoute {
        NumberRoute(
            of: number,
            own: own,
            thousandsBlock: blocks.thousands,
            coCode: blocks.code,
            kept: kept.entry(for: number, at: own?.ocn),
            plan: plan,
            routesByBlock: true
        ) {
            carrierLRN($0, number)
        }
    }

    /// Returns the LRN that a pending port to one of the two carriers must be given, if it would otherwise inherit another.
    package func pinnedLRN(ofPorting number: TelephoneNumber, to gaining: OCN) -> TelephoneNumber? {
        let former = lrn(of: number, OwnRoute(ocn: gaining), in: gaining == scope.source ? before : now)
        let isKept = [now, after].allSatisfy { lrn(of: number, OwnRoute(ocn: scope.target), in: $0) == former }
        return isKept ? nil : former
    }

    func carrierLRN(_ ocn: OCN, _ number: TelephoneNumber) -> TelephoneNumber? {
        (ocn == scope.source ? sourceRouting : ocn == scope.target ? targetRouting : .none).routingNumber(for: number)
    }
}

extension MergerStep {
    /// Gives a block the holder and LRN that `MergerRouting` worked out from `seen`. A thousands-block that leaves its
    /// CO code gets a record of its own, with the code's `rateCenter`.
    package func move(
        _ current: BlockRecord?,
        seen: BlockRecord?,
        to route: BlockRoute,
        prefix: BlockPrefix,
        companyType: CompanyType?,
        rateCenter: RateCenter?
    ) -> Decision<BlockRecord> {
        if let current, BlockRoute(current) == route { return .repeated(current) }
        guard current.map(BlockRoute.init) == seen.map(BlockRoute.init) else { return .refuse(.blockChanging) }
        let provenance = provenance(after: current?.provenance, isPinned: current?.holder == scope.target)
        var record = current ?? BlockRecord(prefix: prefix, holder: nil, rateCenter: rateCenter, provenance: provenance)
        record.holder = route.holder
        record.routingNumber = route.routingNumber
        record.companyType = companyType
        // The old carrier can still get a number here, from a lagging node or from an order that stays with it.
        record.keepLRNs(of: current, at: context.now)
        record.provenance = provenance
        return .write(record)
    }
}

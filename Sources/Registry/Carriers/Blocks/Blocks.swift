import Algorithms
import Numbering
import Paxos
import Replication
import Wire

/// A block that changed holders, with the numbers in it that other carriers keep.
public struct BlockGrant: Sendable {
    package let block: Versioned<BlockRecord>
    /// The numbers in the block that other carriers hold, in ascending order, according to the local replica. If the
    /// block went to the open pool, all of its held numbers are listed.
    public let contaminated: [TelephoneNumber]
    /// Whether the block has more contaminated numbers than fit in `contaminated`.
    public let isTruncated: Bool

    package var isReplay: Bool { block.isReplay }
}

/// The filters for a list of blocks.
public struct BlockQuery: Hashable, Sendable {
    /// The carrier that holds the blocks, or `nil` for all carriers.
    public var ocn: OCN?
    public var countryCode: UInt16?
    public var areaCode: AreaCode?
    /// The last block of the previous page.
    public var after: BlockPrefix?
    public var limit: Int

    public init(ocn: OCN? = nil, areaCode: AreaCode? = nil, after: BlockPrefix? = nil, limit: Int) {
        self.ocn = ocn
        self.areaCode = areaCode
        self.after = after
        self.limit = limit
    }

    /// The digits that the blocks start with. A block can't be in an area code of another country, and none starts with 0.
    var digits: String {
        guard let areaCode else { return countryCode.map { "\($0)" } ?? "" }
        return countryCode ?? areaCode.countryCode == areaCode.countryCode ? areaCode.prefix : "0"
    }
}

/// A change of a block's holder.
public enum BlockChange: Hashable, Sendable {
    /// Grants an unheld block to a carrier.
    case grant(OCN)
    /// Transfers the block from its current holder to the given carrier.
    case transfer(OCN)
    /// The holder donates the block to the open pool. The donation is refused if more than 10% of the block's numbers
    /// are in use.
    case donate
    /// Returns the block to the open pool.
    case reclaim
    /// Corrects the block's holder. The associated value is the previous holder, or `nil` for the open pool.
    case correct(OCN?)

    /// The block's holder after the change.
    var holder: OCN? {
        switch self {
        case .grant(let ocn), .transfer(let ocn): ocn
        case .donate, .reclaim: nil
        case .correct(let ocn): ocn
        }
    }
}

/// Manages blocks and their holders.
public final class Blocks: Sendable {
    let records: Records
    let routes: Routes
    let deactivations: Deactivations
    let claims: BlockClaims
    var policy: NumberingPolicy { records.tables.policy.numbering }

    init(records: Records, routes: Routes, deactivations: Deactivations) {
        self.records = records
        self.routes = routes
        self.deactivations = deactivations
        claims = BlockClaims(records: records)
    }

    /// Changes a block's holder. Like a deactivation, the change has two phases, and the block's numbers cannot be
    /// allocated until both are complete. A part of a block can be transferred, donated or reclaimed.
    ///
    /// If `mustExist` is set, a block without a record is refused. If `rateCenter` is `nil`, the block keeps its own.
    package func change(
        _ prefix: BlockPrefix,
        _ change: BlockChange,
        mustExist: Bool = false,
        rateCenter: RateCenter? = nil,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> BlockGrant {
        try await records.refereed(request) {
            try await completing(decide(change, of: prefix, mustExist: mustExist, rateCenter: rateCenter, $0), prefix)
        } orPropose: { _ in
            if let rateCenter {
                throw FieldError(
                    field: "rateCenter",
                    value: rateCenter.text,
                    rule: "can't be part of a proposal; set it afterward"
                )
            }
            let holder = try await standing(of: prefix).holder
            let trial = Blocks(records: Records(forDryRunsOf: records), routes: routes, deactivations: deactivations)
            let (_, impact) = try await RouteWatch.trial {
                try await trial.decide(change, of: prefix, mustExist: mustExist, rateCenter: nil, request.approved)
            }
            return Motion(
                act: .block(prefix, change, company: records.knownCharter?.company(of: holder)),
                preview: [.init("carrier", old: records.title(of: holder), new: records.title(of: change.holder))]
                    + impact.preview
            )
        }
    }

    /// Reads a block's own record from a quorum, and who holds the block or the wider one that it is part of.
    func standing(of prefix: BlockPrefix) async throws(RequestFailure) -> (own: BlockRecord?, holder: OCN?) {
        let wider = prefix.isRange ? ranges(overlapping: prefix) : [prefix.wholeCode]
        let found = try await records.latest(blocks: ([prefix] + wider).uniqued(on: \.self))
        return (found[prefix]?.record, found[prefix]?.record.holder ?? wider.first.flatMap { found[$0]?.record.holder })
    }

    /// Returns `PutBlock.codeHolder` by CO code. A quorum answers, because an operator can make its own node lag.
    func codeHolders(of blocks: some Sequence<BlockPrefix>, for caller: Caller) async throws(RequestFailure)
        -> [BlockPrefix: OCN]
    {
        guard caller.enforcedBoundary != nil else { return [:] }
        return try await records.latest(blocks: Set(blocks.map(\.wholeCode)).sorted()).compactMapValues(\.record.holder)
    }

    /// The first phase of a change.
    private func decide(
        _ change: BlockChange,
        of prefix: BlockPrefix,
        mustExist: Bool,
        rateCenter: RateCenter?,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<BlockRecord> {
        let context = records.context(request)
        try records.authorize(.manageBlocks, caller: request.caller, resource: .common)
        // A donation's count is local, so recent allocations can take the block past the 10% limit. No number changes
        // hands, and the result lists the numbers in use after the change.
        let purpose: PutBlock.Purpose =
            switch change {
            case .grant: .grant
            case .transfer: .transfer
            case .donate: .donate(inUse: await contamination(of: prefix, holder: nil, limit: .max).numbers.count)
            case .reclaim: .reclaim
            case .correct: .correction
            }
        let key = RegisterKeys.key(prefix)
        func put(within whole: BlockRecord?) -> PutBlock {
            var put = blockPut(prefix, holder: change.holder, context: context)
            (put.purpose, put.mustExist, put.rateCenter) = (purpose, mustExist, rateCenter)
            if let whole, purpose != .grant, purpose != .correction {
                put.replaced = [whole]
            } else {
                put.overlapped = records.tables.blocks.overlapping(prefix).first
            }
            return put
        }
        return try await records.deciding(about: prefix.numbers.lowerBound) {
            guard prefix.isRange else {
                let whole = records.block(key) == nil ? records.block(RegisterKeys.key(prefix.wholeCode))?.record : nil
                var put = put(within: whole)
                put.codeHolder = try await codeHolders(of: [prefix], for: request.caller)[prefix.wholeCode]
                return try await records.run(Self.command(put))
            }
            var isRetry: Bool?
            let ranges = try await RangeChange([prefix], in: self) { _, around in
                let (others, own) = (around.overlapping(prefix), around[prefix])
                // A retry finishes an interrupted split, but leaves a later grant alone.
                isRetry =
                    isRetry
                    ?? (own?.isFree == true && own?.requests.entry(for: request.id, of: context.requester) != nil)
                let whole = others.first {
                    $0.prefix.encloses(prefix) && (isRetry == false || $0.updatedAt <= own?.updatedAt ?? .epoch)
                }
                return [put(within: others.count == 1 ? whole : nil)]
            }
            return try (ranges.answers[prefix] ?? .failure(.unknown)).get()
        }
    }

    private func completing(_ decided: Versioned<BlockRecord>, _ prefix: BlockPrefix) async -> BlockGrant {
        let entry = await deactivations.closed(decided, RegisterKeys.key(prefix))
        let (numbers, isTruncated) = await contamination(
            of: prefix,
            holder: entry.record.holder,
            limit: records.limits.contaminatedNumbers
        )
        return BlockGrant(block: entry, contaminated: numbers, isTruncated: isTruncated)
    }

    /// Sets the LRN for the holder's numbers in a block. Pass `nil` to use the holder's default routing.
    package func setRouting(
        of prefix: BlockPrefix,
        to routingNumber: TelephoneNumber?,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<BlockRecord> {
        let set = SetBlockRouting(context: records.context(request), routingNumber: routingNumber)
        let (caller, first) = (request.caller, prefix.numbers.lowerBound)
        let rule = await routes.rule(for: routingNumber, at: caller.carrier, routing: first)
        let command = Command(key: RegisterKeys.key(prefix), decide: set.decide).refusing { current, _ in
            let carrier = current?.carrier(routedBy: caller)
            return current?.lrn(of: carrier) == routingNumber ? nil : rule?.refusal(for: carrier, routing: first)
        }
        return try await records.run(command)
    }

    /// Returns who holds a block that a list gives to `listed`. Lists go on naming a carrier that has sold the block, which
    /// must not undo the merger. A node that has missed the merger does undo it, but the numbers keep their routes.
    func holder(listedAs listed: OCN, of prefix: BlockPrefix, after mergers: [MergerRecord]) -> OCN {
        let buyers = mergers.buyers(of: [listed], covering: prefix)
        guard !buyers.isEmpty,
            let holder = records.tables.blocks.range(of: prefix.numbers.lowerBound)?.holder
                ?? (show(prefix) ?? show(prefix.wholeCode))?.record.holder
        else { return listed }
        return buyers.contains(holder) ? holder : listed
    }

    /// Returns the command for a change. A list's row, which is not fenced, changes nothing if its block matches it.
    static func command(_ put: PutBlock) -> Command<BlockRecord> {
        Command(key: RegisterKeys.key(put.prefix)) { current, version in
            guard !put.isFenced, let current, current.holder == put.holder, current.availability == put.availability,
                (put.routingNumber ?? current.routingNumber) == current.routingNumber,
                !current.isFree || put.replaced.isEmpty
            else { return put.decide(current: current, version: version) }
            return put.obstacle.map { .refuse($0) } ?? .repeated(current)
        }
    }

    func blockPut(_ prefix: BlockPrefix, holder: OCN?, addsHolder: Bool = false, context: CommandContext) -> PutBlock {
        let area = records.tables.areaCode(of: prefix.numbers.lowerBound)
        var put = PutBlock(
            context: context,
            prefix: prefix,
            holder: holder,
            holderRecord: holder.flatMap { records.tables.ocn($0)?.record },
            areaCode: area.map { AreaCodeStanding(status: $0.status, kind: $0.kind) },
            policy: policy
        )
        // The carriers that a dry run adds are stored nowhere.
        if addsHolder, records.isDryRun, put.holderRecord == nil, let holder {
            var draft = OCNDraft()
            draft.company = "\(holder)"
            if case .write(let added) = OCNs.command(holder, draft, mustExist: false, context: context).decide(nil, 0) {
                put.holderRecord = added
            }
        }
        if context.caller.enforcedBoundary != nil { put.contested = records.blocks(contestedWith: holder) }
        put.keptAfter = records.tables.blocks.keptLRNs(in: prefix.numbers).map(\.since).max() ?? .epoch
        return put
    }

    /// Returns the numbers in a block that are held by carriers other than `holder`.
    private func contamination(
        of prefix: BlockPrefix,
        holder: OCN?,
        limit: Int
    ) async -> (numbers: [TelephoneNumber], isTruncated: Bool) {
        let now = records.now
        var numbers: [TelephoneNumber] = []
        let scan = records.registers.scan(numbersIn: prefix).reading { page, _ in
            page.compactMap { NumberRecord(content: $0.accepted.version.content) }
                .filter { !$0.isAvailable(at: now) && ($0.ocn != holder || holder == nil) }.map(\.number)
        }
        for await found in scan.whole {
            numbers += found
            guard numbers.count <= limit else { return (Array(numbers.prefix(limit)), true) }
        }
        return (numbers, false)
    }

    /// Returns a block's record from the local replica.
    package func show(_ prefix: BlockPrefix) -> Versioned<BlockRecord>? {
        records.local(RegisterKeys.key(prefix))
    }

    /// Returns the other held or withheld ranges that share numbers with a block.
    package func ranges(overlapping block: BlockPrefix) -> [BlockPrefix] {
        records.tables.blocks.overlapping(block)
    }

    /// Lists blocks from the local replica, in ascending order, with each CO code before its thousands-blocks.
    package func list(_ query: BlockQuery) async -> Page<Versioned<BlockRecord>, BlockPrefix> {
        let limit = max(1, min(query.limit, records.limits.pageSize))
        let digits = query.digits
        var page = Page<Versioned<BlockRecord>, BlockPrefix>(items: [], next: nil, asOf: records.now)
        let prefixes: [BlockPrefix]
        if let ocn = query.ocn {
            let rows = await records.registers.scan(
                index: RegistryIndex.blocks(of: ocn, prefix: digits),
                after: query.after.map { RegistryIndex.blocks(of: ocn, prefix: $0.description) }
            ).first(limit)
            prefixes = rows.compactMap(RegistryIndex.prefix)
        } else {
            prefixes = await recorded(startingWith: digits, after: query.after, limit: limit)
        }
        for prefix in (query.after == nil ? reaching(into: query) : []) + prefixes {
            guard let found = show(prefix), query.ocn.map({ $0 == found.record.holder }) ?? true else { continue }
            page.items.append(found)
        }
        page.next = prefixes.count == limit ? prefixes.last : nil
        return page
    }

    /// Returns the blocks that have a record, without those that a split or a join has replaced.
    func recorded(startingWith digits: String, after: BlockPrefix?, limit: Int) async -> [BlockPrefix] {
        var blocks: [BlockPrefix] = []
        let start = after.map { RegisterKeys.key($0) }
        for await page in records.registers.scan(records: RegisterKeys.blockPrefix(digits), after: start).inSteps(
            of: limit
        ).whole {
            blocks += page.compactMap { BlockPrefix($0.key.text.dropFirst()) }.filter {
                !records.tables.blocks.isReplaced($0)
            }
            if blocks.count >= limit { break }
        }
        return Array(blocks.prefix(limit))
    }

    /// Returns the blocks outside +1 that start before a query's area code, and so have no key under it.
    func reaching(into query: BlockQuery) -> [BlockPrefix] {
        guard query.areaCode != nil else { return [] }
        let digits = query.digits
        return records.tables.blocks.ranges(startingWith: digits).map(\.block.prefix).filter {
            !$0.description.hasPrefix(digits)
        }
    }
}

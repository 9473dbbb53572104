import Numbering
import Paxos
import Replication
import Wire

extension Blocks {
    private typealias Row = (line: Int, block: ListedBlock, holder: OCN?, isPart: Bool)

    /// Makes blocks outside +1 match a list, splitting and joining them as needed. Rows that match already change
    /// nothing, so it is safe to repeat an import.
    ///
    /// Holders are found by what the lists of `country` call them. If `addsOCNs` is set, unknown ones are added. No two
    /// rows overlap.
    package func importRows(
        _ listed: [(line: Int, entry: ListedBlock)],
        country: String,
        addsOCNs: Bool,
        movesInService: Bool,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> ImportReport {
        try records.authorize(.manageBlocks, caller: request.caller, resource: .common)
        let context = records.context(request)
        var (rows, report): ([BlockPrefix: Row], ImportReport)
        // If one of these steps fails, no block has been written yet, so the client can send the whole list again.
        let refusals = try await records.refusals(about: listed.map(\.entry.prefix.numbers.lowerBound)) {
            refusal(of: listed[$0].entry, context)
        }
        let unknown = listed.compactMap(\.entry.ocn).filter { records.tables.ocn($0) == nil }
        await records.ask(for: Set(unknown.map { RegisterKeys.key($0) }), isUrgent: true)
        var holders = ListedHolders(records, country: country, isAdding: addsOCNs, context: context)
        repeat {
            (rows, report) = await accept(listed, unless: refusals, &holders, movesInService: movesInService)
        } while try await !holders.store()
        return try await records.deciding {
            let change = try await RangeChange(rows.keys.sorted(), in: self) { blocks, around in
                var puts: [PutBlock] = []
                for row in blocks.compactMap({ rows[$0] }) {
                    // A block with a row of its own is changed by that row.
                    let others = around.overlapping(row.block.prefix).filter { rows[$0.prefix] == nil }
                    var put = await put(row, after: around[row.block.prefix], replacing: others, context)
                    let olds = put.replaced + [around[put.prefix]].compactMap(\.self)
                    if !movesInService {
                        put.obstacle = await refusal(ofMoving: put.prefix, from: olds, to: row.holder)
                    }
                    puts.append(put)
                }
                return puts
            }
            report.routes = change.impact
            for (line, parts) in Dictionary(grouping: rows.values, by: \.line) {
                let answers = parts.map(\.block.prefix).sorted().map { change.answers[$0] ?? .failure(.unknown) }
                let telling =
                    answers.first { $0.value == nil } ?? answers.first { $0.value?.isReplay == false } ?? answers[0]
                report.note(telling, line: line, request: request)
            }
            report.problems.sort { $0.line < $1.line }
            return report
        }
    }

    /// Returns the rows to write, with their holders, and a report of the others.
    private func accept(
        _ listed: [(line: Int, entry: ListedBlock)],
        unless refusals: [Refusal?],
        _ holders: inout ListedHolders,
        movesInService: Bool
    ) async -> ([BlockPrefix: Row], ImportReport) {
        var report = ImportReport()
        let mergers = await CarrierMergers(records: records).known()
        var rows: [BlockPrefix: Row] = [:]
        for ((line, row), var refusal) in zip(listed, refusals) {
            if refusal == nil, !movesInService, holders.adds(row) {
                let olds = records.tables.blocks.occupying(row.prefix.numbers).compactMap { show($0.prefix)?.record }
                refusal = await self.refusal(ofMoving: row.prefix, from: olds, to: nil)
            }
            switch refusal.map({ .failure($0) }) ?? holders.holder(of: row) {
            case .success(let named):
                let holder = named.map { self.holder(listedAs: $0, of: row.prefix, after: mergers) }
                for part in await parts(of: row, heldBy: holder) {
                    var block = row
                    block.prefix = part
                    rows[part] = (line, block, holder, part != row.prefix)
                }
            case .failure(let refusal): report.problems.append(.init(line: line, reason: .rejected(refusal)))
            }
        }
        return (rows, report)
    }

    /// Returns a row's block, or else its parts: a block has one LRN, so those that their holder routes differently stay apart.
    private func parts(of row: ListedBlock, heldBy holder: OCN?) async -> [BlockPrefix] {
        let own = records.tables.blocks.occupying(row.prefix.numbers).filter { $0.holder != nil && $0.holder == holder }
            .map(\.prefix)
        guard !own.isEmpty, !own.contains(row.prefix), row.routingNumber == nil else { return [row.prefix] }
        let (rest, lrns) = (row.prefix.subtracting(own), Set(own.map { show($0)?.record.routingNumber }))
        // The joined block's LRN would also replace one that the holder has kept in the rest.
        let kept = rest.flatMap { records.tables.blocks.keptLRNs(in: $0.numbers) }.filter { $0.carrier == holder }
        guard let holder, let lrn = lrns.compactMap(\.self).first else { return [row.prefix] }
        let apart = own.compactMap { $0.clamped(to: row.prefix.numbers) } + rest
        if lrns.union(kept.map { Optional($0.lrn) }).count > 1 { return apart }
        return await reroutes(rest, of: holder, to: lrn) ? apart : [row.prefix]
    }

    /// Checks what doesn't depend on a row's holder, so that no carrier is added for a row that will be rejected.
    private func refusal(of row: ListedBlock, _ context: CommandContext) -> Refusal? {
        let current = show(row.prefix)?.record
        let refusal = row.prefix.refusal(ofListed: row.routingNumber, after: current, records.tables.policy)
        guard !row.isFree else { return refusal }
        let put = blockPut(row.prefix, holder: nil, context: context)
        let olds = records.tables.blocks.occupying(row.prefix.numbers)
        let isGrant = row.isHeld && !olds.contains { $0.holder != nil && $0.prefix.encloses(row.prefix) }
        return put.refusalOfExtent(after: current) ?? (isGrant ? put.refusalToAnyHolder : nil) ?? refusal
    }

    private func put(
        _ row: Row,
        after current: BlockRecord?,
        replacing others: [BlockRecord],
        _ context: CommandContext
    ) async -> PutBlock {
        var put = blockPut(
            row.block.prefix,
            holder: row.holder,
            addsHolder: row.block.holderName != nil,
            context: context
        )
        (put.isFenced, put.availability, put.routingNumber) = (false, row.block.availability, row.block.routingNumber)
        put.isPart = row.isPart
        for old in others {
            // A block that stays free may have had a part granted since the last import.
            if row.block.isFree, current?.isFree == true, put.prefix.encloses(old.prefix),
                await wasGrantedByHand(old.prefix)
            {
                continue
            }
            put.replaced.append(old)
        }
        return put
    }

    /// Only such a change has two phases.
    private func wasGrantedByHand(_ block: BlockPrefix) async -> Bool {
        await records.registers.history(RegisterKeys.key(block), 1...100).contains {
            BlockRecord(content: $0.content)?.deactivation != nil
        }
    }
}

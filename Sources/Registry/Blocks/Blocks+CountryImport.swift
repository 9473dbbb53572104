import Numbering
import Paxos
import Replication
import Wire

extension Blocks {
    /// Makes blocks outside +1 match a list. Rows that match already change nothing, so it is safe to repeat an import.
    ///
    /// Holders are found by what the lists of `country` call them. If `addsOCNs` is set, unknown ones are added.
    package func importRows(
        _ rows: [(line: Int, entry: ListedBlock)],
        country: String,
        addsOCNs: Bool,
        _ request: RegistryRequest
    ) async -> Answer<ImportReport> {
        if let denial = records.denial(of: .manageBlocks, caller: request.caller, resource: .common) {
            return .rejected(denial)
        }
        let context = records.context(request)
        var report = ImportReport()
        var holders = ListedHolders(records, country: country, context: context)
        let mergers = await CarrierMergers(records: records).known()
        var taken = BlockMap<BlockPrefix>()
        var lines: [BlockPrefix: Int] = [:]
        var planned: [(line: Int, block: ListedBlock, holder: OCN?)] = []
        for (line, row) in rows {
            if let first = lines[row.prefix] {
                report.problems.append(.init(line: line, reason: .duplicate(of: first)))
                continue
            }
            lines[row.prefix] = line
            let checked = await records.deciding(about: row.prefix.numbers.lowerBound) {
                check(row, beside: taken, context)
            }
            switch await checked.flatMap({ await holders.holder(of: row, adding: addsOCNs) }) {
            case .done(let listed, _):
                let holder = listed.map { self.holder(listedAs: $0, of: row.prefix, after: mergers) }
                taken.note(row.prefix, row.prefix, version: 1, occupies: row.isHeld || row.availability == .withheld)
                planned.append((line, row, holder))
            case .rejected(let refusal): report.problems.append(.init(line: line, reason: .rejected(refusal)))
            // No block has been written yet, so the client can send the whole list again.
            case .unavailable(let reason): return .unavailable(reason)
            case .unknown, .unreadable: return .unavailable(.noQuorum)
            }
        }
        return await records.deciding {
            let listed = planned.map { command(for: $0.block, holder: $0.holder, context) }
            let (commands, impact) = try await guardingRoutes(listed, request.caller)
            report.routes = impact
            for (row, answer) in zip(planned, await records.run(commands)) {
                report.note(answer, line: row.line, request: request)
            }
            report.problems.sort { $0.line < $1.line }
            return .done(report, isReplay: false)
        }
    }

    /// Checks what doesn't depend on a row's holder, so that no carrier is added for a row that will be rejected.
    private func check(_ row: ListedBlock, beside taken: BlockMap<BlockPrefix>, _ context: CommandContext) -> Answer<
        Void
    > {
        let current = show(row.prefix)?.record
        // A block that stays free may have had a part granted since the last import.
        if let current, current.holder == nil, !row.isHeld, row.availability == .open, row.routingNumber == nil {
            return .done((), isReplay: false)
        }
        var put = blockPut(row.prefix, holder: nil, context: context)
        put.overlapped = put.overlapped ?? taken.values(in: row.prefix.numbers).first
        let refusal =
            put.refusalOfExtent(after: current) ?? (row.isHeld && current?.holder == nil ? put.refusalToAnyHolder : nil)
            ?? row.prefix.refusal(ofListed: row.routingNumber, after: current, records.tables.policy)
        return refusal.map { .rejected($0) } ?? .done((), isReplay: false)
    }

    private func command(for row: ListedBlock, holder: OCN?, _ context: CommandContext) -> Command<BlockRecord> {
        var put = blockPut(row.prefix, holder: holder, addsHolder: row.holderName != nil, context: context)
        (put.isFenced, put.availability, put.routingNumber) = (false, row.availability, row.routingNumber)
        return Command(key: RegisterKeys.key(row.prefix)) { [put] current, version in
            guard let current, current.holder == holder, current.availability == row.availability,
                (row.routingNumber ?? current.routingNumber) == current.routingNumber
            else { return put.decide(current: current, version: version) }
            return .repeated(current)
        }
    }
}

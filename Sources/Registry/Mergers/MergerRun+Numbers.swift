import Numbering
import Replication
import Wire

/// Moves numbers and blocks, and keeps their routes.
extension MergerRun {
    func moveNumbers(_ listed: [NumberRecord]) async throws {
        var page = listed
        if inventory.completedAt != nil {
            // A number that has long moved must not cause its customer to be copied again.
            page = zip(listed, await records.dryRun(mergeCommands(for: listed))).compactMap {
                if case .done(_, isReplay: false) = $1 { $0 } else { nil }
            }
        }
        try await copy(Set(page.compactMap(\.customer)).subtracting(copied.keys))
        let moved = try await merge(page).filter { $0.ocn == scope.target }
        merger.moved[.numbers] += moved.count
        merger.moved[.ports] += moved.count(where: \.hasOpenSinglePort)
        try await save()
    }

    /// Applies the merger to numbers, and returns their records afterward.
    func merge(_ page: [NumberRecord], in portIn: Identifier? = nil) async throws -> [NumberRecord] {
        try await write(mergeCommands(for: page, in: portIn))
    }

    private func mergeCommands(for page: [NumberRecord], in portIn: Identifier? = nil) -> [Command<NumberRecord>] {
        inventory.commands(for: page, movedOrders: movedOrders).map { record, merge in
            var merge = merge
            merge.movingPortIn = portIn
            return Command(key: RegisterKeys.key(record.number), decide: merge.decide).ifUnchanged(
                since: record.provenance
            )
        }
    }

    /// Runs `decide` on those of the receiving carrier's numbers in a block that it would change, and returns whether
    /// all of them were changed.
    private func adjustNumbers(
        in block: BlockPrefix,
        _ decide: (MergeNumber) -> @Sendable (NumberRecord?, UInt64) -> Decision<NumberRecord>
    ) async throws -> Bool {
        var isDone = true
        try await inventory.forNumbers(of: scope.target, in: block) { page in
            let commands = inventory.commands(for: page, movedOrders: movedOrders).compactMap {
                record,
                merge -> Command<NumberRecord>? in
                guard case .write = decide(merge)(record, 0) else { return nil }
                return Command(key: RegisterKeys.key(record.number), decide: decide(merge)).ifUnchanged(
                    since: record.provenance
                )
            }
            if try await write(commands).count < commands.count { isDone = false }
        }
        return isDone
    }

    /// Blocks move without a two-phase change of holder each. A number that the old carrier allocates at the last moment
    /// is moved by the next pass, or else during the fence that follows the merger.
    func moveBlocks() async throws {
        let companyType = records.tables.ocn(scope.target)?.record.companyType
        for codes in try await inventory.codes().parts(of: MergerInventory.pageSize / 10) {
            var moves: [MergerInventory.BlockMove] = []
            for code in codes {
                let planned = inventory.moves(in: code)
                if !planned.isEmpty, try await adjustNumbers(in: code, { $0.decide }) { moves += planned }
            }
            let step = inventory.step
            // A code moves after its thousands-blocks, so that an interrupted run still finds all of them.
            for isCode in [false, true] {
                let part = moves.filter { ($0.prefix.thousandsDigit == nil) == isCode }
                let commands = part.map { move in
                    let rateCenter = inventory.block(move.prefix.wholeCode)?.rateCenter
                    return Command<BlockRecord>(key: RegisterKeys.key(move.prefix)) { current, _ in
                        step.move(
                            current,
                            seen: move.seen,
                            to: move.route,
                            prefix: move.prefix,
                            companyType: companyType,
                            rateCenter: rateCenter
                        )
                    }.ifUnchanged(since: move.seen?.provenance)
                }
                merger.moved[.blocks] += try await write(commands).count(where: step.hasMoved)
            }
            try await save()
        }
    }

    /// Lets numbers inherit their block's LRN again, now that the block has followed them.
    func unpinRoutes() async throws {
        let step = inventory.step
        for prefix in try await inventory.blocks(of: scope.target) where scope.covers(prefix) {
            guard let block = inventory.block(prefix), step.hasMoved(block), block.routingNumber != nil else {
                continue
            }
            _ = try await adjustNumbers(in: prefix) { $0.unpin }
        }
    }
}

import Algorithms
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
                $1.value?.isReplay == false ? $0 : nil
            }
        }
        try await copy(Set(page.compactMap(\.customer)).subtracting(copied.keys))
        let moved = try await merge(page).filter { $0.ocn == scope.target }
        merger.moved[.numbers] += moved.count
        merger.moved[.ports] += moved.count(where: \.hasOpenSinglePort)
        try await save()
    }

    /// Applies the merger to numbers, and returns their records afterward. `withOrders` says that their port-in orders
    /// move next.
    func merge(_ page: [NumberRecord], withOrders: Bool = false) async throws -> [NumberRecord] {
        try await write(mergeCommands(for: page, withOrders: withOrders))
    }

    private func mergeCommands(for page: [NumberRecord], withOrders: Bool = false) -> [Command<NumberRecord>] {
        inventory.commands(for: page, movedOrders: movedOrders).map { record, merge in
            var merge = merge
            merge.movingPortIn = withOrders ? record.port?.order : nil
            return Command(key: RegisterKeys.key(record.number), decide: merge.decide).ifUnchanged(
                since: record.provenance
            )
        }
    }

    /// Runs `decide` on those of the receiving carrier's numbers in some blocks that it would change, and returns those
    /// that it failed to change.
    private func adjustNumbers(
        in blocks: [BlockPrefix],
        _ decide: (MergeNumber) -> @Sendable (NumberRecord?, UInt64) -> Decision<NumberRecord>
    ) async throws -> [TelephoneNumber] {
        var failed: [TelephoneNumber] = []
        try await inventory.forNumbers(of: scope.target, inAll: blocks) { page in
            let commands = inventory.commands(for: page, movedOrders: movedOrders).compactMap {
                record,
                merge -> Command<NumberRecord>? in
                guard case .write = decide(merge)(record, 0) else { return nil }
                return Command(key: RegisterKeys.key(record.number), decide: decide(merge)).ifUnchanged(
                    since: record.provenance
                )
            }
            let changed = Set(try await write(commands).map(\.number))
            failed += commands.compactMap { RegisterKeys.number($0.key) }.filter { !changed.contains($0) }
        }
        return failed
    }

    /// Blocks move without a two-phase change of holder each. A number that the old carrier allocates at the last moment
    /// is moved by the next pass, or else during the fence that follows the merger.
    func moveBlocks() async throws {
        var planned: [MergerInventory.BlockMove] = []
        for code in try await inventory.codes() {
            planned += inventory.moves(in: code)
            guard planned.count >= Records.batchSize else { continue }
            try await move(blocks: planned)
            planned = []
        }
        if !planned.isEmpty { try await move(blocks: planned) }
    }

    private func move(blocks planned: [MergerInventory.BlockMove]) async throws {
        let companyType = records.tables.ocn(scope.target)?.record.companyType
        let unready = try await adjustNumbers(in: planned.map(\.prefix.wholeCode).uniqued(on: \.self)) { $0.decide }
        let moves = planned.filter { move in !unready.contains { move.prefix.wholeCode.contains($0) } }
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

    /// Lets numbers inherit their block's LRN again, now that the block has followed them.
    func unpinRoutes() async throws {
        let step = inventory.step
        let moved = try await inventory.blocks(of: scope.target).filter { prefix in
            guard scope.covers(prefix), let block = inventory.block(prefix) else { return false }
            return step.hasMoved(block) && block.routingNumber != nil
        }
        // A code's numbers include those of its thousands-blocks.
        let all = Set(moved)
        _ = try await adjustNumbers(in: moved.filter { $0 == $0.wholeCode || !all.contains($0.wholeCode) }) { $0.unpin }
    }
}

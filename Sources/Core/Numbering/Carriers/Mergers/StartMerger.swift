/// Creates the record of a carrier merger. The nodes then do the work.
package struct StartMerger: Sendable {
    package var context: CommandContext
    package var id: Identifier
    package var scope: MergerScope
    package var planned = MergerCounts()
    package var conflicts: [MergerConflict] = []

    package init(context: CommandContext, id: Identifier, scope: MergerScope) {
        self.context = context
        self.id = id
        self.scope = scope
    }

    /// The merger as a dry run reports it.
    package var plan: MergerRecord {
        MergerRecord(
            id: id,
            scope: scope,
            state: .planned,
            planned: planned,
            conflicts: conflicts,
            startedAt: context.now,
            provenance: context.provenance(of: .mergeCarriers, after: nil)
        )
    }

    /// Decides the outcome from the merger's current record and version (`nil` and 0 if it has no record).
    package func decide(current: MergerRecord?, version: UInt64) -> Decision<MergerRecord> {
        var digest = context.digest(of: .mergeCarriers)
        digest.combine("\(scope.source) \(scope.target)")
        for block in scope.blocks { digest.combine(block.description) }
        return context.decideOnce(.mergeCarriers, digest, in: current, version: version) { () throws(Refusal) in
            try context.require(.mergeCarriers, on: .common)
            guard current == nil else { throw .requestIDReused(.mergeCarriers) }
            if let order = conflicts.first(where: \.kind.isBlocking)?.examples.first {
                let rule =
                    "must cover all or none of the numbers in port order \(order); add blocks, or wait until it ends"
                throw .invalid("blocks", "", rule)
            }
            var record = plan
            record.state = .running
            return .write(record)
        }
    }
}

/// Saves a merger's progress, unless another node has saved since `version`. A merger that was stopped in the meantime
/// gets its final counts.
package struct SaveMerger: Sendable {
    package var context: CommandContext
    package var merger: MergerRecord
    package var version: UInt64

    package init(context: CommandContext, merger: MergerRecord, version: UInt64) {
        self.context = context
        self.merger = merger
        self.version = version
    }

    /// Decides the outcome from the merger's current record and version.
    package func decide(current: MergerRecord?, version: UInt64) -> Decision<MergerRecord> {
        guard let current else { return .refuse(.notFound) }
        if current.provenance.requestID == context.requestID { return .repeated(current) }
        let isStopped = current.state == .stopped
        guard version == self.version + (isStopped ? 1 : 0) else { return .refuse(.versionMismatch(current: version)) }
        var record = isStopped ? current : merger
        record.moved = merger.moved
        record.provenance = context.provenance(of: .mergeCarriers, after: current.provenance)
        if record.state == .completed {
            record.endedAt = max(record.updatedAt, merger.endedAt ?? .epoch)
            record.deactivation = Deactivation(began: version + 1)
        }
        return .write(record)
    }
}

/// Ends a running merger. Stopping it again has no effect.
package struct StopMerger: Sendable {
    package var context: CommandContext

    package init(context: CommandContext) {
        self.context = context
    }

    /// Decides the outcome from the merger's current record and version.
    package func decide(current: MergerRecord?, version: UInt64) -> Decision<MergerRecord> {
        context.decideOnExisting(.mergeCarriers, current, orElse: .notFound) { current in
            var record = current
            guard record.state != .stopped else { return .repeated(record) }
            guard record.state == .running else {
                let rule = "has already completed, so it can't be stopped"
                return .refuse(.invalid("merger", "", rule))
            }
            record.state = .stopped
            record.provenance = context.provenance(of: .mergeCarriers, after: record.provenance)
            record.endedAt = record.updatedAt
            return .write(record)
        }
    }
}

/// Finishes a split or a join, once the new blocks exist: the parts of the old block that they leave over become blocks
/// of their own, and then the old block is freed. The narrowest block decides meanwhile, so no number is ever without one.
package struct ReplaceBlock: Sendable {
    private let context: CommandContext
    private let old: BlockRecord
    /// The time of the LRN that the holder keeps, which must follow all others in the old block.
    private let keptAt: Timestamp

    package init(context: CommandContext, old: BlockRecord, keptAt: Timestamp) {
        (self.context, self.old, self.keptAt) = (context, old, keptAt)
    }

    /// Gives a part that is left over what the old block has.
    package func keep(_ part: BlockPrefix, current: BlockRecord?) -> Decision<BlockRecord> {
        var record = old
        (record.prefix, record.deactivation, record.requests) = (
            part, current?.deactivation, current?.requests ?? RequestRing()
        )
        return written(record, after: current)
    }

    /// The old block `keepsLRN` for its holder only if no new one can, or clearing a new one's LRN would bring it back.
    package func free(for successors: [BlockSuccession.Successor], keepingLRN keepsLRN: Bool) -> Decision<BlockRecord> {
        var record = old
        (record.holder, record.companyType, record.routingNumber, record.availability) = (nil, nil, nil, .open)
        // An unfinished change of holder would make the block go on deciding for its numbers.
        (record.deactivation, record.succession) = (
            nil, BlockSuccession(route: BlockRoute(old), successors: successors)
        )
        return written(record, after: keepsLRN ? old : record)
    }

    private func written(_ next: BlockRecord, after current: BlockRecord?) -> Decision<BlockRecord> {
        var record = next
        record.keepLRNs(of: current, at: keptAt)
        record.provenance = context.provenance(of: .manageBlocks, after: current?.provenance)
        return .write(record)
    }
}

extension BlockRecord {
    /// Returns a next version that changes nothing, so that a write which expects the current one can no longer happen.
    package static func unchanged(_ current: BlockRecord?, _ prefix: BlockPrefix, _ context: CommandContext)
        -> BlockRecord
    {
        let provenance = context.provenance(of: .manageBlocks, after: current?.provenance, isAttempt: current != nil)
        var record = current ?? BlockRecord(prefix: prefix, holder: nil, provenance: provenance)
        record.provenance = provenance
        record.provenance.time = current?.updatedAt ?? provenance.time
        return record
    }
}

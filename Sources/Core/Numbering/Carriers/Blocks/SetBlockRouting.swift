/// Sets the LRN for a carrier's numbers in a block. The holder controls its own, and a former holder the one that it kept.
package struct SetBlockRouting: Sendable {
    package var context: CommandContext
    /// The block's LRN, or `nil` to use the LRN from the carrier's own routing settings.
    package var routingNumber: TelephoneNumber?

    package init(context: CommandContext, routingNumber: TelephoneNumber?) {
        self.context = context
        self.routingNumber = routingNumber
    }

    /// Decides the outcome from the block's current record and version (`nil` and 0 if it has no record).
    package func decide(current: BlockRecord?, version: UInt64) -> Decision<BlockRecord> {
        var digest = context.digest(of: .setRouting)
        digest.combine(routingNumber?.digits)
        return context.decideOnce(.setRouting, digest, in: current, version: version) { () throws(Refusal) in
            let carrier = current?.carrier(routedBy: context.caller)
            try context.require(.setRouting, on: .init(ocn: carrier))
            guard var record = current else {
                throw .notFound
            }
            guard let carrier else {
                throw .blockNotHeld
            }
            try refuse(context.mismatch(with: version))
            if carrier == record.holder { record.routingNumber = routingNumber }
            record.keep(carrier == record.holder ? nil : routingNumber, for: carrier, at: context.now)
            return .write(record)
        }
    }
}

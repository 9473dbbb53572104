/// Sets the LRN for a carrier's numbers in a block. The holder controls its own, and a former holder the one that it kept.
public struct SetBlockRouting: Sendable {
    public var context: CommandContext
    /// The block's LRN, or `nil` to use the LRN from the carrier's own routing settings.
    public var routingNumber: TelephoneNumber?

    public init(context: CommandContext, routingNumber: TelephoneNumber?) {
        self.context = context
        self.routingNumber = routingNumber
    }

    /// Decides the outcome from the block's current record and version (`nil` and 0 if it has no record).
    public func decide(current: BlockRecord?, version: UInt64) -> Decision<BlockRecord> {
        var digest = context.digest(of: .setRouting)
        digest.combine(routingNumber?.digits)
        if let answer = context.replay(of: .setRouting, digest: digest, in: current) {
            return answer
        }
        let carrier = current?.carrier(routedBy: context.caller)
        if let denial = context.denial(of: .setRouting, resource: .init(ocn: carrier)) {
            return .refuse(denial)
        }
        guard var record = current else {
            return .refuse(.notFound)
        }
        guard let carrier else {
            return .refuse(.blockNotHeld)
        }
        if let refusal = context.mismatch(with: version) {
            return .refuse(refusal)
        }
        if carrier == record.holder { record.routingNumber = routingNumber }
        record.keep(carrier == record.holder ? nil : routingNumber, for: carrier, at: context.now)
        context.sign(
            &record,
            operation: .setRouting,
            digest: digest,
            version: version,
            previous: current?.provenance
        )
        return .write(record)
    }
}

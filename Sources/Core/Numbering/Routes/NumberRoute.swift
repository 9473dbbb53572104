/// The routing data for a number, which a switch queries before it sends a call.
public struct NumberRoute: Hashable, Sendable {
    public let number: TelephoneNumber
    /// The carrier that serves the number, or `nil` if the number is not in use.
    public let ocn: OCN?
    /// Whether the serving carrier differs from the block holder, so that routing by the dialed digits would be wrong.
    public let isPorted: Bool
    /// The LRN of the switch that receives the call, or `nil` if the carrier has not set one.
    public let routingNumber: TelephoneNumber?

    /// The states in which a carrier receives calls for a number, even if only to announce that it is out of service.
    private static let routedStates: Set<NumberState> = [.assigned, .suspended, .intermediate, .administrative]

    /// Derives a number's route from a node's local data.
    ///
    /// The number's own LRN takes precedence over its block's, and the block's over the carrier's. A block's LRN
    /// applies only if the number's current carrier holds the block, so a ported-out number does not use it. If the
    /// node does not have the gaining carrier's routing yet, it uses the LRN that was recorded with the port.
    ///
    /// `record` is `nil` for a number that was never allocated. `blocks` are the records of the enclosing blocks,
    /// narrowest first. `carrier` returns a carrier's record, or `nil` if it has none.
    public init(
        of number: TelephoneNumber,
        record: NumberRecord?,
        blocks: [BlockRecord],
        at now: Timestamp,
        carrier: (OCN) -> OCNRecord?
    ) {
        self.number = number
        guard let record = record?.settled(at: now), let ocn = record.ocn,
            Self.routedStates.contains(record.effectiveState(at: now))
        else {
            ocn = nil
            isPorted = false
            routingNumber = nil
            return
        }
        self.ocn = ocn
        isPorted = (blocks.first?.holder ?? record.originalOCN ?? ocn) != ocn
        routingNumber =
            record.routingNumber
            ?? blocks.first { $0.holder == ocn && $0.routingNumber != nil }?.routingNumber
            ?? carrier(ocn)?.routing.routingNumber(for: number)
            ?? record.broughtRoutingNumber
    }
}

extension NumberRecord {
    /// The LRN recorded with the last port, if the number is still with that port's gaining carrier.
    fileprivate var broughtRoutingNumber: TelephoneNumber? {
        port?.state == .completed && port?.gaining == ocn ? gainingRoutingNumber : nil
    }
}

/// The holder of a block. Numbers that were allocated before the block was granted stay with their carriers.
package struct BlockRecord: DeactivatableRecord {
    package var prefix: BlockPrefix
    /// The carrier that holds the block, or `nil` if the block was returned to the open pool. A returned block's
    /// numbers are in the open pool even if a carrier holds the block's CO code.
    package var holder: OCN?
    package var availability = BlockAvailability.open
    /// The holder's company type when it received the block.
    package var companyType: CompanyType?
    /// The LRN for the holder's numbers in the block, or `nil` to use the LRN from the carrier's own routing settings.
    package var routingNumber: TelephoneNumber?
    /// At most one for each former holder.
    package var keptLRNs: [KeptLRN] = []
    /// Set while the block is free because a split or a join replaced it.
    package var succession: BlockSuccession?
    /// The block's rate center, or `nil` if no imported block list has specified one.
    package var rateCenter: RateCenter?
    /// The change of holder in progress, if any. No numbers are allocated from the block until the change of holder is
    /// complete.
    package var deactivation: Deactivation?
    package var provenance: Provenance
    package var requests: RequestRing

    package init(
        prefix: BlockPrefix,
        holder: OCN?,
        companyType: CompanyType? = nil,
        routingNumber: TelephoneNumber? = nil,
        rateCenter: RateCenter? = nil,
        deactivation: Deactivation? = nil,
        provenance: Provenance,
        requests: RequestRing = RequestRing()
    ) {
        self.prefix = prefix
        self.holder = holder
        self.companyType = companyType
        self.routingNumber = routingNumber
        self.rateCenter = rateCenter
        self.deactivation = deactivation
        self.provenance = provenance
        self.requests = requests
    }

    /// Whether the block is neither held nor withheld.
    package var isFree: Bool { holder == nil && availability == .open }
}

/// Whether numbers are allocated from a block. Under +1, every block is open.
package enum BlockAvailability: String, CaseIterable, Sendable {
    /// The holder can allocate from the block. Without a holder, the block is free and can be granted.
    case open
    /// The holder keeps the numbers that are in use, but gets no new ones.
    case closed
    /// The regulator keeps the block back. It has no holder and can't be granted.
    case withheld
}

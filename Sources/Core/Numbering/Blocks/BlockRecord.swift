/// The holder of a block. Numbers that were allocated before the block was granted stay with their carriers.
public struct BlockRecord: DeactivatableRecord {
    public var prefix: BlockPrefix
    /// The carrier that holds the block, or `nil` if the block was returned to the open pool. A returned block's
    /// numbers are in the open pool even if a carrier holds the block's CO code.
    public var holder: OCN?
    public var availability = BlockAvailability.open
    /// The holder's company type when it received the block.
    public var companyType: CompanyType?
    /// The LRN for the holder's numbers in the block, or `nil` to use the LRN from the carrier's own routing settings.
    public var routingNumber: TelephoneNumber?
    /// At most one for each former holder.
    package var keptLRNs: [KeptLRN] = []
    /// Set while the block is free because a split or a join replaced it.
    package var succession: BlockSuccession?
    /// The block's rate center, or `nil` if no imported block list has specified one.
    public var rateCenter: RateCenter?
    /// The change of holder in progress, if any. No numbers are allocated from the block until the change of holder is
    /// complete.
    public var deactivation: Deactivation?
    public var provenance: Provenance
    public var requests: RequestRing

    public init(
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
@nonexhaustive(warn)
public enum BlockAvailability: String, CaseIterable, Sendable {
    /// The holder can allocate from the block. Without a holder, the block is free and can be granted.
    case open
    /// The holder keeps the numbers that are in use, but gets no new ones.
    case closed
    /// The regulator keeps the block back. It has no holder and can't be granted.
    case withheld
}

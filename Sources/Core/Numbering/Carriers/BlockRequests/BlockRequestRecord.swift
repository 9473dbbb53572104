/// A carrier's request for a block, with its purpose and the registry's response.
public struct BlockRequestRecord: RegistryRecord {
    @nonexhaustive(warn)
    public enum State: String, CaseIterable, Sendable {
        /// Waiting for the registry's response.
        case open
        case granted
        case refused
        /// The carrier no longer needs the block.
        case withdrawn
    }

    package var id: BlockRequestID
    /// The carrier that would receive the block.
    package var ocn: OCN
    /// The area code in which the carrier wants a block. Outside +1, it can be any prefix.
    package var area: AreaCode
    /// The NPA of `area`, or 0 outside +1.
    package var areaCode: UInt16 {
        get { area.nanp ?? 0 }
        set { area = AreaCode(nanp: newValue) }
    }
    /// The preferred rate center or city, at most 60 characters, or `nil` for no preference.
    package var place: String?
    /// Whether the request is for an entire CO code instead of a thousands-block.
    package var isWholeCode: Bool
    /// Why the carrier needs the block, 1 to 1,000 characters.
    package var purpose: String
    package var state: State
    /// The block that was granted.
    package var block: BlockPrefix?
    /// Why the request was refused, at most 1,000 characters.
    package var reason: String?
    /// The account to notify of the response, or `nil` if the request was not made from a user's account.
    package var account: MailAddress?
    package var createdAt: Timestamp
    package var provenance: Provenance
    package var requests: RequestRing

    package init(
        id: BlockRequestID,
        ocn: OCN,
        areaCode: UInt16,
        place: String? = nil,
        isWholeCode: Bool = false,
        purpose: String,
        state: State = .open,
        block: BlockPrefix? = nil,
        reason: String? = nil,
        account: MailAddress? = nil,
        createdAt: Timestamp,
        provenance: Provenance,
        requests: RequestRing = RequestRing()
    ) {
        self.id = id
        self.ocn = ocn
        area = AreaCode(nanp: areaCode)
        self.place = place
        self.isWholeCode = isWholeCode
        self.purpose = purpose
        self.state = state
        self.block = block
        self.reason = reason
        self.account = account
        self.createdAt = createdAt
        self.provenance = provenance
        self.requests = requests
    }
}

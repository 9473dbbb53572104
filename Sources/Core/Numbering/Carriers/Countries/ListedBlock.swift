/// A block outside +1 as a list describes it.
package struct ListedBlock: Hashable, Sendable {
    package var prefix: BlockPrefix
    /// The holder, if the list has OCNs.
    package var ocn: OCN?
    /// The holder's national code or name, if the list has no OCN for it.
    package var holderName: String?
    /// The holder's ID in the list, which outlasts a change of name.
    package var holderID: String?
    package var availability = BlockAvailability.open
    package var routingNumber: TelephoneNumber?

    package init(_ prefix: BlockPrefix) { self.prefix = prefix }

    package var isHeld: Bool { ocn != nil || holderName != nil }
    package var isFree: Bool { !isHeld && availability == .open }
}

/// A carrier's customer: a company with many numbers, each of which refers to this record. Only the customer's carrier
/// can see the record.
package struct CustomerRecord: RegistryRecord {
    /// The customer's ID, which is the record's storage key and never changes.
    package var id: CustomerID
    /// The customer's name, 1 to 100 characters.
    package var name: String
    /// The carrier's own ID for the customer, such as a billing account number. The reference has at most 64
    /// characters.
    package var reference: String?
    /// The customer's contact, who also receives notifications about all of the customer's numbers.
    package var contact: OCNRecord.Contact?
    /// Whether the customer was removed. Numbers can no longer be assigned to a removed customer.
    package var isRemoved: Bool
    package var provenance: Provenance
    package var requests: RequestRing

    package init(
        id: CustomerID,
        name: String,
        reference: String? = nil,
        contact: OCNRecord.Contact? = nil,
        isRemoved: Bool = false,
        provenance: Provenance,
        requests: RequestRing = RequestRing()
    ) {
        self.id = id
        self.name = name
        self.reference = reference
        self.contact = contact
        self.isRemoved = isRemoved
        self.provenance = provenance
        self.requests = requests
    }
}

/// The custom fields of one carrier, or those of the whole registry.
package struct FieldCatalog: RegistryRecord {
    /// How many fields can be added. A merger can bring more.
    package static let limit = 20
    /// The size of a catalog with its removed and merged fields.
    static let capacity = 200

    /// `nil` for the registry's catalog.
    package var ocn: OCN?
    /// Sorted by name.
    package var fields: [CustomField]
    package var provenance: Provenance
    package var requests: RequestRing

    package init(ocn: OCN?, fields: [CustomField], provenance: Provenance, requests: RequestRing) {
        self.ocn = ocn
        self.fields = fields
        self.provenance = provenance
        self.requests = requests
    }

    /// The right to change a catalog. A carrier's fields belong to everyone who can update all of its numbers.
    package static func operation(for ocn: OCN?) -> Operation { ocn == nil ? .managePolicy : .updateNumber }
}

extension FieldCatalog: ErasableRecord {}

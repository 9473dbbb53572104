import Numbering

extension CustomerRecord: WireRecord {
    package static let layout = RecordLayout<Self>(
        "customer",
        Self(id: CustomerID(ocn: .blank, bits: 0), name: "", provenance: .blank),
        [
            Field(3, "id", required: \.id, .customerID),
            Field(4, "name", \.name, .string),
            Field(5, "reference", optional: \.reference, .string),
            Field(6, "contact", optional: \.contact, .message(OCNRecord.Contact.table)),
            Field(7, "is_removed", \.isRemoved, .flag),
        ]
    )
}

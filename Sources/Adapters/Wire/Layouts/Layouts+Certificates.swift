import Numbering

extension CarrierCertificate: WireRecord {
    package static let layout = RecordLayout<Self>(
        "carrier_certificate",
        Self(ocn: .blank, certificate: NumberCertificate.table.blank, provenance: .blank),
        [
            Field(3, "ocn", required: \.ocn, .ocn),
            Field(4, "certificate", required: \.certificate, .message(NumberCertificate.table)),
            Field(5, "removed_at", optional: \.removedAt, .time),
        ]
    )
}

extension NumberCertificate {
    static let table = FieldTable<Self>(
        Self(pemChain: "", fingerprint: [], serialNumber: "", notBefore: .epoch, notAfter: .epoch),
        [
            Field(1, "pem_chain", \.pemChain, .string),
            Field(2, "fingerprint", \.fingerprint, .bytes),
            Field(3, "serial_number", \.serialNumber, .string),
            Field(4, "not_before", \.notBefore, .time),
            Field(5, "not_after", \.notAfter, .time),
        ]
    )
}

/// A SHAKEN certificate that a carrier uses to sign calls from all of its numbers. The certificate's TNAuthList
/// contains the OCN.
///
/// A carrier can have several certificates at once so that it can rotate them. A removed certificate is kept until it
/// expires, so that it can appear in the revocation list. Source: ATIS-1000080; RFC 8226, section 9.
package struct CarrierCertificate: RegistryRecord {
    package var ocn: OCN
    package var certificate: NumberCertificate
    /// When the certificate was removed, or `nil` while it is in use.
    package var removedAt: Timestamp?
    package var provenance: Provenance
    package var requests: RequestRing

    package init(
        ocn: OCN,
        certificate: NumberCertificate,
        removedAt: Timestamp? = nil,
        provenance: Provenance,
        requests: RequestRing = RequestRing()
    ) {
        self.ocn = ocn
        self.certificate = certificate
        self.removedAt = removedAt
        self.provenance = provenance
        self.requests = requests
    }
}

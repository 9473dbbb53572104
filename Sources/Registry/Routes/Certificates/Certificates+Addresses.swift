public import Numbering
import Paxos
import Replication

extension Certificates {
    /// Returns the URL of a carrier's certificate (`x5u`), or `nil` if this node's address is unknown.
    ///
    /// The URL includes the fingerprint, so verifiers do not confuse a renewed certificate with a cached one.
    public func address(of certificate: NumberCertificate, _ ocn: OCN) -> String? {
        address("/v1/ocns/\(ocn)/certificates/\(certificate.fingerprintText).pem")
    }

    /// Returns the URL of a number's certificate.
    public func address(of certificate: NumberCertificate, _ number: TelephoneNumber) -> String? {
        address("/v1/numbers/\(number.digits)/certificates/\(certificate.fingerprintText).pem")
    }

    private func address(_ path: String) -> String? {
        let status = records.status
        let own = (status.next ?? status.membership).members.first { $0.node == status.node }
        return own.flatMap { $0.api.hasPrefix("http") ? $0.api + path : nil }
    }
}

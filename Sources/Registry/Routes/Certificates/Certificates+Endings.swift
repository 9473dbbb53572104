public import Numbering

/// A warning that a carrier will soon be unable to sign calls.
public struct CertificateEnding: Sendable {
    public let ocn: OCN
    /// When the carrier's last certificate expires.
    public let end: Timestamp
    /// When the warning is due.
    public let since: Timestamp
    /// The warning's unique ID, which is the same on every node.
    public let cause: String
    /// The node that accepted the certificate and is therefore responsible for sending the warning.
    public let node: UInt16
}

extension Certificates {
    /// The lead times of the warnings that a carrier receives before its certificate expires, in days. A warning is
    /// skipped if its lead time exceeds a quarter of the certificate's lifetime.
    private static let days = [60, 14, 3]

    /// Returns the warnings that have become due since `start`.
    public func endings(since start: Timestamp, until now: Timestamp) -> [CertificateEnding] {
        records.tables.ocns.flatMap { carrier -> [CertificateEnding] in
            let ocn = carrier.record.ocn
            guard let last = list(of: ocn).first?.record else { return [] }
            let (begin, end) = (last.certificate.notBefore, last.certificate.notAfter)
            return Self.days.compactMap { days in
                let time = end.adding(days: -days)
                // Skip warnings that were already due when the certificate was added: the carrier already knew the
                // expiration date at that time.
                guard time > start, time <= now, time > last.provenance.time, begin.adding(days: 4 * days) <= end else {
                    return nil
                }
                return CertificateEnding(
                    ocn: ocn,
                    end: end,
                    since: time,
                    cause: "\(ocn)-\(last.certificate.fingerprintText).\(days)",
                    node: last.provenance.node
                )
            }
        }
    }
}

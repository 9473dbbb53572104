public import Numbering

/// A warning that a carrier will soon be unable to sign calls.
public struct CertificateEnding: Sendable {
    public let ocn: OCN
    /// When its last certificate ends.
    public let end: Timestamp
    /// When it is time to tell.
    public let since: Timestamp
    /// The same at every node, and another one for each time.
    public let cause: String
    /// The node that tells: the one that took the certificate.
    public let node: UInt16
}

extension Certificates {
    /// So many days before the end carriers are told, if that is not more than a quarter of the certificate's life.
    private static let days = [60, 14, 3]

    /// What it has become time to tell since a time.
    public func endings(since start: Timestamp, until now: Timestamp) -> [CertificateEnding] {
        records.tables.ocns.flatMap { carrier -> [CertificateEnding] in
            let ocn = carrier.record.ocn
            guard let last = list(of: ocn).first?.record else { return [] }
            let (begin, end) = (last.certificate.notBefore, last.certificate.notAfter)
            return Self.days.compactMap { days in
                let time = end.adding(days: -days)
                // Skip warnings that were already due when the certificate was added: the carrier knew its expiration
                // then.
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

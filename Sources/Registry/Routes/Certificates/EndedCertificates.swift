import Numbering
import Paxos
import Replication
import Synchronization
import Wire

/// Tracks the certificates that were taken off a phone number before they expired, because the number was ported or
/// released, or because the certificate was removed or replaced.
///
/// The index lists the candidate certificates, and each number's history shows when the number lost its certificate.
/// Every node therefore finds the same certificates, regardless of which node wrote the change.
final class EndedCertificates: Sendable {
    let records: Records
    private let checker: any NumberCertificateChecking
    /// A cache of revocation list entries, keyed by index row. A cached entry never changes.
    private let known = Mutex<[[UInt8]: RevokedCertificate]>([:])

    /// The maximum number of certificates on a revocation list. If there are more, no list is produced, because an
    /// incomplete list is worse than no list.
    private static let greatestCount = 1_000_000
    private static let rowsAtOnce = 1_000
    private static let versionsAtOnce: UInt64 = 64

    init(records: Records, checker: any NumberCertificateChecking) {
        self.records = records
        self.checker = checker
    }

    /// Returns the certificates that a revocation list issued at `time` must include, or `nil` if there are too many.
    func list(at time: Timestamp) async -> [RevokedCertificate]? {
        var list: [RevokedCertificate] = []
        var found: [[UInt8]: RevokedCertificate] = [:]
        let start = RegistryIndex.pastCertificates(endingSince: RevocationList.earliestEnd(at: time))
        for await rows in records.registers.scan(index: RegistryIndex.pastCertificates, after: start).whole {
            for row in rows {
                guard let ended = await ended(row) else { continue }
                list.append(ended.certificate)
                if ended.isCertain { found[row] = ended.certificate }
            }
            guard list.count <= Self.greatestCount else { return nil }
        }
        // Drop entries that have expired.
        known.withLock { $0 = found }
        return list
    }

    /// Refuses a certificate that was taken off any number that it covers. Such a certificate stays on the revocation
    /// list until it expires. Source: RFC 5280, section 3.3.
    func refusal(of certificate: NumberCertificate) async -> Refusal? {
        // A lagging node can accept a certificate that was only just taken off a number. The certificate must still be
        // valid for the number, and the caller must be allowed to update the number.
        guard let prefix = RegistryIndex.pastCertificates(like: certificate) else { return nil }
        for row in await records.registers.scan(index: prefix).first(Self.rowsAtOnce) {
            guard await ended(row) != nil, let number = RegistryIndex.readPastCertificate(row)?.number else { continue }
            let rule = "must be new; this one was removed from \(number) and is on the revocation list"
            return .field(FieldError(field: NumberField.certificate.name, value: "", rule: rule))
        }
        return nil
    }

    /// Returns the revocation list entry for the certificate in an index row, or `nil` if the number still has that
    /// certificate or never had it.
    ///
    /// `isCertain` says whether the number's history is complete from the time the certificate was taken off the
    /// number.
    private func ended(_ row: [UInt8]) async -> (certificate: RevokedCertificate, isCertain: Bool)? {
        if let certificate = known.withLock({ $0[row] }) { return (certificate, true) }
        guard let (number, fingerprint) = RegistryIndex.readPastCertificate(row) else { return nil }
        let key = RegisterKeys.key(number)
        guard let present = records.registers.local(key)?.version, var later = NumberRecord(content: present.content),
            later.certificate?.fingerprint != fingerprint
        else { return nil }
        var laterVersion = present.number
        var end = present.number
        while end > 1 {
            let start = end > Self.versionsAtOnce ? end - Self.versionsAtOnce : 1
            for version in await records.registers.history(key, start...(end - 1)).reversed() {
                guard let record = NumberRecord(content: version.content) else { continue }
                if let certificate = record.certificate, certificate.fingerprint == fingerprint {
                    guard let revoked = revoked(certificate, of: record, by: later) else { return nil }
                    return (revoked, laterVersion == version.number + 1)
                }
                (later, laterVersion) = (record, version.number)
            }
            end = start
        }
        return nil
    }

    private func revoked(
        _ certificate: NumberCertificate,
        of record: NumberRecord,
        by later: NumberRecord
    ) -> RevokedCertificate? {
        let reason: RevokedCertificate.Reason =
            later.certificate != nil
            ? .superseded : later.ocn != nil && later.ocn != record.ocn ? .affiliationChanged : .cessationOfOperation
        return checker.revoked(certificate, since: later.provenance.time, reason)
    }
}

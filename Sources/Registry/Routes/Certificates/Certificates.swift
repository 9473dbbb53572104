import Numbering
import Replication
import Synchronization
import Wire

/// Manages STIR/SHAKEN call-signing certificates: carriers' certificates, the files that verifiers fetch, and the
/// revocation list.
public final class Certificates: Sendable {
    let records: Records
    let ended: EndedCertificates
    let checker: any NumberCertificateChecking
    let signer: any RevocationListSigning
    /// This node's latest revocation list. The list is built only once for each update time, even if the build fails.
    private let latest = Mutex<(update: Timestamp, list: Task<SignedRevocationList?, Never>)?>(nil)

    /// The maximum number of active certificates per carrier.
    private static let greatestCount = 20
    /// The maximum size of a certificate file that verifiers read.
    private static let fileByteCount = 8_192
    private static let shortestName = 8

    init(
        records: Records,
        ended: EndedCertificates,
        checker: any NumberCertificateChecking,
        signer: any RevocationListSigning
    ) {
        self.records = records
        self.ended = ended
        self.checker = checker
        self.signer = signer
    }

    // MARK: - Of carriers

    /// Adds a carrier's certificate. `text` is the certificate chain in any common format.
    package func add(
        _ text: String,
        to ocn: OCN,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<CarrierCertificate> {
        let context = records.context(request)
        try records.authorize(.manageCertificates, caller: request.caller, resource: .init(ocn: ocn))
        guard await records.ocn(ocn) != nil else { throw .rejected(.ocnUnknown(ocn)) }
        let certificate = try await requesting { try checker.check(text, for: ocn, at: context.now) }
        // The count is local, so concurrent requests can exceed the limit, which only keeps the table small.
        let used = list(of: ocn).filter { $0.record.certificate.notAfter >= context.now }
        guard used.count < Self.greatestCount || used.contains(where: { $0.record.certificate == certificate }) else {
            let rule = "would exceed the limit of \(Self.greatestCount) certificates; remove a certificate first"
            throw .invalid("certificate", rule: rule)
        }
        guard let key = RegisterKeys.key(certificate: certificate.fingerprintText, of: ocn) else { throw .unreadable }
        return try await records.run(key, AddCertificate(context: context, ocn: ocn, certificate: certificate).decide)
    }

    /// Permanently removes a carrier's certificate. `name` is the certificate's fingerprint or a prefix of the
    /// fingerprint.
    package func remove(
        _ name: String,
        of ocn: OCN,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<CarrierCertificate> {
        try records.authorize(.manageCertificates, caller: request.caller, resource: .init(ocn: ocn))
        guard let entry = entry(name, of: ocn),
            let key = RegisterKeys.key(certificate: entry.record.certificate.fingerprintText, of: ocn)
        else { throw .rejected(.notFound) }
        return try await records.run(key, RemoveCertificate(context: records.context(request), ocn: ocn).decide)
    }

    /// Lists a carrier's active certificates, latest expiration first. Certificates are public.
    package func list(of ocn: OCN) -> [Versioned<CarrierCertificate>] {
        records.tables.certificates(of: ocn).filter { $0.record.removedAt == nil }
    }

    /// Returns an active certificate by its fingerprint or a prefix of the fingerprint. Returns `nil` unless exactly
    /// one certificate matches.
    package func show(_ name: String, of ocn: OCN) -> Versioned<CarrierCertificate>? {
        entry(name, of: ocn).flatMap { $0.record.removedAt == nil ? $0 : nil }
    }

    /// Returns the history of a carrier's certificate, which shows who added and removed it. Only the carrier and
    /// system administrators can read the history.
    package func history(
        of name: String,
        _ ocn: OCN,
        _ window: HistoryWindow = .first,
        caller: Caller
    ) async throws(RequestFailure) -> RecordHistory {
        guard let entry = entry(name, of: ocn),
            let key = RegisterKeys.key(certificate: entry.record.certificate.fingerprintText, of: ocn)
        else { throw .rejected(.notFound) }
        return try await records.history(at: key, window, caller) { (_: CarrierCertificate?) in
            .init(ocn: ocn)
        }
    }

    /// Like `show`, but includes removed certificates so that a removal can be retried.
    private func entry(_ name: String, of ocn: OCN) -> Versioned<CarrierCertificate>? {
        // A lagging node reports a new certificate as not found. Nothing is written then, and a retry finds it.
        // Also accept the format that OpenSSL prints, which is uppercase with colons.
        let name = name.lowercased().replacing(":", with: "")
        guard name.utf8.count >= Self.shortestName else { return nil }
        let found = records.tables.certificates(of: ocn).filter {
            $0.record.certificate.fingerprintText.hasPrefix(name)
        }
        return found.count == 1 ? found.first : nil
    }

    // MARK: - For verifiers

    /// Returns the file for a number's certificate, or `nil` if the certificate has been replaced or removed.
    public func file(_ fingerprint: String, of number: TelephoneNumber) -> String? {
        let record = records.local(RegisterKeys.key(number), as: NumberRecord.self)?.record.settled(at: records.now)
        return record?.certificate.flatMap { $0.fingerprintText == fingerprint ? Self.file($0) : nil }
    }

    /// Returns the certificate chain, starting at the leaf and truncated to the size that verifiers read. The omitted
    /// certificates are those nearest the root, which verifiers already have.
    public static func file(_ certificate: NumberCertificate) -> String {
        let end = "-----END CERTIFICATE-----\n"
        var file = ""
        for part in certificate.pemChain.split(separator: end) {
            let text = part + end
            guard file.isEmpty || file.utf8.count + text.utf8.count <= fileByteCount else { break }
            file += text
        }
        return file
    }

    /// Returns the current revocation list, or `nil` if this node cannot produce it. The reason for a failure is
    /// logged.
    public func revocationList() async -> SignedRevocationList? {
        let update = RevocationList.update(at: records.now)
        let task = latest.withLock { latest in
            if let latest, latest.update == update { return latest.list }
            let task = Task { await makeList(update) }
            latest = (update, task)
            return task
        }
        return await task.value
    }

    /// Forgets numbers' former certificates once they have expired.
    var expiration: BackgroundTask {
        // Allow a day for clock skew.
        let end: @Sendable (Timestamp) -> [UInt8] = {
            RegistryIndex.pastCertificates(endingSince: RevocationList.earliestEnd(at: $0).adding(days: -1))
        }
        return BackgroundTask(
            "old-certificates",
            on: records,
            .init(every: .seconds(3_600), after: .seconds(3_600), batchSize: WorkList.pageSize),
            list: .index(RegistryIndex.pastCertificates, through: end) { row in
                RegistryIndex.readPastCertificate(row).map { RegisterKeys.key($0.number) }
            },
            // A leftover row does no harm, so it never counts as overdue.
            due: { [records] _ in Due(since: records.now, by: .everyNode) },
            batch: { [records] items in
                await records.registers.forgetIndex(items.map(\.row))
                return [:]
            }
        )
    }

    private func makeList(_ update: Timestamp) async -> SignedRevocationList? {
        let removed = records.tables.certificates.compactMap { entry -> RevokedCertificate? in
            let record = entry.record
            return record.removedAt.flatMap { checker.revoked(record.certificate, since: $0, .cessationOfOperation) }
        }
        guard let ended = await ended.list(at: update) else { return nil }
        let list = RevocationList(of: removed + ended, thisUpdate: update)
        return await signer.sign(list).map { SignedRevocationList(list: list, bytes: $0) }
    }
}

/// A revocation list that a node has signed.
public struct SignedRevocationList: Sendable {
    package let list: RevocationList
    /// The list in DER.
    public let bytes: [UInt8]
}

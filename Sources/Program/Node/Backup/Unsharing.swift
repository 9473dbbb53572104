import Numbering
import Paxos
import Replication
import Wire

/// Turns the registers of a shared cluster's backup into those of a cluster with one operator.
///
/// The founder's administrators and auditors name no company. They get its name here, or they would belong to the company that
/// shares the cluster next.
struct Unsharing {
    let founder: String
    /// The same for every store, because all must get the same versions.
    let time: Timestamp

    /// Returns what to store for a part of a register's history.
    func versions(of key: RegisterKey, _ versions: [Version], isLast: Bool) -> [Version] {
        if key == RegisterKeys.charter || RegisterKeys.isAuthorities(key) { return [] }
        guard isLast, let last = versions.last, let content = namingFounder(key, last.content) else { return versions }
        return versions + [.hashed(content, after: last)]
    }

    private func namingFounder(_ key: RegisterKey, _ content: [UInt8]) -> [UInt8]? {
        switch RegisterKeys.kind(of: key) {
        case .apiKey:
            guard var record = try? APIKeyRecord(decoding: content), record.role.isForAllCarriers,
                record.company == nil
            else { return nil }
            record.company = founder
            // A revoked key's provenance says who revoked it.
            if record.revokedAt == nil { record.provenance = provenance(.manageAPIKeys, after: record.provenance) }
            return RecordCodec.encode(record, over: content)
        case .account:
            guard var record = try? AccountRecord(decoding: content), record.role.isForAllCarriers,
                record.company == nil, !record.isErased
            else { return nil }
            (record.company, record.provenance) = (founder, provenance(.manageAccounts, after: record.provenance))
            return RecordCodec.encode(record, over: content)
        default: return nil
        }
    }

    private func provenance(_ operation: Numbering.Operation, after previous: Provenance) -> Provenance {
        guard let id = RequestID("restore-\(time.millisecondsSinceEpoch)") else {
            preconditionFailure("a request ID may have letters, digits and hyphens")
        }
        return Provenance(
            time: max(time, previous.time),
            actor: "cluster",
            role: .systemAdministrator,
            node: 1,
            operation: operation,
            requestID: id
        )
    }
}

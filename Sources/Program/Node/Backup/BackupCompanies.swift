import Numbering
import Paxos
import PeerTransport
import Registry
import Replication
import Wire

/// What a backup says about the companies that shared the cluster.
package struct BackupCompanies: Sendable {
    /// Empty if the backup has no charter.
    package private(set) var names: [String] = []
    private var authorities: [RegisterKey: CompanyAuthorities] = [:]
    private var hasCompanyKeys: Bool = false

    /// Whether the cluster was shared, but the backup is from 0.5.0, which left out the charter.
    package var areLost: Bool { names.isEmpty && hasCompanyKeys }

    /// Whether a company's signature on a join request can be checked.
    package func hasAuthority(of name: String) -> Bool { authorities[RegisterKeys.key(authoritiesOf: name)] != nil }

    /// Takes in a register's chosen version.
    mutating func note(_ key: RegisterKey, _ version: Version) throws {
        switch RegisterKeys.kind(of: key) {
        case .charter: names = try RecordCodec.decodeCharter(version.content).companies.map(\.name)
        case .apiKey where (try? RecordCodec.decodeAPIKey(version.content))?.company != nil: hasCompanyKeys = true
        case nil where RegisterKeys.isAuthorities(key): authorities[key] = CompanyAuthorities(content: version.content)
        default: break
        }
    }

    /// Returns the company that restores: the one whose CA is kept, or else the one whose node made the backup.
    ///
    /// There is no way to name another, because its nodes would get that company's reset codes and a key that votes for it.
    func restorer(of head: BackupHead, keeping directory: String?) throws -> String? {
        guard names.count > 1 else { return names.first }
        var holders: [String] = []
        if let directory {
            let key = try ClusterCertificates(in: directory).keptAuthority().publicKey
            holders = names.filter { authorities[RegisterKeys.key(authoritiesOf: $0)]?.contains(key) == true }
        }
        if holders.count == 1 { return holders[0] }
        guard let company = head.company, names.contains(company) else {
            throw BackupError(
                "the backup's node belongs to no member company. Pass your company's directory with --keep-ca"
            )
        }
        return company
    }
}

import Numbering
import Paxos
import PeerTransport
import Registry
import Replication
import Wire

/// What a backup says about the companies that shared the cluster.
package struct BackupCompanies: Sendable {
    /// Empty if the backup has no charter.
    package var names: [String] { charter?.companies.map(\.name) ?? [] }
    /// The companies whose private data needs their keys.
    package var sealing: [String] { names.filter { charter?.keys[$0] != nil } }
    var keys: [String: [CompanyPublicKey]] { charter?.keys ?? [:] }
    var founder: String? { charter?.founder }
    private var charter: Charter?
    private var authorities: [RegisterKey: CompanyAuthorities] = [:]
    private var hasCompanyKeys: Bool = false

    /// Whether the cluster was once shared, but the backup has no charter. 0.5.0 left it out.
    package var areLost: Bool { names.isEmpty && hasCompanyKeys }

    /// Whether a company's signature on a join request can be checked.
    package func hasAuthority(of name: String) -> Bool { authorities[RegisterKeys.key(authoritiesOf: name)] != nil }

    /// Takes in a register's chosen version.
    mutating func note(_ key: RegisterKey, _ version: Version) throws {
        switch RegisterKeys.kind(of: key) {
        case .charter:
            charter = try Charter(decoding: version.content)
        case .apiKey where (try? APIKeyRecord(decoding: version.content))?.company != nil: hasCompanyKeys = true
        case nil where RegisterKeys.isAuthorities(key): authorities[key] = CompanyAuthorities(content: version.content)
        default: break
        }
    }

    /// Returns the company whose CA is kept, or `nil` if the new cluster has one operator.
    ///
    /// Nothing else can name a company, because the nodes get its reset codes and a key that votes for it.
    func restorer(keeping directory: String?) throws -> String? {
        guard let directory, !names.isEmpty else { return nil }
        let key = try ClusterCertificates(in: directory).keptAuthority().publicKey
        let holders = names.filter { authorities[RegisterKeys.key(authoritiesOf: $0)]?.contains(key) == true }
        guard holders.count == 1 else {
            throw BackupError(
                """
                the backup doesn't know the CA in \(directory) as one company's. Pass the CA that your nodes had at \
                the time of the backup, or let another company restore. Without --keep-ca, you get a cluster with \
                one operator.
                """
            )
        }
        _ = try CompanyKeyFile(in: directory).read(needing: charter?.keyNames(of: holders[0]) ?? [])
        return holders[0]
    }
}

import Crypto
import Numbering
import Paxos
import Registry
import Replication
import Wire

/// The key of a company's CA, which signs its join requests.
package struct CompanyCA {
    private let key: P256.Signing.PrivateKey = P256.Signing.PrivateKey()

    package init() {}

    /// Publishes the CA as a company's only node would.
    package func publish(for company: String, from store: StoreID = StoreID(7), in cluster: SharedCluster) async {
        let publicKey = Array(key.publicKey.rawRepresentation)
        let change = Change(remembered: nil) {
            CompanyAuthorities(content: $0?.content).naming(publicKey, for: store, among: [store]).content
        }
        _ = await cluster.fixture.registers.propose(
            RegisterKeys.key(authoritiesOf: company),
            change,
            timeout: .seconds(1)
        )
    }

    package func signing(
        _ request: JoinRequest,
        at time: Timestamp,
        for cluster: String = "production",
        replacing node: Int? = nil
    ) throws -> JoinRequest {
        var request = request
        try request.sign(.init(cluster: cluster, replacing: node, at: time)) {
            Array(try key.signature(for: $0).derRepresentation)
        }
        return request
    }
}

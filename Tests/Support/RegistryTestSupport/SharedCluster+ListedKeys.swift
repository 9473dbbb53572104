import Numbering
import Paxos
import Registry
import Replication
import Wire

extension SharedCluster.Company {
    /// Replaces the company's keys in the charter, whatever its nodes have announced.
    package func listKeys(_ keyring: Keyring) async throws {
        guard var charter = registry.records.knownCharter else { throw FixtureError() }
        charter.keys[name] = keyring.keys.isEmpty ? nil : keyring.keys.map(\.publicKey)
        let content = RecordCodec.encode(charter, over: nil)
        _ = await registers.propose(RegisterKeys.charter, Change(remembered: nil) { _ in content }, timeout: .zero)
    }
}

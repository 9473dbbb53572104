import Numbering
import Paxos
import Replication
import Wire

/// The first system administrator, whose credentials are in every node's configuration.
///
/// Each operator can edit their own node's configuration, so it counts only while the cluster is new. A cluster is new
/// until it has an API key, because the record of an API key is never deleted.
extension Registry {
    /// Returns once this node knows of an API key. If the cluster is new, writes its policy, first account and API key.
    func establish(_ key: BootstrapKey, _ account: BootstrapAccount?) async {
        while !Task.isCancelled {
            // A node that joins, or that has been offline since the cluster was created, has empty tables too. Read
            // the status before the tables, so that the tables are at least as new.
            let status = records.status
            guard records.tables.apiKeys.isEmpty else { return }
            if status.isQuorumReachable, status.reachablePeers.allSatisfy({ status.peers[$0]?.lag == 0 }) {
                await policies.establish()
                if await write(account), (try? await apiKeys.bootstrap(key)) != nil { return }
            }
            // Nothing signals that a quorum has formed or that this node has caught up.
            try? await Task.sleep(for: .milliseconds(50))
        }
    }

    /// The account is written before the API key, so that a crash in between leaves the cluster new.
    private func write(_ account: BootstrapAccount?) async -> Bool {
        guard let account else { return true }
        do throws(RequestFailure) {
            _ = try await accounts.bootstrap(account)
            return true
        } catch {
            return error.refusal == .exists
        }
    }

    /// Whether the cluster was not created with this API key. Waits for a majority if this node can't tell.
    public func ignores(_ key: BootstrapKey) async -> Bool {
        guard let content = await content(of: RegisterKeys.key(madeAPIKey: key.id)) else { return !Task.isCancelled }
        return APIKeyRecord(content: content).map { $0.secretHash != key.secretHash } ?? false
    }

    /// Whether the cluster has never had this account. Waits for a majority if this node can't tell.
    public func ignores(_ account: BootstrapAccount) async -> Bool {
        await content(of: RegisterKeys.key(account.mail)) == nil && !Task.isCancelled
    }

    private func content(of key: RegisterKey) async -> [UInt8]? {
        while !Task.isCancelled {
            if let known = records.registers.local(key) { return known.version.content }
            if case .unchanged(let found) = await records.registers.read(key, timeout: records.limits.commandTimeout) {
                return found?.version.content
            }
            // A majority may be out of reach for hours, and only a log line waits for the answer.
            try? await Task.sleep(for: .seconds(1))
        }
        return nil
    }
}

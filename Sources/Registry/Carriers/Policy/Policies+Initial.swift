import Numbering
import Paxos
import Replication
import Wire

/// The first version of the policy, which comes from the policy keys in one node's configuration file.
///
/// Each operator can edit their own file, so the keys count only until the cluster has stored this version.
extension Policies {
    /// How often, and how far apart, to look for the file of a node that has just started.
    private static let retries: (attempts: Int, pause: Duration) = (30, .milliseconds(100))

    /// Returns once this node knows of the cluster's policy, or the task is canceled. Stores one if there is none.
    func establish() async {
        while !Task.isCancelled, records.tables.policy.current.record == nil {
            if records.status.isQuorumReachable, (try? await storeInitial()) != nil { return }
            // Nothing signals that a quorum has formed.
            try? await Task.sleep(for: .milliseconds(200))
        }
    }

    /// Stores the first version, unless there is one.
    package func storeInitial() async throws(RequestFailure) {
        let record = PolicyRecord(
            settings: try await initialSettings(),
            provenance: Provenance(
                time: records.now,
                actor: "cluster",
                role: .systemAdministrator,
                node: records.node,
                operation: .managePolicy,
                requestID: records.identifiers.requestID()
            )
        )
        let stored = try await records.run(
            Command<PolicyRecord>(key: RegisterKeys.policy) { current, _ in
                current.map { .repeated($0) } ?? .write(record)
            }
        )
        records.take(stored)
    }

    /// Returns the settings of the voter with the lowest ID whose file is known, unless there is a policy already.
    ///
    /// If this node has missed the first version, the command that uses the result finds it and ignores the result.
    func initialSettings() async throws(RequestFailure) -> [String: String] {
        let (own, record) = records.tables.policy.current
        guard record == nil else { return own.settings }
        for voter in records.roster.members.filter(\.isVoter).sorted(by: { $0.node < $1.node }) {
            guard voter.node != records.registers.node else { break }
            if let file = try await file(of: voter) { return ClusterPolicy().settings.merging(file.policy) { $1 } }
        }
        return own.settings
    }

    /// Reads a peer's file from a quorum. Returns `nil` if the peer has never described it.
    private func file(of voter: Membership.Member) async throws(RequestFailure) -> NodeFile? {
        let key: RegisterKey = RegisterKeys.key(node: voter.node)
        for _ in 1...Self.retries.attempts {
            let outcome = await records.registers.read(key, timeout: records.limits.commandTimeout)
            if let file = try outcome.agreedVersion().flatMap({ NodeRecord($0, of: voter) })?.file { return file }
            // A peer that has just started is about to describe its file, or to store the policy itself.
            let isRunning: Bool = records.roster.programs.program(of: voter.node) != nil
            guard isRunning, records.tables.policy.current.record == nil else { break }
            try? await Task.sleep(for: Self.retries.pause)
        }
        return nil
    }
}

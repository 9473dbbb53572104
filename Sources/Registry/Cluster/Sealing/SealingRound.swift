import Numbering
import Paxos
import Replication
import Wire

/// What this node knows of the sealing of earlier data, under the present charter and stage.
struct SealingRound {
    /// A node's progress before it has begun.
    let start: SealingProgress
    private let records: Records
    private let isShared: Bool
    /// The voters that are not done, in ascending order.
    private let pending: [(node: NodeID, progress: SealingProgress?)]

    /// Returns `nil` if no company has a key.
    init?(_ records: Records) {
        let tables: CompanyTables = records.tables.companies
        guard tables.keys != nil, let charter = tables.charter else { return nil }
        let start = SealingProgress(charter: charter.version, stage: tables.stage)
        (self.start, self.records, isShared) = (start, records, charter.record.companies.count > 1)
        pending = records.roster.members.filter(\.isVoter).sorted { $0.node < $1.node }.compactMap { member in
            let progress: SealingProgress? = records.roster.record(of: member)?.sealing.flatMap {
                $0.isOfRound(start) ? $0 : nil
            }
            return progress?.isDone == true ? nil : (member.node, progress)
        }
    }

    /// Whether no node has a private value in plain text, or would send one to a new node.
    var isDone: Bool { start.stage == .accountsMoved && pending.isEmpty }

    /// The stage that the cluster is ready for. With one company, only an admission begins the first.
    var nextStage: SealingStage? {
        switch start.stage {
        case .newValues: isShared && records.isUpgraded ? .everything : nil
        case .everything: pending.isEmpty ? .accountsMoved : nil
        case .accountsMoved: nil
        }
    }

    var hasWork: Bool {
        if nextStage != nil { return true }
        let own: NodeID = records.registers.node
        guard start.stage > .newValues, pending.contains(where: { $0.node == own }) else { return false }
        // Several nodes would only compete for the same writes, so the others wait until one is done.
        return pending.count < records.roster.members.count(where: \.isVoter)
            || pending.first { $0.node == own || records.status.workingPeers.contains($0.node) }?.node == own
    }

    /// Says in sentences what the cluster is waiting for, or returns `nil` if it is done.
    var news: String? {
        guard start.stage > .newValues else { return records.newsBeforeSealing }
        guard !isDone else { return nil }
        let lines: [String] = pending.map { node, progress in
            let name: String = "Node \(node.rawValue)"
            if node != records.registers.node, !records.status.workingPeers.contains(node) {
                let isUp: Bool = records.status.writingPeers.contains(node)
                return isUp ? "\(name) is rebuilding its index." : "\(name) is down: start it or remove it."
            }
            if start.stage == .accountsMoved, progress == nil { return "\(name) is checking its store." }
            return "\(name) has sealed \(progress?.percent ?? 0)% of its store."
                + (progress?.obstacle.map { " " + $0 } ?? "")
        }
        return lines.isEmpty ? "The nodes are checking their stores." : lines.joined(separator: " ")
    }
}

extension FeaturesInUse {
    /// Whether a node keeps a register from its peers and its backups. All that is left of it is its key, an address.
    package func withholds(_ key: RegisterKey) -> Bool {
        RegisterKeys.plainAddress(key) != nil && sealingStage == .accountsMoved
    }
}

extension Records {
    var newsBeforeSealing: String {
        isUpgraded
            ? "Sealing is about to begin."
            : "Node \(roster.olderMembers.map(\.rawValue).listed) must be upgraded and running first."
    }

    func begin(_ stage: SealingStage) async throws(RequestFailure) {
        guard let feature = stage.feature else { return }
        try await startUsing(feature)
        tables.companies.note(
            FeaturesInUse(try await stored.read(FeaturesInUse.key, timeout: limits.batchTimeout).agreedVersion())
        )
    }
}

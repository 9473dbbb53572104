import Numbering
import Paxos
import Replication
import Wire

/// Keeps a record of each node: the program that it runs, and a summary of its configuration file.
public struct Nodes: Sendable {
    let records: Records
    let scheduler: Scheduler

    /// Reports on this node's background tasks, once `Registry.work` has started them.
    public func backgroundWork() async -> [WorkReport] { await scheduler.reports() }

    /// Returns the program that a member runs or last ran, or `nil` for a node that has never connected.
    package func program(of node: NodeID) -> NodeProgram? {
        records.roster.members.first { $0.node == node }.flatMap(records.roster.program)
    }

    /// The members that this node refuses, because they run a release before the previous one.
    package var outdated: [NodeID] { records.roster.outdatedMembers }

    /// Returns the record of a present or former member from the local replica.
    package func record(of node: NodeID) -> NodeRecord? {
        if let member = records.roster.members.first(where: { $0.node == node }) {
            return records.roster.record(of: member)
        }
        return records.registers.local(RegisterKeys.key(node: node))
            .flatMap { try? RecordCodec.decodeNode($0.version.content) }
    }

    /// Keeps this node's record current, and the program of each connected peer.
    package func announcement(_ file: NodeFile?) -> BackgroundTask {
        BackgroundTask(
            "node-records",
            on: records,
            .init(every: .seconds(1), needsClock: false),
            list: .keys { [records] in records.roster.members.map { RegisterKeys.key(node: $0.node) } },
            due: { [self] item in
                guard let (member, update) = announcement(of: item.key, file) else { return nil }
                let known = records.roster.record(of: member)
                return update(known) == known ? nil : Due(since: records.now, by: .everyNode)
            },
            step: { [self] item in
                guard let (member, update) = announcement(of: item.key, file) else { return nil }
                return await write(member, update) ? nil : .temporary("the record could not be written")
            }
        )
    }

    /// Tells the cluster how far this node has sealed its store. Returns `false` if that must be tried again.
    func report(_ progress: SealingProgress) async -> Bool {
        guard let member = records.status.latest.member(records.registers.node) else { return false }
        return await write(member) { [program = records.roster.programs.own] current in
            var record =
                current ?? NodeRecord(node: member.node.rawValue, store: member.store.rawValue, program: program)
            record.sealing = progress
            return record
        }
    }

    private typealias Update = @Sendable (NodeRecord?) -> NodeRecord

    /// Returns what this node knows about a member, or `nil` if the member is not connected.
    private func announcement(of key: RegisterKey, _ file: NodeFile?) -> (Membership.Member, Update)? {
        let roster = records.roster
        guard let member = roster.members.first(where: { RegisterKeys.key(node: $0.node) == key }) else { return nil }
        let isSelf = member.node == records.registers.node
        guard let program = isSelf ? roster.programs.own : roster.programs.program(of: member.node) else { return nil }
        var file = file?.naming(records.keyring)
        if let key = roster.programs.publicKey { file?.publicKey = key }
        let update: Update = { [file] current in
            // A peer's description of its file is out of date once the peer runs another program.
            let file = isSelf ? file : current?.program == program ? current?.file : nil
            var record = NodeRecord(
                node: member.node.rawValue,
                store: member.store.rawValue,
                program: program,
                file: file
            )
            record.sealing = current?.sealing
            return record
        }
        return (member, update)
    }

    /// Changes a member's record. Returns `false` if the change must be tried again.
    private func write(_ member: Membership.Member, _ update: @escaping Update) async -> Bool {
        let known = records.roster.record(of: member)
        guard update(known) != known else { return true }
        let result = try? await records.update(RegisterKeys.key(node: member.node)) { base in
            let current = base.flatMap { NodeRecord($0, of: member) }
            let next = update(current)
            return next == current ? nil : RecordCodec.encode(next)
        }
        return result != nil
    }
}

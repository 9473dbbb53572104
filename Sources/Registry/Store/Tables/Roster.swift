import Numbering
import Paxos
import Replication
import Wire

/// This node's view of which program each member runs, from the peers' handshakes and the nodes' records.
final class Roster: Sendable {
    let programs: any NodePrograms
    private let registers: any Registers

    init(registers: any Registers, programs: any NodePrograms) {
        self.registers = registers
        self.programs = programs
    }

    /// The voters and learners of the latest membership that this node knows.
    var members: [Membership.Member] {
        let status = registers.status
        return (status.next ?? status.membership).members
    }

    /// Returns a member's record from the local replica.
    func record(of member: Membership.Member) -> NodeRecord? {
        registers.local(RegisterKeys.key(node: member.node)).flatMap { NodeRecord($0.version, of: member) }
    }

    /// Returns the program that a member runs, or ran when it was last connected to any node.
    func program(of member: Membership.Member) -> NodeProgram? {
        guard member.node != registers.node else { return programs.own }
        return programs.program(of: member.node) ?? record(of: member)?.program
    }

    /// The members that may run the previous release. That includes any that is down, whatever it ran last, because it
    /// may be in the middle of a downgrade.
    var olderMembers: [NodeID] { peers(below: .current) }

    /// The members whose latest handshake this node refused, because they run a release before the previous one.
    var outdatedMembers: [NodeID] { peers(below: .previous) }

    private func peers(below level: FeatureLevel) -> [NodeID] {
        members.map(\.node).filter { $0 != registers.node && programs.program(of: $0)?.level ?? .previous < level }
    }
}

extension NodeRecord {
    /// Decodes a member's record. Returns `nil` if the version describes a node of the cluster that a backup came from.
    init?(_ version: Version, of member: Membership.Member) {
        guard let record = try? RecordCodec.decodeNode(version.content), record.store == member.store.rawValue else {
            return nil
        }
        self = record
    }
}

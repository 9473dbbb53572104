import NIOCore
import NIOPosix
import Node
import Paxos
import PeerTransport
import Replication

extension NodeExamination {
    private static let timeout = TimeAmount.seconds(3)

    /// Finds the addresses in `node.yaml` that the store's later membership overrides.
    static func ignoredAddresses(in listed: Membership, _ membership: Membership) -> [Finding] {
        listed.members.compactMap { member in
            guard let used = membership.member(member.node), (used.peer, used.api) != (member.peer, member.api) else {
                return nil
            }
            return .notable(
                "membership",
                "node.yaml lists node \(member.node.rawValue) at \(member.peer) and \(member.api), "
                    + "but the store has \(used.peer) and \(used.api)",
                "The store's addresses apply. To change them, list the node under 'moved' in every node.yaml."
            )
        }
    }

    /// Checks whether the other members' peer ports are reachable from this machine.
    static func reach(_ members: [Membership.Member]) async -> [Finding] {
        await withTaskGroup(of: (NodeID, Finding).self) { group in
            for member in members {
                group.addTask { (member.node, await reach(member)) }
            }
            return await group.reduce(into: []) { $0.append($1) }.sorted { $0.0 < $1.0 }.map(\.1)
        }
    }

    private static func reach(_ member: Membership.Member) async -> Finding {
        do {
            let address = try PeerAddress(parsing: member.peer)
            let channel = try await ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
                .connectTimeout(timeout)
                .connect(host: address.host, port: address.port)
                .get()
            try? await channel.close()
            return .fine("neighbour", "node \(member.node.rawValue) accepts connections at \(member.peer)")
        } catch {
            return .wrong(
                "neighbour",
                "node \(member.node.rawValue) can't be reached at \(member.peer)",
                "Check that the node is running and that no firewall blocks this machine."
            )
        }
    }
}

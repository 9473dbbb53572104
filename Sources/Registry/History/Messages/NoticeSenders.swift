import Numbering
import Paxos
import Replication

/// Chooses the nodes that send a notice, so that the gaining carrier's can't decide whether the losing one is warned.
package struct NoticeSenders: Equatable, Sendable {
    private struct Node: Equatable {
        let id: UInt16
        let company: String?
        let sendsMail: Bool
        let reachesPhones: Bool
    }

    private let nodes: [Node]
    private let owners: [OCN: String]
    private let isUpgraded: Bool

    package init(_ records: Records) {
        let members: [(member: Membership.Member, record: NodeRecord?)] = records.roster.members
            .sorted { $0.node < $1.node }.map { ($0, records.roster.record(of: $0)) }
        nodes = members.filter(\.member.isVoter).map { member, record in
            let settings: [String: String]? = record?.file?.settings
            let mail: Bool = settings?["messages.smtp.host"] != nil || settings?["messages.mandrill.from"] != nil
            let phones: Bool = settings?["messages.twilio.account"] != nil
            // The outbox stands in for all providers. A node that hasn't described its file yet may have any.
            let hasAll: Bool = !mail && !phones && settings.map { $0["development.outbox"] == "true" } != false
            return Node(
                id: member.node.rawValue,
                company: member.owner?.company,
                sendsMail: mail || hasAll,
                reachesPhones: phones || hasAll
            )
        }
        owners = records.knownCharter?.owners ?? [:]
        // A node that is down must not change the order, so its last announcement counts.
        isUpgraded = members.allSatisfy { $0.record?.program.level ?? .current == .current }
    }

    /// Returns the nodes in the order in which they take over: those of the recipient's company, and then the others.
    /// Among equals, the node that caused the notice is first.
    package func order(for notice: AddressedNotice, causedBy origin: UInt16) -> [UInt16] {
        let allowed: [Node] = nodes.filter { notice.senders?.contains($0.id) != false }
        let start: Int = allowed.firstIndex { $0.id == origin } ?? 0
        let ring: [Node] = Array(allowed[start...] + allowed[..<start])
        // A node of 0.6.0 leaves a notice to the node that caused it.
        guard isUpgraded else { return ring.map(\.id) }
        let able: [Node] = ring.filter { notice.address.kind == .mail ? $0.sendsMail : $0.reachesPhones }
        let company: String? = notice.carrier.flatMap { owners[$0] }
        return (able.filter { $0.company == company } + able.filter { $0.company != company }).map(\.id)
    }

    /// Whether a company's port desks depend on no other company's mail server.
    func warnsCarriers(of company: String) -> Bool { nodes.contains { $0.company == company && $0.sendsMail } }
}

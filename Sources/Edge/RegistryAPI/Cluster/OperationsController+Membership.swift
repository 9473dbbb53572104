import Hummingbird
import Numbering
import Paxos
import Registry
import RegistryContract
import RegistryHTTP
import Replication

/// `POST /v1/cluster/membership`: adds, promotes or removes a node.
extension OperationsController {
    func changeMembership(
        _ call: APIRequest,
        _ body: Model<API.MembershipChange>
    ) async throws -> Reply<API.Membership> {
        let request = RegistryRequest(
            id: call.requestID ?? records.identifiers.requestID(),
            caller: try call.identifiedCaller()
        )
        let outlook = try await cluster.changeMembership(try MembershipChange(body), request).mapError { Problem($0) }
            .get()
        return Reply(Model(outlook.membership, obstacles: outlook.obstacles))
    }
}

extension Model<API.Membership> {
    init(_ membership: Membership, obstacles: [NodeID: String]? = nil) {
        self.init {
            $0.epoch = Int(membership.epoch)
            $0.members = membership.members.map { member in
                Model<API.MembershipNode> {
                    $0.id = Int(member.node.rawValue)
                    $0.store = member.store.description
                    $0.isVoter = member.isVoter
                    if let obstacles { $0.isAvailable = obstacles[member.node] == nil }
                    $0.peer = member.peer
                    $0.api = member.api
                    if let owner = member.owner { ($0.company, $0.key) = (owner.company, owner.key) }
                }
            }
        }
    }
}

extension OperationsController {
    /// Adds to the cluster's status what an operator needs to give a new node its predecessor's settings.
    func addSettings(to status: inout Model<API.Cluster>, for caller: Caller) {
        let nodes = registry.nodes
        status.members = status.members.map { member in
            guard !records.bars(caller, fromNode: UInt16(member.id)) else { return member }
            var member = member
            member.localSettings = nodes.settings(of: NodeID(UInt16(member.id)))
            return member
        }
        if let coverage = nodes.backupCoverage {
            status.backups = Model {
                $0.isScheduled = coverage == .scheduled
                if case .missing(let node?) = coverage { $0.formerNode = Int(node.rawValue) }
            }
        }
        guard !records.bars(caller, fromNode: records.node), let own = nodes.record(of: records.status.node)?.file,
            let predecessor = nodes.predecessor(comparedWith: own)
        else { return }
        status.predecessor = Model {
            $0.node = Int(predecessor.node.rawValue)
            $0.missingSettings = predecessor.missingSettings
        }
    }
}

extension MembershipChange {
    fileprivate init(_ body: Model<API.MembershipChange>) throws(Problem) {
        let node = NodeID(UInt16(body.node))
        switch body.change {
        case .add:
            guard let store = body.store else { throw .field("store", "is required") }
            guard let peer = body.peer else { throw .field("peer", "is required") }
            guard let api = body.api else { throw .field("api", "is required") }
            guard peer.hasPort else { throw .field("peer", "must be host:port") }
            try body.allowOnly("change", "node", "store", "peer", "api")
            self = .add(Membership.Member(node: node, store: StoreID(store), peer: peer, api: api))
        case .promote:
            try body.allowOnly("change", "node", "replacing")
            self = .promote(node, replacing: body.replacing.map { NodeID(UInt16($0)) })
        case .remove:
            try body.allowOnly("change", "node")
            self = .remove(node)
        }
    }
}

extension Problem {
    fileprivate init(_ failure: MembershipFailure) {
        switch failure {
        case .denied(let refusal): self.init(refused: refusal)
        case .notPossible(let error): self.init(.membership, "\(error)")
        case .noMajority(let outlook):
            self.init(
                .membership,
                """
                The change would stop all writes, so nothing was changed. Afterward, \(outlook.shortfall). First repair, \
                replace or remove the nodes that are unavailable.
                """
            )
        case .overtaken(let epoch):
            self.init(
                .membership,
                "Another membership change created epoch \(epoch) first. Review the members before you retry."
            )
        case .unavailable: self.init(.noQuorum)
        case .unknown:
            self.init(
                .unknownOutcome,
                "The change may have taken effect. Check the cluster's members before you retry."
            )
        }
    }
}

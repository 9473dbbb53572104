import RegistryClient
import RegistryContract

/// The addresses that the user's profile or options still name, although their nodes have left the cluster.
struct FormerNodes {
    typealias Views = [(node: String, answer: Result<Model<API.Cluster>, ClientError>)]

    static let explanation = "not a member of the cluster; run `e164 login` with the present nodes"

    private let addresses: Set<String>

    /// An address that no member has can also be a load balancer's or another name of a member, so it counts only if
    /// it is unreachable or a removed node answers.
    init(_ views: Views) {
        let members = Self.members(in: views)
        let former = views.filter { view in
            guard !members.isEmpty else { return false }
            return switch view.answer {
            case .success(let status): !members.contains { $0.id == status.node }
            case .failure(.unavailable): !members.contains { $0.api == view.node }
            case .failure: false
            }
        }
        addresses = Set(former.map(\.node))
    }

    func contains(_ address: String) -> Bool { addresses.contains(address) }

    /// The members according to the node in the latest epoch. A removed node lists itself too, without an address.
    static func members(in views: Views) -> [Model<API.ClusterNode>] {
        let statuses = views.compactMap { try? $0.answer.get() }
        let latest = statuses.max { ($0.epoch, $0.largestNode ?? 0) < ($1.epoch, $1.largestNode ?? 0) }
        return latest?.members.filter { $0.api ?? $0.company != nil } ?? []
    }
}

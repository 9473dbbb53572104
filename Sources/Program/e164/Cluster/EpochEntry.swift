import Commands
import RegistryClient
import RegistryContract

extension RegistryClient {
    static let addressReminder =
        "Update the nodes' addresses in clients and load balancers, and run `e164 login` again."

    /// Changes the set of voters and waits for the change to take effect. No node may be stopped before then.
    ///
    /// - Returns: The new epoch.
    func enterEpoch(_ change: Model<API.MembershipChange>) async throws -> Int {
        let membership = try await v1.cluster.changeMembership { $0 = change }
        let epoch = membership.epoch
        guard await isInEffect(membership, within: .seconds(60)) else {
            throw ExitStatus.unavailable.error(
                """
                The membership change (epoch \(epoch)) is committed, but has not yet taken effect on a majority of \
                the nodes. Don't stop any node until `e164 cluster status` shows that epoch on a majority.
                """
            )
        }
        return epoch
    }
}

extension Model<API.MembershipChange> {
    init(_ action: API.MembershipAction, node: Int, replacing: Int? = nil) {
        self.init {
            $0.change = action
            $0.node = node
            $0.replacing = replacing
        }
    }
}

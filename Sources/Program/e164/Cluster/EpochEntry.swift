import Commands
import Formats
import RegistryClient

extension RegistryClient {
    /// Changes the set of voters and waits for the change to take effect. No node may be stopped before then.
    ///
    /// - Returns: The new epoch.
    func enterEpoch(_ change: String, node: Int, replacing: Int? = nil) async throws -> Int {
        let membership = try await changeMembership(change, node: node, replacing: replacing)
        let epoch = membership["epoch"]?.integer ?? 0
        guard await isInEffect(membership, within: .seconds(60)) else {
            Terminal.complain(
                """
                The membership change (epoch \(epoch)) is committed, but has not yet taken effect on a majority of \
                the nodes. Don't stop any node until `e164 cluster status` shows that epoch on a majority.
                """
            )
            throw ExitStatus.unavailable.code
        }
        return epoch
    }
}

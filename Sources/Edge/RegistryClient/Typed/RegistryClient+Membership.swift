import RegistryContract

extension RegistryClient {
    /// Waits until a majority of a membership's voters have entered its epoch.
    ///
    /// After a membership is decided, the new voters must still copy the data that a majority of the old voters
    /// accepted. A departing node has to keep running until the copy is complete. If the second node of a two-node
    /// cluster is stopped too early, the first waits for it forever.
    ///
    /// - Parameters:
    ///   - membership: The response to a membership change.
    ///   - timeout: How long to wait.
    /// - Returns: Whether a majority entered the epoch in time.
    package func isInEffect(_ membership: Model<API.Membership>, within timeout: Duration) async -> Bool {
        let voters = membership.members.filter(\.isVoter)
        // The API key must not go to other companies' nodes. The others can copy from one voter that is in the epoch.
        let isShared = voters.contains { $0.company != nil }
        let needed = isShared ? 1 : voters.count / 2 + 1
        let isInEffect = await asking(isShared ? configuration.nodes : voters.map(\.api)) { client in
            let end = ContinuousClock.now + timeout
            while ContinuousClock.now < end, !Task.isCancelled {
                let epochs = await client.v1.cluster.status.answers().compactMap { try? $0.answer.get().epoch }
                if epochs.count(where: { $0 >= membership.epoch }) >= needed { return true }
                try? await Task.sleep(for: .milliseconds(50))
            }
            return false
        }
        return isInEffect ?? false
    }
}

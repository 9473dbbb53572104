import Formats
import RegistryContract

@available(*, deprecated, message: "Use the typed methods under `client.v1`.")
extension RegistryClient {
    /// Returns the cluster status from any node.
    public func presentCluster() async throws(ClientError) -> JSONValue {
        try await value(v1.cluster.status.request(()))
    }

    /// Returns the cluster status from each node, in configuration order.
    public func cluster() async -> [(node: String, answer: Result<JSONValue, ClientError>)] {
        await answers(to: v1.cluster.status.request(()))
    }
}

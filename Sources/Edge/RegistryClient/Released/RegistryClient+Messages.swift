import Formats
import RegistryContract

/// Message delivery status and provider health.
@available(*, deprecated, message: "Use the typed methods under `client.v1`.")
extension RegistryClient {
    /// Returns the health of each node's message providers, in configuration order.
    public func messageServices() async -> [(node: String, answer: Result<JSONValue, ClientError>)] {
        await answers(to: v1.messages.services.request(()))
    }

    /// Sends a test message from one node.
    ///
    /// - Parameters:
    ///   - address: An email address or phone number.
    ///   - isVoice: Whether to call the number instead of sending an SMS.
    ///   - node: The index of the node that sends it.
    /// - Returns: The message with its delivery status, or an error.
    public func testMessage(
        to address: String,
        isVoice: Bool,
        at node: Int
    ) async -> Result<JSONValue, ClientError> {
        await value(v1.messages.test.request(()) { $0 = Model(address: address, isVoice: isVoice) }, at: node)
    }
}

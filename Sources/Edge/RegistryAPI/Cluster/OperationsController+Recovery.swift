import FoundationEssentials
import HTTPTypes
import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `POST /v1/cluster/recovery`: creates a system administrator API key for the holder of the cluster's CA key.
extension OperationsController {
    func recoverAccess(_ call: APIRequest, _ body: Model<API.Recovery>) async throws -> Reply<API.APIKey> {
        guard let key = BootstrapKey(body.key),
            let request = AccessRecovery(cluster: body.cluster, key: key, time: body.signedAt)
        else { throw Problem.field("key", "must have the form id:salt:hash, with an ID that starts with recovery") }
        guard let signature = Data(base64Encoded: body.signature) else {
            throw Problem.field("signature", "must be base64")
        }
        let answer: Answer<NewAPIKey>
        do throws(AccessRecovery.Failure) {
            answer = try await apiKeys.recover(request, in: configuration.cluster) {
                configuration.isSignedByCA($0, Array(signature))
            }
        } catch {
            throw Problem(.forbidden, Self.explanation(error))
        }
        let made = try await withoutRequestID { try answer.get() }
        return Reply(Model(made), status: made.proposal == nil ? nil : .accepted)
    }

    private static func explanation(_ failure: AccessRecovery.Failure) -> String {
        switch failure {
        case .otherCluster:
            "The CA belongs to another cluster. After a restore, use the directory that the restore created."
        case .wrongSignature:
            """
            The request is not signed by the CA that issued this node's certificate. If you created a new CA, renew \
            the node's certificate first. In a shared cluster, use your own company's node.
            """
        case .stale:
            """
            The request was not signed within \(AccessRecovery.toleranceMinutes) minutes of this node's time. Check \
            the clocks of both machines.
            """
        }
    }
}

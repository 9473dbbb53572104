import HTTPTypes
import Hummingbird
import Registry
import RegistryContract
import RegistryHTTP
import Replication

/// What a node that isn't current does with a request. It applies before authentication, because the node may have
/// missed that a key was revoked.
struct OldCopyRule {
    let endpoint: EndpointDetails
    let records: Records
    let configuration: APIConfiguration

    /// Returns whether the answer will be from an old copy. If that matters, the node first gets a moment to catch up.
    func isOld(_ request: Request) async throws(Problem) -> Bool {
        guard !endpoint.isServedWhenBehind else { return true }
        guard !endpoint.traits.contains(.readsQuorum) else {
            return ![nil, "", "consistency=linearizable"].contains(request.uri.query)
        }
        guard await !records.awaitCurrency() else { return false }
        guard !endpoint.isRefusedWhenBehind else { throw refusal }
        return true
    }

    /// Whether an answer may rest on a record that is missing, such as a new API key, customer or number. An old copy can't
    /// know that.
    func deniesExistence(_ response: Response) -> Bool {
        [.unauthorized, .forbidden, .notFound, .unprocessableContent].contains(response.status)
            && !endpoint.isServedWhenBehind
    }

    var refusal: Problem {
        let status: ReplicaStatus = records.status
        guard endpoint.isWrite else { return configuration.notReady(records) }
        guard status.isQuorumReachable else {
            return Problem(untried: status.standing == .quarantined ? .quarantined : .noQuorum)
        }
        return status.storeTrouble == .full ? Problem(untried: .diskFull) : configuration.notReady(records)
    }
}

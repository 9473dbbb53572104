import Formats
import RegistryContract

@available(*, deprecated, message: "Use the typed methods under `client.v1`.")
extension RegistryClient {
    /// The versions of a number.
    public func history(_ number: String, _ request: HistoryRequest) async throws(ClientError) -> JSONValue {
        try await versions(v1.numbers.history.request(number), request)
    }

    /// Returns the versions of a record in the table at `path`, such as `/v1/ocns`.
    public func history(
        _ path: String,
        _ key: String,
        _ request: HistoryRequest
    ) async throws(ClientError) -> JSONValue {
        try await versions(.get(path + "/" + PercentEncoding.encode(key) + "/history"), request)
    }
}

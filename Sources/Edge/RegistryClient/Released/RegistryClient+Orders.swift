import Formats
import RegistryContract

/// Large orders and past versions of numbers.
@available(*, deprecated, message: "Use the typed methods under `client.v1`.")
extension RegistryClient {
    /// Returns a large order's progress and one page of its results.
    public func order(
        _ id: String,
        cursor: String? = nil,
        limit: Int = 1
    ) async throws(ClientError) -> JSONValue {
        let request = v1.orders.show.request(id) {
            $0[text: \.cursor] = cursor
            $0.limit = limit
        }
        return try await value(request)
    }

    /// Requests cancellation of a large order.
    public func cancelOrder(_ id: String) async throws(ClientError) -> JSONValue {
        try await value(v1.orders.cancel.request(id))
    }

    /// Returns a past version of a number. Pass either `time` or `version`. If `time` is a date without a time of day,
    /// it means the end of that day.
    public func number(
        _ number: String,
        asOf time: String?,
        version: Int?
    ) async throws(ClientError) -> JSONValue {
        let request = v1.numbers.show.request(number) {
            $0[text: \.asOf] = time
            $0.version = version
        }
        return try await value(request)
    }
}

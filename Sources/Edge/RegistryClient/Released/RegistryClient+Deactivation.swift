import Formats

@available(*, deprecated, message: "Use the typed methods under `client.v1`.")
extension RegistryClient {
    /// Waits for a change that the nodes finish in the background: closing an area code or OCN, or moving a block.
    ///
    /// - Parameters:
    ///   - record: The response to the change.
    ///   - path: The table's path, such as `/v1/ocns`.
    ///   - key: The record's key, such as `9104`.
    ///   - report: Called with the pending nodes whenever they change.
    /// - Returns: The final record. If `ClientConfiguration.timeout` passes or no node responds, the last record seen,
    ///   which still has `waitingFor`.
    public func settled(
        _ record: JSONValue,
        _ path: String,
        _ key: String,
        report: (_ nodes: [Int]) -> Void
    ) async -> JSONValue {
        await settled(record, polling: .get(path + "/" + PercentEncoding.encode(key)), report: report)
    }
}

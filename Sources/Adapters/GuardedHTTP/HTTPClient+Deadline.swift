package import AsyncHTTPClient
import NIOCore

extension HTTPClient {
    /// Sends a request and reads its whole response within one deadline. The timeout of `execute(_:timeout:)` ends with
    /// the headers, so a body that stalls would never return.
    package func exchange(_ request: Request, within timeout: Duration, readingAtMost limit: Int) async throws
        -> Response
    {
        let body = ResponseAccumulator(request: request, maxBodySize: limit)
        let task: Task<Response> = execute(request: request, delegate: body, deadline: .now() + TimeAmount(timeout))
        return try await withTaskCancellationHandler {
            try await task.get()
        } onCancel: {
            task.cancel()
        }
    }
}

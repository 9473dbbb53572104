import HTTPTypes
import Hummingbird
import NIOCore
import Numbering
import Registry
import RegistryContract

/// Limits the number of concurrent streamed responses, and ends a response when the caller's API key or session is no
/// longer valid.
///
/// The API and the console pass every response of unknown length through this guard, so new endpoints are covered
/// automatically. The listener disconnects clients that stop reading.
package struct StreamGuard: Sendable {
    /// The error thrown when the caller's API key or session is revoked, expires or loses permissions while the
    /// response is being written.
    package struct AccessEnded: Error {}

    private static let proxyBuffering = HTTPField.Name.known("X-Accel-Buffering")

    private let sessions: Sessions
    private let settings: StreamSettings
    private let slots: StreamSlots

    package init(sessions: Sessions, configuration: APIConfiguration) {
        self.sessions = sessions
        settings = configuration.streams
        slots = configuration.streamSlots
    }

    /// Guards a response of unknown length.
    ///
    /// - Parameters:
    ///   - response: The endpoint's response, whose body has not been written yet.
    ///   - access: The caller and the token that identified it, or `nil` for a public response.
    ///   - eventKind: The limit that applies if the response is an event stream.
    /// - Returns: The response with a guarded body.
    /// - Throws: `overloaded` when the caller's share of the slots is used up.
    package func guarding(
        _ response: Response,
        for access: (caller: Caller, token: Substring)?,
        eventKind: StreamKind
    ) throws(Problem) -> Response {
        let kind: StreamKind =
            switch response.headers[.contentType] {
            case "text/event-stream": eventKind
            case "application/gzip": .snapshots
            default: .exports
            }
        guard let slot = slots.take(kind, for: access?.caller, limit: settings.limit(of: kind)) else {
            let name = kind == eventKind ? "event streams" : kind.rawValue
            throw Problem(.overloaded, "this node has reached its limit on \(name); close one, or use another node")
        }
        let body = response.body
        var guarded = response
        // By default, nginx holds events back until its buffer is full, and spools downloads to its disk.
        guarded.headers[Self.proxyBuffering] = "no"
        guarded.body = ResponseBody { writer in
            defer { withExtendedLifetime(slot) {} }
            guard let access else { return try await body.write(writer) }
            do {
                try await write(body, to: CancellableWriter(base: writer), while: access)
            } catch is AccessEnded where kind == eventKind {
                // An event stream can end cleanly after any event. A download must be aborted instead, or the partial
                // file would look complete.
                try await writer.finish(nil)
            }
        }
        return guarded
    }

    /// Writes the body while a separate task rechecks the caller's credentials. The task that writes the body cannot do
    /// the check, because it may be busy, asleep or waiting for a stalled client.
    private func write(
        _ body: ResponseBody,
        to writer: CancellableWriter,
        while access: (caller: Caller, token: Substring)
    ) async throws {
        let isComplete = try await withThrowingTaskGroup(of: Bool.self) { group in
            // Run outside the connection's event loop, because the loop does not read from sockets while it has work
            // queued.
            group.addTask(executorPreference: globalConcurrentExecutor) {
                try await body.write(writer)
                return true
            }
            group.addTask {
                repeat {
                    try await Task.sleep(for: settings.credentialInterval)
                } while (try? await sessions.authentication(by: access.token))?.caller == access.caller
                return false
            }
            defer { group.cancelAll() }
            return try await group.next() ?? false
        }
        guard isComplete else { throw AccessEnded() }
        try await writer.base.finish(nil)
    }
}

/// A writer that checks for cancellation on behalf of the response body, and lets `StreamGuard` finish the response.
///
/// `@unchecked Sendable` is safe because only the task that writes the body uses this writer. `StreamGuard` uses the
/// writer only after that task has ended.
private struct CancellableWriter: ResponseBodyWriter, @unchecked Sendable {
    var base: any ResponseBodyWriter

    mutating func write(_ buffer: ByteBuffer) async throws {
        // Yield to the other tasks on this thread, because a download to a fast client might otherwise never suspend.
        await Task.yield()
        try Task.checkCancellation()
        try await base.write(buffer)
    }

    consuming func finish(_ trailingHeaders: HTTPFields?) async throws {}
}

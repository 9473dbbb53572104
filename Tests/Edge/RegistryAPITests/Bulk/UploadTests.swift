import HTTPTypes
import Hummingbird
import Numbering
import RegistryContract
import RegistryHTTP
import RegistryTestSupport
import Synchronization
import Testing

/// Uploads run on their own threads, a few at a time.
@Suite(.timeLimit(.minutes(Hang.minutes)))
struct UploadTests {
    /// Starts an upload that lasts until its task is canceled. Returns the problem's code if it is refused.
    private func hold(_ uploads: Uploads, for caller: Caller) -> Task<ProblemCode?, Never> {
        Task { await Self.upload(uploads, for: caller, lasting: Hang.limit) }
    }

    private static func upload(_ uploads: Uploads, for caller: Caller, lasting time: Duration = .zero) async
        -> ProblemCode?
    {
        let handler: @Sendable () async throws -> Response = {
            try await Task.sleep(for: time)
            return Response(status: .ok)
        }
        do throws(Problem) {
            _ = try await uploads.run(for: caller, handler)
            return nil
        } catch {
            return error.code
        }
    }

    @Test("An upload waits for its turn unless the queue is full, and one carrier can't take every turn")
    func turns() async throws {
        let core = try await RegistryFixture()
        let uploads = Uploads(limit: 2, waitingLimit: 2, timeout: Hang.limit)
        let first = hold(uploads, for: core.verizonCaller)
        try await poll { uploads.counts == (1, 0) }
        let second = Task { await Self.upload(uploads, for: core.verizonCaller) }
        try await poll { uploads.counts == (1, 1) }
        #expect(await Self.upload(uploads, for: core.verizonCaller) == .overloaded)
        #expect(await Self.upload(uploads, for: core.telnyxCaller) == nil)
        first.cancel()
        #expect(await second.value == nil)
        _ = await first.value
        #expect(uploads.counts == (0, 0))
    }

    @Test("An upload that waits too long is refused, and leaves the queue")
    func timeout() async throws {
        let core = try await RegistryFixture()
        let uploads = Uploads(limit: 1, timeout: .milliseconds(1))
        let first = hold(uploads, for: core.verizonCaller)
        try await poll { uploads.counts == (1, 0) }
        #expect(await Self.upload(uploads, for: core.telnyxCaller) == .overloaded)
        #expect(uploads.counts == (1, 0))
        first.cancel()
    }

    @Test("Files and long bodies are parsed on the upload threads, and short bodies are not")
    func threads() async throws {
        let seen = Mutex<Set<Bool>>([])
        let api = try await APIFixture(onReading: {
            let isMoved = withUnsafeCurrentTask { $0?.unownedTaskExecutor != nil }
            seen.withLock { _ = $0.insert(isMoved) }
        })
        let (list, padding) = (#"{"numbers": ["212-220-0100"]}"#, String(repeating: " ", count: 70_000))
        let requests: [(path: String, body: String, type: String, isMoved: Bool)] = [
            ("import", "number\n212-220-0100\n", "text/csv", true), ("lookup", list, "application/json", false),
            ("lookup", list + padding, "application/json", true),
        ]
        for (path, body, type, isMoved) in requests {
            seen.withLock { $0 = [] }
            let headers: HTTPFields = [.contentType: type]
            let reply = try await api.ask(
                .post,
                "/v1/numbers/" + path,
                as: api.core.verizonToken,
                body,
                headers: headers
            )
            let found = seen.withLock { $0 }
            #expect(reply.status == 200 && found == [isMoved], "\(path): \(reply.text)")
        }
    }
}

import Formats
import Numbering
import Registry
import Synchronization

/// The erasures that go on after their requests, because they have a large registry to search.
final class LongErasures: Sendable {
    enum Progress {
        case searched(versions: Int)
        case ended(Answer<ErasureReport>)
    }

    typealias Erase = @Sendable (@escaping Erasures.SearchWatcher) async throws -> ErasureReport

    /// Each user's latest long erasure.
    private let latest: Mutex<[String: Progress]> = Mutex([:])

    func progress(for caller: Caller) -> Progress? { latest.withLock { $0[caller.actor] } }

    /// Returns an erasure's report, or `nil` as soon as it turns out to be long.
    func run(for caller: Caller, _ erase: @escaping Erase) async throws(RequestFailure) -> ErasureReport? {
        let (answers, sink) = AsyncStream<Answer<ErasureReport>>.makeStream()
        // A failure stays, because the user may not have seen it yet.
        latest.withLock { if case .ended(.success) = $0[caller.actor] { $0[caller.actor] = nil } }
        Task {
            let answer = await Reading.withoutClient {
                await Answer.of {
                    try await erase { [self] versions in
                        latest.withLock { $0[caller.actor] = .searched(versions: versions) }
                        sink.finish()
                        return true
                    }
                }
            }
            // Once the request has been answered, only the page can show the outcome.
            if case .terminated = sink.yield(answer) { latest.withLock { $0[caller.actor] = .ended(answer) } }
        }
        let answer = await answers.first { _ in true }
        return try answer?.get()
    }
}

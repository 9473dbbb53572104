import Foundation
import Synchronization

/// Queries a route server without a pause, as a switch would, and keeps the answers that differ from the expected ones.
final class RouteWatcher: Sendable {
    private let state = Mutex((isStopped: false, answers: 0, wrong: Set<String>()))

    init(_ server: TestRouteServer, expecting expected: [String: [String]]) {
        // A query blocks, so it needs a thread of its own.
        Thread.detachNewThread { [weak self, port = server.dnsPort] in
            while let self, !state.withLock({ $0.isStopped }) {
                for (number, rules) in expected {
                    let answer = TestRouteServer.rules(
                        in: TestRouteServer.response(about: number, dnsPort: port, overTCP: false)
                    )
                    state.withLock {
                        $0.answers += 1
                        if answer != rules { $0.wrong.insert("\(number): \(answer)") }
                    }
                }
            }
        }
    }

    func stop() -> (answers: Int, wrong: [String]) {
        state.withLock {
            $0.isStopped = true
            return ($0.answers, $0.wrong.sorted())
        }
    }
}

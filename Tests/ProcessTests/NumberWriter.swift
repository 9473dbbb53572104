import Foundation
import Synchronization
import Testing

/// Allocates numbers one by one on any available node, and measures the longest time without a success.
final class NumberWriter: Sendable {
    private struct State {
        var nodes: [Int]
        var longestGap = Duration.zero
        var allocated: [String] = []
        var isStopped = false
    }

    private let state: Mutex<State>
    private let cluster: TestCluster
    private let pause: Duration

    /// `pause` is the delay between numbers. Without one, a long test would run out of numbers.
    init(_ cluster: TestCluster, nodes: [Int], pause: Duration = .zero) {
        self.cluster = cluster
        self.pause = pause
        state = Mutex(State(nodes: nodes))
    }

    var nodes: [Int] {
        get { state.withLock { $0.nodes } }
        set { state.withLock { $0.nodes = newValue } }
    }
    var longestGap: Duration { state.withLock { $0.longestGap } }
    var allocated: [String] { state.withLock { $0.allocated } }

    func stop() { state.withLock { $0.isStopped = true } }

    func run() async {
        var last = ContinuousClock.now
        for number in 0..<10_000 {
            let path = "/v1/numbers/+1212556\(String(format: "%04d", number))"
            let request = UUID().uuidString
            while true {
                let (nodes, isStopped) = state.withLock { ($0.nodes, $0.isStopped) }
                // A test that fails cancels the writer, and reports its error only after the writer has ended.
                guard !isStopped, !Task.isCancelled else { return }
                let node = nodes[number % nodes.count]
                let answer = try? await cluster.call(
                    .POST,
                    node,
                    path + "/allocate",
                    body: #"{"ocn": "9104"}"#,
                    request: request,
                    seconds: 2
                )
                if let status = answer?.status, status == 200 || status == 201 { break }
                if answer?.status == 503 || answer == nil { continue }
                Issue.record("\(path) at node \(node): \(answer?.body ?? "")")
                return
            }
            let now = ContinuousClock.now
            state.withLock { state in
                state.longestGap = max(state.longestGap, now - last)
                state.allocated.append(path)
            }
            last = now
            try? await Task.sleep(for: pause)
        }
    }

    /// Checks that every node shows the allocated numbers.
    func check(at nodes: [Int]) async throws {
        #expect(allocated.count > 20)
        for path in allocated {
            for node in nodes {
                let answer = try await cluster.call(.GET, node, path)
                #expect(answer.json["ocn"] == "9104", "\(path) at node \(node): \(answer.body)")
            }
        }
    }
}

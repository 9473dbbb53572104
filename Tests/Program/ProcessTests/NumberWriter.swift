import Foundation
import ProcessTestSupport
import Synchronization
import Testing

/// Allocates numbers one by one on the nodes in `nodes`, none of which may fail a request.
///
/// A node refuses a request when it has no quorum, and gives up on one that stalls, so any outage fails the test.
final class NumberWriter: Sendable {
    private struct State {
        var nodes: [Int]
        var allocated: [String] = []
        var isStopped = false
    }

    private let state: Mutex<State>
    private let cluster: TestCluster
    private let pause: Duration

    /// `pause` is the delay between numbers. Without one, a long test has many numbers to check.
    init(_ cluster: TestCluster, nodes: [Int], pause: Duration = .zero) {
        self.cluster = cluster
        self.pause = pause
        state = Mutex(State(nodes: nodes))
    }

    var nodes: [Int] {
        get { state.withLock { $0.nodes } }
        set { state.withLock { $0.nodes = newValue } }
    }
    var allocated: [String] { state.withLock { $0.allocated } }

    func stop() { state.withLock { $0.isStopped = true } }

    func run() async {
        for number in 5_560_000..<6_000_000 {
            let path = "/v1/numbers/+1212\(number)"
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
                    request: request
                )
                if let status = answer?.status, status == 200 || status == 201 { break }
                // The test may have taken the node out of service while the request was on its way.
                let isUnavailable = answer == nil || answer?.status == 503
                if Task.isCancelled || (isUnavailable && !self.nodes.contains(node)) { continue }
                Issue.record("\(path) at node \(node): \(answer?.body ?? "no response")")
                return
            }
            state.withLock { $0.allocated.append(path) }
            try? await Task.sleep(for: pause)
        }
    }

    /// Waits for more allocations, which shows that every node in `nodes` can commit.
    func waitForProgress() async throws {
        let before = allocated.count
        try await cluster.wait("the client to go on") { allocated.count > before + 20 }
    }

    /// Restarts a node, and checks that writes go on both without it and with it.
    func restart(_ node: Int, program: String? = nil, endingWith end: (Int) -> Void) async throws {
        let all = nodes
        nodes = all.filter { $0 != node }
        end(node)
        try await waitForProgress()
        try await cluster.start([node], program: program)
        nodes = all
        try await waitForProgress()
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

import ProcessTestSupport
import Synchronization
import TestTiers
import Testing

/// An OCN is deactivated at real nodes that are allocating to it, while some of them are being killed.
@Suite(.serialized, .system)
struct DeactivationTests {
    /// What clients did.
    final class Log: Sendable {
        private struct State {
            var isOver = false
            var tried = 0
            var acknowledged: Set<String> = []
            var refused = 0
        }

        private let state = Mutex(State())

        var isOver: Bool { state.withLock { $0.isOver } }
        var acknowledged: Set<String> { state.withLock { $0.acknowledged } }
        var refused: Int { state.withLock { $0.refused } }
        var tried: [String] { state.withLock { (0..<$0.tried).map(DeactivationTests.number) } }

        func end() { state.withLock { $0.isOver = true } }

        /// A number that no client has tried yet.
        func next() -> String {
            state.withLock { state in
                defer { state.tried += 1 }
                return DeactivationTests.number(state.tried)
            }
        }

        func acknowledge(_ number: String) { state.withLock { _ = $0.acknowledged.insert(number) } }

        func refuse() { state.withLock { $0.refused += 1 } }
    }

    static func number(_ index: Int) -> String { "+1212\(2_200_000 + index)" }

    @Test(
        "Once an OCN is inactive, it gets no more numbers, even from allocations that were in flight",
        .timeLimit(.minutes(5))
    )
    func inactive() async throws {
        let cluster = try TestCluster()
        defer { cluster.stopAllAndRemove() }
        try await cluster.startAll()
        try await ContestTests.prepare(cluster)
        let log = Log()
        try await withThrowingTaskGroup(of: Void.self) { group in
            for client in 0..<6 {
                group.addTask { await DeactivationTests.allocate(at: cluster, node: client % 3 + 1, log) }
            }
            group.addTask {
                var node = 0
                while !log.isOver {
                    node = node % 3 + 1
                    cluster.kill(node)
                    try await Task.sleep(for: .milliseconds(300))
                    try cluster.launch(node)
                    try await cluster.waitUntilReady(node)
                    try await Task.sleep(for: .milliseconds(400))
                }
            }
            try await cluster.wait("allocations") { log.acknowledged.count > 200 }
            try await cluster.wait("the OCN to be inactive", seconds: 120) {
                for node in 1...3 {
                    let answer = try? await cluster.call(
                        .PATCH,
                        node,
                        "/v1/ocns/9104",
                        body: #"{"status": "inactive"}"#,
                        request: "close-9104"
                    )
                    if answer?.json["status"] == "inactive" { return true }
                }
                return false
            }
            let tried = log.tried
            let held = try await DeactivationTests.held(tried, at: cluster)
            #expect(log.acknowledged.isSubset(of: held), "an acknowledged allocation is gone")
            // Clients and kills continue, so any request still in flight would arrive now.
            let before = log.refused
            try await cluster.wait("refusals") { log.refused > before + 200 }
            log.end()
            try await group.waitForAll()
            try await cluster.waitUntilCaughtUp()
            let later = try await DeactivationTests.held(log.tried, at: cluster)
            #expect(later == held, "given after the OCN was inactive: \(later.subtracting(held))")
        }
    }

    /// Allocates numbers one by one on a node, without retrying unknown outcomes.
    private static func allocate(at cluster: TestCluster, node: Int, _ log: Log) async {
        while !log.isOver {
            let number = log.next()
            let answer = try? await cluster.call(
                .POST,
                node,
                "/v1/numbers/\(number)/allocate",
                body: #"{"ocn": "9104"}"#,
                seconds: 2
            )
            switch answer?.status {
            case 201: log.acknowledge(number)
            case 422:
                log.refuse()
                // The request was rejected without a round. Slow down, or there would be too many numbers to check.
                try? await Task.sleep(for: .milliseconds(20))
            default:
                try? await Task.sleep(for: .milliseconds(20))
            }
        }
    }

    /// Which of the numbers the OCN has. Several readers share them, because the clients keep adding numbers meanwhile.
    private static func held(_ numbers: [String], at cluster: TestCluster) async throws -> Set<String> {
        let readers = 12
        return try await withThrowingTaskGroup(of: Set<String>.self) { group in
            for first in 0..<readers {
                let share = stride(from: first, to: numbers.count, by: readers).map { numbers[$0] }
                group.addTask { try await assigned(among: share, at: cluster) }
            }
            var held: Set<String> = []
            for try await found in group { held.formUnion(found) }
            return held
        }
    }

    /// Reads each number from a quorum.
    private static func assigned(among numbers: [String], at cluster: TestCluster) async throws -> Set<String> {
        var held: Set<String> = []
        var node = 0
        for number in numbers {
            try await cluster.wait("\(number) to be read") {
                // Each try goes to the next node, because one of them is usually down.
                node = node % 3 + 1
                let answer = try? await cluster.call(.GET, node, "/v1/numbers/\(number)/state")
                guard let answer, answer.status == 200 else { return false }
                if answer.body == "assigned" { held.insert(number) }
                return true
            }
        }
        return held
    }
}

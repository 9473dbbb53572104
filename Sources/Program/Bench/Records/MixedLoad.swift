import Foundation
import Replication

/// Sends several kinds of request in rotation over multiple connections, and measures each kind.
struct MixedLoad: Sendable {
    /// The results for one kind of request.
    struct Row: Sendable {
        let name: String
        let count: Int
        let p50: Duration
        let p99: Duration
        let max: Duration
        /// The mean response size, in items or bytes.
        let amount: Double

        /// The formatted table cells for every field except `amount`.
        var cells: [String] {
            [name, "\(count)"] + [p50, p99, max].map { String(format: "%.2f", $0 / .milliseconds(1)) }
        }
    }

    private typealias Sample = (time: Duration, amount: Int)

    let connections: Int
    let seconds: Double
    let seed: UInt64

    /// - Parameters:
    ///   - kinds: The name of each kind of request.
    ///   - draw: Builds a request of the given kind with random parameters.
    ///   - send: Sends a request, waits for the whole response and returns its size.
    /// - Returns: One row for each kind.
    /// - Throws: Any error that `send` throws.
    func run<Request: Sendable>(
        _ kinds: [String],
        draw: @escaping @Sendable (_ kind: Int, _ random: inout SplitMix64) -> Request,
        send: @escaping @Sendable (Request) async throws -> Int
    ) async throws -> [Row] {
        // Warm up with one request of each kind, because tables are loaded on first use.
        var first = SplitMix64(seed: seed)
        for kind in kinds.indices { _ = try await send(draw(kind, &first)) }
        let end = ContinuousClock.now + .seconds(seconds)
        let samples = try await withThrowingTaskGroup(of: [[Sample]].self) { group in
            for connection in 0..<connections {
                group.addTask {
                    var random = SplitMix64(seed: seed &+ UInt64(connection) &+ 1)
                    var samples = [[Sample]](repeating: [], count: kinds.count)
                    var turn = connection
                    while ContinuousClock.now < end {
                        let kind = turn % kinds.count
                        turn += 1
                        let request = draw(kind, &random)
                        let start = ContinuousClock.now
                        let amount = try await send(request)
                        samples[kind].append((.now - start, amount))
                    }
                    return samples
                }
            }
            var all = [[Sample]](repeating: [], count: kinds.count)
            for try await part in group {
                for kind in all.indices { all[kind] += part[kind] }
            }
            return all
        }
        return zip(kinds, samples).map { Self.row($0, $1) }
    }

    private static func row(_ name: String, _ samples: [Sample]) -> Row {
        let times = samples.map(\.time).sorted()
        return Row(
            name: name,
            count: times.count,
            p50: times.quantile(0.5),
            p99: times.quantile(0.99),
            max: times.last ?? .zero,
            amount: Double(samples.reduce(0) { $0 + $1.amount }) / Double(Swift.max(samples.count, 1))
        )
    }
}

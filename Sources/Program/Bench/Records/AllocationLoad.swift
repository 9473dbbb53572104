import Commands
import Foundation
import Numbering
import RegistryClient
import RegistryContract
import Replication

/// Allocates scattered available numbers on a node with sample records, and measures the cost.
struct AllocationLoad {
    struct Result: Sendable {
        let count: Int
        /// The total CPU time that the node used.
        let processorTime: Duration
        /// The request latencies, in ascending order.
        let times: [Duration]

        /// The node's CPU time per allocation, in microseconds.
        var microseconds: Double { processorTime / .microseconds(1) / Double(max(count, 1)) }
    }

    private struct Free: Sendable {
        let number: String
        let holder: OCN
    }

    let node: SampleNode
    let connections: Int
    let seconds: Double
    let seed: UInt64

    /// How many blocks to allocate from, regardless of the number of records. Listing more than a short run can use
    /// would take longer than the run.
    private var blocks: Int { Int(min(300, max(20, 100 * seconds))) }

    func run() async throws -> Result {
        let client = try node.makeClient()
        let free = try await freeNumbers(client)
        let end = ContinuousClock.now + .seconds(seconds)
        let before = node.processorTime
        let connections = connections
        let times = try await withThrowingTaskGroup(of: [Duration].self) { group in
            for connection in 0..<connections {
                group.addTask {
                    var times: [Duration] = []
                    for place in stride(from: connection, to: free.count, by: connections) {
                        let start = ContinuousClock.now
                        guard start < end else { break }
                        // Don't parse the response, so that the client takes little processor time from the node.
                        let request = client.v1.numbers.allocate.request(free[place].number) {
                            $0.ocn = free[place].holder
                        }
                        _ = try await client.send(request)
                        times.append(.now - start)
                    }
                    return times
                }
            }
            return try await group.reduce(into: []) { $0 += $1 }
        }
        let processorTime = node.processorTime - before
        await client.shutdown()
        return Result(count: times.count, processorTime: processorTime, times: times.sorted())
    }

    /// Returns the available numbers of some random blocks, shuffled.
    private func freeNumbers(_ client: RegistryClient) async throws -> [Free] {
        let sample = node.sample
        var random = SplitMix64(seed: seed &+ 1_000)
        var free: [(order: UInt64, free: Free)] = []
        var seen: Set<String> = []
        for _ in 0..<blocks {
            let areaCode = sample.areaCodes[Int(random.next() % UInt64(sample.areaCodes.count))]
            let exchange = sample.exchanges[Int(random.next() % UInt64(sample.exchanges.count))]
            let digit = UInt8(random.next() % 10)
            let block = "1\(areaCode)\(exchange)-\(digit)"
            guard seen.insert(block).inserted else { continue }
            let holder = sample.holder(areaCode, exchange, digit)
            let page = try await client.v1.search.available {
                $0.filters[text: \.block] = block
                $0.ocn = holder
                $0.limit = 1_000
            }
            for item in page.items {
                free.append((random.next(), Free(number: item.number.description, holder: holder)))
            }
        }
        guard !free.isEmpty else { throw UsageProblem("the sample blocks have no available numbers") }
        return free.sorted { $0.order < $1.order }.map(\.free)
    }
}

import Node
import Registry
import Replication
import Storage

/// Measures the throughput of a node's store on this disk. It writes acceptances of new number records in consecutive
/// synced batches of a fixed size.
package enum StoreBound {
    package struct Result: Sendable {
        package let batches: Int
        package let records: Int
        /// The time to write and sync each batch, in ascending order.
        package let times: [Duration]

        /// Records per second, counting only the time spent in the store.
        package var recordsPerSecond: Double {
            Double(records) / max(times.reduce(.zero, +) / .seconds(1), .leastNonzeroMagnitude)
        }
    }

    /// - Parameters:
    ///   - directory: A new directory, which is deleted afterward, or `nil` for a temporary one.
    ///   - batch: The number of records per synced batch.
    ///   - duration: How long to run. The run ends early at one million records, which is already a large store.
    ///   - seed: The seed for generating records.
    /// - Returns: The counts and batch times.
    /// - Throws: `ConfigurationError` or `StoreError`.
    package static func measure(
        in directory: String?,
        batch: Int,
        duration: Duration,
        seed: UInt64
    ) throws -> Result {
        ThreadPolicy.preferThroughput()
        let files = try BoundFiles(at: directory, nodes: 1)
        let path = files.configurations[0]
        let configuration = try NodeConfiguration.load(path)
        let store = try Store.open(
            at: configuration.resolve(configuration.data, beside: path),
            expecting: (configuration.cluster, configuration.nodeID),
            indexRules: .registry(.empty)
        )
        defer { store.close() }
        _ = store.recover()
        let filler = StoreFiller(store, epoch: UInt32(configuration.epoch), proposer: configuration.nodeID)
        let sample = SampleStore(records: 1_000_000)
        var records = SampleRecords(sample: sample, node: configuration.nodeID, now: WallClock.now, seed: seed)
        filler.flush()
        var count = 0
        var times: [Duration] = []
        let end = ContinuousClock.now + duration
        while ContinuousClock.now < end {
            for _ in 0..<batch {
                guard let (key, versions) = records.nextNumber() else { break }
                filler.add(key, [versions[0]])
                count += 1
            }
            guard filler.count > 0 else { break }
            let start = ContinuousClock.now
            filler.flush()
            times.append(.now - start)
        }
        return Result(batches: times.count, records: count, times: times.sorted())
    }
}

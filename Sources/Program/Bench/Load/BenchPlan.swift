import ArgumentParser
import Replication
import Synchronization

/// The kind of requests that a load test sends.
enum BenchWorkload: String, CaseIterable, ExpressibleByArgument {
    /// Allocates one number per request.
    case allocate
    /// Allocates many numbers per request, as bulk orders.
    case bulk
    /// Updates a field of numbers that were allocated in advance.
    case update
    /// Reads numbers that were allocated in advance.
    case read
    /// 70% reads, 20% updates and 10% allocations.
    case mixed

    /// Whether numbers must be allocated before the run starts.
    var needsNumbers: Bool { self == .update || self == .read || self == .mixed }
}

/// Hands out operations to all connections until the operation limit or the time limit is reached.
final class BenchPlan: Sendable {
    let workload: BenchWorkload
    let batch: Int
    let connections: Int
    /// How many numbers were allocated in advance. They are the first ones in the sequence.
    let prepared: UInt64
    private let operationLimit: UInt64
    private let next = Atomic<UInt64>(0)
    private let isOver = Atomic<Bool>(false)

    init(workload: BenchWorkload, batch: Int, connections: Int, prepared: UInt64, operationLimit: UInt64?) {
        self.workload = workload
        self.batch = batch
        self.connections = connections
        self.prepared = prepared
        self.operationLimit = operationLimit ?? .max
    }

    /// Stops handing out operations.
    func stop() { isOver.store(true, ordering: .relaxed) }

    /// Operations handed out so far.
    var handedOut: UInt64 { min(next.load(ordering: .relaxed), operationLimit) }

    /// Returns the next operation for a connection, or `nil` if the run is over. All updates of a number go to the same
    /// connection, so that their order is known.
    func operation(connection: Int) -> BenchOperation? {
        guard !isOver.load(ordering: .relaxed) else { return nil }
        let serial = next.wrappingAdd(1, ordering: .relaxed).oldValue
        guard serial < operationLimit else { return nil }
        return BenchOperation(kind: kind(serial, connection), serial: serial)
    }

    private func kind(_ serial: UInt64, _ connection: Int) -> BenchOperation.Kind {
        switch workload {
        case .allocate: return .allocate(prepared + serial)
        case .bulk: return .bulk(prepared + serial * UInt64(batch), count: batch)
        case .read: return .read(SplitMix64.mixed(serial) % prepared)
        case .update: return update(serial, connection)
        case .mixed:
            switch serial % 10 {
            case 0: return .allocate(prepared + serial)
            case 1, 2: return update(serial, connection)
            default: return .read(SplitMix64.mixed(serial) % prepared)
            }
        }
    }

    private func update(_ serial: UInt64, _ connection: Int) -> BenchOperation.Kind {
        let own = max(prepared / UInt64(connections), 1)
        let slot = UInt64(connection) + SplitMix64.mixed(serial) % own * UInt64(connections)
        return .update(min(slot, prepared - 1), value: serial)
    }
}

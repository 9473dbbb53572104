import Foundation
import Node
import Numbering
import Replication
import Storage

/// Fills the stores of a new cluster with records, without the consensus: for measurements.
///
/// The records are like real ones: area codes whose codes and thousands-blocks carriers hold, seven of ten numbers
/// taken in each, three of ten of them with a caller name, most of them assigned. The same seed makes the same records,
/// but for their ids.
struct SampleStore: Sendable {
    let carriers: [OCN]
    let areaCodes: [UInt16]
    /// Central office codes in which numbers were taken, in each area code the same.
    let exchanges: [UInt16]
    let records: Int

    /// How many area codes there are; their codes get more with the records.
    static let areaCodeCount = 40
    /// Records of one synced batch.
    private static let batchSize = 5_000

    /// - Parameters:
    ///   - paths: The configurations of all nodes of a cluster; their stores must be new.
    ///   - records: Number records to make.
    ///   - seed: Of the draws.
    ///   - progress: Called now and then with the count of records that are made.
    /// - Returns: What there is to search for.
    /// - Throws: `ConfigurationError`, `StoreError`.
    static func fill(
        configurations paths: [String],
        records: Int,
        seed: UInt64,
        progress: (Int) -> Void
    ) throws -> SampleStore {
        let configuration = try NodeConfiguration.load(paths[0])
        guard configuration.members.count == paths.count else {
            throw ConfigurationError("sample records are for a cluster of one node: others would not know them")
        }
        let stores = try paths.map(newStore)
        defer { stores[0].close() }
        let filler = StoreFiller(stores[0], epoch: UInt32(configuration.epoch), proposer: configuration.nodeID)
        let sample = SampleStore(records: records)
        var generator = SampleRecords(sample: sample, node: configuration.nodeID, now: WallClock.now, seed: seed)
        for (key, version) in generator.tables() { filler.add(key, [version]) }
        filler.flush()
        var count = 0
        while let (key, version) = generator.nextNumber() {
            filler.add(key, [version])
            count += 1
            if count.isMultiple(of: batchSize) {
                filler.handOver()
                progress(count)
            }
        }
        filler.end(knowing: stores.count > 1 ? stores.map(\.identity.store) : [])
        for twin in stores.dropFirst() { try stores[0].copy(into: twin) }
        progress(count)
        return sample
    }

    private static func newStore(configuration path: String) throws -> Store {
        let configuration = try NodeConfiguration.load(path)
        let store = try Store.open(
            at: configuration.resolve(configuration.data, beside: path),
            expecting: (configuration.cluster, configuration.nodeID),
            indexRules: .registry
        )
        guard store.recover().feedSequence == 0 else { throw ConfigurationError("\(store.path) has records already") }
        return store
    }

    /// What there is to search for in a store that was filled with so many records.
    init(records: Int) {
        self.records = records
        carriers = (0..<20).compactMap { OCN("90\(10 + $0)") }
        // 201 to 208, 301 to 308, ... 601 to 608.
        areaCodes = (0..<Self.areaCodeCount).map { index -> UInt16 in
            let hundreds: Int = 2 + index / 8
            return UInt16(hundreds * 100 + 1 + index % 8)
        }
        // Seven of ten numbers of a code are taken.
        let codes = (records + 7_000 * Self.areaCodeCount - 1) / (7_000 * Self.areaCodeCount)
        // From 220 on, without service codes and 555.
        let all: [UInt16] = (0..<UInt16(max(codes, 1)) + 8).map { 220 + $0 }
        exchanges = Array(all.filter { $0 % 100 != 11 && $0 != 555 }.prefix(max(codes, 1)))
    }

    /// Who holds the thousands-block with this digit, or the code that it belongs to.
    func holder(_ areaCode: UInt16, _ exchange: UInt16, _ digit: UInt8) -> OCN {
        let place = Int(areaCode) * 7 + Int(exchange) + (exchange.isMultiple(of: 2) ? 0 : Int(digit))
        return carriers[place % carriers.count]
    }
}

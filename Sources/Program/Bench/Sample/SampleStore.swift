import Foundation
import Node
import Numbering
import Replication
import Storage

/// Fills the stores of a new cluster with sample records for benchmarks, bypassing consensus.
///
/// The records are those of a registry after five years. Carriers hold the CO codes and thousands-blocks of each area
/// code, and the first has a third of them. 70% of the numbers in them are allocated, and customers, accounts, tags,
/// ports and history come in proportion. The same seed generates the same records, except for their IDs and times.
struct SampleStore: Sendable {
    let carriers: [OCN]
    let areaCodes: [UInt16]
    /// The CO codes that have allocated numbers. They are the same in every area code.
    let exchanges: [UInt16]
    let records: Int

    /// The number of area codes, which is fixed. A larger sample uses more CO codes in each area code.
    static let areaCodeCount = 40
    /// The number of records per synced batch.
    private static let batchSize = 5_000

    /// - Parameters:
    ///   - paths: The configuration files of all nodes in the cluster. Their stores must be empty.
    ///   - records: How many number records to generate.
    ///   - seed: The seed for generating records.
    ///   - progress: Called periodically with the number of records written so far.
    /// - Returns: A description of the generated data, for building queries.
    /// - Throws: `ConfigurationError` or `StoreError`.
    static func fill(
        configurations paths: [String],
        records: Int,
        seed: UInt64,
        progress: (Int) -> Void
    ) throws -> SampleStore {
        let configuration = try NodeConfiguration.load(paths[0])
        guard configuration.members.count == paths.count else {
            throw ConfigurationError(
                "sample records require a single-node cluster, because other nodes would not receive the records"
            )
        }
        let stores = try paths.map(newStore)
        defer { stores[0].close() }
        let filler = StoreFiller(stores[0], epoch: UInt32(configuration.epoch), proposer: configuration.nodeID)
        let sample = SampleStore(records: records)
        var generator = SampleRecords(sample: sample, node: configuration.nodeID, now: WallClock.now, seed: seed)
        for (key, version) in generator.tables() { filler.add(key, [version]) }
        filler.flush()
        var count = 0
        while let (key, versions) = generator.nextNumber() {
            filler.add(key, versions)
            for (key, versions) in generator.takeCustomers() { filler.add(key, versions) }
            count += 1
            if count.isMultiple(of: batchSize) {
                filler.submit()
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
            // With other keys than its own, the node would rebuild the index.
            indexRules: .registry(try CompanyKeyFile(beside: path).read())
        )
        guard store.recover().feedSequence == 0 else {
            throw ConfigurationError("\(store.path) already has records; use a new cluster")
        }
        return store
    }

    /// Describes a store that was filled with this many records.
    init(records: Int) {
        self.records = records
        carriers = (0..<20).compactMap { OCN("90\(10 + $0)") }
        // 201 to 208, 301 to 308, ... 601 to 608.
        areaCodes = (0..<Self.areaCodeCount).map { index -> UInt16 in
            let hundreds: Int = 2 + index / 8
            return UInt16(hundreds * 100 + 1 + index % 8)
        }
        // 70% of each CO code's numbers are allocated.
        let codes = (records + 7_000 * Self.areaCodeCount - 1) / (7_000 * Self.areaCodeCount)
        // Start at 220, and skip the N11 service codes and 555.
        let all: [UInt16] = (0..<UInt16(max(codes, 1)) + 8).map { 220 + $0 }
        exchanges = Array(all.filter { $0 % 100 != 11 && $0 != 555 }.prefix(max(codes, 1)))
    }

    /// Returns the carrier that holds the thousands-block with this digit, or the CO code that contains it.
    func holder(_ areaCode: UInt16, _ exchange: UInt16, _ digit: UInt8) -> OCN {
        let place = Int(areaCode) * 7 + Int(exchange) + (exchange.isMultiple(of: 2) ? 0 : Int(digit))
        return carrier(at: place)
    }

    /// Every third place belongs to the first carrier, and the others take turns at the rest.
    func carrier(at place: Int) -> OCN {
        place.isMultiple(of: 3) ? carriers[0] : carriers[1 + place % (carriers.count - 1)]
    }

    /// A carrier's default LRN.
    func routingNumber(of ocn: OCN) -> TelephoneNumber? {
        carriers.firstIndex(of: ocn).flatMap { TelephoneNumber(value: 12_012_190_000 + UInt64($0)) }
    }
}

import Paxos
import Registry
import Replication
import Storage

// Import this type explicitly, because the Storage module has a type with the same name.
import struct Registry.ScannedRegister

/// The view of the store that searches use on the reader queue.
struct StoreView: LocalView {
    let store: Store

    func registers(_ keys: [RegisterKey]) -> [Accepted?] { store.chosenVersions(keys).map { $0?.accepted } }

    func scan(prefix: String, after: RegisterKey?, limit: Int) -> [ScannedRegister] {
        store.scanChosen(prefix: prefix, after: after, limit: limit).map(ScannedRegister.init)
    }

    func skim(prefix: String, after: RegisterKey, limit: Int, _ body: (UInt64, UnsafeRawBufferPointer) -> Void)
        -> RegisterKey?
    {
        store.skim(KeyRange(prefix: prefix).after(after), limit: limit, body)
    }

    func notes(prefix: [UInt8], from first: [UInt8], limit: Int) -> [[UInt8]] {
        store.notes(prefix: prefix, from: first, limit: limit)
    }

    func acceptances(after position: UInt64, limit: Int)
        -> (entries: [(position: UInt64, key: RegisterKey)], settledThrough: UInt64)
    {
        store.acceptances(after: position, limit: limit)
    }

    func history(_ key: RegisterKey, _ numbers: ClosedRange<UInt64>) -> [Version] {
        store.history(key, from: numbers.lowerBound, through: numbers.upperBound, limit: numbers.count)
    }

    func index(prefix: [UInt8], from first: [UInt8]) -> any IndexRows { store.index(prefix: prefix, from: first) }

    func indexRows(prefix: [UInt8], before end: [UInt8], limit: Int) -> [[UInt8]] {
        store.indexRows(prefix: prefix, before: end, limit: limit)
    }

    func registerKeys(prefix: [UInt8], before end: [UInt8], limit: Int) -> [RegisterKey] {
        store.registerKeys(prefix: prefix, before: end, limit: limit)
    }
}

extension ReplicaDriver {
    package var indexBacklog: Int { store.indexBacklog }
}

extension IndexWalk: IndexRows {}

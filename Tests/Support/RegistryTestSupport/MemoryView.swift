import Paxos
import Registry
import Replication

/// The view of the in-memory registers that searches use.
struct MemoryView: LocalView {
    let node: MemoryRegisters

    func registers(_ keys: [RegisterKey]) -> [Accepted?] { keys.map(node.local) }

    func scan(prefix: String, after: RegisterKey?, limit: Int) -> [ScannedRegister] {
        node.scanned(prefix: prefix, after: after, limit: limit)
    }

    func skim(prefix: String, after: RegisterKey, limit: Int, _ body: (UInt64, UnsafeRawBufferPointer) -> Void)
        -> RegisterKey?
    {
        let registers = scan(prefix: prefix, after: after, limit: limit)
        for version in registers.map(\.accepted.version) {
            version.content.withUnsafeBytes { body(version.number, $0) }
        }
        return registers.count < limit ? nil : registers.last?.key
    }

    func notes(prefix: [UInt8], from first: [UInt8], limit: Int) -> [[UInt8]] {
        let notes = Array(node.localStore.notes.rows(prefix: prefix, from: first).prefix(limit))
        node.noteRows(notes.count)
        return notes
    }

    func acceptances(after position: UInt64, limit: Int)
        -> (entries: [(position: UInt64, key: RegisterKey)], settledThrough: UInt64)
    {
        node.acceptances(after: position, limit: limit)
    }

    func history(_ key: RegisterKey, _ numbers: ClosedRange<UInt64>) -> [Version] {
        node.localStore.registers[key, default: []].filter { numbers.contains($0.number) }
    }

    func index(prefix: [UInt8], from first: [UInt8]) -> any IndexRows { node.index(prefix: prefix, from: first) }

    func indexRows(prefix: [UInt8], before end: [UInt8], limit: Int) -> [[UInt8]] {
        node.lastRows(ofIndex: true, prefix: prefix, before: end, limit: limit)
    }

    func registerKeys(prefix: [UInt8], before end: [UInt8], limit: Int) -> [RegisterKey] {
        node.lastRows(ofIndex: false, prefix: prefix, before: end, limit: limit)
            .map { RegisterKey(String(decoding: $0, as: UTF8.self)) }
    }
}

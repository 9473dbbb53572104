import Numbering
import Paxos
import Replication
import Synchronization
import Wire

/// The forked records that this node knows, so that a change needs no lookup to tell.
final class ForkTable: Sendable {
    private struct Content {
        /// The registers of the displaced values, by record.
        var open: [RegisterKey: Set<RegisterKey>] = [:]
        /// The record of each displaced value, or `nil` once it is resolved. Its versions can arrive in any order.
        var records: [RegisterKey: RegisterKey?] = [:]
    }

    private let content = Mutex(Content())
    private let hasForks = Atomic(false)

    /// Notes a version of a displaced value's register.
    func note(_ entry: RegisterKey, _ version: Version) {
        content.withLock { content in
            if version.number > 1 {
                if case let record?? = content.records.updateValue(nil, forKey: entry) {
                    content.open[record]?.remove(entry)
                    if content.open[record] == [] { content.open[record] = nil }
                }
            } else if !content.records.keys.contains(entry), let value = DisplacedValue(content: version.content) {
                content.records[entry] = value.key
                content.open[value.key, default: []].insert(entry)
            }
            hasForks.store(!content.open.isEmpty, ordering: .relaxed)
        }
    }

    var isEmpty: Bool { !hasForks.load(ordering: .relaxed) }

    var count: Int { content.withLock { $0.open.count } }

    var records: [RegisterKey] { content.withLock { Array($0.open.keys) } }

    func entries(of record: RegisterKey) -> [RegisterKey] { content.withLock { $0.open[record] ?? [] }.sorted() }

    /// Whether a record refuses changes. Credentials never do: an administrator must be able to log in to resolve the
    /// fork, and anybody to revoke them.
    func freezes(_ record: RegisterKey) -> Bool {
        !isEmpty && ![.apiKey, .account].contains(RegisterKeys.kind(of: record)) && !entries(of: record).isEmpty
    }

    /// Returns a variant of a command that writes nothing if its record has forked. A carrier's record still counts PIN
    /// attempts and open pool quota, or none of its ports and allocations would work.
    func guarding<Record>(_ command: Command<Record>) -> Command<Record> {
        guard freezes(command.key) else { return command }
        return command.refusing { _, next in
            next is OCNRecord && [.requestPort, .allocateNumber].contains(next.provenance.operation) ? nil : .forked
        }
    }
}

import Algorithms
import Numbering
import Paxos
import Replication
import Synchronization
import Wire

/// Looks up the reference of a number's port order. Only the order stores the reference, so that erasing the order
/// leaves no copy in the histories of its numbers.
extension PortOrderBook {
    /// Returns the reference of the order that a number's port belongs to, if it has one and the caller may see it.
    package func reference(of record: NumberRecord, for caller: Caller?) -> String? {
        guard let port = record.port, let id = port.order, port.showsDetails(to: caller) else { return nil }
        return reference(ofOrder: id)?.unlessSealed
    }

    /// Returns an order's reference from the local replica, or from an earlier `fetchReferences`.
    func reference(ofOrder id: Identifier) -> String? {
        let known = references[id]
        guard let stored = records.registers.local(RegisterKeys.key(portOrder: id))?.version,
            stored.number > known?.version ?? 0
        else { return known?.reference }
        let reference = PortRecord(content: stored.content)?.reference
        references[id] = (stored.number, reference)
        return reference
    }

    /// Reads the numbers' orders from a quorum if they have not reached this node yet. A version in the change feed or
    /// a webhook event is delivered only once, so it must not lack its reference.
    func fetchReferences(of numbers: [NumberRecord]) async {
        let keys = numbers.compactMap { $0.port?.order }.uniqued().filter { references[$0] == nil }
            .map { RegisterKeys.key(portOrder: $0) }.filter { records.registers.local($0) == nil }
        for case .success(let order?) in await records.latest(keys, as: PortRecord.self) {
            references[order.record.id] = (order.version, order.record.reference)
        }
    }
}

/// A cache of references by order and version, so that a list does not decode an order once for each of its numbers.
final class KnownPortOrderReferences: Sendable {
    typealias Entry = (version: UInt64, reference: String?)

    private static let limit = 4_096

    private let entries = Mutex<[Identifier: Entry]>([:])

    subscript(id: Identifier) -> Entry? {
        get { entries.withLock { $0[id] } }
        set {
            entries.withLock { entries in
                if entries.count >= Self.limit { entries = [:] }
                entries[id] = newValue
            }
        }
    }
}

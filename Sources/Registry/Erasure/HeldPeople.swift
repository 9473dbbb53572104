import Numbering
import Paxos
import Replication

/// The people whom legal holds protect from one erasure, including holds that are placed while it runs.
final class HeldPeople {
    /// Who has changed a held number, and the codes of the customers that have had one, which a merger keeps.
    private(set) var names: Set<String> = []
    private let holds: LegalHolds
    /// The numbers that `names` covers, so that a long erasure reads each history once.
    private var known: Set<RegisterKey> = []

    init(_ holds: LegalHolds) async throws(RequestFailure) {
        self.holds = holds
        guard await addNewHolds(isFirst: true) else { throw .unavailable(.overloaded) }
    }

    /// Returns the check for records that belong to `people`.
    func check(_ people: @escaping (RegisterKey) -> [String]) -> Erasures.HoldCheck {
        { [self] keys in
            guard await addNewHolds(isFirst: false) else { return keys.map { _ in .unavailable(.overloaded) } }
            return keys.map { names.isDisjoint(with: people($0)) ? nil : .rejected(.locked(.holds)) }
        }
    }

    /// Returns `false` if the node is too far behind to tell.
    private func addNewHolds(isFirst: Bool) async -> Bool {
        let records = holds.records
        guard (try? await records.catchUp()) != nil else { return false }
        for key in await holds.keys(isForNewErasure: isFirst, besides: known) {
            guard let current = records.registers.local(key)?.version else { continue }
            known.insert(key)
            await records.forEachVersion(of: key, current, through: current.number) { (record: NumberRecord, _) in
                names.formUnion([record.provenance.actor, record.customer?.code].compactMap(\.self))
            }
        }
        return true
    }
}

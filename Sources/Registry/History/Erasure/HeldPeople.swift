import Numbering
import Paxos
import Replication
import Wire

/// The people whom legal holds protect from one erasure, including holds that are placed while it runs.
final class HeldPeople {
    /// Who has changed a held number, and the codes of the customers that have had one, which a merger keeps.
    private var names: Set<String> = []
    private let holds: LegalHolds
    /// The numbers that `names` covers, so that a long erasure reads each history once.
    private var known: Set<RegisterKey> = []
    /// The time in which the last read of a majority's logs counts as recent.
    private var recent: Range<Timestamp>?

    init(_ holds: LegalHolds) async throws(RequestFailure) {
        self.holds = holds
        guard await addNewHolds() else { throw .unavailable(.overloaded) }
    }

    /// Returns the check for records that belong to `people`.
    func check(_ people: @escaping (RegisterKey) -> [String]) -> Erasures.HoldCheck {
        { [self] keys in
            guard await addNewHolds() else { return keys.map { _ in .unavailable(.overloaded) } }
            return keys.map { include(any: people($0)) ? .rejected(.locked(.holds)) : nil }
        }
    }

    /// Each person is an email address or a customer's code.
    func include(any people: [String]) -> Bool {
        people.contains { names.contains(MailAddress($0)?.pseudonym.text ?? $0) }
    }

    /// Returns `false` if the node is too far behind to tell.
    private func addNewHolds() async -> Bool {
        let records = holds.records
        guard await catchUp() else { return false }
        for key in await holds.keys(besides: known) {
            guard let current = records.registers.local(key)?.version else { continue }
            known.insert(key)
            await records.forEachVersion(of: key, current, through: current.number) { (record: NumberRecord, _) in
                // Another company's node knows an author only by its pseudonym.
                let author: String = MailAddress(record.provenance.actor)?.pseudonym.text ?? record.provenance.actor
                names.formUnion([author, record.customer?.code].compactMap(\.self))
            }
        }
        return true
    }

    /// Only a majority's logs are sure to have every hold. Reading them takes a heartbeat, which is too slow for every
    /// few records, so the peers' announcements have to do for the next second.
    private func catchUp() async -> Bool {
        let (records, now) = (holds.records, holds.records.now)
        if recent?.contains(now) == true { return (try? await records.catchUp()) != nil }
        guard await records.registers.catchUpWithMajority(timeout: records.limits.batchTimeout) else { return false }
        recent = now..<now.adding(milliseconds: 1_000)
        return true
    }
}

import Numbering
import Paxos
import Replication
import Synchronization
import Wire

/// Finds the numbers under a legal hold in the local replica, and the people in their histories.
package final class LegalHolds: Sendable {
    private let records: Records
    /// Earlier releases write no index row for a hold, so the first look reads the whole store. While such holds can still
    /// arrive, each erasure repeats that.
    private let inherited = Mutex<(search: Task<[RegisterKey], Never>, isFinal: Bool)?>(nil)

    init(records: Records) {
        self.records = records
    }

    /// Lists the held numbers in the order of their digits. Only system administrators and auditors can.
    package func list(caller: Caller) async -> Answer<[NumberRecord]> {
        if let denial = records.denial(of: .listHoldings, caller: caller, resource: .common) {
            return .rejected(denial)
        }
        return .done(await keys().compactMap { records.local($0)?.record }, isReplay: false)
    }

    /// Returns who has changed a held number, and the codes of the customers that have had one, which a merger keeps.
    func people() async throws(RequestFailure) -> Set<String> {
        guard (try? await records.catchUp()) != nil else { throw .unavailable(.overloaded) }
        var names: Set<String> = []
        for key in await keys(isForErasure: true) {
            guard let current = records.registers.local(key)?.version else { continue }
            await records.forEachVersion(of: key, current, through: current.number) { (record: NumberRecord, _) in
                names.formUnion([record.provenance.actor, record.customer?.code].compactMap(\.self))
            }
        }
        return names
    }

    private func keys(isForErasure: Bool = false) async -> [RegisterKey] {
        let isFinal = records.status.isCaughtUp && !records.hasMembers(below: .fifth)
        let search = inherited.withLock { [registers = records.registers] known in
            if let known, known.isFinal || !isFinal && !isForErasure { return known.search }
            let task = Task { await registers.keys(withContent: { (try? RecordCodec.showsHold($0)) == true }) }
            known = (task, isFinal)
            return task
        }
        var numbers = Set(await search.value.compactMap(RegisterKeys.number))
        for prefix in [IndexPrefix.legalHold.bytes, IndexPrefix.updateLock.bytes] {
            for await rows in records.registers.indexPages(prefix: prefix) {
                numbers.formUnion(rows.compactMap { TelephoneNumber(utf8: $0.dropFirst(prefix.count)) })
            }
        }
        var held: [RegisterKey] = []
        for key in numbers.map({ RegisterKeys.key($0) }).sorted() where await Tenures.read(key, in: records).isOnHold {
            held.append(key)
        }
        return held
    }
}

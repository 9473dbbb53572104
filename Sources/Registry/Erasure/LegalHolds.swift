import Numbering
import Paxos
import Replication
import Synchronization
import Wire

/// Finds the numbers under a legal hold in the local replica.
package final class LegalHolds: Sendable {
    let records: Records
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
        let held: [NumberRecord] = await keys().compactMap { records.local($0)?.record }
        return .done(held.filter { caller.oversees($0.ocn) }, isReplay: false)
    }

    func keys(isForNewErasure: Bool = false, besides skipped: Set<RegisterKey> = []) async -> [RegisterKey] {
        let isFinal = records.status.isCaughtUp && !records.hasMembers(below: .fifth)
        let search = inherited.withLock { [registers = records.registers] known in
            if let known, known.isFinal || !isFinal && !isForNewErasure { return known.search }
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
        let candidates = numbers.map { RegisterKeys.key($0) }.filter { !skipped.contains($0) }
        for key in candidates.sorted() where await Tenures.read(key, in: records).isOnHold {
            held.append(key)
        }
        return held
    }
}

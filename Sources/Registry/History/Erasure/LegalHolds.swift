import Numbering
import Paxos
import Replication
import Wire

/// Finds the numbers under a legal hold in the local replica.
package struct LegalHolds: Sendable {
    let records: Records

    /// Lists the held numbers in the order of their digits. Only system administrators and auditors can.
    package func list(caller: Caller) async throws(RequestFailure) -> [NumberRecord] {
        try records.authorize(.listHoldings, caller: caller, resource: .common)
        let held: [NumberRecord] = await keys().compactMap { records.local($0)?.record }
        return held.filter { caller.oversees($0.ocn) }
    }

    func keys(besides skipped: Set<RegisterKey> = []) async -> [RegisterKey] {
        var numbers: Set<TelephoneNumber> = []
        // An earlier release drops the lock when a number changes hands, but the hold stays in force.
        for prefix in [IndexPrefix.legalHold, .updateLock, .pastHold].map(\.bytes) {
            for await rows in records.registers.scan(index: prefix).whole {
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

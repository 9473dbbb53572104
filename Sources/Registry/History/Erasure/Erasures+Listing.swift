import Numbering
import Paxos
import Replication
import Wire

/// Finds the records that a caller can erase, in the local replica.
extension Erasures {
    /// Returns up to `limit` of the caller's removed customers that are not erased yet, most recently removed first. It
    /// examines no more than `budget` of them.
    package func removedCustomers(
        for caller: Caller,
        limit: Int,
        budget: Int,
        where isWanted: @escaping @Sendable (CustomerRecord) -> Bool = { _ in true }
    ) async -> Scanned<[CustomerRecord]> {
        guard denial(of: caller, for: caller.carrier) == nil else { return .complete([]) }
        let prefix = RegistryIndex.erasableCustomers(of: caller.carrier)
        return await records.registers.scan(index: prefix).inSteps(of: 100).reading { rows, view in
            rows.compactMap { row -> CustomerRecord? in
                let id = String(decoding: row.dropFirst(prefix.count + RegistryIndex.timeLength), as: UTF8.self)
                guard let id = CustomerID(id), !caller.isBarred(from: id.ocn),
                    let record: CustomerRecord = view.record(RegisterKeys.key(id)),
                    RegistryIndex.erasableRows(of: record).contains(row)
                else { return nil }
                return record.readable
            }.filter(isWanted)
        }.within(rows: budget).collected(upTo: limit)
    }

    /// Returns the disabled accounts that the caller can erase, most recently changed first.
    package func disabledAccounts(for caller: Caller) -> [AccountRecord] {
        records.tables.accounts.all(in: .disabled(caller.ocn)).filter {
            (try? scope(of: $0.record, $0.version, caller)) != nil
        }
        .map(\.record).sorted { $0.updatedAt > $1.updatedAt }
    }
}

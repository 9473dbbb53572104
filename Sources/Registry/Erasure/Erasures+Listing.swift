import Numbering
import Paxos
import Replication
import Wire

/// Finds the records that a caller can erase, in the local replica.
extension Erasures {
    /// Returns the caller's removed customers that are not erased yet, most recently removed first.
    ///
    /// Removed customers are not indexed, so this reads the carrier's customer records, but no more than `budget`.
    /// `isComplete` says whether those were all.
    public func removedCustomers(
        for caller: Caller,
        reading budget: Int = .max,
        stopsAtFirst: Bool = false,
        where isWanted: (CustomerRecord) -> Bool = { _ in true }
    ) async -> (customers: [CustomerRecord], isComplete: Bool) {
        guard denial(of: caller, for: caller.carrier) == nil else { return ([], true) }
        let prefix = RegisterKeys.prefix(.customer) + (caller.carrier.map { "\($0)-" } ?? "")
        var found: [CustomerRecord] = []
        var count = 0
        for await page in records.registers.pages(prefix: prefix) {
            count += page.count
            guard count <= budget else { break }
            found += page.compactMap { CustomerRecord(content: $0.accepted.version.content)?.readable }
                .filter { $0.isRemoved && !$0.isErased && !caller.isBarred(from: $0.id.ocn) && isWanted($0) }
            if stopsAtFirst, let first = found.first { return ([first], false) }
        }
        return (found.sorted { $0.updatedAt > $1.updatedAt }, count <= budget)
    }

    /// Returns the disabled accounts that the caller can erase, most recently changed first.
    public func disabledAccounts(for caller: Caller) -> [AccountRecord] {
        records.tables.accounts.filter {
            !$0.record.isErased && (try? scope(of: $0.record, $0.version, caller).get()) != nil
        }
        .map(\.record).sorted { $0.updatedAt > $1.updatedAt }
    }
}

import Algorithms
import Numbering
import Replication
import Wire

/// Moves customers and their users.
extension MergerRun {
    func copy(_ customers: Set<CustomerID>) async throws {
        try await heartbeat()
        copied.merge(try await inventory.copy(customers, known: copied)) { _, latest in latest }
    }

    /// Moves the users of each customer that has no numbers left at the old carrier, and removes that carrier's record.
    ///
    /// The old record is also erased. Otherwise, erasing the customer at its new carrier would leave a copy behind.
    func finish(_ customers: [CustomerID]) async throws {
        await awaitOwnWrites()
        for part in customers.chunks(ofCount: Records.batchSize) {
            try await copy(Set(part))
            var leaving: [CustomerID] = []
            for id in part where try await !inventory.hasNumber(id, where: { _ in true }) {
                if await !Customers(records: records).hasPortIn(id) { leaving.append(id) }
            }
            let step = inventory.step
            let moves = leaving.flatMap { id in
                inventory.users(of: id).map { user in
                    Command<AccountRecord>(key: RegisterKeys.key(user.mail)) { current, _ in step.move(current, of: id)
                    }
                }
            }
            merger.moved[.users] += try await write(moves).count { $0.ocn == scope.target }
            let fresh = part.filter { inventory.customer($0)?.isRemoved == false && counted.insert($0).inserted }
            _ = try await write(
                leaving.map {
                    Command<CustomerRecord>(key: RegisterKeys.key($0)) { current, _ in step.remove(current) }
                        .ifUnchanged(since: copied[$0])
                }
            )
            merger.moved[.customers] += fresh.count
            var request = records.ownRequest
            // The receiving carrier's record has all that a legal hold needs.
            request.overridesHold = true
            try await heartbeat()
            // The next survey finds a record whose erasure failed.
            _ = await erasures.erase(customers: leaving, request)
            try await save()
        }
    }

    /// Gives the old carrier its record of each customer back.
    func restore(_ orphans: Set<CustomerID>) async throws {
        let back = MergerInventory(
            records: records,
            id: merger.id,
            scope: .init(source: scope.target, target: scope.source)
        )
        _ = try await back.copy(Set(orphans.map(scope.successor)), known: [:])
    }
}

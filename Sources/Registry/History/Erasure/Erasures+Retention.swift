import Numbering
import Paxos
import Replication
import Wire

extension Erasures {
    /// Applies the policy's retention period once a day, and soon after it changes.
    var retention: BackgroundTask {
        retention { [records] in records.tables.policy.current.policy.retentionDays }
    }

    /// Erases everything that has been erasable for at least `period` days. A pass reads every number, port order,
    /// customer, session and account.
    package func retention(period days: @escaping @Sendable () -> Int?) -> BackgroundTask {
        let prefixes = [
            RegisterKeys.prefix(.number), RegisterKeys.prefix(.portOrder), RegisterKeys.prefix(.customer),
            RegisterKeys.prefix(.session), RegisterKeys.prefix(.account),
        ]
        // Stagger the first pass by the node's place, so that the later nodes find nothing left to erase.
        let delay = Duration.seconds(60 * (1 + records.voters.count { $0 < records.node }))
        return BackgroundTask(
            "retention",
            on: records,
            .init(every: .seconds(86_400), after: delay, batchSize: WorkList.pageSize, setting: days),
            list: .sweep { days() == nil ? [] : prefixes },
            due: { item in
                let isAccount = RegisterKeys.kind(of: item.key) == .account
                if isAccount, item.record(as: AccountRecord.self).map({ !$0.isDisabled || $0.isErased }) ?? true {
                    return nil
                }
                // Only a record's history can tell whether it has something to erase, so the step decides.
                return Due(since: .epoch, by: .everyNode)
            },
            batch: { [self] items in
                // The period could be extended during a wait.
                await BatchAdmission.withoutWaiting { await applyRetention(to: items, days: days) }
            }
        )
    }

    private func applyRetention(to items: [WorkItem], days: () -> Int?) async -> [RegisterKey: Setback] {
        func all(_ setback: Setback) -> [RegisterKey: Setback] {
            Dictionary(items.map { ($0.key, setback) }) { first, _ in first }
        }
        // Erasure can't be undone, so make sure that this node has not missed a change of the policy.
        do throws(RequestFailure) {
            if let latest = try await records.latest(RegisterKeys.policy, as: PolicyRecord.self) {
                records.take(latest)
            }
        } catch {
            return all(Setback(error))
        }
        guard let days = days() else { return [:] }
        let cutoff = records.now.adding(days: -days)
        guard records.isTimeCertain else { return all(.skewedClock) }
        // A page has one kind of record. Accounts are erased together, because many records name several of them.
        guard RegisterKeys.kind(of: items[0].key) != .account else {
            return await eraseAccounts(closedBy: cutoff) ? [:] : all(.temporary("an account could not be erased yet"))
        }
        var setbacks: [RegisterKey: Setback] = [:]
        for (key, answer) in await eraseDue(among: items, cutoff) {
            // A rule that keeps the data, such as a legal hold, is no setback.
            setbacks[key] = await Setback.of { _ = try answer.finalRefusal() }
        }
        return setbacks
    }
}

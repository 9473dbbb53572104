import Numbering
import Paxos
import Replication
import Wire

/// Stores the end of each reservation and aging period as a version of the number. Any live node can do this work.
extension Numbers {
    package var expiration: BackgroundTask {
        let rows = WorkList.index(RegistryIndex.expirations, through: { RegistryIndex.expirations(through: $0) }) {
            RegistryIndex.expiringNumber(of: $0).map { RegisterKeys.key($0) }
        }
        let options = BackgroundTask.Options(every: .milliseconds(500), concurrency: 2, batchSize: WorkList.pageSize)
        return BackgroundTask(
            "expirations",
            on: records,
            options,
            list: rows,
            due: { [records] item in
                guard let record = item.record(as: NumberRecord.self), record.hasLapsed(at: records.now),
                    let end = record.stateUntil
                else { return nil }
                // Neighboring numbers go to the same node, which can then change them as one range.
                return Due(since: end, by: .inTurn(record.number.value / 1_000))
            },
            batch: { [self] items in
                let commands = items.compactMap { RegisterKeys.number($0.key) }.map { expiration(of: $0) }
                var setbacks: [RegisterKey: Setback] = [:]
                for case (let command, .other(let answer)) in zip(commands, await records.runInBulk(commands)) {
                    setbacks[command.key] = answer.setback
                }
                return setbacks
            }
        )
    }

    private func expiration(of number: TelephoneNumber) -> Command<NumberRecord> {
        let expire = ExpireNumber(context: records.context(records.ownRequest), gusi: records.identifiers.gusi())
        return Command(key: RegisterKeys.key(number), decide: expire.decide)
    }

    /// Stores the expirations that are due among the given records.
    ///
    /// - Returns: The current versions of those numbers, except for any that could not be written.
    @discardableResult
    func expire(_ numbers: [NumberRecord]) async -> [TelephoneNumber: Versioned<NumberRecord>] {
        let now = records.now
        let lapsed = numbers.filter { $0.hasLapsed(at: now) }
        guard !lapsed.isEmpty, records.isTimeCertain else { return [:] }
        var expired: [TelephoneNumber: Versioned<NumberRecord>] = [:]
        for case .success(let entry) in await records.run(lapsed.map { expiration(of: $0.number) }) {
            expired[entry.record.number] = Versioned(entry.record, version: entry.version)
        }
        return expired
    }
}

import Numbering
import Replication
import Wire

extension Ports {
    /// Completes ports at their due date. Even if two nodes collide, a port is completed only once.
    package var completion: BackgroundTask {
        BackgroundTask(
            "ports",
            on: records,
            .init(every: .milliseconds(500), concurrency: 4, batchSize: WorkList.pageSize),
            list: .index(RegistryIndex.timedPorts, through: { RegistryIndex.timedPorts(through: $0) }) { row in
                RegistryIndex.portNumber(of: row).map { RegisterKeys.key($0) }
            },
            due: { item in
                guard let record = item.record(as: NumberRecord.self), let time = record.port?.nextEventAt else {
                    return nil
                }
                return Due(since: time, by: .inTurn(record.number.value))
            },
            batch: { [numbers, records] items in
                let commands = items.compactMap { RegisterKeys.number($0.key) }.map(numbers.portCompletion)
                return zip(commands, await records.run(oneOrMore: commands)).reduce(into: [:]) {
                    $0[$1.0.key] = $1.1.setback
                }
            }
        )
    }
}

import Numbering
import Replication
import Wire

extension PortReversals {
    /// Finishes reversals that the approving node left unfinished.
    package var completion: BackgroundTask {
        BackgroundTask(
            "port-reversals",
            on: records,
            .init(every: .seconds(5), concurrency: 4),
            list: .index(RegistryIndex.approvedReversals) { row in
                RegistryIndex.trailingID(of: row).map { RegisterKeys.key(portReversal: $0) }
            },
            due: { [records] item in
                guard let reversal = item.record(as: PortReversalRecord.self), reversal.state == .approved else {
                    return nil
                }
                // Until then, the request that approved the reversal is still carrying it out.
                return Due(since: reversal.updatedAt.adding(milliseconds: records.limits.jobSilence), by: .everyNode)
            },
            step: { [self] item in
                guard let entry = records.local(item.key, as: PortReversalRecord.self) else { return nil }
                let latest = await carriedOut(entry)
                return latest.record.state == .approved ? .temporary("some numbers could not be returned yet") : nil
            }
        )
    }
}

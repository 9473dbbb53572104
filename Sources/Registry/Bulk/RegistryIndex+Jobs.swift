import Numbering
import Replication

/// Index rows for the list of jobs.
extension RegistryIndex {
    private static let jobHead = 2 + 16 + 16

    static func jobs(of owner: String) -> [UInt8] { IndexPrefix.job.row(owner) }

    static func jobTime(_ start: Timestamp) -> [UInt8] { Array(Hexadecimal.padded(~start.millisecondsSinceEpoch).utf8) }

    static func jobRow(_ job: JobSummary, _ key: RegisterKey) -> [UInt8] {
        jobs(of: job.owner) + jobTime(job.createdAt) + key.text.utf8
    }

    static func listedJob(_ row: [UInt8]) -> RegisterKey? {
        RegisterKey(checking: String(decoding: row.dropFirst(jobHead), as: UTF8.self))
    }
}

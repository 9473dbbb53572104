import Numbering
import Paxos

/// Decides which member company's nodes read and run a job.
extension Jobs {
    /// Has a new job sealed if it needs private data, or refuses it if this node lacks a key for that.
    func keepPrivate(_ job: inout BulkJob) throws(RequestFailure) {
        guard job.touchesPrivateData, case let holders = keyHolders(of: job), !holders.isEmpty else { return }
        if let other = holders.first(where: { !records.keyring.has($0.key) }) {
            throw .rejected(.sealed(company: other.company))
        }
        job.company = holders[0].company
        guard job.content.count + JobSummary(job).content.count <= SealedJob.byteLimit else {
            throw .invalid("fields", rule: "are too long for one job; set fewer at a time")
        }
    }

    /// Whether this node may work on a job that it can read.
    ///
    /// Another company's node takes over no job, because even a reclaim can need the key. It runs one that was placed
    /// there, unless the job needs data that is sealed by now.
    func mayRun(_ job: BulkJob) -> Bool {
        guard job.company == nil, case let holders = keyHolders(of: job), !holders.isEmpty else { return true }
        if job.touchesPrivateData { return records.keyring.has(holders[0].key) }
        return job.node == records.node || holders.contains { records.keyring.has($0.key) }
    }

    /// Returns why this node can't decode a job, if that is because the job is sealed.
    func refusal(ofSealed version: Version) -> Refusal? {
        JobSummary(content: version.content)?.company.map { .sealed(company: $0) }
    }

    /// Those companies of the job's carriers, and then of its author, that seal their data.
    private func keyHolders(of job: BulkJob) -> [KeyDirectory.Holder] {
        guard let directory = records.tables.companies.keys else { return [] }
        // A job doesn't store the company of an administrator.
        let author = job.caller.role.isForAllCarriers ? records.author(named: job.caller.actor) : nil
        let own = directory.holder(named: records.knownCharter?.company(of: author ?? job.caller))
        return (job.carriedOut.namedCarriers.sorted().map { directory.holder(of: $0) } + [own]).compactMap(\.self)
    }
}

extension BulkJob {
    var touchesPrivateData: Bool {
        guard !changes.touchesPrivateData else { return true }
        guard case .holdings(let query) = selection else { return false }
        if case .reference? = query.customer { return true }
        // Words also find tags.
        return query.tag != nil || query.reference != nil || query.custom != nil || query.text?.words.isEmpty == false
    }
}

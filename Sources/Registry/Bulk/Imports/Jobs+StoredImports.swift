import Numbering
import Paxos
import Replication
import Wire

/// What the cluster knows about imports. Only the node that took a file works on it.
extension Jobs {
    /// How often a running import's record is written. After six silent periods, its node counts as dead.
    package static let importHeartbeat: Duration = .seconds(5)

    package func authorize(_ kind: ImportKind, caller: Caller) throws(RequestFailure) {
        let resource: AuthorizationTable.Resource = kind == .numbers ? .init(ocn: caller.ocn) : .common
        try records.authorize(kind.operation, caller: caller, resource: resource)
    }

    /// The caller's company, if another one runs this node.
    package func company(ofStranger caller: Caller) -> String? {
        guard let charter = records.knownCharter, let company = charter.company(of: caller) else { return nil }
        return company == records.nodeCompany ?? charter.founder ? nil : company
    }

    package func store(import job: JobSummary) async {
        var stored: JobSummary = job
        // A file can be named after a customer, and every company's nodes have this record.
        if records.mayHaveSealedValues, job.importKind == .numbers { stored.file = nil }
        await write(stored) { [stored] _ in stored }
    }

    /// Reads the record of an import of the caller's carrier.
    package func storedImport(_ id: RequestID, caller: Caller) async throws(RequestFailure) -> JobSummary {
        let keys = ImportKind.allCases.map { JobSummary.key(id, kind: $0.jobName, owner: JobSummary.owner(caller)) }
        var jobs: [JobSummary] = []
        for (key, outcome) in zip(keys, await records.outcomes(ofReading: keys)) {
            let version: Version? = try records.fallingBack(from: outcome, of: key).agreedVersion()
            if let job = version.flatMap({ JobSummary(content: $0.content) }) { jobs.append(job) }
        }
        guard let job = jobs.max(by: { $0.createdAt < $1.createdAt }) else { throw .rejected(.notFound) }
        return noticingSilence(job)
    }

    func noticingSilence(_ job: JobSummary) -> JobSummary {
        let deadline: Timestamp = job.updatedAt.adding(milliseconds: 6_000 * Self.importHeartbeat.components.seconds)
        guard job.importState?.isEnd == false, deadline < records.now else { return job }
        var silent: JobSummary = job
        silent.importState = .interrupted
        return silent
    }

    /// Brings this node's copy up to date. An import can then tell from that copy which rows change nothing.
    package func catchUpForImport() async -> Bool {
        await records.registers.catchUpWithMajority(timeout: records.limits.commandTimeout)
    }

    /// Calls `handler` when this node learns that personal data was erased, with its carrier if only one is concerned.
    ///
    /// A node that catches up can skip the erasure's own version. Every later one therefore calls it too, with a time
    /// that is no earlier than the erasure.
    package func observeErasures(_ handler: @escaping @Sendable (OCN?, _ time: Timestamp) -> Void) {
        records.stored.observe(kinds: [RegisterKind.number.letter, RegisterKind.customer.letter]) { key, accepted in
            let (version, isCustomer): (Version, Bool) = (accepted.version, RegisterKeys.kind(of: key) == .customer)
            guard version.number > 1, case let rules = ErasureCodec.rules(in: version.content), !rules.isEmpty
            else { return }
            let record: (any RegistryRecord)? =
                isCustomer ? CustomerRecord(content: version.content) : NumberRecord(content: version.content)
            for rule in rules {
                let time: Timestamp? =
                    record?.requests.entries.first { $0.version >= rule.orderedIn }?.time ?? record?.updatedAt
                handler(
                    isCustomer ? OCN(key.text.dropFirst().prefix(4)) : rule.carrier,
                    rule.orderedIn == version.number ? .latest : time ?? .latest
                )
            }
        }
    }
}

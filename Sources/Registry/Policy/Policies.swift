import Numbering
import Paxos
import Replication
import Wire

/// The policy that a node applies, and how the nodes' configuration files differ from it.
public struct PolicyReport: Sendable {
    public let policy: ClusterPolicy
    /// The cluster's record, or `nil` while each node follows its own file.
    public let record: Versioned<PolicyRecord>?
    public let differences: [PolicyDifference]

    /// The record's version, or 0 if there is none.
    public var version: UInt64 { record?.version ?? 0 }

    package var isReplay: Bool { record?.isReplay ?? false }
}

/// Shows and changes the cluster's policy.
public struct Policies: Sendable {
    let records: Records

    /// How often, and how far apart, the first change looks for the file of a node that has just started.
    private static let retries = (attempts: 30, pause: Duration.milliseconds(100))

    private static let tooFewCompanies = Refusal.field(
        FieldError(
            field: PolicySetting.approval.name,
            value: "true",
            rule: "needs \(Charter.fewestForApprovals) member companies"
        )
    )

    /// The policy as this node knows it, for status reports.
    public var report: PolicyReport {
        let (policy, record) = records.tables.policy.current
        return report(policy, record)
    }

    /// Returns the latest policy, or this node's copy of it if no quorum is reachable.
    public func show(to caller: Caller) async throws(RequestFailure) -> PolicyReport {
        try records.authorize(.showCluster, caller: caller, resource: .common)
        if records.status.isQuorumReachable,
            let latest = try? await records.latest(RegisterKeys.policy, as: PolicyRecord.self)
        {
            records.take(latest)
        }
        return report
    }

    /// Changes the given settings on every node.
    ///
    /// The first change takes all other settings from the nodes' files, and is refused if the files disagree on one.
    public func set(_ changes: [String: String], _ request: RegistryRequest) async throws(RequestFailure)
        -> PolicyReport
    {
        try records.authorize(.managePolicy, caller: request.caller, resource: .common)
        // An older node would ignore the record and go on following its file.
        try refuse(records.upgradeNeeded(for: .third))
        var changes = changes
        do throws(FieldError) { try nameHomePlan(in: &changes) } catch { throw .rejected(.field(error)) }
        var files: [UInt16: [String: String]] = [:]
        // If this node has missed the first change, the command finds the record and ignores the files.
        let (configured, record) = records.tables.policy.current
        if record == nil {
            files = try await filesOfPeers()
            files[records.node] = configured.settings
        }
        let set = SetPolicy(context: records.context(request), changes: changes, files: files)
        let isChanged = changes.keys.contains {
            (try? PolicySetting.named($0))?.name == PolicySetting.approval.name
        }
        let companies = isChanged ? try await records.charter()?.companies.count ?? 0 : .max
        let command = Command(key: RegisterKeys.policy, decide: set.decide).refusing { current, next in
            let isTurnedOn = next.policy.requiresApproval && current?.policy.requiresApproval != true
            return isTurnedOn && companies < Charter.fewestForApprovals ? Self.tooFewCompanies : nil
        }
        let entry = try await records.run(command, orPropose: .updatePolicy(changes), request)
        return report(entry.record.policy, entry)
    }

    public func history(_ window: HistoryWindow = .first, caller: Caller) async throws(RequestFailure) -> RecordHistory
    {
        do throws(RequestFailure) {
            return try await records.history(at: RegisterKeys.policy, window, caller, as: .showCluster) {
                (_: PolicyRecord?) in
                .common
            }
        } catch {
            guard error.refusal == .notFound else { throw error }
            return RecordHistory(entries: [], flaw: nil, next: nil, asOf: records.now)
        }
    }

    /// Replaces the home country with the letters of its plan, by which every release finds that plan.
    ///
    /// Plans are never removed, so a stale list can only refuse a country that was added a moment ago.
    private func nameHomePlan(in changes: inout [String: String]) throws(FieldError) {
        let (setting, plans) = (PolicySetting.homeCountry, records.tables.policy.numbering.plans)
        for (name, text) in changes where (try? PolicySetting.named(name))?.name == setting.name {
            guard let country = try? setting.normalized(text) else { continue }
            guard let plan = plans.named(country) else {
                let countries = plans.map(\.country).joined(separator: ", ")
                let rule = "must be a country with a numbering plan (\(countries)); add the country first"
                throw FieldError(field: setting.name, value: text, rule: rule)
            }
            if plan.country != country { changes[name] = plan.country }
        }
    }

    private func report(_ policy: ClusterPolicy, _ record: Versioned<PolicyRecord>?) -> PolicyReport {
        var files: [UInt16: [String: String]] = [:]
        for member in records.roster.members {
            files[member.node.rawValue] = records.roster.record(of: member)?.file?.policy
        }
        let differences = PolicyDifference.all(in: files, from: record == nil ? nil : policy)
        return PolicyReport(policy: policy, record: record, differences: differences)
    }

    /// Reads the other members' files from a quorum. A learner or a node that has never started has applied no rules
    /// yet, so it is left out if its file is unknown.
    private func filesOfPeers() async throws(RequestFailure) -> [UInt16: [String: String]] {
        var files: [UInt16: [String: String]] = [:]
        for member in records.roster.members where member.node != records.registers.node {
            let key = RegisterKeys.key(node: member.node)
            for attempt in 1...Self.retries.attempts {
                let outcome = await records.registers.read(key, timeout: records.limits.commandTimeout)
                if let version = try outcome.agreedVersion() {
                    files[member.node.rawValue] = NodeRecord(version, of: member)?.file?.policy
                }
                let isRunning = member.isVoter && records.roster.programs.program(of: member.node) != nil
                guard files[member.node.rawValue] == nil, isRunning else { break }
                guard attempt < Self.retries.attempts else { throw .unavailable(.overloaded) }
                // The node has just started, and is about to describe its file.
                try? await Task.sleep(for: Self.retries.pause)
            }
        }
        return files
    }
}

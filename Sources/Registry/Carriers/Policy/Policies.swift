import Numbering
import Replication
import Wire

/// The policy that a node applies.
public struct PolicyReport: Sendable {
    package let policy: ClusterPolicy
    /// The cluster's record, or `nil` until the node has received its first version.
    package let record: Versioned<PolicyRecord>?

    /// The record's version, or 0 if there is none.
    public var version: UInt64 { record?.version ?? 0 }

    package var isReplay: Bool { record?.isReplay ?? false }
}

/// Shows and changes the cluster's policy.
public struct Policies: Sendable {
    let records: Records

    /// The policy as this node knows it, for status reports.
    public var report: PolicyReport {
        let (policy, record) = records.tables.policy.current
        return PolicyReport(policy: policy, record: record)
    }

    /// Returns the latest policy, or this node's copy of it if no quorum is reachable.
    package func show(to caller: Caller) async throws(RequestFailure) -> PolicyReport {
        try records.authorize(.showCluster, caller: caller, resource: .common)
        if records.status.isQuorumReachable,
            let latest = try? await records.latest(RegisterKeys.policy, as: PolicyRecord.self)
        {
            records.take(latest)
        }
        return report
    }

    /// Changes the given settings on every node.
    package func set(_ changes: [String: String], _ request: RegistryRequest) async throws(RequestFailure)
        -> PolicyReport
    {
        try records.authorize(.managePolicy, caller: request.caller, resource: .common)
        var changes = changes
        do throws(FieldError) { try nameHomePlan(in: &changes) } catch { throw .rejected(.field(error)) }
        let set = SetPolicy(context: records.context(request), changes: changes, initial: try await initialSettings())
        let command = Command(key: RegisterKeys.policy, decide: set.decide)
        let entry = try await records.run(command, orPropose: .updatePolicy(changes), request)
        return PolicyReport(policy: entry.record.policy, record: entry)
    }

    package func history(_ window: HistoryWindow = .first, caller: Caller) async throws(RequestFailure) -> RecordHistory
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
}

/// Changes settings of the cluster's policy. The first change creates the record from the nodes' configuration files.
public struct SetPolicy: Sendable {
    public var context: CommandContext
    /// The new values by setting name, as they were entered.
    public var changes: [String: String]
    /// The settings that each node's file specifies. They matter only while the record does not exist.
    public var files: [UInt16: [String: String]]

    public init(context: CommandContext, changes: [String: String], files: [UInt16: [String: String]]) {
        self.context = context
        self.changes = changes
        self.files = files
    }

    /// Decides the outcome from the current record and version (`nil` and 0 if there is no record).
    public func decide(current: PolicyRecord?, version: UInt64) -> Decision<PolicyRecord> {
        let changes = changes.sorted { $0.key < $1.key }
        var digest = context.digest(of: .managePolicy)
        for (name, text) in changes { digest.combine("\(name)=\(text)") }
        return context.decideOnce(.managePolicy, digest, in: current, version: version) { () throws(Refusal) in
            try context.require(.managePolicy, on: .common)
            try refuse(context.mismatch(with: version))
            var values: [String: String] = [:]
            do throws(FieldError) {
                for (name, text) in changes {
                    let setting = try PolicySetting.named(name)
                    guard values.updateValue(try setting.normalized(text), forKey: setting.name) == nil else {
                        throw FieldError(field: setting.name, value: text, rule: "is given more than once")
                    }
                }
                if current == nil { try checkAgreement(except: values) }
            } catch {
                throw .field(error)
            }
            let before = current?.settings ?? inherited
            let record = PolicyRecord(
                settings: before.merging(values) { $1 },
                provenance: context.provenance(of: .managePolicy, after: current?.provenance),
                requests: current?.requests ?? RequestRing()
            )
            if let current, current.settings == record.settings { return .repeated(current) }
            // A retention period erases data, which the policy scope alone must not allow.
            if let days = values[PolicySetting.retention.name], days != PolicySetting.unset,
                let denial = context.denial(of: .eraseData, resource: .common)
            {
                throw denial
            }
            return .write(record)
        }
    }

    /// The values that the nodes apply today. Any file will do, because they agree on every value that is kept.
    private var inherited: [String: String] {
        ClusterPolicy().settings.merging(files[context.node] ?? [:]) { $1 }
    }

    /// Throws if the record would have to pick one node's value over another's.
    private func checkAgreement(except values: [String: String]) throws(FieldError) {
        let open = PolicyDifference.all(in: files, from: nil).filter { values[$0.setting] == nil }
        guard let first = open.first else { return }
        let others = open.dropFirst().map(\.setting).joined(separator: ", ")
        throw FieldError(
            field: first.setting,
            value: "",
            rule: "must be set in this change, because the nodes' files disagree (\(first.valuesByNode))"
                + (others.isEmpty ? "" : ". They also disagree on \(others)")
        )
    }
}

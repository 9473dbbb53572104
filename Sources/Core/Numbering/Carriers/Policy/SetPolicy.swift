/// Changes settings of the cluster's policy.
package struct SetPolicy: Sendable {
    package var context: CommandContext
    /// The new values by setting name, as they were entered.
    package var changes: [String: String]
    /// The settings to start from if the record does not exist yet.
    package var initial: [String: String]

    package init(context: CommandContext, changes: [String: String], initial: [String: String]) {
        self.context = context
        self.changes = changes
        self.initial = initial
    }

    /// Decides the outcome from the current record and version (`nil` and 0 if there is no record).
    package func decide(current: PolicyRecord?, version: UInt64) -> Decision<PolicyRecord> {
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
            } catch {
                throw .field(error)
            }
            let before = current?.settings ?? initial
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
}

extension RegistryRecord {
    /// Returns this value of a forked record as the version that an administrator writes after the `current` one.
    package func picked(after current: Self, _ context: CommandContext) -> Self {
        var record = self
        record.provenance = context.provenance(of: .resolveFork, after: current.provenance)
        // A retry is answered from the history, which has only the current value's versions.
        record.requests = current.requests
        guard var number = record as? NumberRecord, let former = current as? NumberRecord else { return record }
        if number.allocatedBy != former.allocatedBy { number.allocatedBy = nil }
        // One branch may have changed the subscriber, who must not see the other's versions.
        if number.customer != former.customer || number.password != former.password
            || number.sessionGeneration != former.sessionGeneration
        {
            number.tenure = TenureMark()
            number.tenure?.change = .doubtful
        }
        return number as? Self ?? record
    }
}

/// Records the use of an API key or session, unless a use was recorded recently.
///
/// This command is not a client request, so it is not added to the record's list of recent requests. The command is
/// idempotent.
package struct RecordUse: Sendable {
    package var context: CommandContext
    /// The minimum time between recorded uses, in milliseconds.
    package var interval: Int64

    package init(context: CommandContext, interval: Int64) {
        self.context = context
        self.interval = interval
    }

    /// The minimum time between recorded uses of an API key: one hour.
    package static let apiKeyInterval: Int64 = 3_600_000

    package func decide(current: APIKeyRecord?, version: UInt64) -> Decision<APIKeyRecord> {
        guard let current, current.isUsable(at: context.now) else {
            return .refuse(.notFound)
        }
        return use(of: current, lastUsedAt: current.lastUsedAt) { $0.lastUsedAt = $1 }
    }

    package func decide(current: SessionRecord?, version: UInt64) -> Decision<SessionRecord> {
        guard let current, current.endedAt == nil else {
            return .refuse(.notFound)
        }
        return use(of: current, lastUsedAt: current.lastUsedAt) { $0.lastUsedAt = $1 }
    }

    private func use<Record: RegistryRecord>(
        of current: Record,
        lastUsedAt: Timestamp?,
        note: (inout Record, Timestamp) -> Void
    ) -> Decision<Record> {
        if let lastUsedAt, context.now < lastUsedAt.adding(milliseconds: interval) { return .repeated(current) }
        var record = current
        record.provenance = context.provenance(of: .logIn, after: current.provenance)
        note(&record, record.provenance.time)
        return .write(record)
    }
}

/// Stores in an API key what the revocation of one of its makers means for it.
///
/// The command follows from a `RevokeAPIKey`, which authorizes it. It is idempotent, so it is not added to the record's
/// list of recent requests.
package struct SettleAPIKey: Sendable {
    package var context: CommandContext
    /// How the key's makers end, by their IDs.
    package var ends: [String: APIKeyEnd]
    /// A maker that is about to be revoked without its descendants.
    package var leaving: String?

    package init(context: CommandContext, ends: [String: APIKeyEnd], leaving: String?) {
        self.context = context
        self.ends = ends
        self.leaving = leaving
    }

    /// Decides the outcome from the API key's current record and version (`nil` and 0 if it has no record).
    package func decide(current: APIKeyRecord?, version: UInt64) -> Decision<APIKeyRecord> {
        guard let current else {
            return .refuse(.notFound)
        }
        var record = current.settled { ends[$0] }
        if let leaving, record.revokedAt == nil {
            record = record.detached(from: [leaving]) { ends[$0] }
        }
        guard record != current else {
            return .repeated(current)
        }
        record.provenance = context.provenance(of: .manageAPIKeys, after: current.provenance)
        return .write(record)
    }
}

/// Records who created a version of a record, when, on which node, and with which request. A version's provenance is
/// the same on every node.
package struct Provenance: Hashable, Sendable {
    /// When the version was created, by the proposing node's clock. This time is never earlier than the previous
    /// version's time.
    package var time: Timestamp
    /// Who made the change: an account's email address, or an API key's ID in the form `"key:ab12"`.
    package var actor: String
    package var role: Role
    /// The node that proposed the version.
    package var node: UInt16
    package var operation: Operation
    /// Whether the version only seals its private values for another company. The rest of the provenance is that of
    /// the version before, so that every rule about the last change still holds.
    package var isResealed: Bool = false
    package var requestID: RequestID
    /// The source that the version was migrated from, such as an inventory file name, or `nil` if the version did not
    /// come from a migration.
    package var source: String?
    /// The number of consecutive versions, up to and including this one, that only recorded an attempt: a login, a
    /// wrong code or PIN, or a password reset request. A resealed version counts too.
    ///
    /// Anyone can create a version by making such an attempt, so the `If-Match` check ignores attempts and compares
    /// with the last real change.
    package var trailingAttempts: UInt64 = 0
    /// The job or import that the request was part of.
    package var job: JobMark?
    /// The boundary that a decided version has yet to clear before it is written. It is never stored.
    @Boxed package var boundary: CompanyBoundary?

    package init(
        time: Timestamp,
        actor: String,
        role: Role,
        node: UInt16,
        operation: Operation,
        requestID: RequestID,
        source: String? = nil
    ) {
        self.time = time
        self.actor = actor
        self.role = role
        self.node = node
        self.operation = operation
        self.requestID = requestID
        self.source = source
    }
}

extension Provenance {
    /// Whether a node made the change on its own, such as completing a port that was due.
    package var isByNode: Bool { actor.hasPrefix("node:") }

    package var isByAdministrator: Bool { role == .systemAdministrator && !isByNode }
}

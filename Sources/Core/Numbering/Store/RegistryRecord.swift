/// The metadata that every record has: who wrote this version, and which requests wrote the most recent versions.
///
/// A record does not store its own version number. The consensus layer counts versions, starting at 1.
package protocol RegistryRecord: Equatable, Sendable {
    /// The change that made this version.
    var provenance: Provenance { get set }
    /// The most recent requests that changed this record.
    var requests: RequestRing { get set }
}

extension RegistryRecord {
    /// When this version was made (field `updated_at`).
    package var updatedAt: Timestamp {
        provenance.time
    }
}

import Synchronization

/// Holds the credentials that the next connection uses.
final class CredentialStore: Sendable {
    private let files: PeerCredentialFiles
    private let identity: PeerIdentity
    private let loaded: Mutex<PeerCredentials>

    init(_ configuration: PeerTransportConfiguration) throws {
        files = configuration.credentials
        identity = configuration.identity
        loaded = Mutex(try PeerCredentials(files, identity: identity))
        trust(configuration.memberKeys)
    }

    func trust(_ keys: MemberKeys?) { loaded.withLock { $0.memberKeys = keys } }

    var current: PeerCredentials { loaded.withLock { $0 } }

    /// Reloads the certificate and key files. If the files are invalid, this method throws and keeps the current
    /// credentials.
    func reload() throws {
        var fresh = try PeerCredentials(files, identity: identity)
        try loaded.withLock {
            guard $0.memberKeys == nil || $0.summary.key == fresh.summary.key else {
                throw PeerTransportError(
                    .wrongIdentity,
                    "the membership names the old key. For a new key, replace the node"
                )
            }
            fresh.memberKeys = $0.memberKeys
            $0 = fresh
        }
    }
}

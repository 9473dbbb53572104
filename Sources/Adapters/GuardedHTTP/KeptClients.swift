import AsyncHTTPClient
import Synchronization

/// Keeps a client for each checked address. A new one would load the system's CAs and open a connection for every request.
final class KeptClients<Key: Hashable & Sendable>: Sendable {
    /// Shuts its client down once it is neither kept nor in use.
    final class Lease: Sendable {
        let client: HTTPClient

        fileprivate init(_ client: HTTPClient) { self.client = client }
        deinit { client.shutdown { [client] _ in withExtendedLifetime(client) {} } }
    }

    private let limit: Int = 64
    private let leases: Mutex<[Key: Lease]> = Mutex([:])

    func lease(for key: Key, otherwise make: () -> HTTPClient) -> Lease {
        leases.withLock { leases in
            if let kept = leases[key] { return kept }
            if leases.count >= limit { leases.remove(at: leases.startIndex) }
            let lease = Lease(make())
            leases[key] = lease
            return lease
        }
    }
}

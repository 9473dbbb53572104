/// The nodes that a client connects to, and its timeout and retry settings.
public struct ClientConfiguration: Sendable {
    /// The nodes' URLs without a path, such as `https://a.example.net:8441`. The first is tried first.
    public var nodes: [String]
    /// The API key, or `nil` to use only public endpoints.
    public var apiKey: APIKey?
    /// The `User-Agent` header, which users see in their session list. Set it to your program's name.
    public var userAgent = "e164"
    /// A PEM file of CA certificates to trust in addition to the system's, such as the cluster's own CA.
    public var authorityFile: String?
    /// The time limit for one request, including all retries. A bulk request gets at least two minutes, and up to
    /// twenty while the nodes are only busy. Until you set this, one that checks or creates a password or code gets 35 seconds.
    public var timeout: Duration = .seconds(15) { didSet { hashingTimeout = timeout } }
    /// How long a node gets to hash a secret. Asking the next one would add to the load, and could find a code used up.
    var hashingTimeout: Duration = .seconds(35)
    /// The time limit for one attempt when there are other nodes to try. A node decides or gives up within 5 seconds.
    /// Bulk requests, and those that check or create a password or code, get longer.
    public var attemptTimeout: Duration = .seconds(6)
    public var connectTimeout: Duration = .seconds(2)
    /// The maximum number of passes through the node list when every node reports that it is unavailable. This limit
    /// does not apply to a request with an unknown outcome, which is retried until `timeout`, or to a bulk request
    /// that waits for an overloaded node.
    public var rounds = 3
    /// The delay between passes through the node list.
    public var pause: Duration = .milliseconds(300)
    /// The maximum number of connections per node.
    public var connectionsPerNode = 32
    /// The ID of the cluster that the expected versions in your writes are from. After a restore, such writes then fail
    /// instead of matching a version number that was used again.
    public var cluster: String?
    /// The country in which nodes read your numbers without a country code, such as `US`, whatever the home country is.
    public var country: String?
    /// Whether writes are dry runs: the node responds as usual but writes nothing.
    public var isDryRun = false
    /// Called before a request that writes, or previews a write of, a number without a country code.
    package var onNationalNumber: (@Sendable (RegistryClient) async -> Void)?
    /// How long a node stays at the end of the failover order after it fails. The time grows with repeated failures.
    public var distrust: Duration = .seconds(3)

    public init(nodes: [String], apiKey: APIKey? = nil) {
        self.nodes = nodes
        self.apiKey = apiKey
    }
}

/// An API key's token. Printing this value shows only the public part of the token.
public struct APIKey: Hashable, Sendable, CustomStringConvertible, CustomDebugStringConvertible, CustomReflectable {
    /// The full token, including the secret. Use the token only in the `Authorization` header or to show it to the
    /// key's owner.
    public let token: String

    /// Returns `nil` if the token is empty or contains spaces, control characters or non-ASCII characters.
    public init?(_ token: String) {
        guard !token.isEmpty, token.utf8.allSatisfy({ (0x21...0x7E).contains($0) }) else { return nil }
        self.token = token
    }

    public var description: String {
        let parts = token.split(separator: "_")
        return parts.count == 3 ? "\(parts[0])_\(parts[1])_..." : "..."
    }

    public var debugDescription: String { description }
    public var customMirror: Mirror { Mirror(self, children: []) }
}

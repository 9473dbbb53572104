import Numbering
import RegistryHTTP

/// The console's settings.
public struct WebConfiguration: Sendable {
    /// The API's configuration, which provides number parsing, the cluster's members and the clock.
    public var api: APIConfiguration
    /// Formats a number for national dialing.
    public var national: @Sendable (TelephoneNumber) -> String
    /// Formats a number for international dialing.
    public var international: @Sendable (TelephoneNumber) -> String
    /// The place where a number was issued, or `nil` if it is unknown.
    public var placeName: @Sendable (TelephoneNumber) -> String?
    /// Whether browsers connect over HTTPS, in which case cookies are marked HTTPS-only. The value is false for plain
    /// HTTP on the loopback interface.
    public var isSecure: Bool
    /// The directories to search for libraries from Debian packages.
    public var assetFolders: [String]
    /// The map tiles, such as `https://tiles.example/{z}/{x}/{y}.png`. If `nil`, the map shows only an outline.
    public var tiles: MapTiles?
    /// The carrier that runs this node and accepts self-service signups. `nil` disables signups.
    public var registrar: OCN?
    /// The passkey domain, such as `example.net` for all nodes under it. If the value is `nil`, the request's host is
    /// used.
    public var passkeyDomain: String?
    /// Whether the node stores messages and shows them on the outbox page instead of sending them.
    public var hasOutbox: Bool
    /// The controls for the experiment page, which runs competing allocations and disconnects nodes. The value is `nil`
    /// if the configuration disables experiments.
    public var experiment: (any Experiment)?
    /// The one-click logins and the checklist. The value is `nil` unless `e164 demo` started the node.
    public var demo: DemoConfiguration?
    /// Replaces the standard templates.
    package var templates: TemplateLibrary?

    /// - Parameters:
    ///   - api: The API's own configuration.
    ///   - isSecure: Whether browsers use HTTPS.
    public init(api: APIConfiguration, isSecure: Bool) {
        self.api = api
        self.isSecure = isSecure
        national = { $0.description }
        international = { $0.description }
        placeName = { _ in nil }
        assetFolders = ["/usr/share"]
        tiles = nil
        registrar = nil
        hasOutbox = false
        experiment = nil
    }
}

/// A map tile service.
public struct MapTiles: Hashable, Sendable {
    /// A URL template with `{z}`, `{x}` and `{y}`.
    public var url: String
    /// The map's attribution.
    public var attribution: String

    public init(url: String, attribution: String) {
        self.url = url
        self.attribution = attribution
    }

    /// The tile service's scheme, host and port for the Content Security Policy, or `nil` if the URL is invalid.
    public var origin: String? {
        guard let scheme = ["https://", "http://"].first(where: { url.hasPrefix($0) }) else { return nil }
        let host = url.dropFirst(scheme.count).prefix { $0 != "/" }
        let isPlain = host.utf8.allSatisfy { byte in
            (0x30...0x3A).contains(byte) || (0x61...0x7A).contains(byte) || (0x41...0x5A).contains(byte)
                || byte == UInt8(ascii: ".") || byte == UInt8(ascii: "-")
        }
        return host.isEmpty || !isPlain ? nil : scheme + host
    }
}

/// A node's configuration file, `node.yaml`. Paths are relative to the file.
///
/// `e164 cluster create` writes the file with an explanation of every key (see `NodeConfiguration+Text.swift`).
public struct NodeConfiguration: Codable, Equatable, Sendable {
    /// The listener for clients and browsers.
    public struct API: Codable, Equatable, Sendable {
        /// The address to listen on. Clients are given the address from the node's entry in `members`.
        public var host: String
        @Defaulted public var port: Int
        /// The PEM files for HTTPS. Without them, the node serves plain HTTP.
        public var certificate: String?
        public var privateKey: String?
        /// Allows plain HTTP on addresses other than loopback.
        public var plainHTTP: Bool?
        /// Addresses or networks of reverse proxies whose `X-Forwarded-` headers are trusted.
        public var proxies: [String]?
        /// The URL of the load balancer through which browsers reach this node.
        public var publicURL: String?
    }

    /// The listener for other nodes, which uses mutual TLS.
    public struct Peer: Codable, Equatable, Sendable {
        public var host: String
        @Defaulted public var port: Int
        @Defaulted public var authority: String
        @Defaulted public var certificate: String
        @Defaulted public var privateKey: String
    }

    /// A member of the cluster in this epoch.
    public struct Member: Codable, Equatable, Sendable {
        public var node: Int
        /// The ID of the only data directory that may vote as this node, in 16 hexadecimal digits.
        public var store: String
        /// The peer address, as `host:port`.
        public var peer: String
        /// The URL that clients use.
        public var api: String
        /// `true` for a node that was added and has no vote yet.
        public var learner: Bool?
        /// In a shared cluster, the company that runs the node and the fingerprint of the node's public key.
        package var company: String?
        package var key: String?
    }

    /// A member's new addresses.
    package struct Moved: Codable, Equatable, Sendable {
        var node: Int
        var peer: String
        var api: String
    }

    public struct Policy: Codable, Equatable, Sendable {
        /// Allows assigning 555-0100 to 555-0199, for testing.
        @Defaulted public var fictionalNumbers: Bool
        /// How many open pool numbers a carrier may claim per month, or `nil` for no limit. Must be the same on every
        /// node.
        public var monthlyFromPool: Int?
        /// Whether calls to a number that is not recorded as in use go to the holder of its block. The default is
        /// `true`. Must be the same on every node.
        public var routeByBlock: Bool?
    }

    /// Settings for testing only.
    public struct Development: Codable, Equatable, Sendable {
        /// Keeps codes and notices in memory, where a system administrator reads them, instead of sending them.
        @Defaulted public var outbox: Bool
        /// Lets the experiment page disconnect nodes and trace their messages.
        public var experiment: Bool?
    }

    /// Scheduled backups.
    public struct Backup: Codable, Equatable, Sendable {
        static let standardHours: Int = 24
        static let standardCount: Int = 7

        /// The interval between backups, or 0 for no scheduled backups. The default is 24.
        public var everyHours: Int?
        /// The number of backups to keep. The default is 7.
        public var keep: Int?
    }

    /// Settings for call-signing certificates.
    public struct Certificates: Codable, Equatable, Sendable {
        /// The PEM files used to sign the certificate revocation list.
        public struct Revocation: Codable, Equatable, Sendable {
            public var certificate: String
            public var privateKey: String
        }

        /// A PEM file of trusted root CAs, or `nil` to accept any CA.
        public var anchors: String?
        /// The files that sign the revocation list. If `nil`, the node signs the list with its own certificate.
        public var revocation: Revocation?
    }

    /// A service that locates postal codes that are not in the built-in data.
    public struct Geocoder: Codable, Equatable, Sendable {
        /// The URL of a server that implements Google's Geocoding API. The default is Google's own.
        public var url: String?
        /// The API key. The default is the environment variable `E164_GEOCODER_KEY`.
        public var key: String?
    }

    /// The porting rules of a new cluster. Missing values use the defaults in `PortingPolicy`.
    public struct Porting: Codable, Equatable, Sendable {
        /// How long a PIN is valid, from 1 to 30 days.
        public var pinDays: Int?
        /// Whether subscribers may choose their own PIN.
        public var chosenPINs: Bool?
        /// The minimum hold period between a correct PIN and the port, and the hold period for higher-risk ports. Each
        /// can be from 0 to 168 hours.
        public var coolingHours: Int?
        public var carefulCoolingHours: Int?
        /// The outcome if the losing carrier does not respond: `approves` or `refuses`.
        public var silence: String?
        /// Non-business days in addition to federal holidays, such as `2026-12-24`.
        public var holidays: [String]?
    }

    /// Automatic erasure of personal data.
    public struct Erasure: Codable, Equatable, Sendable {
        /// How many days data is kept after it becomes erasable, or `nil` to erase data only on request.
        public var afterDays: Int?
    }

    /// Login settings, which must be the same on every node.
    public struct LogIn: Codable, Equatable, Sendable {
        /// The roles that must use a passkey, with or without a password. `nil` means none.
        public var passkeysFor: [String]?
        /// The domain for passkeys, including its subdomains. Defaults to the host that the user visits.
        public var domain: String?
        /// Private addresses or networks where carriers' identity providers are allowed, including over plain HTTP.
        public var privateNetworks: [String]?
    }

    /// Email, SMS and voice providers.
    public struct Messages: Codable, Equatable, Sendable {
        /// The name that the registry uses for itself in messages.
        public var service: String?
        public var smtp: SMTP?
        public var mandrill: Mandrill?
        public var twilio: Twilio?
    }

    /// An SMTP server.
    public struct SMTP: Codable, Equatable, Sendable {
        public var host: String
        public var port: Int
        /// `starttls` (the default), `tls` or `none`.
        public var security: String?
        public var user: String?
        /// The password. The default is the environment variable `E164_SMTP_PASSWORD`.
        public var password: String?
        /// A PEM file of trusted CAs. Defaults to the system's.
        public var authorities: String?
        public var from: String
        public var name: String?
    }

    /// Mandrill's HTTP API.
    public struct Mandrill: Codable, Equatable, Sendable {
        public var url: String?
        /// The API key. The default is the environment variable `E164_MANDRILL_KEY`.
        public var key: String?
        public var from: String
        public var name: String?
    }

    /// Twilio's HTTP API, for SMS and voice calls.
    public struct Twilio: Codable, Equatable, Sendable {
        /// The sender for the destinations that have one country calling code.
        package struct CountrySender: Codable, Equatable, Sendable {
            package var countryCode: Int
            package var from: String
        }

        public var url: String?
        public var account: String
        /// The auth token. The default is the environment variable `E164_TWILIO_TOKEN`.
        public var token: String?
        /// The default sender of SMS: a number, an alphanumeric sender ID or the SID of a messaging service.
        public var from: String
        /// The default number that calls come from. It is required unless `from` is a number.
        package var callerID: String?
        package var senders: [CountrySender]?
        /// How many SMS segments and calls this node gives Twilio in a second. The default is 1.
        package var segmentsPerSecond: Int?
        package var callsPerSecond: Int?
    }

    /// Allowed webhook destinations.
    public struct Webhooks: Codable, Equatable, Sendable {
        /// Private addresses or networks that may receive events, including over plain HTTP.
        @Defaulted public var privateNetworks: [String]
    }

    /// The HTTP proxy for requests to webhooks, identity providers and other services.
    public struct ForwardProxy: Codable, Equatable, Sendable {
        public var url: String
        /// The user name at the proxy. The password comes from the environment.
        public var user: String?
        /// The addresses or networks of webhooks and identity providers that are reached directly.
        public var except: [String]?
    }

    /// The ENUM backend for PowerDNS.
    public struct ENUM: Codable, Equatable, Sendable {
        /// The Unix socket that PowerDNS connects to.
        public var socket: String
        /// The DNS zone. The default is `e164.arpa`.
        public var zone: String?
        /// The zone's name server. The default is `localhost`.
        public var nameServer: String?
        /// The file that holds the zone's private key. Without it, the zone is not signed.
        public var dnssecKey: String?

        /// The maximum length of a socket path in bytes, from unix(7).
        public static let longestSocketPath = 107
    }

    /// The whois server for the public directory.
    public struct Whois: Codable, Equatable, Sendable {
        /// The host to listen on. The default is the API's host.
        public var host: String?
        public var port: Int
    }

    /// The web console.
    public struct Web: Codable, Equatable, Sendable {
        /// Map tiles: a URL with `{z}`, `{x}` and `{y}`, and their attribution.
        public struct Tiles: Codable, Equatable, Sendable {
            public var url: String
            public var attribution: String
        }

        /// The source of map tiles. Without it, maps show only outlines.
        public var tiles: Tiles?
        /// The folders that contain `javascript` and `bootstrap-icons`. The default is `/usr/share`.
        public var libraries: [String]?
    }

    public var cluster: String
    public var node: Int
    public var epoch: Int
    @Defaulted public var data: String
    /// The folder for backups. Defaults to `backups` next to the file.
    public var backups: String?
    /// If `nil`, the node makes a daily backup.
    public var backup: Backup?
    @Defaulted public var logLevel: String
    /// `text` (the default) or `json`.
    public var logFormat: String?
    public var api: API
    public var peer: Peer
    public var members: [Member]
    /// Addresses that replace those in `members` and in the store.
    package var moved: [Moved]?
    /// The first system administrator's API key, as `id:salt:hash`. The first node to start proposes this key to the
    /// cluster.
    public var firstKey: String?
    /// The email address and password hash of the first system administrator's account. The first node to start
    /// proposes this account to the cluster.
    public var firstAccount: String?
    @Defaulted public var policy: Policy
    public var porting: Porting?
    public var logIn: LogIn?
    /// The settings for automatic erasure. If `nil`, personal data is erased only on request.
    public var erasure: Erasure?
    /// The message providers. Without them, the node sends no messages.
    public var messages: Messages?
    /// The webhook settings. If `nil`, webhooks can be sent only to public addresses.
    public var webhooks: Webhooks?
    public var forwardProxy: ForwardProxy?
    public var development: Development?
    /// The OCN of the carrier that runs the node and signs up new subscribers, if any.
    public var registrar: String?
    /// `nil` disables ENUM.
    public var `enum`: ENUM?
    /// `nil` disables whois.
    public var whois: Whois?
    /// The console's settings. If `nil`, the console uses the libraries from Debian's packages.
    public var web: Web?
    /// The certificate settings. If `nil`, certificate chains from any CA are accepted.
    public var certificates: Certificates?
    /// `nil` disables geocoding.
    public var geocoder: Geocoder?
}

/// The reason that a configuration is invalid, as a sentence for the operator.
public struct ConfigurationError: Error, CustomStringConvertible, Sendable {
    public let description: String

    public init(_ description: String) {
        self.description = description
    }
}

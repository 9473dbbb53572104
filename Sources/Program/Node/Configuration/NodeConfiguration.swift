/// A node's configuration file, `node.yaml`. Paths are relative to the file.
///
/// Written by `e164 cluster create`; every key is explained there (`NodeConfiguration+Text.swift`).
public struct NodeConfiguration: Codable, Equatable, Sendable {
    /// Where clients and browsers come in.
    public struct API: Codable, Equatable, Sendable {
        /// Where the node listens; clients are told the address of its entry in `members`.
        public var host: String
        public var port: Int
        /// PEM files for HTTPS; without them the node speaks plain HTTP.
        public var certificate: String?
        public var privateKey: String?
        /// Allows plain HTTP elsewhere than on loopback.
        public var plainHTTP: Bool?
        /// Addresses or networks of reverse proxies, whose `X-Forwarded-For` and `X-Forwarded-Proto` count.
        public var proxies: [String]?
    }

    /// Where the other nodes come in, by HTTPS with mutual TLS.
    public struct Peer: Codable, Equatable, Sendable {
        public var host: String
        public var port: Int
        public var authority: String
        public var certificate: String
        public var privateKey: String
    }

    /// A node of this epoch.
    public struct Member: Codable, Equatable, Sendable {
        public var node: Int
        /// Sixteen hexadecimal digits: the data directory that votes for this node, and no other.
        public var store: String
        /// `host:port`.
        public var peer: String
        /// The URL that clients use.
        public var api: String
        /// `true` for a node that was added and has no vote yet.
        public var learner: Bool?
    }

    public struct Policy: Codable, Equatable, Sendable {
        /// Lets 555-0100 to 555-0199 be given out, for trials.
        public var fictionalNumbers: Bool
        /// How many numbers of the open pool a carrier may take in a month, the same on every node; `nil` for any.
        public var monthlyFromPool: Int?
    }

    /// What is for trials only.
    public struct Development: Codable, Equatable, Sendable {
        /// Keeps codes and notices in memory, where a system administrator reads them, instead of sending them.
        public var outbox: Bool
        /// Lets the page of experiments cut nodes off and keep traces of their messages.
        public var experiment: Bool?
    }

    /// Backups that the node makes by itself.
    public struct Backup: Codable, Equatable, Sendable {
        /// So many are kept where the file does not say.
        package static let standardCount = 7

        /// From one to the next.
        public var everyHours: Int
        /// How many are kept; `nil` for seven.
        public var keep: Int?
    }

    /// Certificates by which calls are signed.
    public struct Certificates: Codable, Equatable, Sendable {
        /// What the list of revoked certificates is signed with: files in PEM.
        public struct Revocation: Codable, Equatable, Sendable {
            public var certificate: String
            public var privateKey: String
        }

        /// A PEM file with the authorities that chains must end at; `nil` for any.
        public var anchors: String?
        /// `nil` signs by the node's own certificate.
        public var revocation: Revocation?
    }

    /// Somebody to ask for the places of postal codes that the program does not know.
    public struct Geocoder: Codable, Equatable, Sendable {
        /// A server that speaks Google's Geocoding API; `nil` for Google's own.
        public var url: String?
        /// Its key; `nil` takes the environment variable `E164_GEOCODER_KEY`.
        public var key: String?
    }

    /// How porting goes; the same on every node. What is missing is as in `PortingPolicy`.
    public struct Porting: Codable, Equatable, Sendable {
        /// How long a PIN is good for, 1 to 30 days.
        public var pinDays: Int?
        /// Whether people may think up a PIN.
        public var chosenPINs: Bool?
        /// Hours hold period between a correct PIN and the port, 0 to 168, at least and where something asks for care.
        public var coolingHours: Int?
        public var carefulCoolingHours: Int?
        /// What the losing carrier's silence means: `approves` or `refuses`.
        public var silence: String?
        /// Days beside the federal holidays that are no business days, as `2026-12-24`.
        public var holidays: [String]?
    }

    /// Automatic erasure of personal data.
    public struct Erasure: Codable, Equatable, Sendable {
        /// How many days data is kept after it becomes erasable.
        public var afterDays: Int
    }

    /// How people log in; the same on every node.
    public struct LogIn: Codable, Equatable, Sendable {
        /// The roles that need a passkey besides the password, or alone; `nil` for none.
        public var passkeysFor: [String]?
        /// Where passkeys are good, with all hosts below; `nil` for the host that one visits.
        public var domain: String?
        /// Addresses or networks beside those of the public internet that carriers' identity providers may have, and where they may
        /// be reached by plain HTTP, too; `nil` for none.
        public var privateNetworks: [String]?
    }

    /// How messages reach people.
    public struct Messages: Codable, Equatable, Sendable {
        /// What the registry calls itself in them.
        public var service: String?
        public var smtp: SMTP?
        public var mandrill: Mandrill?
        public var twilio: Twilio?
    }

    /// An SMTP server.
    public struct SMTP: Codable, Equatable, Sendable {
        public var host: String
        public var port: Int
        /// `starttls`, `tls` or `none`; `nil` for the first.
        public var security: String?
        public var user: String?
        /// `nil` takes the environment variable `E164_SMTP_PASSWORD`.
        public var password: String?
        /// A PEM file with the authorities to trust; `nil` for the system's.
        public var authorities: String?
        public var from: String
        public var name: String?
    }

    /// Mandrill's HTTP API.
    public struct Mandrill: Codable, Equatable, Sendable {
        public var url: String?
        /// `nil` takes the environment variable `E164_MANDRILL_KEY`.
        public var key: String?
        public var from: String
        public var name: String?
    }

    /// Twilio's HTTP API, for SMS and voice calls.
    public struct Twilio: Codable, Equatable, Sendable {
        public var url: String?
        public var account: String
        /// `nil` takes the environment variable `E164_TWILIO_TOKEN`.
        public var token: String?
        /// The number that messages and calls come from.
        public var from: String
    }

    /// Where events of webhooks may go.
    public struct Webhooks: Codable, Equatable, Sendable {
        /// Addresses or networks beside those of the public internet, which may be reached by plain HTTP, too.
        public var privateNetworks: [String]

        public init(privateNetworks: [String]) {
            self.privateNetworks = privateNetworks
        }
    }

    /// What PowerDNS is told about numbers.
    public struct ENUM: Codable, Equatable, Sendable {
        /// The unix socket that it asks at.
        public var socket: String
        /// The zone; `nil` for `e164.arpa`.
        public var zone: String?
        /// The name of the server that has the zone; `nil` for `ns` in the zone.
        public var nameServer: String?
        /// A file with the zone's private key; `nil` for a zone that is not signed.
        public var dnssecKey: String?

        /// The most bytes of a socket's path. Source: unix(7).
        public static let longestSocketPath = 107
    }

    /// The public directory, for whois.
    public struct Whois: Codable, Equatable, Sendable {
        /// `nil` listens where the API does.
        public var host: String?
        public var port: Int
    }

    /// The pages.
    public struct Web: Codable, Equatable, Sendable {
        /// Map tiles: a URL with `{z}`, `{x}` and `{y}`, and whom to thank for them.
        public struct Tiles: Codable, Equatable, Sendable {
            public var url: String
            public var attribution: String
        }

        /// `nil` draws outlines only.
        public var tiles: Tiles?
        /// Folders with `javascript` and `bootstrap-icons` in them; `nil` for `/usr/share`.
        public var libraries: [String]?
    }

    public var cluster: String
    public var node: Int
    public var epoch: Int
    public var data: String
    /// Where `e164 cluster backup` writes; `nil` for the folder `backups` beside the file.
    public var backups: String?
    /// `nil` makes none without being asked.
    public var backup: Backup?
    public var logLevel: String
    /// `text` or `json`; `nil` for the first.
    public var logFormat: String?
    public var api: API
    public var peer: Peer
    public var members: [Member]
    /// The first system administrator's API key, proposed by whichever node starts first: `id:salt:hash`.
    public var firstKey: String
    /// The first system administrator's account, proposed the same way: email address and password hash.
    public var firstAccount: String?
    public var policy: Policy
    public var porting: Porting?
    public var logIn: LogIn?
    /// `nil` erases only on request.
    public var erasure: Erasure?
    /// `nil` sends nothing.
    public var messages: Messages?
    /// `nil` sends events to the public internet alone.
    public var webhooks: Webhooks?
    public var development: Development?
    /// The OCN of the carrier that runs the node: it takes people in who want a number. `nil` for nobody.
    public var registrar: String?
    /// `nil` answers no PowerDNS.
    public var `enum`: ENUM?
    /// `nil` answers no whois.
    public var whois: Whois?
    /// `nil` for pages with what Debian's packages bring.
    public var web: Web?
    /// `nil` takes chains of any authority.
    public var certificates: Certificates?
    /// `nil` asks nobody.
    public var geocoder: Geocoder?
}

/// Why a configuration can't be used, in a sentence for the operator.
public struct ConfigurationError: Error, CustomStringConvertible, Sendable {
    public let description: String

    public init(_ description: String) {
        self.description = description
    }
}

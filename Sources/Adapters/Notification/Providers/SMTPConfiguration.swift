import Networks

/// The connection settings for an SMTP server.
public struct SMTPConfiguration: Sendable {
    /// How the connection is encrypted.
    public enum Security: String, CaseIterable, Codable, Sendable {
        /// Connects in plaintext and upgrades to TLS. Nothing is sent if the upgrade to TLS fails. This mode usually
        /// uses port 587.
        case startTLS = "starttls"
        /// Uses TLS from the start. This mode usually uses port 465.
        case implicitTLS = "tls"
        /// No encryption. An unencrypted connection is allowed only to an SMTP server on the same machine.
        case none
    }

    public var host: String
    public var port: Int
    public var security: Security
    public var user: String?
    /// The password, from the configuration or the environment. The password is sent only to the SMTP server.
    public var password: String?
    /// The path of a PEM file with the CA certificates to trust; `nil` to use the system's CA certificates.
    public var authorities: String?
    public var sender: MailSender
    /// The time allowed to transmit the whole message, in seconds. A busy server can take minutes to send its greeting.
    public var timeout = 300
    /// The time allowed for the server to accept or reject the transmitted message, in seconds. A shorter timeout could
    /// cause a duplicate email, because a message that the server was about to accept would be sent again. Source: RFC
    /// 5321, section 4.5.3.2.6.
    public var decisionTimeout = 600

    public init(host: String, port: Int, security: Security, sender: MailSender) {
        self.host = host
        self.port = port
        self.security = security
        self.sender = sender
    }

    /// Why the configuration is invalid; `nil` if it is valid.
    public var problem: String? {
        let isHost =
            !host.isEmpty && host.utf8.count <= 255
            && host.utf8.allSatisfy { byte in
                (0x30...0x39).contains(byte) || (0x41...0x5A).contains(byte) || (0x61...0x7A).contains(byte)
                    || [0x2D, 0x2E, 0x3A, 0x5B, 0x5D].contains(byte)
            }
        guard isHost else { return "the SMTP host must contain only letters, digits, dots and hyphens" }
        guard (1...65_535).contains(port) else { return "the SMTP port must be between 1 and 65535" }
        guard security != .none || IPAddress.isLoopback(host: host) else {
            return "unencrypted SMTP is allowed only to localhost; use starttls or tls"
        }
        return nil
    }

    /// The path is the name in `EHLO`. libcurl would use the machine's short name, which many servers refuse.
    var url: String {
        "\(security == .implicitTLS ? "smtps" : "smtp")://\(host):\(port)/\(sender.address.drop { $0 != "@" }.dropFirst())"
    }
}

import ENUM
import Foundation
import Node

/// Validated ENUM settings, with absolute paths.
struct ENUMSettings {
    let socket: String
    let zone: ENUMZone
    /// The name server's host name, with a trailing dot.
    let nameServer: String
    let signingKey: String?

    /// - Throws: `ConfigurationError`, which never includes key material.
    init(_ names: NodeConfiguration.ENUM, _ configuration: NodeConfiguration, beside file: String) throws {
        socket = configuration.resolve(names.socket, beside: file)
        let longest = NodeConfiguration.ENUM.longestSocketPath
        guard !names.socket.isEmpty, socket.utf8.count <= longest else {
            throw ConfigurationError(
                "'enum.socket' must be a path of at most \(longest) bytes, but \(socket) has \(socket.utf8.count) bytes"
            )
        }
        guard let zone = ENUMZone(names.zone ?? "e164.arpa") else {
            throw ConfigurationError("'enum.zone' must be a domain such as e164.arpa or 1.e164.arpa")
        }
        self.zone = zone
        guard let server = ENUMZone(names.nameServer ?? ENUMAuthority.defaultNameServer) else {
            throw ConfigurationError("'enum.nameServer' must be a hostname such as ns1.example.net")
        }
        nameServer = server.name
        signingKey = try names.dnssecKey.map { try Self.key(configuration.resolve($0, beside: file)) }
    }

    /// Reads a private key in the format that `pdnsutil generate-zone-key` writes.
    private static func key(_ path: String) throws -> String {
        guard let bytes = FileManager.default.contents(atPath: path) else {
            throw ConfigurationError("'enum.dnssecKey': \(path) can't be read")
        }
        // The key is prefixed with its flags.
        let text = String(decoding: bytes.prefix(8_192), as: UTF8.self)
        guard let start = text.range(of: "Private-key-format: v1")?.lowerBound, text.contains("\nPrivateKey: ") else {
            throw ConfigurationError(
                "'enum.dnssecKey': \(path) has no private key; run: pdnsutil generate-zone-key ksk ecdsa256"
            )
        }
        return String(text[start...])
    }
}

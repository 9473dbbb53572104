import Numbering
import Paxos
import Replication
import Wire

/// A cluster's initial system administrator API key, which the configuration stores without the key's secret.
///
/// The API key is generated when the cluster is created, and its token is printed once. The first node to start writes
/// the key's record. Recoveries, join requests and proposals carry a key in the same form.
public struct BootstrapKey: Hashable, Sendable {
    public let id: String
    public let salt: [UInt8]
    public let secretHash: [UInt8]

    /// Creates the bootstrap key that corresponds to a token, with a random salt.
    public init(_ token: APIKeyToken, identifiers: IdentifierSource) {
        id = token.id
        salt = identifiers.bytes(16)
        secretHash = token.hash(salt: salt)
    }

    /// Generates a token and the corresponding bootstrap key.
    public static func make(identifiers: IdentifierSource = .system) -> (token: APIKeyToken, key: BootstrapKey) {
        let token = APIKeyToken(id: "root" + Base32.encode(identifiers.bytes(5)), identifiers: identifiers)
        return (token, BootstrapKey(token, identifiers: identifiers))
    }

    /// Parses the format that `description` produces.
    public init?(_ text: some StringProtocol) {
        let parts = text.split(separator: ":", omittingEmptySubsequences: false)
        guard parts.count == 3, RegisterKeys.key(apiKey: String(parts[0])) != nil,
            let salt = Hexadecimal.decode(parts[1]), (16...64).contains(salt.count),
            let hash = Hexadecimal.decode(parts[2]), hash.count == 32
        else { return nil }
        id = String(parts[0])
        self.salt = salt
        secretHash = hash
    }

    /// Returns the key's register for a restored cluster, which is never new and therefore doesn't write it itself.
    public func restoredRegister(at time: Timestamp, node: UInt16, company: String? = nil) -> (
        key: RegisterKey, version: Version
    ) {
        var restored = record(named: "Restore from a backup", at: time, node: node)
        restored.company = company
        return (RegisterKeys.key(madeAPIKey: id), .hashed(restored.content(over: nil)))
    }

    var requestID: RequestID {
        guard let requestID = RequestID("bootstrap-" + id) else {
            preconditionFailure("an API key's id is at most 32 lowercase letters and digits")
        }
        return requestID
    }

    /// Returns the first version of the key's record.
    func record(named name: String, by actor: String = "cluster", at time: Timestamp, node: UInt16) -> APIKeyRecord {
        APIKeyRecord(
            id: id,
            name: name,
            role: .systemAdministrator,
            ocn: nil,
            salt: salt,
            secretHash: secretHash,
            scopes: Numbering.Operation.allCases.filter { $0.isForAPIKeys && !$0.isOnlyOnRequest },
            createdAt: time,
            provenance: Provenance(
                time: time,
                actor: actor,
                role: .systemAdministrator,
                node: node,
                operation: .manageAPIKeys,
                requestID: requestID
            )
        )
    }
}

extension BootstrapKey: CustomStringConvertible {
    /// The key as it appears in a configuration file: `id:salt:hash`, with the salt and hash in hexadecimal.
    public var description: String {
        id + ":" + Hexadecimal.encode(salt) + ":" + Hexadecimal.encode(secretHash)
    }
}

extension APIKeys {
    /// Writes the cluster's first API key, unless a record for that key was written before.
    ///
    /// Any node can call this method at any time. An API key that has since been changed or revoked is left unchanged.
    package func bootstrap(_ key: BootstrapKey) async throws(RequestFailure) -> Versioned<APIKeyRecord> {
        try await records.run(writingOnce(key.record(named: "Cluster creation", at: records.now, node: records.node)))
    }

    /// Returns a command for an API key that no caller creates.
    func writingOnce(_ record: APIKeyRecord) -> Command<APIKeyRecord> {
        Command(key: RegisterKeys.key(madeAPIKey: record.id)) { current, _ in
            current.map { .repeated($0) } ?? .write(record)
        }
    }
}

import Numbering
import Paxos
import Wire

/// A cluster's initial system administrator account, which the configuration stores without the plaintext password.
///
/// The account is generated when the cluster is created, and its password is printed once. The first node to start
/// writes the account's record.
public struct BootstrapAccount: Hashable, Sendable {
    public let mail: MailAddress
    private let passwordHash: [UInt8]

    /// Creates the account with an 80-bit random password, such as `7Q4M-K2XD-9F3T-0BNW`. Hashing the password takes
    /// about a third of a second.
    public static func make(
        mail: MailAddress,
        cost: ScryptCost = .standard,
        identifiers: IdentifierSource = .system
    ) -> (password: String, account: BootstrapAccount) {
        let password = Base32.grouped(identifiers.bytes(10))
        let hash = PasswordHash(password, salt: identifiers.bytes(PasswordHash.saltLength), cost: cost)
        return (password, BootstrapAccount(mail: mail, passwordHash: hash.stored))
    }

    /// Returns the first version of the account's record.
    func record(at time: Timestamp, node: UInt16, requestID: RequestID) -> AccountRecord {
        var record = AccountRecord(
            mail: mail,
            name: "System administrator",
            role: .systemAdministrator,
            ocn: nil,
            isVerified: true,
            createdAt: time,
            provenance: Provenance(
                time: time,
                actor: "cluster",
                role: .systemAdministrator,
                node: node,
                operation: .manageAccounts,
                requestID: requestID
            )
        )
        record.password = passwordHash
        return record
    }
}

extension BootstrapAccount {
    /// Parses the format that `description` produces.
    public init?(_ text: some StringProtocol) {
        let parts = text.split(separator: " ", omittingEmptySubsequences: false)
        guard parts.count == 2, let mail = MailAddress(parts[0]), PasswordHash(stored: Array(parts[1].utf8)) != nil
        else { return nil }
        self.mail = mail
        passwordHash = Array(parts[1].utf8)
    }
}

extension BootstrapAccount: CustomStringConvertible {
    /// The email address and password hash, formatted as a configuration file value.
    public var description: String {
        mail.text + " " + String(decoding: passwordHash, as: UTF8.self)
    }
}

extension Accounts {
    /// Writes the cluster's first account, unless a record for that account was written before.
    ///
    /// Any node can call this method at any time. An account that has since been changed is left unchanged.
    package func bootstrap(_ account: BootstrapAccount) async throws(RequestFailure) -> Versioned<AccountRecord> {
        let record = account.record(
            at: records.now,
            node: records.registers.node.rawValue,
            requestID: records.identifiers.requestID()
        )
        return try await records.run(
            Command<AccountRecord>(key: RegisterKeys.key(account.mail)) { current, version in
                // An erased account has a version but no record, and it must not be re-created with its initial
                // password.
                current.map { .repeated($0) } ?? (version == 0 ? .write(record) : .refuse(.exists))
            }
        )
    }
}

import Crypto
import Numbering
import Paxos
import Replication
import Wire

/// Encrypts webhook and identity provider secrets. These secrets cannot be hashed, because every node needs their
/// plaintext.
///
/// The encryption key has its own record, which is stored on every node but never in a backup. An attacker with a
/// node's disk can read the secrets, but an attacker with a backup cannot. A restored cluster cannot use the secrets to
/// impersonate the original cluster.
struct SecretSeal: Sendable {
    let records: Records

    /// Encrypts a secret for storage. The result can be decrypted only for the same `owner`.
    func seal(_ secret: [UInt8], of owner: String) async throws(RequestFailure) -> [UInt8] {
        let key = try await madeKey()
        // Encryption fails only if the key has the wrong length.
        guard let box = try? ChaChaPoly.seal(secret, using: key, authenticating: Array(owner.utf8)) else {
            throw .unreadable
        }
        return Array(box.combined)
    }

    /// Derives a deterministic 32-byte value for a purpose. Only the cluster's nodes can compute it.
    func bytes(for purpose: String) async throws(RequestFailure) -> [UInt8] {
        let key = try await madeKey()
        return Array(HMAC<SHA256>.authenticationCode(for: Array(purpose.utf8), using: key))
    }

    /// Returns the encryption key, creating it on first use.
    private func madeKey() async throws(RequestFailure) -> SymmetricKey {
        if let knownKey { return knownKey }
        let fresh = records.identifiers.bytes(32)
        do throws(RequestFailure) {
            return SymmetricKey(data: try await records.writeOnce(RegisterKeys.secretSeal, fresh).content)
        } catch {
            throw error.unwritten
        }
    }

    /// The encryption key, if this node has it.
    private var knownKey: SymmetricKey? {
        records.registers.local(RegisterKeys.secretSeal).map { SymmetricKey(data: $0.version.content) }
    }

    /// Decrypts a secret. Returns `nil` if another cluster encrypted it or the key cannot be read.
    func open(_ sealed: [UInt8], of owner: String) async -> [UInt8]? {
        guard let key = await key(), let box = try? ChaChaPoly.SealedBox(combined: sealed),
            let secret = try? ChaChaPoly.open(box, using: key, authenticating: Array(owner.utf8))
        else { return nil }
        return Array(secret)
    }

    private func key() async -> SymmetricKey? {
        if let knownKey { return knownKey }
        let outcome = await records.registers.read(RegisterKeys.secretSeal, timeout: records.limits.commandTimeout)
        guard case .unchanged(let accepted?) = outcome else { return nil }
        return SymmetricKey(data: accepted.version.content)
    }
}

extension Records {
    /// Derives 32 bytes from the key of a carrier's company. Without one, it uses the cluster's, which is on every disk.
    func secret(for purpose: String, of carrier: OCN) async throws(RequestFailure) -> [UInt8] {
        guard let holder = tables.companies.keys?.holder(of: carrier) else {
            return try await SecretSeal(records: self).bytes(for: purpose)
        }
        guard let key = keyring.key(between: holder.key, and: holder.key) else {
            throw .rejected(.sealed(company: holder.company))
        }
        return key.code(for: Array(purpose.utf8))
    }
}

import Crypto
import Foundation
import Numbering

/// The symmetric keys on which two companies agree by X25519. For its own values, a company agrees with itself.
final class SealingKey: Sendable {
    let header: [UInt8]
    private let cipher: SymmetricKey
    private let nonces: HMAC<SHA256>
    private let codes: HMAC<SHA256>

    init?(_ own: CompanyKey, _ other: CompanyPublicKey) {
        guard let secret = own.secret(sharedWith: other) else { return nil }
        let header = Envelope.header(own.publicKey, other)
        func derived(_ purpose: String) -> SymmetricKey {
            secret.hkdfDerivedSymmetricKey(
                using: SHA256.self,
                salt: header,
                sharedInfo: Array("e164 sealing \(purpose)".utf8),
                outputByteCount: 32
            )
        }
        self.header = header
        cipher = derived("cipher")
        nonces = HMAC(key: derived("nonces"))
        codes = HMAC(key: derived("codes"))
    }

    /// Returns 32 bytes for a digest or an ID, which confirm no guess without the key. `text` must start with its purpose.
    func code(for text: [UInt8]) -> [UInt8] { Self.code(for: text, codes) }

    /// Returns the nonces for the values of one version. `content` must be all of its plaintext, and name its record.
    /// So a retry gets the same bytes, and no nonce ever meets two plaintexts.
    func nonces(for content: [UInt8]) -> Nonces { Nonces(first: Array(Self.code(for: content, nonces).prefix(12))) }

    struct Nonces {
        fileprivate let first: [UInt8]

        /// The nonce for the value at a position in the content.
        subscript(position: Int) -> [UInt8] {
            var nonce = first
            nonce[0] ^= UInt8(truncatingIfNeeded: position)
            nonce[1] ^= UInt8(truncatingIfNeeded: position >> 8)
            return nonce
        }
    }

    /// Returns the bytes of an `Envelope`.
    func seal(_ plaintext: [UInt8], nonce: [UInt8]) -> [UInt8] {
        guard let box = try? ChaChaPoly.seal(plaintext, using: cipher, nonce: .init(data: nonce)) else {
            preconditionFailure("the key and the nonce have the right lengths")
        }
        return box.combined.withUnsafeBytes { header + $0 }
    }

    func open(_ envelope: Envelope) -> [UInt8]? {
        (try? ChaChaPoly.open(.init(combined: envelope.box), using: cipher))?.withUnsafeBytes { Array($0) }
    }

    private static func code(for text: [UInt8], _ keyed: HMAC<SHA256>) -> [UInt8] {
        var code = keyed
        code.update(data: text)
        return code.finalize().withUnsafeBytes { Array($0) }
    }
}

import Crypto
import Numbering

extension Hexadecimal {
    /// Encodes the first bytes of a text's SHA-256 hash.
    static func hash(_ text: String, bytes: Int) -> String { encode(SHA256.hash(data: Array(text.utf8)).prefix(bytes)) }
}

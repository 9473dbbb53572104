import Algorithms
import Formats
import Numbering
import Wire

/// A sealed value, which names the keys that open it. So a node needs no other record to read it.
///
///     0 | name of a company's key (4) | nonce (12) | ciphertext | tag (16)
///     1 | two public keys (64)        | nonce (12) | ciphertext | tag (16)
///     2 | an envelope of the second kind for each of two companies, from a node that has the key of neither
struct Envelope {
    let bytes: [UInt8]

    init?(bytes: [UInt8]) {
        self.bytes = bytes
        guard let kind = bytes.first, kind <= 2, bytes.count > headerCount else { return nil }
    }

    /// Returns `nil` for a plain value.
    init?(_ value: PrivateValue) {
        guard let bytes = value.sealedText.flatMap(URLSafeBase64.decode(utf8:)) else { return nil }
        self.init(bytes: bytes)
    }

    /// Returns `nil` unless the text is `SealedText`.
    init?(text: String) {
        guard text.isSealed, let bytes = URLSafeBase64.decode(text.dropFirst(SealedText.mark.count)) else { return nil }
        self.init(bytes: bytes)
    }

    /// Returns the keys that open a value, or none if it is plain. Most values name theirs in the first eight letters.
    static func readers(of value: PrivateValue) -> [CompanyKeyName] {
        guard let start = value.sealedText.flatMap({ URLSafeBase64.decode(utf8: $0.prefix(8)) }) else { return [] }
        return (start.first == 0 ? Envelope(bytes: start) : Envelope(value))?.readers ?? []
    }

    static func header(_ one: CompanyPublicKey, _ other: CompanyPublicKey) -> [UInt8] {
        if one == other { return [0] + one.bytes.prefix(CompanyKeyName.byteCount) }
        return [1] + [one.bytes, other.bytes].sorted { $0.lexicographicallyPrecedes($1) }.joined()
    }

    private var headerCount: Int { 1 + (bytes[0] == 0 ? CompanyKeyName.byteCount : 2 * CompanyPublicKey.byteCount) }

    var header: ArraySlice<UInt8> { bytes[..<headerCount] }
    var box: ArraySlice<UInt8> { bytes[headerCount...] }

    /// The keys of both companies. There are none in a value of one company.
    var pair: [CompanyPublicKey] {
        header.dropFirst().chunks(ofCount: CompanyPublicKey.byteCount).compactMap { CompanyPublicKey($0) }
    }

    var readers: [CompanyKeyName] {
        bytes[0] == 0 ? [CompanyKeyName(startOf: bytes[1...])] : parts.flatMap(\.pair).map(\.name)
    }

    /// The envelopes that have the value, each for its own readers.
    var parts: [Envelope] {
        guard bytes[0] == 2 else { return [self] }
        return bytes.dropFirst().evenlyChunked(in: 2).compactMap { $0.first == 1 ? Envelope(bytes: Array($0)) : nil }
    }

    static func bytes(joining parts: [[UInt8]]) -> [UInt8] { parts.count == 1 ? parts[0] : [2] + parts.joined() }
}

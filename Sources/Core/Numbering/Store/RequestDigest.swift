/// A digest of a request's content that is the same on every node and in every process: 32-bit FNV-1a.
///
/// The digest distinguishes requests that accidentally share an ID. The digest is not collision resistant, but a
/// deliberate collision could only make an attacker's own new request look like a retry of their earlier one. Source:
/// Fowler, Noll, Vo, draft-eastlake-fnv.
package struct RequestDigest: Sendable {
    package private(set) var value: UInt32 = 0x811C_9DC5
    /// Whether the digest covers a private value. See `DigestBlinding`.
    private(set) var isPrivate: Bool = false
    /// The number that is changed, so that blinded digests don't show which rows of an import have equal values.
    var number: TelephoneNumber?

    package init() {}

    init(stored value: UInt32) { self.value = value }

    /// Adds a text and a terminator, so that adding "ab" and "c" gives a different digest from adding "a" and "bc".
    package mutating func combine(_ text: String) {
        var text = text
        text.withUTF8 { bytes in
            for byte in bytes { add(byte) }
        }
        // 0xFF is a safe terminator because it never occurs in UTF-8.
        add(0xFF)
    }

    /// Adds a text, or a marker for `nil`.
    package mutating func combine(_ text: String?) {
        guard let text else {
            add(0xFE)
            return
        }
        combine(text)
    }

    /// Adds a text that a shared cluster may seal.
    mutating func combine(private text: String?) {
        combine(text)
        if text?.isEmpty == false { isPrivate = true }
    }

    private mutating func add(_ byte: UInt8) {
        value = (value ^ UInt32(byte)) &* 0x0100_0193
    }
}

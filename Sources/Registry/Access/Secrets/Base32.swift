import Algorithms

/// Crockford's base 32 in lowercase, without padding: five bits per character, with unused bits of the last character
/// set to zero.
enum Base32 {
    static func encode(_ bytes: some Sequence<UInt8>) -> String {
        let alphabet = Array("0123456789abcdefghjkmnpqrstvwxyz".utf8)
        var text: [UInt8] = []
        var pending: UInt32 = 0
        var count: UInt32 = 0
        for byte in bytes {
            pending = pending << 8 | UInt32(byte)
            count += 8
            while count >= 5 {
                count -= 5
                text.append(alphabet[Int(pending >> count & 31)])
            }
        }
        if count > 0 { text.append(alphabet[Int(pending << (5 - count) & 31)]) }
        return String(decoding: text, as: UTF8.self)
    }

    /// Encodes bytes for people to read and type: in uppercase, and in groups of four characters.
    static func grouped(_ bytes: some Sequence<UInt8>) -> String {
        Array(encode(bytes).uppercased()).chunks(ofCount: 4).map { String($0) }.joined(separator: "-")
    }
}

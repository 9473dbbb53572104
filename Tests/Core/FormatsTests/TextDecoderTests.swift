import Formats
import Testing

/// Texts in the encodings in which programs save them.
struct TextDecoderTests {
    private static func decode(_ bytes: [UInt8], piece: Int) -> (text: String?, encoding: TextEncoding?) {
        var decoder = TextDecoder()
        var output: [UInt8] = []
        for start in stride(from: 0, to: bytes.count, by: piece) {
            output += decoder.decode(Array(bytes[start..<min(start + piece, bytes.count)]))
        }
        output += decoder.finish()
        return (String(validating: output, as: UTF8.self), decoder.encoding)
    }

    private static let cases: [(bytes: [UInt8], text: String?, encoding: TextEncoding?)] = [
        ([], "", nil),
        ([0x61], "a", nil),
        ([0x61, 0x62, 0x63], "abc", nil),
        ([0xEF, 0xBB, 0xBF, 0x61], "a", .utf8),
        (Array("aü€😀".utf8), "aü€😀", .utf8),
        ([0xFF, 0xFE, 0x61, 0x00, 0x3D, 0xD8, 0x00, 0xDE], "a😀", .utf16LittleEndian),
        ([0x00, 0x61, 0x20, 0xAC], "a€", .utf16BigEndian),
        ([0x61, 0x00, 0xAC, 0x20], "a€", .utf16LittleEndian),
        ([0x4D, 0x6F, 0x6E, 0x74, 0x72, 0xE9, 0x61, 0x6C], "Montréal", .windows1252),
        ([0x61, 0x80, 0x92, 0xFF], "a€’ÿ", .windows1252),
        // Invalid sequences: a byte that Windows-1252 does not define, a partial character, and half a surrogate pair.
        ([0x61, 0xE9, 0x81], nil, .windows1252),
        ([0xFF, 0xFE, 0x61, 0x00, 0x62], nil, .utf16LittleEndian),
        ([0xFF, 0xFE, 0x3D, 0xD8, 0x61, 0x00], nil, .utf16LittleEndian),
        // The input ends in the middle of a UTF-8 character.
        ([0x61, 0x62, 0x63, 0xC3], "abcÃ", .windows1252),
    ]

    @Test("The encoding is detected however the text is split into chunks", arguments: [1, 2, 3, 100])
    func encodings(piece: Int) {
        for (bytes, text, encoding) in Self.cases {
            let decoded = Self.decode(bytes, piece: piece)
            #expect(decoded.text == text, "\(bytes)")
            #expect(decoded.encoding == encoding, "\(bytes)")
        }
    }
}

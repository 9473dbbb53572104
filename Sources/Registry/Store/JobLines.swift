import Foundation
import Numbering

/// A text format in which each line has a name followed by space-separated values. Special characters are
/// percent-encoded.
package struct JobLines {
    package private(set) var text = ""
    private var lines: [(name: String, values: [String])] = []

    package init() {}

    /// Parses the lines, or returns `nil` if a value cannot be decoded.
    package init?(_ text: some StringProtocol) {
        let (lineEnd, space): (Character, Character) = ("\n", " ")
        for line in String(text).split(separator: lineEnd) {
            let words = line.split(separator: space, omittingEmptySubsequences: false).map { String($0) }
            var values: [String] = []
            for word in words.dropFirst() {
                guard let value = Self.decode(word) else { return nil }
                values.append(value)
            }
            lines.append((words[0], values))
        }
    }

    mutating func add(_ name: String, _ values: String...) { add(name, values) }

    package mutating func add(_ name: String, _ values: [String]) {
        text += ([name] + values.map(Self.encode)).joined(separator: " ") + "\n"
    }

    /// The values of the first line with this name, or `nil` if there is none.
    package subscript(name: String) -> [String]? { lines.first { $0.name == name }?.values }

    /// Returns the values of every line with this name.
    func all(_ name: String) -> [[String]] { lines.filter { $0.name == name }.map(\.values) }

    private static func encode(_ text: String) -> String {
        var bytes: [UInt8] = []
        for byte in text.utf8 {
            guard byte > 0x20, byte < 0x7F, byte != UInt8(ascii: "%") else {
                bytes.append(UInt8(ascii: "%"))
                bytes.append(contentsOf: Hexadecimal.encode([byte]).utf8)
                continue
            }
            bytes.append(byte)
        }
        return String(decoding: bytes, as: UTF8.self)
    }

    private static func decode(_ text: String) -> String? {
        guard text.utf8.contains(UInt8(ascii: "%")) else { return text }
        // Foundation would drop a byte order mark at the start.
        return (" " + text).removingPercentEncoding.map { String($0.unicodeScalars.dropFirst()) }
    }
}

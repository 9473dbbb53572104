import Foundation

/// Decodes text files whose encoding is unknown.
enum ForeignText {
    /// Decodes UTF-16 if there is a byte order mark. Otherwise tries UTF-8, then Windows-1252.
    static func decode(_ data: Data) -> String {
        if data.starts(with: [0xFF, 0xFE]) || data.starts(with: [0xFE, 0xFF]) {
            // Drop a trailing odd byte, which belongs to the next line.
            return String(data: data.prefix(data.count & ~1), encoding: .utf16) ?? ""
        }
        let text = String(validating: data, as: UTF8.self) ?? String(data: data, encoding: .windowsCP1252) ?? ""
        return text.hasPrefix("\u{FEFF}") ? String(text.unicodeScalars.dropFirst()) : text
    }

    /// Removes surrounding whitespace and line breaks.
    static func trimmed(_ text: String) -> String {
        text.trimmingCharacters(in: .whitespacesAndNewlines.union(CharacterSet(charactersIn: "\u{FEFF}\u{200B}")))
    }
}

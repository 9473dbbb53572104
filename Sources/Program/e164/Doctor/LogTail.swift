import Foundation
import Server

/// The last lines of a log, for a report.
///
/// Nodes don't log secrets. Tokens are still redacted in case something else wrote them, such as a shell that echoes
/// commands.
struct LogTail {
    private static let lineCount = 100
    private static let byteCount: UInt64 = 256 << 10

    let lines: [String]
    let finding: Finding

    /// Returns `nil` if the file can't be read.
    init?(file path: String) {
        guard let file = FileHandle(forReadingAtPath: path), let size = try? file.seekToEnd(),
            (try? file.seek(toOffset: size - min(size, Self.byteCount))) != nil,
            let data = try? file.readToEnd() ?? Data()
        else { return nil }
        let end = String(decoding: data, as: UTF8.self).split(whereSeparator: \.isNewline).suffix(Self.lineCount)
        lines = end.map { String($0.prefix(2_000)).replacing(/e164_[a-z0-9]{4,32}_[A-Za-z0-9]+/, with: "e164_...") }
        let urgent = lines.filter { $0.contains(" critical ") || $0.contains(#""level":"critical""#) }
        if let last = urgent.last {
            finding = .wrong("log", "\(urgent.count) critical lines near the end. The last is: \(last)")
        } else {
            finding = .fine("log", "nothing critical in its last \(lines.count) lines")
        }
    }
}

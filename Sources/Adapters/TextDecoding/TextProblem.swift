/// The reason that bytes can't be read as text. It never quotes them, because they may be a secret.
package enum TextProblem: Error, Hashable, Sendable, CustomStringConvertible {
    case unknownEncoding(String)
    /// A line has bytes that mean nothing in the encoding. `isMarked` is true if a byte order mark chose that.
    case invalid(line: Int, encoding: String, isMarked: Bool)

    package var description: String {
        switch self {
        case .unknownEncoding(let name):
            "'\(name.prefix(60))' is not a known encoding; use a name such as utf-8, windows-1252, macintosh or shift_jis"
        case .invalid(let line, let encoding, let isMarked):
            "line \(line) is not valid \(encoding)" + (isMarked ? ", which the file's byte order mark declares" : "")
        }
    }

    /// Describes the problem of a table, with its cures. `choice` says how to name an encoding, in the terms of the
    /// user's interface.
    package func advice(choice: String) -> String {
        guard case .invalid(_, _, let isMarked) = self else { return description + "." }
        // A name would not override the mark.
        return "\(description). \(Self.cures(choice: isMarked ? nil : choice))"
    }

    package static func cures(choice: String?) -> String {
        "Save the file as \"CSV UTF-8\" or as a workbook" + (choice.map { ", or \($0)." } ?? ".")
    }
}

import Formats

extension Problem: CustomStringConvertible {
    /// A readable description, such as "Already allocated to 073H since 2026-01-31 11:59:59 UTC".
    public var description: String {
        switch code {
        case "taken": "Already allocated" + (holder.map { " to \($0)" } ?? "") + time("since", since)
        case "reserved": "Reserved" + time("until", until)
        case "aging": "Released and aging" + time("until", until)
        case "not-assigned": "This number is not assigned"
        case "not-found": detail ?? "There is no such record"
        case "block-held": "In a block held by " + (holder ?? "another carrier")
        case "rule": "Violates rule \(rule ?? "of the numbering plan")" + (detail.map { ": \($0)" } ?? "")
        case "version-mismatch": "The record was changed by another request" + (detail.map { ": \($0)" } ?? "")
        // A file can name hundreds of customers.
        case "field" where members["field"] == "customer":
            (members["value"]?.string.map { "'\($0)': " } ?? "") + (detail ?? title)
        case "field", "unknown-field": detail ?? title
        case "no-quorum" where members["isRemoved"] != nil: "This node was removed from the cluster; use another node"
        case "no-quorum": "This node can't reach a quorum; nothing was written"
        case "unknown-outcome": "The outcome is unknown; retry with the same request ID"
        case "rate-limited", "locked-out", "too-many-changes":
            plainText + (until.map { "; try again after \(Problem.plainTime($0))" } ?? "")
        default: plainText
        }
    }

    /// The error's title and detail, as the node worded them.
    private var plainText: String {
        guard let detail, !detail.isEmpty else { return title }
        return detail.hasPrefix(title) ? detail : "\(title): \(detail)"
    }

    private func time(_ word: String, _ text: String?) -> String {
        text.map { " \(word) \(Problem.plainTime($0))" } ?? ""
    }

    /// Formats `2026-01-31T11:59:59.871Z` as `2026-01-31 11:59:59 UTC`. Returns other text unchanged.
    public static func plainTime(_ text: String) -> String {
        let bytes = Array(text.utf8)
        guard bytes.count >= 20, bytes[10] == UInt8(ascii: "T"), bytes.last == UInt8(ascii: "Z") else { return text }
        return String(decoding: bytes[..<10], as: UTF8.self) + " " + String(decoding: bytes[11..<19], as: UTF8.self)
            + " UTC"
    }
}

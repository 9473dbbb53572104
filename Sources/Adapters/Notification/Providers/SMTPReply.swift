/// An SMTP error reply, classified by whether it concerns the recipient or the sender.
struct SMTPReply {
    /// The reply code, such as 554.
    let code: Int
    /// The enhanced status code, such as `5.7.1`; `nil` if the server sent none. Source: RFC 3463.
    let enhancedCode: String?
    private let namesMailbox: Bool
    private let namesSender: Bool

    /// The mailbox or its domain is unknown, malformed, moved, disabled or full. Source: RFC 3463 and RFC 7505.
    private static let mailboxCodes: Set<String> = ["5.1.1", "5.1.2", "5.1.3", "5.1.6", "5.1.10", "5.2.1", "5.2.2"]
    private static let mailboxWords: [String] = [
        "no such", "unknown user", "user unknown", "does not exist", "unrouteable",
    ]

    /// Parses the last error line, such as `554 5.7.1 <jane@example.net>: Relay access denied`. The line may contain
    /// addresses, so it is not stored.
    init(code: Int, line: String) {
        self.code = code
        let line = line.hasPrefix("\(code)") ? line : ""
        let word = line.split(separator: " ").dropFirst().first ?? ""
        let parts = word.split(separator: ".", omittingEmptySubsequences: false)
        let isEnhanced = parts.count == 3 && parts.allSatisfy { (1...3).contains($0.utf8.count) && Int($0) != nil }
        enhancedCode = isEnhanced ? String(word) : nil
        let text: String = line.lowercased()
        namesMailbox = Self.mailboxWords.contains { text.firstRange(of: $0) != nil }
        // Some servers check the sender only once they have a recipient.
        namesSender = ["relay", "sender", "from"].contains { text.firstRange(of: $0) != nil }
    }

    /// Whether a reply to `RCPT` says that the recipient can't receive email. In doubt, the message is sent again.
    var isAboutRecipient: Bool {
        guard !namesSender else { return false }
        guard let enhancedCode, !enhancedCode.hasSuffix(".0.0") else { return namesMailbox }
        return Self.mailboxCodes.contains(enhancedCode)
    }

    /// The reply code followed by the enhanced status code, such as `554 5.7.1`.
    var codes: String { enhancedCode.map { "\(code) \($0)" } ?? "\(code)" }
}

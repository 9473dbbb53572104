import Numbering

/// The requirements for a new password, which favor length over complexity. Source: NIST SP 800-63B, section 5.1.1.2.
enum PasswordRule {
    static let length = 10...200
    /// The maximum length of a submitted password, in bytes. A longer password is treated as wrong.
    static let maximumBytes = 1_024
    /// The fewest guesses that a password must withstand, which is where zxcvbn's score of 3 out of 4 begins.
    private static let fewestGuesses: Double = 1e8

    /// Returns the reason that a password is not allowed, or `nil` if the password is allowed. The reason never
    /// includes the password.
    static func refusal(of password: String, for name: LogInName) -> Refusal? {
        func field(_ rule: String) -> Refusal { .field(FieldError(field: "password", value: "", rule: rule)) }
        guard password.utf8.count <= maximumBytes, length.contains(password.unicodeScalars.count) else {
            return field("must have \(length.lowerBound) to \(length.upperBound) characters")
        }
        guard password.unicodeScalars.allSatisfy({ $0.properties.generalCategory != .control }) else {
            return field("must not contain control characters")
        }
        guard Set(password.unicodeScalars).count >= 4 else {
            return field("must have at least 4 different characters")
        }
        guard password.lowercased() != name.text else {
            return field("must not be the same as the login name")
        }
        let parts: [String] = name.text.split { !$0.isLetter && !$0.isNumber }.map { String($0) }
        guard PasswordStrength.guesses(of: password, knowing: [name.text, "e164"] + parts) >= fewestGuesses else {
            return field("must not be common or easy to guess; try several unrelated words")
        }
        return nil
    }
}

/// The name that a user logs in with.
public enum LogInName: Hashable, Sendable {
    case account(MailAddress)
    case number(TelephoneNumber)

    var text: String {
        switch self {
        case .account(let mail): mail.text
        case .number(let number): number.description
        }
    }
}

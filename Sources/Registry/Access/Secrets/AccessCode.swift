import Numbering

/// A one-time code that people read and type, such as `7Q4M-K2XD`. The code has 40 random bits in Crockford's base 32.
public struct AccessCode: Hashable, Sendable {
    /// The code's eight base 32 digits, without the hyphen.
    private let digits: String

    /// Generates a random code.
    init(identifiers: IdentifierSource) {
        digits = Base32.encode(identifiers.bytes(5)).uppercased()
    }

    /// Parses user input, accepting lowercase letters, spaces, a missing hyphen, O for 0, and I or L for 1. Returns
    /// `nil` if the input is not a well-formed code.
    public init?(_ text: some StringProtocol) {
        guard text.utf8.count <= 32, let digits = CrockfordBase32.normalized(text), digits.utf8.count == 8 else {
            return nil
        }
        self.digits = digits
    }

    /// The code as shown to its recipient. The code is a secret and must not appear in a log, error or record.
    public var text: String { digits.prefix(4) + "-" + digits.suffix(4) }

    /// The text that is hashed.
    var secret: String { digits }
}

extension AccessCode: CustomStringConvertible, CustomReflectable {
    /// A placeholder that replaces the code in descriptions, so that the code is never logged by accident.
    public var description: String { "one-time code" }

    public var customMirror: Mirror { Mirror(self, children: []) }
}

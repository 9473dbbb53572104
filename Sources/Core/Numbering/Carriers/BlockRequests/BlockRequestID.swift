/// The ID of a carrier's block request: ten Crockford base 32 digits, such as `7K4M2XQD1A`.
public struct BlockRequestID: Hashable, Sendable {
    public let text: String

    private static let length = 10

    /// Parses an ID, ignoring case. Returns `nil` if the text is not a block request ID.
    public init?(_ text: some StringProtocol) {
        guard text.utf8.count == Self.length, text.utf8.allSatisfy({ CrockfordBase32.value(of: $0) != nil }) else {
            return nil
        }
        self.text = text.uppercased()
    }

    /// Creates an ID from the low 50 bits of `bits`.
    public init(bits: UInt64) {
        let digits = (0..<UInt64(Self.length)).map { CrockfordBase32.alphabet[Int(bits >> (5 * $0) & 31)] }
        text = String(decoding: digits, as: UTF8.self)
    }
}

extension BlockRequestID: CustomStringConvertible {
    public var description: String {
        text
    }
}

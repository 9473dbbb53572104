/// The client-generated ID of a request (HTTP header `Idempotency-Key`). The client stores the ID before sending the
/// request.
///
/// The ID is an opaque string of 1 to 64 printable ASCII characters without spaces. See rule 27 of
/// `docs/internals/PROTOCOL.md`.
public struct RequestID: Hashable, Sendable, CustomStringConvertible {
    public let text: String

    /// The maximum length in characters.
    public static let maximumLength = 64

    // This initializer is inlinable so that other modules can specialize it. This initializer runs for every request ID
    // in every record that is read.
    /// Returns `nil` if `text` is empty, is longer than 64 characters, or contains a space, control or non-ASCII
    /// character.
    @inlinable
    public init?(_ text: some StringProtocol) {
        guard (1...Self.maximumLength).contains(text.utf8.count), text.utf8.allSatisfy({ (0x21...0x7E).contains($0) })
        else {
            return nil
        }
        self.text = String(text)
    }

    package init(uuid: Identifier) { text = uuid.uuid }

    /// The ID for one of the orders that a long list is split into. The first has the list's own.
    package func part(_ index: Int) -> RequestID {
        guard index != 0 else { return self }
        var digest = RequestDigest()
        digest.combine(text)
        // Long IDs can differ only at their ends.
        let stem = text.utf8.count <= Self.maximumLength - 8 ? text : text.prefix(40) + String(digest.value, radix: 16)
        return RequestID(stem + ".\(index)") ?? self
    }

    package func isPart(of whole: RequestID) -> Bool {
        text.split(separator: ".").last.flatMap { Int($0) }.map(whole.part) == self
    }

    public var description: String {
        text
    }
}

/// What a node has in place of a private value that it can't read. The rules keep, copy or drop it like any other text.
///
/// It starts with a control character, which no input may contain. So nobody can submit it to have it opened.
package enum SealedText {
    package static let mark: String = "\u{1}sl1"
}

extension String {
    package var isSealed: Bool { utf8.starts(with: SealedText.mark.utf8) }

    /// The text, or `nil` if this node can't read it.
    package var unlessSealed: String? { isSealed ? nil : self }

    /// A node without the key must be able to change the rest of a record, but takes no sealed text from a client.
    func isSealedText(keptFrom former: String?) -> Bool { isSealed && self == former }
}

extension [UInt8] {
    package var isSealed: Bool { starts(with: SealedText.mark.utf8) }
}

extension FieldHandling {
    /// Whether a custom value is sealed in a shared cluster.
    package var isSealable: Bool { privacy != .public && privacy != .shared }
}

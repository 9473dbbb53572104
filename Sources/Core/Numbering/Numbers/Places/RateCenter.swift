/// A rate center: the area used to rate calls to a block's numbers. The name is stored in uppercase, as in published
/// lists, and is followed by the state if the list includes one, as in `BELLEVUE, WA`.
package struct RateCenter: Hashable, Sendable {
    /// The rate center's name, at most 60 characters.
    package let text: String

    /// Returns `nil` if the name has no letters or is too long.
    ///
    /// `state` is a two-letter code, or empty if the source list gives no state.
    package init?(_ name: String, state: String = "") {
        guard !name.isEmpty else {
            return nil
        }
        let words = [name, state].map { $0.uppercased().split(whereSeparator: \.isWhitespace).joined(separator: " ") }
        let text = words[1].isEmpty ? words[0] : words[0] + ", " + words[1]
        guard !words[0].isEmpty, FieldText.problem(in: text, length: 1...60) == nil, text.contains(where: \.isLetter)
        else {
            return nil
        }
        self.text = text
    }

    /// Whether `other` matches this rate center. A name without a state matches that name in every state.
    package func isMeant(by other: RateCenter) -> Bool {
        text == other.text || text.hasPrefix(other.text + ", ")
    }
}

extension RateCenter: CustomStringConvertible {
    package var description: String {
        text
    }
}

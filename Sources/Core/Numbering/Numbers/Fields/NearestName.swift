/// Suggests the intended name for a misspelled one.
package enum NearestName {
    /// Returns the closest name, or `nil` if no name is close enough or several names are equally close.
    ///
    /// The text is close to a name if it differs only in case or punctuation (`CNAM`, `locationZIP`), is part of the
    /// name (`zip`), or has one or two typos.
    package static func of(_ text: String, among names: some Sequence<String>) -> String? {
        // No valid name is as long as 64 characters, so any further text cannot improve the match.
        let wanted = letters(text.prefix(64))
        guard wanted.count >= 2 else {
            return nil
        }
        let distances = names.map { name in (name: name, distance: distance(wanted, letters(name[...]))) }
        guard let nearest = distances.min(by: { $0.distance < $1.distance }),
            nearest.distance <= (wanted.count + 2) / 3,
            distances.count(where: { $0.distance == nearest.distance }) == 1
        else {
            return nil
        }
        return nearest.name
    }

    /// Whether one letter of a name is missing, added or wrong in the text.
    package static func isTypo(_ text: String, of name: String) -> Bool {
        let (typed, meant) = (letters(text.prefix(64)), letters(name[...]))
        return abs(typed.count - meant.count) <= 1 && distance(typed, meant) == 1
    }

    /// Returns only the letters and digits, in lowercase.
    private static func letters(_ text: Substring) -> [UInt8] {
        text.utf8.compactMap { byte in
            FieldText.isCapital(byte) ? byte + 0x20 : FieldText.isSmall(byte) || FieldText.isDigit(byte) ? byte : nil
        }
    }

    /// Returns the edit distance, or 1 if the name contains the text.
    ///
    /// Source: Wagner, Fischer, "The String-to-String Correction Problem", 1974.
    private static func distance(_ text: [UInt8], _ name: [UInt8]) -> Int {
        guard text != name else {
            return 0
        }
        if text.count >= 3, name.indices.contains(where: { name[$0...].starts(with: text) }) {
            return 1
        }
        var row = Array(0...name.count)
        for (index, letter) in text.enumerated() {
            var diagonal = row[0]
            row[0] = index + 1
            for (place, other) in name.enumerated() {
                let change = diagonal + (letter == other ? 0 : 1)
                diagonal = row[place + 1]
                row[place + 1] = min(change, diagonal + 1, row[place] + 1)
            }
        }
        return row[name.count]
    }
}

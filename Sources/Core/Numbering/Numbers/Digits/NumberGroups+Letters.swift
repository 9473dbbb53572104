extension NumberGroups {
    /// Converts letters to digits: O and l next to digits become 0 and 1, and words are mapped to the phone keypad.
    ///
    /// - Throws: `PhoneNumberError.letters` if the letters are ambiguous or are not part of the number (`212-5550
    ///   fax`).
    mutating func readLetters() throws(PhoneNumberError) {
        guard groups.contains(where: { !$0.isNumeric }) else {
            return
        }
        for index in groups.indices where groups[index].hasDigit {
            replaceLookAlikes(at: index)
        }
        if groups.allSatisfy({ $0.isNumeric || $0.isOneLookAlike }) {
            for index in groups.indices {
                replaceLookAlikes(at: index)
            }
            return
        }
        try checkWords()
        for index in groups.indices {
            groups[index].text = groups[index].text.compactMap(Keypad.digit).map { $0 + 0x30 }
        }
    }

    private mutating func replaceLookAlikes(at index: Int) {
        let digits = groups[index].text.map { LookAlike.digit(for: $0) ?? $0 }
        if digits.allSatisfy(FieldText.isDigit) {
            groups[index].text = digits
        }
    }

    /// Checks that the letters are a vanity word: three or more letters that complete the number, as in
    /// `1-800-FLOWERS`.
    private func checkWords() throws(PhoneNumberError) {
        let letters = groups.flatMap(\.text).filter(FieldText.isLetter)
        // A number must begin with a digit. Also reject `212-555-XXXX`, which is a placeholder, and `lol`, which could
        // be a word or 101.
        guard let first = groups.first?.text.first, FieldText.isDigit(first), letters.count >= 3,
            !letters.allSatisfy({ "XxNn".utf8.contains($0) }),
            !letters.allSatisfy({ LookAlike.digit(for: $0) != nil }), !groups.contains(where: \.isGarbled)
        else {
            throw .letters
        }
        for (index, group) in groups.enumerated() where !group.isNumeric {
            guard !isComplete(before: index), !group.hasNote else {
                throw .letters
            }
            return
        }
    }

    /// Whether the digits before a group could be a complete number, with or without an area code. A word that follows
    /// a complete number is a label and not part of the number.
    private func isComplete(before index: Int) -> Bool {
        let before = groups[..<index].map(\.text)
        guard groups[index].isWord, let last = before.last else {
            return false
        }
        let digits = before.flatMap(\.self)
        if groups[0].marks.contains(UInt8(ascii: "+")), digits.first != UInt8(ascii: "1") {
            return digits.count - CountryCode.length(in: digits) >= 6
        }
        return digits.count >= 10 || last.count >= 7 || last.count == 4 && before.dropLast().last?.count == 3
    }
}

extension NumberGroups.Group {
    fileprivate var hasDigit: Bool { text.contains(where: FieldText.isDigit) }

    /// Whether the group consists of one letter that looks like a digit, possibly repeated, such as `OO` or `l`. `lol`
    /// mixes two letters and may be a word.
    fileprivate var isOneLookAlike: Bool {
        LookAlike.digit(for: text[0]) != nil && text.allSatisfy { $0 == text[0] }
    }

    /// Whether the group has digits and look-alikes, and its letters are too few or too scattered to be a word. `lO2S`
    /// is a misread 1025, unlike `800FLOWERS`.
    fileprivate var isGarbled: Bool {
        guard hasDigit, text.contains(where: { LookAlike.digit(for: $0) != nil }) else { return false }
        let words: [ArraySlice<UInt8>] = text.split(whereSeparator: FieldText.isDigit)
        return words.count > 1 || words.contains { $0.count < 4 }
    }

    /// Whether the group is seven or more digits followed directly by a label, such as `2125550fax`.
    fileprivate var hasNote: Bool {
        let word = String(decoding: text.drop(while: FieldText.isDigit), as: UTF8.self).lowercased()
        return text.count - word.utf8.count >= 7 && ["fax", "tel", "cel", "cell", "mob", "home", "work"].contains(word)
    }
}

/// Letters that are easily mistaken for digits when a number is copied from paper.
enum LookAlike {
    /// Returns the ASCII digit that a letter resembles, or `nil` for any other byte.
    static func digit(for byte: UInt8) -> UInt8? {
        switch byte {
        case UInt8(ascii: "O"), UInt8(ascii: "o"): UInt8(ascii: "0")
        case UInt8(ascii: "I"), UInt8(ascii: "l"): UInt8(ascii: "1")
        default: nil
        }
    }
}

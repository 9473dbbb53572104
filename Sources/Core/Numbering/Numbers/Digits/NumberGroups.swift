/// The letters and digits of a number, in the groups in which they are written.
struct NumberGroups {
    struct Group {
        /// ASCII letters and digits, at least one.
        var text: [UInt8]
        /// The separators between the previous group and this one.
        var marks: [UInt8]

        var isNumeric: Bool { text.allSatisfy(FieldText.isDigit) }
        var isWord: Bool { text.allSatisfy(FieldText.isLetter) }
    }

    var groups: [Group] = []
    /// The separators after the last group.
    private var end: [UInt8] = []

    /// Splits ASCII text, as normalized by `NumberCharacter`, into groups.
    init(_ text: [UInt8]) {
        var marks: [UInt8] = []
        var isInside = false
        for byte in text {
            if !FieldText.isDigit(byte), !FieldText.isLetter(byte) {
                marks.append(byte)
                isInside = false
            } else if isInside {
                groups[groups.count - 1].text.append(byte)
            } else {
                groups.append(Group(text: [byte], marks: marks))
                marks = []
                isInside = true
            }
        }
        end = marks
    }

    /// Rejects punctuation that is not a separator, such as the star in `*67 212...`.
    func checkMarks() throws(PhoneNumberError) {
        for mark in groups.flatMap(\.marks) + end where !" +-(),./".utf8.contains(mark) {
            throw .unexpectedCharacter(Unicode.Scalar(mark))
        }
        guard !groups.isEmpty, !end.contains(UInt8(ascii: "+")) else {
            throw .notANumber
        }
    }

    // MARK: - Decimals

    /// Removes the `.0` that a spreadsheet appends when it treats a telephone number as a numeric value.
    ///
    /// A period between groups of digits is a separator. A period is treated as a decimal point only after seven
    /// consecutive digits, or after thousands groups that use a different separator, as in `12,125,550,123.00`.
    mutating func dropDecimals() throws(PhoneNumberError) {
        guard let fraction = groups.last, fraction.isNumeric, fraction.marks.count == 1,
            let point = fraction.marks.first,
            ".,".utf8.contains(point), hasWholeNumber(before: point)
        else {
            return
        }
        let whole = groups.dropLast().reduce(0) { $0 + $1.text.count }
        // In `1212555.0123`, the period separates the CO code from the line number.
        guard fraction.text.count != 4 || whole > 7 else {
            return
        }
        guard fraction.text.allSatisfy({ $0 == UInt8(ascii: "0") }) else {
            throw .decimals
        }
        groups.removeLast()
    }

    private func hasWholeNumber(before point: UInt8) -> Bool {
        let whole = groups.dropLast()
        guard let last = whole.last, whole.allSatisfy(\.isNumeric) else {
            return false
        }
        let marks = whole.dropFirst().map(\.marks)
        if last.text.count >= 7 {
            return !marks.joined().contains { ".,".utf8.contains($0) }
        }
        return whole.count >= 3 && whole.dropFirst().allSatisfy { $0.text.count == 3 }
            && marks.allSatisfy { $0.count == 1 && $0 == marks[0] && $0[0] != point && "., ".utf8.contains($0[0]) }
    }

    // MARK: - Extensions

    /// Words for "extension" in English, Spanish, Portuguese and French.
    private static let extensionNames: Set<String> = [
        "x", "xt", "ext", "extn", "exten", "extension", "int", "interno", "anexo", "ramal", "poste",
    ]

    /// Removes a trailing extension such as `ext. 5`, `x5`, `#5` or `,5`, and returns whether there was one.
    mutating func dropExtension() -> Bool {
        guard let last = groups.last, last.text.last.map(FieldText.isDigit) == true else {
            return false
        }
        let number = last.text.reversed().prefix(while: FieldText.isDigit).count
        let name = last.text.dropLast(number)
        guard number <= 7 else {
            return false
        }
        if name.isEmpty {
            return dropExtension(behind: last)
        }
        // Handle extensions that are written without a separator, such as `0123x5` and `x5`.
        let before = name.prefix(while: FieldText.isDigit)
        guard Self.isExtensionName(name.dropFirst(before.count)), !before.isEmpty || groups.count > 1 else {
            return false
        }
        if before.isEmpty {
            groups.removeLast()
        } else {
            groups[groups.count - 1].text = Array(before)
        }
        end = []
        return true
    }

    private mutating func dropExtension(behind last: Group) -> Bool {
        let digits = groups.dropLast().reduce(0) { $0 + $1.text.count(where: FieldText.isDigit) }
        if groups.count > 2, Self.isExtensionName(groups[groups.count - 2].text[...]) {
            groups.removeLast(2)
        } else if last.marks.contains(UInt8(ascii: "#")) && digits >= 7
            || last.marks.contains(UInt8(ascii: ",")) && digits >= 10
        {
            // In a dial string, a comma is a pause before further digits.
            groups.removeLast()
        } else {
            return false
        }
        end = []
        return true
    }

    private static func isExtensionName(_ text: ArraySlice<UInt8>) -> Bool {
        extensionNames.contains(String(decoding: text, as: UTF8.self).lowercased())
    }
}

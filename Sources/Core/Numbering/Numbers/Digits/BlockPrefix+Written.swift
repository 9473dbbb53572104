extension BlockPrefix {
    /// The block as people write it, such as `206-200-1`, `+44 2079460xxx` or `+52 9999483312 to 9999484983`.
    /// Keys, URLs and files use `description`.
    public var written: String {
        guard isNorthAmerican else { return writtenRange }
        let text = description.dropFirst()
        return "\(text.prefix(3))-\(text.dropFirst(3))"
    }

    /// Parses a block as people write it: NPA-NXX or NPA-NXX-X, with or without the country code and punctuation, such
    /// as `206-200-1`, `1206200-1` or `(206) 200-1xxx`.
    ///
    /// A block in another country has its country code, and either an x for each digit that varies or a last number.
    ///
    /// Under +1, punctuation is accepted only before one of those parts. Otherwise, a block that lost a digit, such as
    /// `120620-1` or `206-200-`, would be read as an entire CO code.
    public init?(written text: some StringProtocol) {
        guard text.utf8.count <= Self.longestText else { return nil }
        let plain = String(text.drop { $0 == " " })
        // Without this distinction, `+44 7400` would be CO code 447-400.
        let isInternational = plain.first == "+" && plain.first(where: \.isNumber) != "1"
        guard
            let block = isInternational
                ? Self(range: plain) ?? Self(plain.dropFirst()) : Self(northAmerican: plain) ?? Self(plain)
        else {
            return nil
        }
        self = block
    }

    package static let longestText = 48
    /// What a block must look like, for error messages.
    package static let rule =
        "must be a block, such as 212-555 or 212-555-1, or have a country code, as in +44 20 7946 0xxx"

    private var writtenRange: String {
        let (first, last, common) = (numbers.lowerBound, numbers.upperBound, numbers.commonDigits)
        let (code, varying) = (first.countryCode, first.digitCount - common.count)
        guard varying > 0, first.range(varying: varying) == numbers else {
            return "+\(code) \(first.digits.dropFirst(code.count)) to \(last.digits.dropFirst(code.count))"
        }
        return "+\(code) \(common.dropFirst(code.count))" + String(repeating: "x", count: varying)
    }

    private init?(range text: String) {
        let plain = text.lowercased().split(separator: "(0)").joined()
        let ends = plain.split(separator: "to", omittingEmptySubsequences: false).map {
            String($0.filter { !" -.()+/".contains($0) })
        }
        let known = ends[0].prefix { $0 != "x" }
        let varying = ends[0].count - known.count
        guard let first = TelephoneNumber(digits: known + String(repeating: "0", count: varying)) else { return nil }
        if ends.count == 1, varying > 0, ends[0].suffix(varying).allSatisfy({ $0 == "x" }) {
            self.init(from: first, through: first.range(varying: varying).upperBound)
        } else if ends.count == 2, varying == 0, !ends[1].isEmpty,
            let last = TelephoneNumber(digits: known.dropLast(ends[1].count) + ends[1])
        {
            self.init(from: first, through: last)
        } else {
            return nil
        }
    }

    private init?(northAmerican text: String) {
        let punctuation = Array(" -.()+/".utf8)
        let bytes = Array(text.utf8).drop { punctuation.contains($0) }
        guard let end = bytes.last, !punctuation.contains(end) else { return nil }
        var digits: [UInt8] = []
        // No area code starts with 1, so a leading 1 is the country code.
        for byte in bytes.dropFirst(bytes.first == UInt8(ascii: "1") ? 1 : 0) {
            if !punctuation.contains(byte) {
                digits.append(byte)
            } else if ![0, 3, 6].contains(digits.count) {
                return nil
            }
        }
        if digits.count == 10 {
            while let last = digits.last, "xX".utf8.contains(last) { digits.removeLast() }
        }
        guard digits.count == 6 || digits.count == 7 else { return nil }
        if digits.count == 7 { digits.insert(UInt8(ascii: "-"), at: 6) }
        self.init(utf8: [UInt8(ascii: "1")] + digits)
    }
}

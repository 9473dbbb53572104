extension BlockPrefix {
    /// The block as people write it, such as `206-200` or `206-200-1`. Keys, URLs and files use `description`.
    public var written: String {
        let text = description.dropFirst()
        return "\(text.prefix(3))-\(text.dropFirst(3))"
    }

    /// Parses a block as people write it: NPA-NXX or NPA-NXX-X, with or without the country code and punctuation, such
    /// as `206-200-1`, `1206200-1` or `(206) 200-1xxx`.
    ///
    /// Punctuation is accepted only before one of those parts. Otherwise, a block that lost a digit, such as `120620-1`
    /// or `206-200-`, would be read as an entire CO code.
    public init?(written text: some StringProtocol) {
        guard text.utf8.count <= 32 else { return nil }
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

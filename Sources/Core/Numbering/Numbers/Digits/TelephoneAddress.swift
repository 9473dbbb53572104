/// The parts of an RFC 3966 telephone URI, such as `tel:212-555-0123;phone-context=+1;isub=1`.
struct TelephoneAddress {
    /// The ASCII text between `tel:` and the first parameter.
    let subscriber: [UInt8]
    /// The `phone-context` digits that precede the subscriber number, or `nil` if the context is absent or is a domain.
    private(set) var context: [UInt8]?
    private(set) var hasExtension = false

    init(_ text: [UInt8]) {
        var parts = text.split(separator: UInt8(ascii: ";"), omittingEmptySubsequences: false)
        if parts.dropFirst().contains(where: Self.isNumber) {
            // The text contains two numbers. Keep the semicolon so that the text is rejected later.
            parts = [text[...]]
        }
        subscriber = Array(Self.withoutScheme(parts.first ?? []))
        for parameter in parts.dropFirst() {
            let sides = parameter.split(separator: UInt8(ascii: "="), maxSplits: 1, omittingEmptySubsequences: false)
            switch String(decoding: sides[0], as: UTF8.self).lowercased() {
            case "phone-context":
                let value = sides.dropFirst().first ?? []
                if value.first == UInt8(ascii: "+") {
                    context = value.filter(FieldText.isDigit)
                }
            case "ext": hasExtension = true
            // In a dial string, a semicolon means to wait before dialing further digits.
            case let name where name.utf8.contains(where: FieldText.isDigit): hasExtension = true
            default: break
            }
        }
    }

    private static func isNumber(_ parameter: ArraySlice<UInt8>) -> Bool {
        !parameter.contains(UInt8(ascii: "=")) && parameter.count(where: FieldText.isDigit) >= 7
    }

    /// Removes the `tel:` scheme, or a `Tel.` or `Tel ` label as printed on letterheads.
    private static func withoutScheme(_ text: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
        let scheme = text.prefix(3).map { $0 | 0x20 }
        guard scheme.elementsEqual("tel".utf8), let mark = text.dropFirst(3).first, ":. ".utf8.contains(mark) else {
            return text
        }
        return text.dropFirst(3).drop { ":. ".utf8.contains($0) }
    }
}

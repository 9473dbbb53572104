import Formats

extension StringProtocol {
    /// The text with percent escapes decoded, or `nil` if an escape is malformed or the result is not UTF-8.
    ///
    /// A plus sign is preserved, because phone numbers begin with one.
    @inlinable
    package var percentDecoded: String? { utf8.contains(UInt8(ascii: "%")) ? unescaped : String(self) }

    @usableFromInline
    var unescaped: String? {
        var bytes: [UInt8] = []
        bytes.reserveCapacity(utf8.count)
        var rest = utf8.makeIterator()
        while let byte = rest.next() {
            guard byte == UInt8(ascii: "%") else {
                bytes.append(byte)
                continue
            }
            guard let high = rest.next().flatMap(hexadecimalDigit), let low = rest.next().flatMap(hexadecimalDigit)
            else { return nil }
            bytes.append(high << 4 | low)
        }
        return String(validating: bytes, as: UTF8.self)
    }
}

extension StringProtocol {
    /// The text decoded as a form value: like `percentDecoded`, but `+` means a space.
    ///
    /// Source: WHATWG URL, section 5.1.
    package var formDecoded: String? {
        guard utf8.contains(UInt8(ascii: "+")) else { return percentDecoded }
        return String(decoding: utf8.map { $0 == UInt8(ascii: "+") ? 0x20 : $0 }, as: UTF8.self).percentDecoded
    }

    /// The text decoded as a URL query value: like `formDecoded`, but the leading `+` of a phone number is preserved,
    /// because clients often do not escape it.
    package var queryDecoded: String? {
        guard first == "+", let next = utf8.dropFirst().first, (0x30...0x39).contains(next) || next == 0x28,
            utf8.count(where: { (0x30...0x39).contains($0) }) >= 7
        else { return formDecoded }
        return dropFirst().formDecoded.map { "+" + $0 }
    }
}

extension String {
    /// The text percent-encoded for use as a URL component.
    package var percentEncoded: String { PercentEncoding.encode(self) }
}

private func hexadecimalDigit(_ byte: UInt8) -> UInt8? {
    switch byte {
    case 0x30...0x39: byte - 0x30
    case 0x41...0x46: byte - 0x41 + 10
    case 0x61...0x66: byte - 0x61 + 10
    default: nil
    }
}

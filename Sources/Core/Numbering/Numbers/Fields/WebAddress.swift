/// An HTTP or HTTPS URL in the canonical form that the registry stores.
///
/// The form is unambiguous, so the code that checks the host and the code that connects to it see the same host.
package struct WebAddress: Hashable, Sendable {
    /// The URL, such as `https://carrier.example/events`.
    package let text: String
    /// Whether the URL uses HTTPS.
    package let isSecure: Bool
    /// A lowercase host name, or an IP address without brackets.
    package let host: String
    package let port: Int

    package static let longest = 500
    package static let rule =
        "must be a URL such as https://carrier.example/events, with no username, password or fragment"

    /// Returns `nil` if the text is not an acceptable URL.
    package init?(_ written: String) {
        guard written.utf8.count <= Self.longest, written.utf8.allSatisfy(Self.isPlain) else { return nil }
        let start = written.prefix(8).lowercased()
        isSecure = start == "https://"
        guard isSecure || start.hasPrefix("http://") else { return nil }
        let rest = written.dropFirst(isSecure ? 8 : 7)
        let authority = rest.prefix { $0 != "/" && $0 != "?" }.lowercased()
        guard let (host, port) = Self.split(authority), Self.hasWholeEscapes(rest.dropFirst(authority.count)) else {
            return nil
        }
        self.host = host
        self.port = port ?? (isSecure ? 443 : 80)
        let target = rest.dropFirst(authority.count)
        text = (isSecure ? "https://" : "http://") + authority + (target.hasPrefix("/") ? "" : "/") + target
    }

    /// Whether a byte is printable, needs no escaping in a URL, and does not start a fragment.
    ///
    /// Source: RFC 3986, section 2.
    private static func isPlain(_ byte: UInt8) -> Bool {
        (0x21...0x7E).contains(byte) && !Array("\"#<>\\^`{|}".utf8).contains(byte)
    }

    private static func split(_ authority: String) -> (host: String, port: Int?)? {
        let isNumeric = authority.hasPrefix("[")
        let host = isNumeric ? authority.dropFirst().prefix { $0 != "]" } : authority.prefix { $0 != ":" }
        let rest = authority.dropFirst(host.count + (isNumeric ? 2 : 0))
        guard (1...253).contains(host.utf8.count), authority.utf8.count >= host.utf8.count + (isNumeric ? 2 : 0),
            host.utf8.allSatisfy({ isNumeric ? isOfIPv6($0) : isOfName($0) })
        else { return nil }
        guard !rest.isEmpty else { return (String(host), nil) }
        let digits = rest.dropFirst()
        guard rest.hasPrefix(":"), digits.utf8.allSatisfy(FieldText.isDigit), let port = Int(digits),
            (1...65_535).contains(port)
        else { return nil }
        return (String(host), port)
    }

    private static func isOfName(_ byte: UInt8) -> Bool {
        FieldText.isSmall(byte) || FieldText.isDigit(byte) || byte == UInt8(ascii: "-") || byte == UInt8(ascii: ".")
    }

    private static func isOfIPv6(_ byte: UInt8) -> Bool {
        FieldText.isDigit(byte) || (0x61...0x66).contains(byte) || byte == UInt8(ascii: ":")
            || byte == UInt8(ascii: ".")
    }

    /// Whether two hexadecimal digits follow each percent sign.
    private static func hasWholeEscapes(_ text: Substring) -> Bool {
        text.split(separator: "%", omittingEmptySubsequences: false).dropFirst()
            .allSatisfy { $0.prefix(2).count == 2 && $0.prefix(2).allSatisfy(\.isHexDigit) }
    }
}

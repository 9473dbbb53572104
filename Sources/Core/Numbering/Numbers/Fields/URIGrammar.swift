/// Checks a URI against the grammar of its scheme.
///
/// Source: RFC 3261, section 25.1, for `sip` and `sips`; RFC 3966, section 3, for `tel`; RFC 6068, section 2, for
/// `mailto`; RFC 3986, section 3, for all other schemes.
enum URIGrammar {
    private typealias Text = ArraySlice<UInt8>

    /// The punctuation that each part of a SIP or `tel` URI can contain.
    private static let marks = "-_.!~*'()"
    private static let parameterMarks = marks + "[]/:&+$"
    /// The punctuation that most parts of any other URI can contain.
    private static let genericMarks = marks + "$&+,;="

    /// Returns the requirement that a URI fails, or `nil` if the URI is valid.
    static func problem(in uri: String) -> String? {
        let (scheme, rest) = cut(Array(uri.lowercased().utf8)[...], at: ":")
        guard let rest, scheme.first.map(FieldText.isLetter) == true, consists(scheme, of: "+-.") else {
            return "must start with a scheme, such as sip:"
        }
        guard let rule = problem(in: rest, of: String(decoding: scheme, as: UTF8.self)) else { return nil }
        guard let byte = rest.first(where: "{}<>^`".utf8.contains) else { return rule }
        return "\(rule), which can't contain \(Unicode.Scalar(byte))"
    }

    private static func problem(in rest: Text, of scheme: String) -> String? {
        switch scheme {
        case "sip", "sips": isSIP(rest) ? nil : "must be a valid SIP URI, such as sip:+12125550123@carrier-a.example"
        case "tel": isTelephone(rest) ? nil : "must be a valid tel URI, such as tel:+12125550123"
        case "mailto": isMail(rest) ? nil : "must be a valid mailto URI, such as mailto:jane@carrier-a.example"
        default: isGeneric(rest) ? nil : "must be a valid URI (RFC 3986)"
        }
    }

    static func isHexadecimal(_ byte: UInt8) -> Bool {
        Hexadecimal.value(of: byte) != nil
    }

    // MARK: - Schemes

    private static func isSIP(_ text: Text) -> Bool {
        let (first, second) = cut(text, at: "@")
        if second != nil {
            let (user, password) = cut(first, at: ":")
            guard !user.isEmpty, isEscaped(user, marks + "&=+$,;?/"), isEscaped(password, marks + "&=+$,")
            else { return false }
        }
        let (address, headers) = cut(second ?? first, at: "?")
        let (server, parameters) = cut(address, at: ";")
        guard let host = host(of: server), isHostName(host) || isIPv4(host) || isIPv6Reference(host) else {
            return false
        }
        return parts(parameters, by: ";").allSatisfy(isParameter)
            && parts(headers, by: "&").allSatisfy { header in
                let (name, value) = cut(header, at: "=")
                return !name.isEmpty && value != nil && [name, value].allSatisfy { isEscaped($0, marks + "[]/?:+$") }
            }
    }

    private static func isTelephone(_ text: Text) -> Bool {
        let (number, rest) = cut(text, at: ";")
        let parameters = parts(rest, by: ";")
        let isGlobal = number.first == UInt8(ascii: "+")
        let digits = number.dropFirst(isGlobal ? 1 : 0).filter { !"-.()".utf8.contains($0) }
        let isNumber =
            isGlobal
            ? digits.allSatisfy(FieldText.isDigit)
            : digits.allSatisfy { isHexadecimal($0) || "*#".utf8.contains($0) }
                && parameters.contains { $0.starts(with: "phone-context=".utf8) }
        return !digits.isEmpty && isNumber && parameters.allSatisfy(isParameter)
    }

    private static func isMail(_ text: Text) -> Bool {
        let (recipients, fields) = cut(text, at: "?")
        let isAddressed = parts(recipients.isEmpty ? nil : recipients, by: ",").allSatisfy { address in
            let halves = parts(address, by: "@")
            return halves.count == 2 && halves.allSatisfy { !$0.isEmpty && isEscaped($0, marks + "$+:") }
        }
        return isAddressed
            && parts(fields, by: "&").allSatisfy { field in
                let (name, value) = cut(field, at: "=")
                return value != nil && [name, value].allSatisfy { isEscaped($0, marks + "$+,;:@") }
            }
    }

    private static func isGeneric(_ text: Text) -> Bool {
        var (rest, fragment) = cut(text, at: "#")
        if rest.starts(with: "//".utf8) {
            let authority = rest.dropFirst(2).prefix { !"/?".utf8.contains($0) }
            let (first, second) = cut(authority, at: "@")
            guard second == nil || isEscaped(first, genericMarks + ":"), let host = host(of: second ?? first),
                isEscaped(host, genericMarks) || isIPv6Reference(host)
            else { return false }
            rest = rest[authority.endIndex...]
        }
        return [rest, fragment].allSatisfy { isEscaped($0, genericMarks + ":@/?") }
    }

    private static func isParameter(_ text: Text) -> Bool {
        let halves = parts(text, by: "=")
        return halves.count <= 2 && halves.allSatisfy { !$0.isEmpty && isEscaped($0, parameterMarks) }
    }

    // MARK: - Hosts

    /// Removes the port from a host. Returns `nil` if the port is invalid.
    private static func host(of server: Text) -> Text? {
        guard server.last != UInt8(ascii: "]"), let colon = server.lastIndex(of: UInt8(ascii: ":")) else {
            return server
        }
        return value(of: server[(colon + 1)...]).map { $0 <= 65_535 } == true ? server[..<colon] : nil
    }

    private static func isHostName(_ text: Text) -> Bool {
        let labels = parts(text.last == UInt8(ascii: ".") ? text.dropLast() : text, by: ".")
        let hyphen = UInt8(ascii: "-")
        return labels.last?.first.map(FieldText.isLetter) == true
            && labels.allSatisfy { !$0.isEmpty && consists($0, of: "-") && $0.first != hyphen && $0.last != hyphen }
    }

    private static func isIPv4(_ text: Text) -> Bool {
        let numbers = parts(text, by: ".")
        return numbers.count == 4 && numbers.allSatisfy { $0.count <= 3 && value(of: $0) ?? .max <= 255 }
    }

    private static func isIPv6Reference(_ text: Text) -> Bool {
        guard text.first == UInt8(ascii: "["), text.last == UInt8(ascii: "]") else { return false }
        var groups = parts(text.dropFirst().dropLast(), by: ":")
        // A `::` at either end leaves two empty groups, and one elsewhere leaves one.
        if groups.starts(with: [[], []]) { groups.removeFirst() } else if groups.first == [] { return false }
        if groups.suffix(2) == [[], []] { groups.removeLast() } else if groups.last == [] { return false }
        if let last = groups.last, isIPv4(last) {
            groups.replaceSubrange((groups.count - 1)..., with: [[0x30], [0x30]])
        }
        let gaps = groups.count(where: \.isEmpty)
        return (gaps == 0 ? groups.count == 8 : gaps == 1 && groups.count <= 8)
            && groups.allSatisfy { $0.count <= 4 && $0.allSatisfy(isHexadecimal) }
    }

    // MARK: - Characters

    /// Splits a text at the first separator. The second part is `nil` if there is no separator.
    private static func cut(_ text: Text, at separator: Unicode.Scalar) -> (Text, Text?) {
        guard let place = text.firstIndex(of: UInt8(ascii: separator)) else { return (text, nil) }
        return (text[..<place], text[(place + 1)...])
    }

    private static func parts(_ text: Text?, by separator: Unicode.Scalar) -> [Text] {
        text?.split(separator: UInt8(ascii: separator), omittingEmptySubsequences: false) ?? []
    }

    private static func value(of digits: Text) -> Int? {
        digits.allSatisfy(FieldText.isDigit) ? Int(String(decoding: digits, as: UTF8.self)) : nil
    }

    /// Whether a text has only letters, digits and the given punctuation.
    private static func consists(_ text: Text, of punctuation: String) -> Bool {
        text.allSatisfy { FieldText.isLetter($0) || FieldText.isDigit($0) || punctuation.utf8.contains($0) }
    }

    /// Whether a text is absent, or has only letters, digits, the given punctuation and percent-encoded bytes.
    private static func isEscaped(_ text: Text?, _ punctuation: String) -> Bool {
        consists(text ?? [], of: punctuation + "%")
            && parts(text, by: "%").dropFirst().allSatisfy { $0.prefix(2).count(where: isHexadecimal) == 2 }
    }
}

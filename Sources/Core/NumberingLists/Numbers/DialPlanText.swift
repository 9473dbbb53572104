import Algorithms
import Numbering

/// A cell that may have a number in the notation of a switch: a URI, an Asterisk pattern or a regular expression.
///
/// The notation is removed only if what remains is one number or a plain range. Anything else must not reach the
/// number parser, which would read the `N` of `212555012N` as a letter on a keypad.
enum DialPlanText: Equatable {
    /// The text without its notation. It may still be an invalid number.
    case plain(String)
    /// A pattern for some numbers, such as `_212555012[0-4]`.
    case pattern
    /// A route for all other calls, such as `_X.`.
    case catchAll

    static let rule = "must be one telephone number or a range, not a dial pattern"

    init(_ text: String) {
        var text: String = text
        guard !text.withUTF8({ $0.allSatisfy(Self.isOrdinary) }), text.utf8.count <= 4 * NumberText.longestText else {
            self = .plain(text)
            return
        }
        let lower = text.lowercased()
        if ["s", "*", ".*", "any"].contains(lower) {
            self = .catchAll
        } else if let uri = Self.uri(lower[...]) {
            // The number parser knows `tel:` and all that people write after it, but it refuses an extension.
            self =
                uri.isTel
                ? .plain(uri.hasParameters ? String(uri.user) : Self.withoutExtension(text))
                : Self.read(uri.user, of: text)
        } else if lower.hasPrefix("_") || lower.hasPrefix("*") || lower.contains(where: "^$\\?".contains) {
            self = Self.read(lower[...], of: text)
        } else {
            self = Self.isBarePattern(lower) ? Self.kind(ofPattern: lower[...]) : .plain(Self.withoutExtension(text))
        }
    }

    /// Returns the entry of a list of numbers, or `nil` for a catch-all. A pattern stays in the list, where it is
    /// reported like any other invalid number, unless it would pass for a valid one.
    func entry(for text: String) throws(FieldError) -> String? {
        switch self {
        case .plain(let plain): return plain
        case .catchAll: return nil
        case .pattern:
            guard (try? NumberText(text)) == nil, (try? NumberRange(text)) == nil else {
                throw FieldError(field: NumberField.number.name, value: text, rule: Self.rule)
            }
            return text
        }
    }

    /// Removes an extension that is marked as one, as in `ext. 12`, `x12` or `#12`. After a bare comma or semicolon, the
    /// digits could as well be the end of a second number.
    private static func withoutExtension(_ text: String) -> String {
        do throws(PhoneNumberError) { _ = try NumberText(text, in: nil) } catch {
            guard case .hasExtension = error else { return text }
            let head: Substring = text.trimmingSuffix { !$0.isNumber }.trimmingSuffix(while: \.isNumber)
            let number: Substring = head.trimmingSuffix { !$0.isNumber }
            if head[number.endIndex...].contains(where: { $0.isLetter || $0 == "#" }) { return String(number) }
        }
        return text
    }

    /// Whether a byte is a digit, a space or one of `()+,-.`.
    private static func isOrdinary(_ byte: UInt8) -> Bool {
        (0x30...0x39).contains(byte) || byte == 0x20 || (byte != 0x2A && (0x28...0x2E).contains(byte))
    }

    /// Parses `sip:+12125550123@host;user=phone`, `tel:+12125550123;ext=123` and their forms without a scheme.
    private static func uri(_ text: Substring) -> (user: Substring, isTel: Bool, hasParameters: Bool)? {
        let text = text.first == "<" && text.last == ">" ? text.dropFirst().dropLast() : text
        let scheme = ["sip:", "sips:", "tel:"].first(where: text.hasPrefix)
        let hosts = text.count { $0 == "@" }
        let parts = text.dropFirst(scheme?.count ?? 0).prefix { $0 != "@" }.split(separator: ";")
        // A second number in the cell must not be dropped, and neither must the digits of a `phone-context`.
        let isSpare = { (part: Substring) in
            part.contains("=") && !part.hasPrefix("phone-context=+") && !part.contains(where: ",: ".contains)
        }
        guard let user = parts.first, hosts <= 1, parts.dropFirst().allSatisfy(isSpare),
            !text.drop(while: { $0 != "@" }).contains(where: ", ".contains),
            scheme != nil || hosts == 1 || (parts.count > 1 && user.first == "+")
        else { return nil }
        return (
            user.hasPrefix("%2b") ? "+" + user.dropFirst(3) : user, scheme == "tel:" || scheme == nil && hosts == 0,
            parts.count > 1
        )
    }

    /// Reads what a switch matches a called number against.
    private static func read(_ match: Substring, of text: String) -> DialPlanText {
        guard match.allSatisfy({ !$0.isLetter || "xnzd".contains($0) }) else { return .plain(text) }
        var rest = match.drop { "_^*".contains($0) }
        if rest.last == "$" { rest.removeLast() }
        // An optional start, such as `\+?1?`, only allows for other ways to dial the same number.
        if let end = rest.lastIndex(of: "?"), rest[..<end].allSatisfy("\\+1()?:|".contains) {
            rest = rest[end...].dropFirst().drop { $0 == ":" }
        }
        if rest.hasPrefix("\\+") || rest.hasPrefix("(\\+") { rest = rest.drop { $0 != "+" } }
        let plain = String(rest.filter { $0 != "(" && $0 != ")" })
        let tail = plain.dropFirst(plain.first == "+" ? 1 : 0).drop { $0.isNumber || $0 == "-" }
        let digits = plain.filter(\.isNumber)
        // With an open end, only the fixed length of a North American number shows that no digits are missing.
        let isOpen = match.first == "*" || (match.first == "^" && match.last != "$")
        guard digits.count >= 3, tail.allSatisfy({ $0 == "x" }), tail.isEmpty || (try? NumberRange(plain)) != nil,
            !isOpen || digits.count == (digits.first == "1" ? 11 : 10)
        else { return kind(ofPattern: match) }
        return .plain(plain)
    }

    /// Whether a text without any mark of a notation is a pattern, such as `1212NXXXXXX` or `21255501[23]`.
    private static func isBarePattern(_ text: String) -> Bool {
        if let bracket = text.firstIndex(of: "["), text[..<bracket].count(where: \.isNumber) > 3 { return true }
        let symbols = text.filter { $0.isNumber || $0.isLetter }
        return symbols.count == (symbols.first == "1" ? 11 : 10)
            && symbols.allSatisfy { $0.isNumber || "xnz".contains($0) }
            && !symbols.drop(while: \.isNumber).allSatisfy { $0 == "x" }
    }

    /// A pattern that doesn't even fix an area code is about nobody's numbers in particular.
    private static func kind(ofPattern text: Substring) -> DialPlanText {
        let hasAreaCode = text.split { !$0.isNumber }.contains { $0.count >= 3 }
        return hasAreaCode || text.count(where: \.isNumber) >= 7 ? .pattern : .catchAll
    }
}

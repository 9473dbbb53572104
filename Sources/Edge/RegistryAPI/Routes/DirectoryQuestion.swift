import ENUM
import Numbering
import RegistryContract
import RegistryHTTP

/// Parses a WHOIS or RDAP query, which is either a phone number as typed or its ENUM domain name.
enum DirectoryQuestion {
    /// The root domain of the ENUM tree. Source: RFC 6116, section 3.2.
    private static let tree = "e164.arpa"

    static func number(_ text: String, _ configuration: APIConfiguration) throws(Problem) -> TelephoneNumber {
        guard let zone = ENUMZone(tree), case .digits(let number) = zone.place(of: text) else {
            return try configuration.number(toLookUp: text)
        }
        return number
    }

    /// Whether the text is a domain name that belongs to no number, such as `example.com`.
    static func isOtherDomain(_ text: String) -> Bool {
        if case .digits? = ENUMZone(tree)?.place(of: text) { return false }
        let labels = text.split(separator: ".")
        return labels.count > 1 && labels.last?.allSatisfy(\.isLetter) == true
    }

    /// Returns the number's ENUM domain name, which has its digits in reverse order.
    static func name(of number: TelephoneNumber) -> String {
        number.digits.reversed().map { "\($0)." }.joined() + tree
    }
}

import Algorithms
import Numbering

/// Reads the ways in which tables name a country.
enum CountryName {
    private static let regions: [String: String] = Dictionary(
        table.utf8.split { $0 <= 0x20 }.map { (String(Substring($0.dropFirst(2))), String(Substring($0.prefix(2)))) }
    ) { first, _ in first }

    private static let callingCodes: [String: UInt16] = Dictionary(
        (1...999).compactMap(CallingCode.of).flatMap { known in known.regions.map { ($0, known.code) } }
    ) { first, _ in first }

    /// Returns the ISO 3166-1 code, or `nil` if the name is not recognized.
    static func code(of name: String) -> String? { regions[name.listKey] }

    /// Reads `44`, `+44`, `0044`, `GB`, `GBR`, `Royaume-Uni`, or several of those that agree, as in `UK (+44)`.
    static func callingCode(in cell: String) -> UInt16? {
        guard !cell.contains(".") || cell.contains(where: \.isLetter) else { return nil }
        if let code = callingCode(ofKey: cell.listKey) { return code }
        let keys = cell.split(separator: "(").flatMap { String($0).listKey.chunked(on: \.isNumber) }
        let codes: Set<UInt16?> = Set(keys.map { callingCode(ofKey: String($1)) })
        return codes.count == 1 ? codes.first ?? nil : nil
    }

    private static func callingCode(ofKey key: String) -> UInt16? {
        guard let value = UInt16(key) else { return regions[key].flatMap { callingCodes[$0] } }
        // The islands that share +1 are often listed with their area code, as in +1-876.
        return (1_200..<2_000).contains(value) ? 1 : CallingCode.of(value)?.code
    }
}

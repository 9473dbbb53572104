/// Finds carriers by the codes or names that one country's lists use for them.
///
/// Those can't be OCNs: names are too long, and the French carrier `3620` is not the American one.
package struct CarrierNames: Hashable, Sendable {
    /// The letters that a listing can start with.
    private let regions: [String]
    private var all: Set<OCN> = []
    private var listed: [String: Set<OCN>] = [:]
    private var companies: [String: Set<OCN>] = [:]
    /// The listed names with legal forms abbreviated.
    private var abbreviated: [String: Set<OCN>] = [:]
    /// The carriers for which a list has given an ID.
    private var identified: Set<OCN> = []

    /// What a holder's ID starts with among a carrier's listed names.
    package static let idMark = "ID #"

    package init(country: String) { regions = CallingCode.of(region: country)?.regions ?? [country] }

    package mutating func add(_ ocn: OCN, company: String, listedAs: [String]) {
        all.insert(ocn)
        companies[company.listKey, default: []].insert(ocn)
        let names = listedAs.filter { regions.contains(String($0.prefix(2))) }.map { String($0.dropFirst(3)) }
        for name in names { listed[name.listKey, default: []].insert(ocn) }
        // A similar name in another country is no evidence.
        for name in names { abbreviated[Self.abbreviating(name), default: []].insert(ocn) }
        if names.contains(where: { $0.hasPrefix(Self.idMark) }) { identified.insert(ocn) }
    }

    /// Returns the carriers that a list may mean, in ascending order. An ID beats a listed name, which beats a company
    /// name. A carrier with another ID is another company, whatever its name.
    package func carriers(named name: String, id: String? = nil) -> [OCN] {
        if let id, let found = listed[(Self.idMark + id).listKey] { return found.sorted() }
        let key = name.listKey
        let found = listed[key] ?? companies[key] ?? abbreviated[Self.abbreviating(name)] ?? []
        return found.subtracting(id == nil ? [] : identified).sorted()
    }

    package func has(_ ocn: OCN) -> Bool { all.contains(ocn) }

    /// Returns the carriers that a cell may mean if it can hold a name or an OCN.
    package func carriers(writtenAs text: String, or ocn: OCN?) -> [OCN] {
        guard let ocn, all.contains(ocn) else { return carriers(named: text) }
        return (listed[text.listKey] ?? []).union([ocn]).sorted()
    }

    /// What is wrong with a name that several carriers have.
    package static func rule(among carriers: [OCN]) -> String {
        "could be any of the carriers \(carriers.map(\.description).joined(separator: ", ")); list only one under this name"
    }

    private static let abbreviations = [
        ("public limited company", "plc"), ("limited liability company", "llc"), ("limited", "ltd"),
        ("limitada", "ltda"),
        ("incorporated", "inc"), ("corporation", "corp"), ("company", "co"), ("proprietary", "pty"), ("and", ""),
        ("aktiengesellschaft", "ag"), ("sociedad anónima", "sa"), ("sociedad ltda", "sl"), ("société anonyme", "sa"),
        ("общество с ограниченной ответственностью", "ооо"), ("публичное акционерное общество", "пао"),
        ("акционерное общество", "ао"),
    ]

    private static func abbreviating(_ name: String) -> String {
        let words = name.split(separator: " ").map { String($0).listKey }.joined(separator: " ")
        return abbreviations.reduce(" \(words) ") { $0.replacing(" \($1.0) ", with: " \($1.1) ") }.listKey
    }

    /// Returns the OCNs to try, in order, for a new carrier that is listed as `GB:Example`. Every node derives the same
    /// ones, so two imports can't create the carrier twice. They start with a letter, unlike the OCNs that NECA assigns.
    package static func candidates(for listing: String) -> [OCN] {
        let alphabet = Array("ABCDEFGHJKLMNPQRSTUVWXYZ")
        return (0..<8).compactMap { attempt in
            var digest = RequestDigest()
            digest.combine("\(attempt) \(listing.listKey)")
            let bits = Int(digest.value % 1_000_000_007)
            // The digit keeps an OCN from spelling a word.
            return OCN(
                "\(alphabet[bits % 24])\(bits / 24 % 10)\(alphabet[bits / 240 % 24])\(alphabet[bits / 5_760 % 24])"
            )
        }
    }

    /// Returns what is wrong with an entry of `OCNRecord.listedAs`, if anything is.
    static func problem(in listing: String) -> String? {
        guard listing.utf8.prefix(2).allSatisfy(FieldText.isCapital), listing.dropFirst(2).first == ":",
            listing.listKey.count > 2
        else {
            return "must be a country and the carrier's code or name there, such as FR:FRTE"
        }
        return FieldText.problem(in: listing, length: 4...200)
    }
}

extension [String] {
    /// Whether a carrier's `listedAs` has a name such as `GB:Example`, however it is spelled.
    package func includes(listing: String) -> Bool { contains { $0.listKey == listing.listKey } }

    package func adding(listings: [String]) -> [String] { self + listings.filter { !includes(listing: $0) } }
}

extension String {
    /// The letters and digits in lowercase, by which headings, statuses and names in lists are compared.
    package var listKey: String {
        let plain: String = WrittenCode.plain(self)
        // Statuses and countries come here for every row, and Unicode's properties are slow.
        guard plain.utf8.contains(where: { $0 > 0x7E }) else {
            return String(unsafeUninitializedCapacity: plain.utf8.count) { key in
                var count: Int = 0
                for byte in plain.utf8 where FieldText.isDigit(byte) || FieldText.isSmall(byte | 0x20) {
                    key[count] = byte | 0x20
                    count += 1
                }
                return count
            }
        }
        var key = ""
        for scalar in plain.unicodeScalars
        where scalar.properties.isAlphabetic || scalar.properties.numericType != nil {
            key += scalar.properties.lowercaseMapping
        }
        return key
    }
}

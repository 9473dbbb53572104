/// Finds carriers by the codes or names that one country's lists use for them.
///
/// Those can't be OCNs: names are too long, and the French carrier `3620` is not the American one.
package struct CarrierNames: Sendable {
    private let country: String
    private var listed: [String: Set<OCN>] = [:]
    private var companies: [String: Set<OCN>] = [:]

    package init(country: String) { self.country = country }

    package mutating func add(_ ocn: OCN, company: String, listedAs: [String]) {
        companies[company.listKey, default: []].insert(ocn)
        for listing in listedAs where listing.hasPrefix(country + ":") {
            listed[String(listing.dropFirst(3)).listKey, default: []].insert(ocn)
        }
    }

    /// Returns the carriers that a list may mean by a name, in ascending order. A listed name beats a company name.
    package func carriers(named name: String) -> [OCN] {
        let key = name.listKey
        return (listed[key] ?? companies[key] ?? []).sorted()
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
        var key = ""
        for scalar in WrittenCode.plain(self).unicodeScalars
        where scalar.properties.isAlphabetic || scalar.properties.numericType != nil {
            key += scalar.properties.lowercaseMapping
        }
        return key
    }
}

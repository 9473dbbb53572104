/// What a normalized heading says about the telephone numbers below it, if it isn't a usual name of the number column.
enum NumberHeading {
    private static let likelyNames: Set<String> = {
        let kinds = [
            "", "inbound", "incoming", "directory", "direct", "service", "line", "external", "public", "primary",
            "assigned", "called", "dialed", "did", "ddi", "e164", "pstn", "billed",
        ]
        let nouns = ["number", "num", "did", "ddi", "dn", "tn", "phone", "phonenumber", "telephonenumber", "pattern"]
        return Set(kinds.flatMap { kind in nouns.flatMap { [kind + $0, kind + $0 + "s"] } }).union([
            "extension", "exten", "lineuri", "onpremlineuri", "teluri", "matchrule", "dialrule", "prefix", "didddi",
            "aliasusername", "directline", "directdial", "mdn", "didmask", "patternordirectorynumber", destination,
        ])
    }()

    /// FreeSWITCH's name for the called number. Next to another column of numbers, it is where their calls go.
    static let destination = "destinationnumber"

    /// Whether a switch may export its own numbers under this heading. Some use the same heading for extensions, so
    /// the cells have to confirm it.
    static func isLikely(_ name: String) -> Bool {
        likelyNames.contains(name) || (name.last?.isNumber == true && likelyNames.contains(String(name.dropLast())))
    }

    /// Whether the numbers are those of callers, or those that calls are forwarded to.
    static func isOtherParty(_ name: String) -> Bool {
        ["cli", "clid", "ani", "caller"].contains(name) || name.hasPrefix("cid")
            || name.hasAny(of: ["boundcid", "outcid", "externalcid", "trunkcid"])
            || name.hasAny(of: ["callerid", "callernum", "calling", "cidnum", "forward", "fwd", "failover", "mask"])
    }

    /// Whether the column is plainly about something else, even if its cells look like telephone numbers.
    static func isUnrelated(_ name: String) -> Bool {
        isOtherParty(name) || ["id", "destination", "created", "modified"].contains(name)
            || name.hasAny(of: ["account", "emergency", "e911", "regex", "lrn"])
    }
}

extension String {
    /// Splits a text into known words, the longest first. Returns `nil` if anything else remains.
    func parts(among words: Set<String>) -> [String]? {
        let letters: [Character] = Array(prefix(61))
        guard letters.count <= 60 else { return nil }
        var rests: [Int: [String]] = [letters.count: []]
        for start in letters.indices.reversed() {
            for end in start + 1...letters.count {
                guard let rest = rests[end], case let word = String(letters[start..<end]), words.contains(word) else {
                    continue
                }
                rests[start] = [word] + rest
            }
        }
        return rests[0]
    }

    func hasAny(of parts: [String]) -> Bool {
        // No heading or status that means anything is longer.
        let start = unicodeScalars.prefix(200)
        let endings = start.indices.map { String(start[$0...]) }
        return parts.contains { part in endings.contains { $0.hasPrefix(part) } }
    }
}

import Glibc

/// Replaces the American trade's terms in the console's own texts, for pages about other countries.
enum NeutralTerms {
    /// A longer term comes before any that it contains.
    private static let terms = [
        ("Operating Company Number (OCN)", "carrier code"), (" (SPID migration)", ""), (" (CNAM)", ""),
        (" (47 CFR 52.36)", ""),
        ("an OCN manager", "a manager"), ("An OCN manager", "a manager"), ("OCN manager", "manager"),
        ("an OCN", "a carrier code"),
        ("ame or OCN", "ame or code"), ("OCN", "carrier code"), ("an LRN", "a routing prefix"),
        ("LRNs", "routing prefixes"),
        ("LRN", "routing prefix"), ("FOC date", "port date"), ("FOC", "port date"), ("CSR", "customer"),
        ("LOA", "authorization"),
        ("CNAM", "caller name"),
    ]

    /// The text can be a template, but must not contain anything that a user entered.
    static func applied(to text: String) -> String {
        terms.reduce(text) { text, term in
            // Most texts have none of the terms, and this module is not optimized.
            guard strstr(text, term.0) != nil else { return text }
            let pieces = text.utf8.split(separator: term.0.utf8, omittingEmptySubsequences: false).map {
                String(Substring($0))
            }
            return pieces.dropFirst().reduce(pieces.first ?? "") { before, after in
                // As in the key `formOCN`.
                let isInName = before.last?.isLetter == true && term.0.first?.isUppercase == true
                let isStart =
                    before.isEmpty
                    || [">", "\"", ". "].contains(where: before.hasSuffix) && !before.hasSuffix(termLink)
                return before + (isInName ? term.0 : isStart ? term.1.capitalizedFirst : term.1) + after
            }
        }
    }

    /// The one tag that stands before a term inside a sentence.
    private static let termLink = "#routingNumber\">"
}

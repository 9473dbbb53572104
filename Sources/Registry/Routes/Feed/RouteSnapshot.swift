import Replication
import Wire

/// What a route server's snapshot has yet to scan.
///
/// The records are divided into sections by the start of their keys, so that several can be scanned at once.
struct RouteSnapshot: Hashable, Sendable, CustomStringConvertible {
    /// The keys of one section that follow a key.
    struct Rest: Hashable, Sendable {
        let prefix: String
        /// The last key that was delivered, or the prefix.
        var key: RegisterKey
    }

    /// Numbers are divided by the first digit of their area code under +1, and of their country code elsewhere.
    private static let prefixes: [String] =
        [RegisterKind.areaCode, .ocn, .block].map(RegisterKeys.prefix)
        + (Array(10...19) + Array(2...9)).map { RegisterKeys.prefix(.number) + "\($0)" }
        + [RegisterKeys.prefix(.country)]

    /// The unfinished sections.
    var sections: [Rest]

    /// A snapshot that has not begun.
    init() {
        sections = Self.prefixes.map { Rest(prefix: $0, key: RegisterKey($0)) }
    }

    /// Parses the format that `description` produces.
    init?(_ text: String) {
        guard text.hasSuffix(",") else { return nil }
        sections = []
        for part in text.split(separator: ",") {
            guard let prefix = Self.prefixes.first(where: part.hasPrefix), let key = RegisterKey(checking: String(part))
            else { return nil }
            sections.append(Rest(prefix: prefix, key: key))
        }
    }

    /// Each section's key, followed by a comma.
    var description: String { sections.map { $0.key.text + "," }.joined() }
}

import Formats
import Numbering

/// The text of `company.key`. Each line stands alone, so files can be concatenated. A key's name is derived from the key,
/// and so reveals damage.
///
///     key NAME HEXADECIMAL
///     lost NAME
extension Keyring {
    /// It never quotes the file.
    package struct Damage: Error, Equatable {
        package let reason: String
    }

    private static let entryLimit: Int = 200

    package convenience init(text: String) throws(Damage) {
        var (keys, lost) = ([CompanyKey](), [String]())
        let lines = text.lowercased().split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
        for (index, line) in lines.enumerated() {
            let words = line.prefix { $0 != "#" }.split { $0.isWhitespace || $0 == "\u{FEFF}" }.map(String.init)
            if words.count == 3, words[0] == "key", let key = Hexadecimal.decode(words[2]).flatMap(CompanyKey.init),
                key.description == words[1]
            {
                if !keys.contains(where: { $0.publicKey == key.publicKey }) { keys.append(key) }
            } else if words.count == 2, words[0] == "lost", Self.isName(words[1]) {
                if !lost.contains(words[1]) { lost.append(words[1]) }
            } else if !words.isEmpty {
                throw Damage(reason: "is damaged in line \(index + 1)")
            }
            guard keys.count + lost.count <= Self.entryLimit else {
                throw Damage(reason: "has more than \(Self.entryLimit) keys")
            }
        }
        guard !keys.isEmpty else { throw Damage(reason: "has no key") }
        self.init(keys, lost: lost)
    }

    package var text: String {
        "# The secret keys to a company's private data in e164.space. Keep a copy, and never remove a line.\n"
            + keys.map { "key \($0) \(Hexadecimal.encode($0.bytes))\n" }.joined()
            + lost.map { "lost \($0)\n" }.joined()
    }

    package static func isName(_ text: String) -> Bool { Hexadecimal.decode(text)?.count == CompanyKeyName.byteCount }

    /// Returns the names of the keys that are neither here nor declared lost.
    package func lacking(_ names: [String]) -> [String] {
        names.filter { name in !lost.contains(name) && !keys.contains { $0.description == name } }
    }
}

extension Charter {
    package func keyNames(of company: String?) -> [String] {
        company.flatMap { keys[$0] }?.map(\.name.description) ?? []
    }
}

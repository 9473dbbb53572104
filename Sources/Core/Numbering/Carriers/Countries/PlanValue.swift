/// A numbering plan, or a part of one, as it was written. Plan files, the API and the store all convert to this form,
/// so one reader checks them all.
public enum PlanValue: Hashable, Sendable {
    /// Any single value. Numbers stay text, because a prefix can start with 0.
    case text(String)
    case list([PlanValue])
    case map([Member])

    public struct Member: Hashable, Sendable {
        public let key: String
        public let value: PlanValue

        public init(_ key: String, _ value: PlanValue) {
            self.key = key
            self.value = value
        }
    }

    /// The deepest nesting that a reader follows. A valid plan needs half of it.
    public static let maximumDepth = 8

    /// Creates a map of lists from a generated table. Each row has a key and its items, separated by spaces.
    package init(rows: [Substring]) {
        let members: [Member] = rows.map { row in
            let words: [String] = row.split(separator: " ").map { String($0) }
            return Member(words[0], .list(words.dropFirst().map(PlanValue.text)))
        }
        self = .map(members)
    }

    public subscript(key: String) -> PlanValue? {
        guard case .map(let members) = self else { return nil }
        return members.first { $0.key == key }?.value
    }

    /// The keys and values of a map.
    package var members: [Member] { if case .map(let members) = self { members } else { [] } }

    /// Returns this map with another value for a key, which keeps its place.
    package func setting(_ key: String, _ value: PlanValue) -> PlanValue {
        let new = Member(key, value)
        return .map(self[key] == nil ? members + [new] : members.map { $0.key == key ? new : $0 })
    }
}

extension PlanValue: CustomStringConvertible {
    /// The value on one line, for people.
    public var description: String {
        switch self {
        case .text(let text): text
        case .list(let items): "[" + items.map(\.description).joined(separator: ", ") + "]"
        case .map(let members): "{" + members.map { "\($0.key): \($0.value)" }.joined(separator: ", ") + "}"
        }
    }
}

extension PlanValue: ExpressibleByStringInterpolation, ExpressibleByArrayLiteral, ExpressibleByDictionaryLiteral {
    public init(stringLiteral text: String) { self = .text(text) }
    public init(arrayLiteral items: PlanValue...) { self = .list(items) }
    public init(dictionaryLiteral members: (String, PlanValue)...) { self = .map(members.map(Member.init)) }
}

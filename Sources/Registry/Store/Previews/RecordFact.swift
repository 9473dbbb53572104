import Numbering

/// One field of a record, in the form in which a preview compares two versions.
struct RecordFact {
    enum Visibility {
        case shown
        /// The caller may learn that the value changes, but not the value.
        case secret
        case unlisted
    }

    let name: String
    /// The items of a list, or a single value. A field without a value has no items.
    let items: [String]
    var visibility = Visibility.shown
    /// For a status, how good it is. Leaving a status is a loss only if the next one has a lower rank.
    var rank: Int?

    /// The most characters of a value in a preview.
    private static let valueLength = 200

    /// The separators in the text of fields that are lists.
    private static let separators = [
        "tags": ",", "lock": ",", "scopes": ",", "routingNumbers": ", ", "mailDomains": " ", "reachability": " | ",
        "contacts": " | ", "keptRoutingNumbers": ", ",
    ]

    func change(to next: RecordFact) -> ChangePreview.Change? {
        let (before, after) = (Set(items), Set(next.items))
        guard before != after, visibility != .unlisted else { return nil }
        let removed = items.filter { !after.contains($0) }
        let added = next.items.filter { !before.contains($0) }
        return ChangePreview.Change(
            field: name,
            old: visibility == .shown ? Self.text(removed) : nil,
            new: next.visibility == .shown || added.isEmpty ? Self.text(added) : "changed",
            isLoss: !removed.isEmpty && rank.map { (next.rank ?? 0) < $0 } ?? true,
            lists: visibility == .shown && next.visibility == .shown && !before.isDisjoint(with: after)
                ? [Self.text(items), Self.text(next.items)] : []
        )
    }

    static func text(_ items: [String]) -> String? {
        guard !items.isEmpty else { return nil }
        let text = items.joined(separator: ", ")
        guard text.count > valueLength else { return text }
        return text.prefix(valueLength) + "…" + (items.count > 1 ? " (\(items.count) in all)" : "")
    }
}

extension RecordFact {
    var emptied: RecordFact { RecordFact(name: name, items: [], visibility: visibility) }

    init(_ name: String, _ text: String?, _ visibility: Visibility = .shown, rank: Int? = nil) {
        let text = text ?? ""
        let visibility = text.isSealed && visibility == .shown ? .secret : visibility
        let items = Self.separators[name].map { text.split(separator: $0).map(String.init) } ?? [text]
        self.init(name: name, items: items.filter { !$0.isEmpty }, visibility: visibility, rank: rank)
    }

    init(_ name: String, hash: [UInt8]?) {
        self.init(name, hash?.description, .secret)
    }
}

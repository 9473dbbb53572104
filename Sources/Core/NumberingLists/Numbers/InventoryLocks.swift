import Numbering

/// Parses an inventory's lock column, which contains either lock names or a yes/no value for a port-out lock.
enum InventoryLocks {
    static let rule =
        "must be yes, no or a list of locks, such as " + NumberLocks.named.map(\.name).joined(separator: ", ")

    static func read(_ text: String) -> NumberLocks? {
        if let isLocked = YesOrNo.read(text) { return isLocked ? .carrierPort : [] }
        var locks: NumberLocks = []
        for name in text.split(whereSeparator: { ",;| ".contains($0) }) {
            let word = String(name).listKey
            guard let lock = NumberLocks.named.first(where: { $0.name.listKey == word })?.lock else {
                return nil
            }
            locks.insert(lock)
        }
        return locks
    }
}

/// Parses the common spellings of a Boolean value in tables.
enum YesOrNo {
    static func read(_ text: String) -> Bool? {
        switch text.listKey {
        case "yes", "y", "true", "t", "1", "locked", "ported": true
        case "no", "n", "false", "f", "0", "unlocked", "none", "notported": false
        default: nil
        }
    }
}

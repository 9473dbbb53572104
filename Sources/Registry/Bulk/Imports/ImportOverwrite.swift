import Numbering

/// What a row of an import changes in a number that the carrier already holds.
public struct ImportOverwrite: Sendable {
    public package(set) var line: Int
    public let number: TelephoneNumber
    /// The changes to the fields that the caller may see.
    public internal(set) var changes: [TableChange]
    /// The names of the customers that the changes have by ID.
    package var labels: [String: String] = [:]
    let isRelease: Bool

    init(line: Int, from old: NumberRecord, to new: NumberRecord, for caller: Caller) {
        (self.line, number, isRelease) = (line, old.number, new.state == .aging)
        let visible = differences(from: old, to: new).filter {
            $0.field != .gusi && ($0.field.access == .secret || $0.field.isVisible(to: caller, in: old))
        }
        // Reclaiming brings back what a release removes.
        let shown = isRelease ? visible.filter { $0.field == .state || $0.field == .customer } : visible
        changes =
            shown.map { TableChange(field: $0.field.name, old: $0.old, new: $0.new) }
            + (isRelease ? [] : TableChange.custom(from: old, to: new, for: caller))
    }

    /// Whether the number leaves its customer for another, or for none.
    var isMove: Bool { !isRelease && changes.contains { $0.field == NumberField.customer.name && $0.old != nil } }

    /// How many values the row removes. An import can't set a secret, so a secret that changes is removed.
    var clearedCount: Int { isRelease ? 0 : changes.count { $0.new == nil || $0.isSecret } }
}

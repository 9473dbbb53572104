import Numbering
import Synchronization

/// What a row of an import changes in a number that the carrier already holds.
public struct ImportOverwrite: Sendable {
    public let line: Int
    public let number: TelephoneNumber
    /// The changes to the fields that the caller may see.
    public let changes: [TableChange]

    /// How many values the row removes. An import can't set a secret, so a secret that changes is removed.
    var clearedCount: Int { changes.count { $0.new == nil || $0.isSecret } }
}

/// Collects the old and new values while the commands of an import are decided.
final class ImportOverwrites: Sendable {
    private let caller: Caller
    /// A preview has no record in which to look these up.
    private let newCustomers: [CustomerID: String]
    private let byNumber = Mutex<[TelephoneNumber: ImportOverwrite]>([:])

    init(caller: Caller, newCustomers: [CustomerID: String]) {
        (self.caller, self.newCustomers) = (caller, newCustomers)
    }

    func note(line: Int, _ differences: [FieldChange], from old: NumberRecord, to new: NumberRecord) {
        let label = new.customer.flatMap { newCustomers[$0] }
        let changes =
            differences.filter {
                $0.field != .gusi && ($0.field.access == .secret || $0.field.isVisible(to: caller, in: old))
            }.map {
                TableChange(field: $0.field.name, old: $0.old, new: $0.field == .customer ? label ?? $0.new : $0.new)
            }
            + TableChange.custom(from: old, to: new, for: caller)
        byNumber.withLock { $0[old.number] = ImportOverwrite(line: line, number: old.number, changes: changes) }
    }

    func overwrite(of number: TelephoneNumber) -> ImportOverwrite? { byNumber.withLock { $0[number] } }
}

import Numbering
import Replication
import Synchronization

/// Collects what commands do to existing records, by comparing each record before and after its decision.
///
/// To preview a change, observe it on `Registry.dryRun()`. No command describes its own effects, so a preview can't
/// disagree with the rules.
public final class ChangePreview: Sendable {
    /// The changes to one record that the caller may know about.
    public struct Entry: Sendable {
        /// The record's name, such as `+12125550123` or `OCN 9104`.
        public let record: String
        public let changes: [Change]

        public var losses: [Change] { changes.filter(\.isLoss) }
    }

    /// The change to one field. For a list, the values are the items that are removed and those that are added.
    public struct Change: Hashable, Sendable {
        /// The field's name in the API.
        public let field: String
        /// The previous value, or `nil` if there was none or it is secret.
        public let old: String?
        /// The new value, or `nil` if there is none. As in a history, a secret's new value is `changed`.
        public let new: String?
        /// Whether a value is removed or replaced, or the record's status gets worse.
        public let isLoss: Bool
        /// A list's items before and after, if some of them stay.
        var lists: [String?] = []

        /// The same change with all items of a list.
        package var whole: Change {
            lists.isEmpty ? self : Change(field: field, old: lists[0], new: lists[1], isLoss: isLoss)
        }
    }

    private typealias Versions = (old: (any PreviewedRecord)?, new: any PreviewedRecord)

    @TaskLocal public static var current: ChangePreview?

    /// What the changes do to calls.
    package let routes: RouteWatch = RouteWatch(isCounting: true)
    let caller: Caller
    private let added: Mutex<[String]> = Mutex([])
    private let versions = Mutex<[RegisterKey: Versions]>([:])

    /// Creates an empty preview of the changes that `caller` makes.
    package init(for caller: Caller) {
        self.caller = caller
    }

    /// Runs code, and notes the decisions of the commands that it runs.
    public func observing<Value, Failure>(_ body: () async throws(Failure) -> Value) async throws(Failure) -> Value {
        try await Self.$current.binding(self) { () async throws(Failure) in try await routes.observing(body) }
    }

    /// Forgets the decisions so far, because they were tried for a change that is then refused as a whole.
    func discard() {
        versions.withLock { $0 = [:] }
    }

    /// What the change as a whole has to say.
    var remarks: [String] { added.withLock { $0 } }

    func add(remarks: [String]) { added.withLock { $0 += remarks } }

    /// The changed records, sorted by name.
    public var entries: [Entry] {
        versions.withLock { Array($0.values) }
            // A node's own writes, such as recording a deadline that has passed, are not the caller's doing.
            .filter { $0.new.provenance.actor == caller.actor }
            .compactMap { old, new in old.map { Entry(record: $0.previewName, changes: changes(from: $0, to: new)) } }
            .filter { !$0.changes.isEmpty }
            .sorted { $0.record < $1.record }
    }

    /// The decided records of one kind, each with the version that it replaces.
    func writes<Record: PreviewedRecord>(of type: Record.Type) -> [(old: Record?, new: Record)] {
        versions.withLock { Array($0.values) }.compactMap { old, new in (new as? Record).map { (old as? Record, $0) } }
    }

    private func changes(from old: any PreviewedRecord, to new: any PreviewedRecord) -> [Change] {
        let now = new.provenance.time
        guard !old.hasNothingToLose(at: now) else { return [] }
        if let change = new.replacement(of: old) { return [change] }
        var later = new.facts(for: caller, at: now)
        let changes = old.facts(for: caller, at: now).compactMap { fact in
            fact.change(to: later.firstIndex { $0.name == fact.name }.map { later.remove(at: $0) } ?? fact.emptied)
        }
        return changes + later.compactMap { $0.emptied.change(to: $0) }
    }

    /// Returns a command that decides the same way, and notes its latest decision.
    fileprivate func noting<Record>(_ command: Command<Record>) -> Command<Record> {
        Command(key: command.key) { [self] current, version in
            let decision = command.decide(current, version)
            var noted: Versions?
            if case .write(let next) = decision, let new = next as? any PreviewedRecord {
                noted = (current.flatMap { $0 as? any PreviewedRecord }, new)
            }
            versions.withLock { [noted] in $0[command.key] = noted }
            return decision
        }
    }
}

extension [ChangePreview.Entry] {
    /// How many records lose a value in each field, in the order in which the fields first appear.
    public var lossCounts: [(field: String, count: Int)] {
        var counts: [(field: String, count: Int)] = []
        for loss in flatMap(\.losses) {
            if let index = counts.firstIndex(where: { $0.field == loss.field }) {
                counts[index].count += 1
            } else {
                counts.append((loss.field, 1))
            }
        }
        return counts
    }
}

extension Command {
    /// This command, reporting to the preview that observes the current task, if there is one.
    var observed: Command { ChangePreview.current?.noting(self) ?? self }
}

import Numbering
import Paxos
import Replication

/// A command on one record, consisting of the record's key and a function that decides the change.
///
/// `decide` must depend only on its arguments and captured values. `decide` may run on every attempt. If nothing was
/// written, `decide` runs once more on the version that a quorum agreed on, to determine why the command wrote nothing.
struct Command<Record: StoredRecord>: Sendable {
    typealias Variant = @Sendable (Command) -> Command

    let key: RegisterKey
    var routeRule: RouteRule = .standard
    let decide: @Sendable (Record?, UInt64) -> Decision<Record>

    var isGuarded: Bool { Record.affectsRoutes && routeRule != .exempt }

    /// Converts the command into a change for the consensus layer.
    ///
    /// If `written` is given, it receives the record that the command would write. With a `clock`, the change gives
    /// up once it is outdated. Like a timeout, that makes the answer unknown, because an earlier attempt may have written.
    func change(noting written: WrittenRecord<Record>? = nil, clock: (@Sendable () -> Timestamp)? = nil) -> Change {
        let decide = decide
        return Change(remembered: UInt64(RequestRing.capacity)) { base in
            // The replica asks twice for a first version, unless it holds the number's range.
            if base == nil, let last = written?.last, last.isFirst { return last.content }
            // Leave an unreadable record unchanged. `result` reports that the record is unreadable.
            let current = base.map { Record(content: $0.content) }
            if case .some(.none) = current { return nil }
            guard case .write(var record) = decide(current ?? nil, base?.number ?? 0) else { return nil }
            if let base, let former = current ?? nil {
                if let clock, record.isOutdated(replacing: former, version: base.number, clock: clock) { return nil }
                record.follow(former, version: base.number)
            }
            let content = record.content(over: base?.content)
            written?.last = .init(record, content: content, isFirst: base == nil)
            return content
        }
    }

    /// A variant of this command that checks what it would write. Retries and its own refusals come first.
    func refusing(_ check: @escaping @Sendable (_ current: Record?, _ next: Record) -> Refusal?) -> Command {
        Command(key: key, routeRule: routeRule) { [decide] current, version in
            let decision = decide(current, version)
            guard case .write(let next) = decision, let refusal = check(current, next) else { return decision }
            return .refuse(refusal)
        }
    }

    /// A variant of this command for work that rests on an earlier read. It refuses to write unless the record still has
    /// the provenance that was read, or still doesn't exist. Resealing is no change.
    func ifUnchanged(since seen: Provenance?) -> Command {
        Command(key: key, routeRule: routeRule) { [decide] current, version in
            let decision = decide(current, version)
            var present = current?.provenance
            if present?.isResealed == true, let seen {
                present?.isResealed = seen.isResealed
                present?.trailingAttempts = seen.trailingAttempts
            }
            guard case .write = decision, present != seen else { return decision }
            return .refuse(.versionMismatch(current: version))
        }
    }

    /// Returns the version that an attempt ended with, or throws why the command wrote none.
    func result(of outcome: Outcome, written: WrittenRecord<Record>? = nil) throws(RequestFailure) -> Versioned<Record>
    {
        guard case .chosen(let accepted) = outcome else {
            let entry = try dryRun(outcome)
            // The command would have succeeded on this version of the record, so the attempt must have ended for another
            // reason.
            guard entry.isReplay else { throw .unknown }
            return entry
        }
        guard let last = written?.last, last.content == accepted.version.content else {
            return try Versioned(accepted.version)
        }
        return Versioned(last.record, version: accepted.version.number)
    }

    /// Decides on the version that a read returned. The result has that version's number.
    func dryRun(_ outcome: Outcome) throws(RequestFailure) -> Versioned<Record> {
        let current = try outcome.version().map(Versioned<Record>.init(_:))
        let version = current?.version ?? 0
        switch decide(current?.record, version) {
        case .refuse(let refusal): throw .rejected(refusal)
        case .repeated(let record, _): return Versioned(record, version: version, isReplay: true)
        case .write(let record): return Versioned(record, version: version)
        }
    }

    func answer(_ outcome: Outcome) -> Answer<Versioned<Record>> {
        Answer { () throws(RequestFailure) in try result(of: outcome) }
    }
}

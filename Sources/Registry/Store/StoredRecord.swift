import Numbering
import Wire

/// A record that can be stored as the content of a version. `RecordKinds.swift` lists them all.
protocol StoredRecord: WireRecord, ErasableRecord {
    /// Adds the record to the reference data tables, if they hold records of its kind.
    func enter(_ tables: ReferenceData, version: UInt64)

    /// Whether a time-based transition has occurred by `time`.
    func isOvertaken(by time: Timestamp) -> Bool

    /// Whether this decided record has waited so long that writing it now could undo what has happened since.
    func isOutdated(replacing former: Self, version: UInt64, clock: () -> Timestamp) -> Bool

    /// Completes a decided record with what follows from the version that it replaces, whichever command decided it.
    mutating func follow(_ former: Self, version: UInt64)

    /// Adds what every command on this kind of record must heed, such as another record that `dependencies` then reads.
    static func guarding(_ command: Command<Self>, at now: Timestamp) -> Command<Self>

    /// Reads the records that refusals ask for, and returns what gives each to a command. Most refusals ask for none.
    static func dependencies(of refusals: [Refusal], in records: Records) async -> [Refusal: Answer<
        Command<Self>.Variant
    >]

    /// Who has the record's private values, or `nil` for a kind that has none.
    var parties: Parties? { get }

    /// Whether routes depend on this kind of record, so that its writes must pass `RouteGuard`.
    static var affectsRoutes: Bool { get }

    /// Describes this decided record to `RouteGuard`, or returns `nil` if it changes no route.
    func routeWrite(replacing old: Self?) -> RouteWrite?
}

extension StoredRecord {
    /// Decodes a record. Returns `nil` if this node cannot read it, for example because other nodes run a newer
    /// release.
    init?(content: [UInt8]) { try? self.init(decoding: content) }

    /// Encodes the record, preserving any fields that newer nodes wrote to `base`, the content that the change started
    /// from.
    func content(over base: [UInt8]?) -> [UInt8] { RecordCodec.encode(self, over: base) }

    func enter(_ tables: ReferenceData, version: UInt64) {}
    func isOvertaken(by time: Timestamp) -> Bool { false }
    func isOutdated(replacing former: Self, version: UInt64, clock: () -> Timestamp) -> Bool { false }
    mutating func follow(_ former: Self, version: UInt64) {}
    static func guarding(_ command: Command<Self>, at now: Timestamp) -> Command<Self> { command }
    static func dependencies(of refusals: [Refusal], in records: Records) async -> [Refusal: Answer<
        Command<Self>.Variant
    >] { [:] }
    var parties: Parties? { nil }

    static var affectsRoutes: Bool { false }
    func routeWrite(replacing old: Self?) -> RouteWrite? { nil }
}

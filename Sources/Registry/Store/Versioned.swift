import Numbering

/// A record and the number of the version it was read at.
public struct Versioned<Record: Sendable>: Sendable {
    public var record: Record
    /// The version number, starting at 1.
    public var version: UInt64
    /// Whether a command returned it without writing, because an earlier attempt of the request already took effect.
    public var isReplay: Bool

    public init(_ record: Record, version: UInt64, isReplay: Bool = false) {
        self.record = record
        self.version = version
        self.isReplay = isReplay
    }

    package func map<Other>(_ transform: (Record) -> Other) -> Versioned<Other> {
        Versioned<Other>(transform(record), version: version, isReplay: isReplay)
    }
}

extension Versioned: Equatable where Record: Equatable {
    /// A retry returns the same version as the first attempt.
    public static func == (one: Self, other: Self) -> Bool {
        one.version == other.version && one.record == other.record
    }
}

extension Versioned where Record: ClassifiedRecord {
    /// The same version without the properties that the caller cannot see. Use the result only for output.
    func visible(to caller: Caller?) -> Versioned { map { $0.visible(to: caller) } }
}

extension Optional {
    /// Takes a version of a record unless it has that one or a newer one. Returns whether it did.
    mutating func keep<Record>(_ record: Record, _ version: UInt64) -> Bool where Wrapped == Versioned<Record> {
        guard self?.version ?? 0 < version else { return false }
        self = Versioned(record, version: version)
        return true
    }
}

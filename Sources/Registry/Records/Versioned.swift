import Numbering

/// A record and the number of the version it was read at.
public struct Versioned<Record: Sendable>: Sendable {
    public var record: Record
    /// The version number, starting at 1.
    public var version: UInt64

    public init(_ record: Record, version: UInt64) {
        self.record = record
        self.version = version
    }
}

extension Versioned: Equatable where Record: Equatable {}

extension Versioned where Record: ClassifiedRecord {
    /// The same version without the properties that the caller cannot see. Use the result only for output.
    func visible(to caller: Caller?) -> Versioned {
        Versioned(record.visible(to: caller), version: version)
    }
}

extension Optional {
    /// Takes a version of a record unless it has that one or a newer one. Returns whether it did.
    mutating func keep<Record>(_ record: Record, _ version: UInt64) -> Bool where Wrapped == Versioned<Record> {
        guard self?.version ?? 0 < version else { return false }
        self = Versioned(record, version: version)
        return true
    }
}

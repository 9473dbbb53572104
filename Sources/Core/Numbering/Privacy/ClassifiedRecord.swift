/// A record that says who can see each of its stored properties. Numbers have `NumberProperty` for this.
///
/// `provenance` and `requests` are alike in all records and are not listed. `ClassificationTests` fails if any other stored
/// property is missing.
public protocol ClassifiedRecord: RegistryRecord {
    /// Who can see the record at all, and the properties that all of them see.
    static var open: PropertyClass { get }
    /// The properties that fewer callers see. `visible(to:)` removes them for the others.
    static var narrower: [NarrowerProperties<Self>] { get }
    /// The properties that no output has, such as password hashes.
    static var secrets: [String] { get }

    func stake(of caller: Caller) -> Stake
}

/// Properties that have the same readers.
public struct PropertyClass: Sendable {
    public let access: FieldAccess
    public let names: [String]

    init(_ access: FieldAccess, _ names: [String]) {
        self.access = access
        self.names = names
    }
}

/// Properties that not every reader of their record can see.
public struct NarrowerProperties<Record>: Sendable {
    public let properties: PropertyClass
    let remove: @Sendable (inout Record) -> Void

    init(_ properties: PropertyClass, remove: @escaping @Sendable (inout Record) -> Void) {
        self.properties = properties
        self.remove = remove
    }
}

extension ClassifiedRecord {
    public static var narrower: [NarrowerProperties<Self>] { [] }
    public static var secrets: [String] { [] }

    /// Whether a caller can see the record at all; `nil` stands for the public. The authorization table can be stricter.
    public func isReadable(by caller: Caller?) -> Bool {
        Self.open.access.admits(caller, with: caller.map(stake) ?? Stake())
    }

    /// The record without the narrower properties that the caller cannot see. For output only: never store it.
    public func visible(to caller: Caller?) -> Self {
        let stake = caller.map(stake) ?? Stake()
        var record = self
        for part in Self.narrower where !part.properties.access.admits(caller, with: stake) { part.remove(&record) }
        return record
    }
}

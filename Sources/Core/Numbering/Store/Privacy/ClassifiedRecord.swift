/// A record that declares who can see each of its stored properties. Number records use `NumberProperty` instead.
///
/// `provenance` and `requests` have the same visibility in all records and are not listed. `ClassificationTests` fails
/// if any other stored property is not classified.
package protocol ClassifiedRecord: RegistryRecord {
    /// Who can see the record, and which properties are visible to all of those readers.
    static var open: PropertyClass { get }
    /// The properties that only some of the record's readers can see. `visible(to:)` removes these properties for all
    /// other readers.
    static var narrower: [NarrowerProperties<Self>] { get }
    /// The properties that never appear in any output, such as password hashes.
    static var secrets: [String] { get }
    /// The record without the values that this node can't read. It must never be stored.
    var readable: Self { get }

    func stake(of caller: Caller) -> Stake
}

/// A group of properties that are visible to the same callers.
package struct PropertyClass: Sendable {
    package let access: FieldAccess
    package let names: [String]

    init(_ access: FieldAccess, _ names: [String]) {
        self.access = access
        self.names = names
    }
}

/// Properties that are visible to only some of the callers who can read the record.
package struct NarrowerProperties<Record>: Sendable {
    package let properties: PropertyClass
    let remove: @Sendable (inout Record) -> Void

    init(_ properties: PropertyClass, remove: @escaping @Sendable (inout Record) -> Void) {
        self.properties = properties
        self.remove = remove
    }
}

extension ClassifiedRecord {
    package static var narrower: [NarrowerProperties<Self>] { [] }
    package static var secrets: [String] { [] }
    package var readable: Self { self }

    /// Whether a caller can see the record at all. A `nil` caller represents the anonymous public. The authorization
    /// table can still deny access to a record that this method allows.
    package func isReadable(by caller: Caller?) -> Bool {
        Self.open.access.admits(caller, with: caller.map(stake) ?? Stake())
    }

    /// Returns the record without the restricted properties that the caller cannot see. The result is only for output
    /// and must never be stored.
    package func visible(to caller: Caller?) -> Self {
        let stake = caller.map(stake) ?? Stake()
        var record = readable
        for part in Self.narrower where !part.properties.access.admits(caller, with: stake) { part.remove(&record) }
        return record
    }
}

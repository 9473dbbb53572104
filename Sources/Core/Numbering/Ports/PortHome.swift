/// A record that stores a port: the port's own, or that of its only number, which saves round trips.
package protocol PortHome: RegistryRecord {
    /// The number whose record this is, unless it is a port's own.
    var numberRecord: NumberRecord? { get }

    /// Returns the record on which a step is decided, or throws if there is none.
    static func existing(_ settled: Self?, _ context: CommandContext, for right: Operation) throws(Refusal) -> Self

    func settled(at now: Timestamp) -> Self
    func asPort(at now: Timestamp) -> PortRecord?
    /// Returns why this home can't take a step that the port's rules may allow.
    func refusal(of change: ChangePort) -> Refusal?
    /// `change` and `party` are `nil` if a deadline or a node has changed the port.
    mutating func store(_ port: PortRecord, at time: Timestamp, after change: ChangePort?, by party: PortParty?)
}

extension PortRecord: PortHome {
    package var numberRecord: NumberRecord? { nil }

    package static func existing(_ settled: Self?, _: CommandContext, for _: Operation) throws(Refusal) -> Self {
        guard let settled else { throw .notFound }
        return settled
    }

    package func asPort(at _: Timestamp) -> PortRecord? { self }
    package func refusal(of _: ChangePort) -> Refusal? { nil }
    package mutating func store(_ port: PortRecord, at _: Timestamp, after _: ChangePort?, by _: PortParty?) {
        self = port
    }
}

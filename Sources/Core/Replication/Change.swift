import Paxos

/// A change to a register, expressed as a pure function from the current version to the new content.
///
/// The function may run several times and on different base versions, so it must depend only on its argument and on the
/// values it captured. Its owner may withdraw it at any time by making it return `nil`. The owner must then treat the
/// outcome as unknown, because an earlier attempt can still take effect.
public struct Change: Sendable {
    /// The number of later versions for which a record remembers this request's ID (rule 27).
    ///
    /// If the register has advanced by `remembered` versions since the request's first ACCEPT, the outcome is unknown.
    /// Use `nil` for a change that is safe to repeat, such as a read.
    public let remembered: UInt64?
    /// Takes the base version (`nil` for an empty register) and returns the new content, or `nil` to change nothing.
    public let next: @Sendable (Version?) -> [UInt8]?

    public init(remembered: UInt64?, next: @escaping @Sendable (Version?) -> [UInt8]?) {
        self.remembered = remembered
        self.next = next
    }

    /// A change that does nothing. Proposing this change finds the chosen version, settling the register first if
    /// necessary.
    public static let identity = Change(remembered: nil) { _ in nil }
}

/// The length of a list, as far as it can be counted in the time that one page may take.
public struct ListTotal: Hashable, Sendable {
    public var count: Int
    /// Whether the whole list was counted. If not, the list has at least `count` entries.
    public var isExact: Bool

    /// Counting stops soon after this many entries.
    public static let limit = 10_000

    public init(count: Int, isExact: Bool = true) {
        self.count = count
        self.isExact = isExact
    }
}

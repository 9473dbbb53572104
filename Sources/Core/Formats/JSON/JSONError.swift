/// A JSON syntax error and its location.
public struct JSONError: Error, Hashable, Sendable, CustomStringConvertible {
    /// The line number, starting at 1.
    public let line: Int
    /// The column in bytes, starting at 1.
    public let column: Int
    public let detail: String

    public var description: String { "line \(line), column \(column): \(detail)" }
}

/// The result of an index search.
public struct IndexPage: Sendable {
    /// The rows that contain the search text, in order.
    public var rows: [[UInt8]]
    /// The number of rows examined.
    public var examined: Int
    /// The last row examined, or `nil` if the rows ran out before the limit.
    public var last: [UInt8]?

    public init(rows: [[UInt8]], examined: Int, last: [UInt8]?) {
        self.rows = rows
        self.examined = examined
        self.last = last
    }
}

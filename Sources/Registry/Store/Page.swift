import Numbering

/// A page of a list, read from the local replica.
public struct Page<Item: Sendable, Cursor: Sendable>: Sendable {
    public var items: [Item]
    /// Where the next page begins, or `nil` on the last page. An empty page can still have a next page.
    public var next: Cursor?
    /// When the page was read.
    public var asOf: Timestamp

    public init(items: [Item], next: Cursor?, asOf: Timestamp) {
        self.items = items
        self.next = next
        self.asOf = asOf
    }
}

import Registry
import Replication
import Testing

@Suite("A route server's cursor")
struct RouteCursorTests {
    /// Advances a cursor over a page of store 1's log that omits all of its records. The log contains store 2's log
    /// through position 7.
    private func advance(_ cursor: inout RouteCursor, from position: UInt64, to next: UInt64, head: UInt64) {
        let feed = FeedPage(entries: [], next: next, head: head, hasMore: false, contained: [StoreID(2): 7])
        cursor.advance(from: position, to: next, in: feed, of: StoreID(1))
    }

    /// The positions at which another node would continue.
    private func positions(of cursor: RouteCursor) -> String { String(cursor.description.prefix { $0 != "~" }) }

    @Test("A position in another store's log does not count while a record that moved twice is undelivered")
    func recordMovesTwice() {
        var cursor = RouteCursor()
        // A record moves from position 11 to 14, and then to 20 before the reader reaches 14.
        advance(&cursor, from: 10, to: 11, head: 14)
        advance(&cursor, from: 11, to: 19, head: 20)
        #expect(positions(of: cursor) == "0000000000000001-19")
        advance(&cursor, from: 19, to: 20, head: 20)
        #expect(cursor.description == "0000000000000001-20.0000000000000002-7")
    }

    @Test("A snapshot can be in the middle of the longest numbers in all of its sections")
    func longestSnapshot() {
        let keys = (Array(10...19) + Array(2...9)).map { "n" + "\($0)55555555555555".prefix(15) + "," }.joined()
        let text = "~0000000000000001-14~~" + keys
        #expect(RouteCursor(text)?.description == text)
    }

    @Test("A log that grows without omitting a record does not delay the positions in other stores' logs")
    func logGrows() {
        var cursor = RouteCursor()
        advance(&cursor, from: 10, to: 10, head: 14)
        advance(&cursor, from: 10, to: 10, head: 20)
        #expect(cursor.description == "0000000000000001-10~0000000000000001-14~0000000000000002-7~")
    }
}

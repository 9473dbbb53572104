import Paxos
import Replication

/// Everything under a prefix in the local replica, a page at a time. No page is empty.
struct Pages<Item, Cursor>: AsyncSequence, AsyncIteratorProtocol {
    fileprivate let size: Int
    fileprivate var last: Cursor?
    fileprivate let cursor: (Item) -> Cursor
    fileprivate let scan: (Cursor?) async -> [Item]
    fileprivate var isDone = false

    func makeAsyncIterator() -> Self { self }

    mutating func next() async -> [Item]? {
        guard !isDone else { return nil }
        let page = await scan(last)
        (last, isDone) = (page.last.map(cursor), page.count < size)
        return page.isEmpty ? nil : page
    }
}

extension Registers {
    func pages(prefix: String, after: RegisterKey? = nil, size: Int = 500) -> Pages<ScannedRegister, RegisterKey> {
        Pages(size: size, last: after, cursor: \.key) { await scan(prefix: prefix, after: $0, limit: size) }
    }

    func indexPages(prefix: [UInt8], after: [UInt8]? = nil, size: Int = 500) -> Pages<[UInt8], [UInt8]> {
        Pages(size: size, last: after, cursor: \.self) { await scanIndex(prefix: prefix, after: $0, limit: size) }
    }
}

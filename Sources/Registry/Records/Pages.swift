import Numbering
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

    /// Like `indexPages`, for rows that continue with an OCN. Each of `carriers` costs one read, however many rows it has.
    func indexPages(prefix: [UInt8], after: [UInt8]?, size: Int, skipping carriers: Set<OCN>) -> Pages<[UInt8], [UInt8]>
    {
        Pages(size: size, last: after, cursor: \.self) {
            await scanIndex(prefix: prefix, after: $0, limit: size, skipping: carriers)
        }
    }

    func scanIndex(prefix: [UInt8], after: [UInt8]?, limit: Int, skipping carriers: Set<OCN>) async -> [[UInt8]] {
        var (found, last) = ([[UInt8]](), after)
        repeat {
            let rows = await scanIndex(prefix: prefix, after: last, limit: limit - found.count)
            last = nil
            for row in rows {
                last = RegistryIndex.end(of: carriers, at: row, under: prefix)
                guard last == nil else { break }
                found.append(row)
            }
        } while last != nil
        return found
    }

    /// Returns the first rows that are wanted, so that a cursor never names another. It suits only short indexes.
    func scanIndex(prefix: [UInt8], after: [UInt8]?, limit: Int, where isWanted: ([UInt8]) -> Bool) async -> [[UInt8]] {
        var found: [[UInt8]] = []
        for await rows in indexPages(prefix: prefix, after: after, size: limit) {
            found += rows.filter(isWanted)
            if found.count >= limit { break }
        }
        return Array(found.prefix(limit))
    }
}

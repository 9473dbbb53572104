import Numbering
import Registry

/// The total of a list of numbers. A short list is counted for each page view, and a long one once a minute.
struct NumberTotals: Sendable {
    /// The caller's carrier and customer are part of the key, because they narrow the query.
    private struct Key: Hashable {
        let query: HoldingsQuery
        let ocn: OCN?
        let customer: CustomerID?
    }

    private let cache = CountCache<Key, ListTotal?>()

    func total(_ query: HoldingsQuery, _ request: PageRequest) async throws -> ListTotal {
        let (site, caller, now) = (request.site, try request.person(), request.now)
        // This also authorizes the caller, which a cached total would not.
        let total = try await site.numbers.count(query, caller: caller).value(site)
        guard !total.isExact, total.count > ListTotal.limit, query.text == nil else { return total }
        let long = try await cache.value(
            Key(query: query, ocn: caller.ocn, customer: caller.customer),
            now: request.now
        ) {
            var long = try await site.numbers.countLongList(query, caller: caller).value(site)
            long?.asOf = now
            return long
        }
        return long ?? total
    }
}

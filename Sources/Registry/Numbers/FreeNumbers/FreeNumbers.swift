import Numbering

/// Searches for numbers that are available for allocation.
public final class FreeNumbers: Sendable {
    let records: Records
    package var policy: NumberingPolicy { records.tables.policy.numbering }
    /// The locations of postal codes and towns, used for proximity searches.
    package let places: any PlaceDirectory

    init(records: Records, places: any PlaceDirectory) {
        self.records = records
        self.places = places
    }

    /// Finds available numbers in the local replica. `caller` is `nil` for an anonymous search, which covers only
    /// the open pool.
    package func find(
        _ query: AvailableQuery,
        caller: Caller?
    ) async throws(RequestFailure) -> Page<TelephoneNumber, AvailableCursor> {
        try records.authorize(.findNumbers, caller: caller, resource: .common)
        if let error = query.flaw { throw .rejected(.field(error)) }
        var query = query
        if caller?.administers(query.ocn) != true { query.ocn = caller?.ocn }
        let now = records.now
        let limit = query.isConsecutive ? query.limit : max(1, min(query.limit, records.limits.searchSize))
        var search = AvailableSearch(self, query: query, now: now, limit: limit)
        await search.run()
        return Page(items: search.found, next: search.next, asOf: now)
    }
}

import Formats
import Hummingbird
import Registry
import RegistryHTTP

/// A list with a total, sorting across all of its pages, and downloads. The `list-top`, `list-head` and
/// `list-foot` partials show its display.
///
/// Any column can sort a list that is in memory as a whole. A longer list is paged by cursor, in its index's order.
struct SortedList<Item: Sendable>: Sendable {
    struct Column: Sendable {
        /// The value of the `sort` parameter, and the heading in downloads. A column without a key has neither use.
        var key = ""
        let title: String
        var style = ""
        var text: @Sendable (Item) -> String = { _ in "" }
    }

    let path: String
    /// The singular name of an entry, such as `customer`.
    let noun: String
    /// The key of the column by which the items arrive sorted, if there is one.
    var natural = ""
    var pageSize = 50
    let columns: [Column]

    /// The most entries that a page loads from the store in order to sort them.
    static var sortLimit: Int { 1_000 }

    /// How long a thorough search tries to fill one page.
    private static var thoroughTime: Duration { .seconds(2) }

    /// The query parameters that say where in the list a page is.
    static var place: Set<String> { ["cursor", "back", "page"] }

    /// The requested order, or `nil` for the natural one.
    func order(_ request: PageRequest) -> (column: Column, isDescending: Bool)? {
        guard let text = request.query["sort"], text != natural else { return nil }
        let key = text.dropping(prefix: "-")
        return columns.first { $0.key == key && !key.isEmpty }.map { ($0, text != key) }
    }

    /// One page of a whole list, in the requested order, and the display around its rows.
    func page(of items: [Item], _ request: PageRequest) -> (items: [Item], display: Display) {
        let last = max(1, (items.count + pageSize - 1) / pageSize)
        let number = min(max(1, request.query["page"].flatMap { Int($0) } ?? 1), last)
        let shown = Array(sorted(items, request).dropFirst((number - 1) * pageSize).prefix(pageSize))
        var display = frame(ListTotal(count: items.count), shown: shown.count, orders: nil, request)
        if number < last { display["more"] = address(request, adding: "page=\(number + 1)") }
        if number > 1 { display["previous"] = address(request, adding: "page=\(number - 1)") }
        if number > 2 { display["first"] = address(request) }
        if last > 1 { display["position"] = "page \(number) of \(ProgressText.grouped(last))" }
        return (shown, display)
    }

    /// Reads up to `limit` entries after a cursor, in the natural order or its opposite.
    typealias Reader =
        @Sendable (_ cursor: String?, _ limit: Int, _ isReversed: Bool) async throws -> (
            items: [Item], next: String?
        )

    /// One page of a stored list, and the display around its rows. `count` is called only for a list of several pages.
    ///
    /// A search starts with a quick look. If that stops before the page is full, `likely` adds what an index finds
    /// further on, and the page offers a thorough search, which starts over and lists each match in its place.
    func page(
        _ request: PageRequest,
        isReversible: Bool = false,
        read: Reader,
        count: () async throws -> ListTotal,
        likely: (_ shown: [Item]) async -> [Item] = { _ in [] }
    ) async throws -> (items: [Item], display: Display) {
        var total: ListTotal?
        if order(request) != nil { total = try await count() }
        if let total, total.isExact, total.count <= Self.sortLimit {
            var (items, next) = try await read(nil, Self.sortLimit, false)
            while let cursor = next, items.count <= Self.sortLimit {
                let more = try await read(cursor, Self.sortLimit, false)
                items += more.items
                next = more.next
            }
            return page(of: items, request)
        }
        let cursor = request.query["cursor"]
        let isReversed = isReversible && request.query["sort"] == "-" + natural
        let isQuick = cursor == nil && request.query["thorough"] == nil
        var (items, next) = try await read(cursor, pageSize, isReversed)
        let end = ContinuousClock.now + Self.thoroughTime
        while !isQuick, let start = next, items.count < pageSize, .now < end, !Reading.isAbandoned {
            let more = try await read(start, pageSize - items.count, isReversed)
            (items, next) = (items + more.items, more.next)
        }
        if !isQuick, cursor == nil, next == nil, !isReversed { return page(of: items, request) }
        let isSearch = !request.query.query(without: Self.place.union(["sort"])).isEmpty
        let isCutShort = isSearch && next != nil && items.count < pageSize
        if isCutShort, isQuick { items += await likely(items).prefix(pageSize - items.count) }
        if total == nil, cursor != nil || next != nil { total = try await count() }
        var known = total ?? ListTotal(count: items.count)
        if !known.isExact { known.count = max(known.count, items.count) }
        var display = frame(known, shown: items.count, next: next, isReversible: isReversible, request)
        display["stoppedAmong"] = isCutShort ? noun + "s" : ""
        if isCutShort, isQuick { (display["more"], display["thorough"]) = ("", address(request, adding: "thorough=1")) }
        // Only a search that has looked everywhere may say that nothing matches.
        display["hasNone"] = items.isEmpty && next == nil && cursor == nil
        display["hasNoMore"] = items.isEmpty && next == nil && cursor != nil
        return (items, display)
    }

    /// The display around the rows of a page that follows a cursor. The list has only its natural order and, if
    /// `isReversible`, the opposite one.
    private func frame(_ total: ListTotal, shown: Int, next: String?, isReversible: Bool, _ request: PageRequest)
        -> Display
    {
        let orders: Set<String> = isReversible ? [natural, "-" + natural] : []
        let fitsInMemory = total.isExact && total.count <= Self.sortLimit
        var display = frame(total, shown: shown, orders: fitsInMemory ? nil : orders, request)
        let cursor = request.query["cursor"]
        let trail = cursor == nil ? PageTrail.start : PageTrail(request.query.raw("back")) { _ in true }
        func link(_ cursor: String?, _ trail: PageTrail?) -> String {
            guard let cursor else { return address(request) }
            let back = trail.map { "&back=" + $0.text.percentEncoded } ?? ""
            return address(request, adding: "cursor=" + cursor.percentEncoded + back)
        }
        if next != nil || cursor != nil { display["isPartial"] = true }
        if let next { display["more"] = link(next, trail?.extended(by: cursor)) }
        if cursor != nil {
            display["first"] = address(request)
            if let previous = trail?.previous { display["previous"] = link(previous.cursor, previous.trail) }
        }
        return display
    }

    /// Whether the request is for a file instead of a page.
    func isDownload(_ request: PageRequest) -> Bool { request.http.method == .get && request.query["format"] != nil }

    func download(_ items: [Item], _ request: PageRequest) -> Response {
        file(request).response(rows: sorted(items, request).map(cells))
    }

    /// Streams a stored list in its natural order.
    func download(_ request: PageRequest, read: @escaping Reader) -> Response {
        file(request).response(from: String?.none) { cursor in
            let (items, next) = try await read(cursor, Self.sortLimit, false)
            return (items.map(cells), next.map { .some($0) })
        }
    }

    func file(_ request: PageRequest, adding more: [String] = []) -> TableDownload {
        TableDownload(String(path.dropFirst()), columns: columns.map(\.key).filter { !$0.isEmpty } + more, request)
    }

    func cells(_ item: Item) -> [String] { columns.filter { !$0.key.isEmpty }.map { $0.text(item) } }

    private func sorted(_ items: [Item], _ request: PageRequest) -> [Item] {
        guard let (column, isDescending) = order(request) else { return items }
        return TextSorting.indices(of: items.map(column.text), isDescending: isDescending).map { items[$0] }
    }

    /// `orders` has the values of `sort` that work for this list, or is `nil` if all do.
    private func frame(_ total: ListTotal, shown: Int, orders: Set<String>?, _ request: PageRequest) -> Display {
        let wanted = order(request).map { ($0.isDescending ? "-" : "") + $0.column.key } ?? natural
        let isRefused = wanted != natural && orders?.contains(wanted) == false
        let current = isRefused ? natural : wanted
        let heads = columns.filter { !$0.title.isEmpty }.map { column -> Display in
            let next = current == column.key ? "-" + column.key : column.key
            let isOffered = !column.key.isEmpty && orders?.contains(next) != false
            let direction = current == column.key ? "ascending" : current == "-" + column.key ? "descending" : ""
            return [
                "title": column.title, "style": column.style, "direction": column.key.isEmpty ? "" : direction,
                "address": isOffered ? address(request, without: ["sort"], adding: "sort=" + next) : "",
            ]
        }
        return [
            "heads": heads, "total": total.words(noun), "shown": "\(shown)", "position": "",
            "isPartial": shown < total.count, "hasEntries": shown > 0,
            "hasNone": shown == 0, "hasNoMore": false, "stoppedAmong": "", "thorough": "",
            "sortLimit": isRefused ? ProgressText.grouped(Self.sortLimit) : "", "first": "", "previous": "", "more": "",
            "csv": address(request, adding: "format=csv"), "xlsx": address(request, adding: "format=xlsx"),
        ]
    }

    /// The list's first page with the same filters.
    private func address(_ request: PageRequest, without names: Set<String> = [], adding more: String = "") -> String {
        let parts = [request.query.query(without: Self.place.union(names)), more].filter { !$0.isEmpty }
        return parts.isEmpty ? path : path + "?" + parts.joined(separator: "&")
    }
}

extension ListTotal {
    /// The count, rounded down if counting stopped somewhere beyond the limit.
    var shownCount: Int { isExact || count <= Self.limit ? count : (count - 1) / Self.limit * Self.limit }

    /// Such as `115 numbers`, `At least 500 numbers` or `More than 10,000 numbers`.
    func words(_ noun: String) -> String {
        if isExact { return CountWords.counted(count, noun) }
        if count > Self.limit { return "More than " + CountWords.counted(shownCount, noun) }
        return count == 0 ? "None found yet" : "At least " + CountWords.counted(count, noun)
    }
}

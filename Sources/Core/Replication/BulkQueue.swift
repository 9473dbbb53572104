/// Holds batches back, so that no more is in flight than a majority can acknowledge without much delay (I25).
struct BulkQueue {
    /// What one request costs: its share of the window, which is roughly its bytes, and its round trips.
    typealias Cost = (weight: Int, trips: UInt64)

    struct Waiting {
        let batch: Batch
        let since: Moment
        var rest: Range<Int>
        /// A batch counts as heavy until its first requests show otherwise.
        var weight = 4
    }

    /// Requests that started together.
    private struct Slice {
        let requests: Range<UInt64>
        let began: Moment
        var open: Int
        var cost: Cost
        /// What was in flight once they had started.
        var flight = 0
    }

    /// A batch is refused if those before it would take longer than this many microseconds.
    private static let longestWait: UInt64 = 15_000_000
    /// A backlog of this size never causes a refusal, because a hiccup can shrink the window for a moment.
    private static let shortBacklog = 20_000
    /// How many requests that end at once may run in a row, while single requests wait.
    private static let longestRun = 1_024

    private(set) var window = Window(size: 256, bounds: 64...32_768, target: 150_000)
    /// How many requests have not started.
    private(set) var count = 0
    private var waiting: [Waiting] = []
    private var slices: [Slice] = []
    private var flight = 0
    private var isOldestNext = false
    /// When a slice last left a part of its batch behind.
    private var splitAt: Moment?
    /// How many requests started at `movedAt`.
    private var startedLast = 0
    private var shrunkAt = Moment(microseconds: 0)
    /// When requests last started.
    private(set) var movedAt = Moment(microseconds: 0)

    var isBusy: Bool { !slices.isEmpty }

    private var sliceWeight: Int { min(window.size / 4, 2_048) }

    /// Slices that start together share a frame and are acknowledged together, which leaves the link idle for a round trip.
    /// A lone voter's reads end as they start, and no acknowledgment would start the next ones (I27).
    func hasRoom(at now: Moment) -> Bool {
        count > 0 && flight + sliceWeight <= window.size && (splitAt != now || !isBusy && startedLast < Self.longestRun)
    }

    func admits(_ batch: Batch, base: UInt64) -> Bool {
        let cost: Cost = slices.last?.cost ?? (1, 1)
        let rounds = Int(Self.longestWait / (cost.trips * (base + window.target)))
        return batch.items.count <= Batch.small
            || count <= max(Self.shortBacklog, rounds * window.size / cost.weight)
    }

    mutating func add(_ batch: Batch, at now: Moment) {
        waiting.append(Waiting(batch: batch, since: now, rest: batch.items.indices))
        count += batch.items.count
    }

    /// Takes the requests to start. The oldest and the shortest batch take turns, so neither kind can starve the other.
    mutating func takeSlice(at now: Moment) -> (batch: Batch, items: Range<Int>, since: Moment, weight: Int) {
        isOldestNext.toggle()
        let index = isOldestNext ? 0 : waiting.indices.min { waiting[$0].rest.count < waiting[$1].rest.count } ?? 0
        let next = waiting[index]
        let items = next.rest.prefix(sliceWeight / next.weight)
        waiting[index].rest.removeFirst(items.count)
        if waiting[index].rest.isEmpty { waiting.remove(at: index) } else { splitAt = now }
        let first = next.batch.first + UInt64(items.lowerBound)
        slices.append(Slice(requests: first..<first + UInt64(items.count), began: now, open: items.count, cost: (0, 1)))
        count -= items.count
        (startedLast, movedAt) = ((movedAt == now ? startedLast : 0) + items.count, now)
        return (next.batch, items, next.since, next.weight)
    }

    /// Charges the window for the slice that has just started, unless that has ended already.
    mutating func charge(_ cost: Cost, to batch: Batch) {
        guard let last = slices.indices.last, slices[last].cost.weight == 0 else { return }
        let weight = slices[last].open * cost.weight
        (slices[last].cost, slices[last].flight) = (cost, flight + weight)
        flight += weight
        if let index = waiting.firstIndex(where: { $0.batch.first == batch.first }) {
            waiting[index].weight = cost.weight
        }
    }

    mutating func ended(_ request: UInt64, at now: Moment, base: UInt64) {
        guard let index = slices.firstIndex(where: { $0.requests.contains(request) }) else { return }
        slices[index].open -= 1
        let slice = slices[index]
        flight -= slice.cost.weight
        // The last requests may be late only because their registers are contended.
        // A slice from before the window last shrank would report the same delay again.
        if slice.open == slice.requests.count / 4, slice.flight > 0, slice.began >= shrunkAt {
            let size = window.size
            window.note(
                slice.flight,
                delay: (now.microseconds - slice.began.microseconds) / slice.cost.trips,
                base: base
            )
            if window.size < size { shrunkAt = now }
        }
        if slice.open == 0 { slices.remove(at: index) }
    }

    mutating func removeWaiting(where isOver: (Waiting) -> Bool) -> [Waiting] {
        let removed = waiting.filter(isOver)
        waiting.removeAll(where: isOver)
        for entry in removed { count -= entry.rest.count }
        return removed
    }
}

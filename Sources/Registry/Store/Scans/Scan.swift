import Formats

/// A walk through this node's replica. Every list, search and survey reads through one.
///
/// It takes short steps on a thread that serves no requests. To start it, say how far it may go: `first`, `within` or
/// `whole`. Only `within` can stop early, and then it throws.
package struct Scan<Part: Sendable>: Sendable {
    /// Reads about `limit` rows, and says how many it read. `next` is `nil` at the end.
    fileprivate struct Step: Sendable {
        let read: @Sendable (any LocalView, _ limit: Int) -> (part: Part, rows: Int, next: Step?)
    }

    fileprivate let registers: any Registers
    fileprivate let start: Step
    fileprivate var stepSize: Int = 500

    /// Returns what the first `count` rows give, in one step. Unless the scan filters its rows, fewer mean its end.
    package func first(_ count: Int) async -> Part {
        await registers.reading { [start] in start.read($0, count).part }
    }

    /// The parts of a scan that throws `ScanStop` once it has read `rows` rows, or nobody waits for it any longer.
    package func within(rows: Int) -> ScanParts<Part, ScanStop> { ScanParts(self, rows: rows, stop: ScanStop()) }

    /// The parts of a scan that must not be left half done, such as a rule's check or the loading of a table.
    package var whole: ScanParts<Part, Never> { ScanParts(self, rows: .max, stop: nil) }

    package func inSteps(of rows: Int) -> Scan { Scan(registers: registers, start: start, stepSize: rows) }

    /// Moves the work on each part into its step, where it may look up records and delays no request.
    package func reading<Other>(_ work: @escaping @Sendable (Part, any LocalView) -> Other) -> Scan<Other> {
        Scan<Other>(registers: registers, start: Self.step(start, followedBy: work), stepSize: stepSize)
    }

    private static func step<Other>(_ step: Step, followedBy work: @escaping @Sendable (Part, any LocalView) -> Other)
        -> Scan<Other>.Step
    {
        Scan<Other>.Step { view, limit in
            let (part, rows, next) = step.read(view, limit)
            return (work(part, view), rows, next.map { Self.step($0, followedBy: work) })
        }
    }
}

extension Scan {
    /// Reads about as many rows as it is given, from a cursor on.
    typealias Reader<Cursor> = @Sendable (any LocalView, Cursor, Int) -> (part: Part, rows: Int, next: Cursor?)

    init<Cursor: Sendable>(_ registers: any Registers, from cursor: Cursor, read: @escaping Reader<Cursor>) {
        self.init(registers: registers, start: Self.step(from: cursor, read))
    }

    private static func step<Cursor: Sendable>(from cursor: Cursor, _ read: @escaping Reader<Cursor>) -> Step {
        Step { view, limit in
            let (part, rows, next) = read(view, cursor, limit)
            return (part, rows, next.map { Self.step(from: $0, read) })
        }
    }
}

/// A scan has used up its budget, its client has left, or its task was canceled. What it didn't read is unknown.
package struct ScanStop: Error {}

/// The parts that a scan's steps give. A scan without rows has none.
package struct ScanParts<Part: Sendable, Failure: Error>: AsyncSequence, AsyncIteratorProtocol {
    package typealias Element = Part

    private let scan: Scan<Part>
    private let stop: Failure?
    private let budget: Int
    private var step: Scan<Part>.Step?
    private var spent: Int = 0

    fileprivate init(_ scan: Scan<Part>, rows: Int, stop: Failure?) {
        (self.scan, self.stop, budget, step) = (scan, stop, rows, scan.start)
    }

    package func makeAsyncIterator() -> Self { self }

    package mutating func next(isolation: isolated (any Actor)?) async throws(Failure) -> Part? {
        guard let current = step else { return nil }
        // The first step always runs, so that a short scan never fails.
        if let stop, spent > 0, spent >= budget || Reading.isAbandoned { throw stop }
        let limit = Swift.max(1, Swift.min(scan.stepSize, budget - spent))
        let (part, rows, next) = await scan.registers.reading { current.read($0, limit) }
        (step, spent) = (next, spent + rows)
        return rows == 0 && next == nil ? nil : part
    }
}

extension ScanParts where Part: RangeReplaceableCollection, Failure == ScanStop {
    /// Joins the parts until they have `count` elements. A result with that many is complete.
    package func collected(upTo count: Int = .max) async -> Scanned<Part> {
        var found = Part()
        do {
            for try await part in self {
                found.append(contentsOf: part.prefix(count - found.count))
                if found.count == count { break }
            }
            return .complete(found)
        } catch {
            return .partial(found)
        }
    }
}

extension ScanParts where Part: RangeReplaceableCollection, Failure == Never {
    package func collected() async -> Part {
        var found = Part()
        for await part in self { found.append(contentsOf: part) }
        return found
    }
}

extension Reading {
    /// Runs work that goes on after the client of the current request has left.
    package static func withoutClient<Value>(_ work: () async -> Value) async -> Value {
        await $client.withValue(nil) { await work() }
    }
}

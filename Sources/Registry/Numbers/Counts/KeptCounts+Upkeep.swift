import Algorithms
import Numbering
import Replication
import Synchronization

/// Keeps the counts current and in the notes, so that neither a report nor a restart has much to count.
///
/// A note marks the position through which the saved counts have every change. So the work resumes after a crash or a
/// downgrade, and comes along with a copy of the store.
extension KeptCounts {
    /// More changes per second than this mean that the node is busy. Below it, the upkeep keeps up with scattered ones.
    private static let busyRate: Double = 300

    private var mark: LogMark { LogMark(records: records, prefix: NotePrefix.countedThrough.bytes) }

    /// Loads the saved counts. If a row is unreadable, the whole log is read again, which finds its thousand.
    func load() async {
        var position = await mark.load() ?? 0
        let saved = records.stored.scan(notes: ThousandCount.prefix).reading { rows, _ in
            rows.map { ThousandCount(row: $0) }
        }
        for await counts in saved.whole {
            if counts.contains(where: { $0 == nil }) { position = 0 }
            state.withLock { state in for case let count? in counts { state.table.note(count) } }
        }
        state.withLock { [position] in $0.position = position }
    }

    /// Runs until the task is canceled. It takes about a quarter of a core at most, and far less on a busy node.
    func run() async {
        var saved = await mark.load()
        repeat {
            var last = (position: records.status.feedPosition, time: ContinuousClock.now)
            saved = await update(from: saved) {
                let (position, now) = (records.status.feedPosition, ContinuousClock.now)
                // A few changes within one short pause say nothing about the rate.
                let seconds = max(0.05, (now - last.time) / .seconds(1))
                let isBusy = Double(position) - Double(last.position) > Self.busyRate * seconds
                last = (position, now)
                try await Task.sleep(for: .milliseconds(isBusy ? 2_000 : 15))
            }
        } while (try? await Task.sleep(for: .seconds(10))) != nil
    }

    /// Counts and saves what has changed, and returns the position of the stored mark. It stops if `pause` throws.
    @discardableResult
    package func update(from saved: UInt64?, pausing pause: () async throws -> Void) async -> UInt64? {
        do {
            let start = records.now
            for try await _ in changes.within(rows: .max).dropFirst() { try await pause() }
            let (now, position) = (records.now, state.withLock { $0.position })
            let (due, unsaved) = await records.stored.reading { [self] _ in
                let table = state.withLock { $0.table }
                let unsaved = table.stretches(in: Census.everything).filter { !$0.standing(at: now).isSaved }.lazy
                    .flatMap(\.counts).filter {
                        !$0.isSaved && $0.isCurrent(at: now)
                    }
                return (
                    self.due(in: [Census.everything], of: table, unsettled: [], at: now), Array(unsaved.map(\.thousand))
                )
            }
            for part in unsaved.chunks(ofCount: 500) { try await save(part) }
            for try await counts in recounts(of: due, at: { [records] in records.now }).within(rows: .max) {
                try await save(counts.map(\.thousand))
                // A long round must not leave hours of the log to the next report.
                for try await _ in changes.within(rows: .max) {}
                try await pause()
            }
            state.withLock { $0.completeAt = start }
            return await mark.advance(from: saved, to: position)
        } catch {
            return saved
        }
    }

    private func save(_ thousands: some Collection<UInt64> & Sendable) async throws(Setback) {
        guard records.hasRoom else { throw .temporary("the store takes no writes") }
        let (new, old) = await records.stored.reading { [self] view in
            var (new, old) = ([[UInt8]](), [[UInt8]]())
            for thousand in thousands {
                let count = state.withLock { state in
                    state.table.update(thousand) { $0.isSaved = true }
                    return state.table[thousand]
                }
                guard let (head, row) = count.map({ ($0.head, $0.row) }) else { continue }
                new.append(row)
                old += view.notes(prefix: head, from: head, limit: .max)
            }
            return (new, old)
        }
        await records.stored.replaceNotes(old, with: new)
    }
}

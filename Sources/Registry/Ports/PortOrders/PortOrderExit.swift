import Algorithms
import Numbering
import Replication
import Wire

/// Removes numbers from their port orders when a command ends the numbers' ports. The commands that end ports are
/// locks, registry holds and cancellations.
///
/// A port order is authoritative for its numbers, so a command that ends a port is first refused with `portOrdered`.
/// The `portOrdered` refusal also shows that the number's own rules permit the command, and that the number is the
/// caller's. After the refusal, both single and bulk actions use this type to remove all affected numbers in one change
/// to the order and then run the commands again.
final class PortOrderExit: Sendable {
    private let portOrderBook: PortOrderBook
    private var records: Records { portOrderBook.records }
    private let caller: Caller
    /// The ID under which orders remember the removal, if the numbers themselves don't remember the request.
    private let requestID: RequestID?

    init(_ portOrderBook: PortOrderBook, caller: Caller, rememberedAs requestID: RequestID? = nil) {
        self.requestID = requestID
        self.portOrderBook = portOrderBook
        // The number's own rules have permitted the command, so a key that can lock needs no scope to cancel.
        var unlimited: Caller = caller
        unlimited.scopes = nil
        self.caller = unlimited
    }

    // MARK: - One number

    func run(_ command: Command<NumberRecord>, on number: TelephoneNumber) async throws(RequestFailure) -> Versioned<
        NumberRecord
    > {
        do throws(RequestFailure) {
            return try await records.run(command)
        } catch {
            guard case .rejected(.portOrdered(let id)) = error else { throw error }
            let order = try await records.run(removal(of: [number], from: id)).record
            let answers = await records.guarding([command]) { gated in
                [await Answer.of { try await records.attempt(retry(gated[0], after: order)) }]
            }
            return try answers[0].get()
        }
    }

    // MARK: - Many numbers

    /// Runs the commands that a port order blocked. `commands[i]` belongs to `results[i]`.
    func rerun(
        _ commands: [Command<NumberRecord>],
        blockedIn results: [JobReport.Result]
    ) async -> [JobReport.Result] {
        var results = results
        let retries = await remove(blockedIn: &results) { await records.run(oneOrMore: $0) }.flatMap { indices, order in
            indices.map { (index: $0, order: order) }
        }
        for part in retries.chunks(ofCount: Records.batchSize) {
            let orders = Dictionary(part.map { (commands[$0.index].key, $0.order) }) { first, _ in first }
            let answers = await records.guarding(part.map { commands[$0.index] }) { guarded in
                let retried = guarded.map { retry($0, after: orders[$0.key]) }
                return zip(retried, await records.outcomes(of: retried)).map { $0.answer($1) }
            }
            for (entry, answer) in zip(part, answers) { results[entry.index].outcome = Jobs.outcome(.other(answer)) }
        }
        return results
    }

    /// Reports what `rerun` would do, and writes nothing.
    func dryRun(blockedIn results: [JobReport.Result]) async -> [JobReport.Result] {
        var results = results
        _ = await remove(blockedIn: &results) { await records.dryRun($0) }
        return results
    }

    /// Completes cancellations that a port order blocked. A cancellation only has to remove the number from the order.
    func cancel(blockedIn results: [JobReport.Result]) async -> [JobReport.Result] {
        var results = results
        let removed = await remove(blockedIn: &results) { await records.run(oneOrMore: $0) }
        await portOrderBook.settleFirst(
            removed.map { indices, order in (indices.map { results[$0].number }, order) }
        )
        return results
    }

    /// Has `run` remove the blocked numbers from all of their port orders, and gives each number its removal's outcome.
    ///
    /// - Returns: The orders that have let their numbers go, each with the indices of those numbers.
    private func remove(
        blockedIn results: inout [JobReport.Result],
        _ run: ([Command<PortRecord>]) async -> [Answer<Versioned<PortRecord>>]
    ) async -> [(indices: [Int], order: PortRecord)] {
        var blocked: [Identifier: [Int]] = [:]
        for (index, result) in results.enumerated() {
            if case .rejected(.portOrdered(let id)) = result.outcome { blocked[id, default: []].append(index) }
        }
        let groups = blocked.sorted { $0.value[0] < $1.value[0] }
        let answers = await run(groups.map { id, indices in removal(of: indices.map { results[$0].number }, from: id) })
        var removed: [(indices: [Int], order: PortRecord)] = []
        for (indices, answer) in zip(groups.map(\.value), answers) {
            var outcome = JobReport.Outcome.done(version: 0)
            do { removed.append((indices, try answer.get().record)) } catch {
                outcome = Jobs.outcome(.other(.failure(error)))
            }
            for index in indices { results[index].outcome = outcome }
        }
        return removed
    }

    // MARK: - Commands

    /// Returns a command that removes the given numbers from a port order, if they are still in it.
    ///
    /// Numbers never return to an order, so the command is idempotent without the caller's request ID, which all parts
    /// of a job share. The command specifies the order's current version, so a gaining carrier cannot block the command
    /// with a burst of changes.
    private func removal(of numbers: [TelephoneNumber], from id: Identifier) -> Command<PortRecord> {
        // A cancellation depends on neither the porting policy nor the business calendar.
        let template = ChangePort(
            context: records.context(
                requestID.map { RegistryRequest(id: $0, caller: caller) } ?? records.ownRequest(of: caller)
            ),
            step: .cancel,
            numbers: numbers,
            policy: PortingPolicy(),
            calendar: BusinessCalendar(zone: .utc, plan: records.tables.policy.numbering.customs(of: nil))
        )
        return Command(key: RegisterKeys.key(portOrder: id)) { [customer = caller.customer] current, version in
            guard let current else { return .refuse(.notFound) }
            // This refusal makes `Records.run` record the deadline that has passed, and try again.
            guard !current.isOvertaken(by: template.context.now) else { return .refuse(.portOrderUnread(id)) }
            let remaining = (template.numbers ?? []).filter { number in
                if case .left = current.fate(of: number) { false } else { true }
            }
            guard !remaining.isEmpty else { return .repeated(current) }
            var change = template
            change.numbers = remaining
            change.customer = customer
            change.context.expectedVersion = version
            return change.decide(current: current, version: version)
        }
    }

    /// Returns the command, set up to run against the port order as it stands after the numbers were removed. The order
    /// is passed in because a dry run does not store it.
    private func retry(_ command: Command<NumberRecord>, after order: PortRecord?) -> Command<NumberRecord> {
        records.restricted([command])[0].under(order, at: records.now)
    }
}

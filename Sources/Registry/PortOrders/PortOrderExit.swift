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
    private let orderBook: OrderBook
    private var records: Records { orderBook.records }
    private let caller: Caller
    /// The ID under which orders remember the removal, if the numbers themselves don't remember the request.
    private let requestID: RequestID?

    init(_ orderBook: OrderBook, caller: Caller, rememberedAs requestID: RequestID? = nil) {
        self.requestID = requestID
        self.orderBook = orderBook
        self.caller = caller
    }

    // MARK: - One number

    func run(_ command: Command<NumberRecord>, on number: TelephoneNumber) async -> Answer<Versioned<NumberRecord>> {
        let answer = await records.run(command)
        guard case .rejected(.portOrdered(let id)) = answer else { return answer }
        return await records.run(removal(of: [number], from: id)).flatMap { order in
            await RouteGuard(records).run([command]) { [await records.attempt(retry($0[0], after: order.record))] }[0]
        }
    }

    // MARK: - Many numbers

    /// Runs the commands that a port order blocked. `commands[i]` belongs to `results[i]`.
    func rerun(
        _ commands: [Command<NumberRecord>],
        blockedIn results: [OrderReport.Result]
    ) async -> [OrderReport.Result] {
        await resolve(results) { removal, indices in
            await records.run(removal).flatMap { order in
                var outcomes: [OrderReport.Outcome] = []
                for part in indices.parts(of: OrderBook.partSize) {
                    let retries = part.map { retry(commands[$0], after: order.record) }
                    for (command, outcome) in zip(retries, await records.outcomes(of: retries)) {
                        outcomes.append(Orders.outcome(.other(command.answer(outcome))))
                    }
                }
                return .done(outcomes, isReplay: false)
            }
        }
    }

    /// Reports what `rerun` would do, and writes nothing.
    func dryRun(blockedIn results: [OrderReport.Result]) async -> [OrderReport.Result] {
        await resolve(results) { removal, indices in
            let answer = await records.dryRun([removal]).first ?? .unavailable(.noQuorum)
            return answer.map { _ in indices.map { _ in OrderReport.Outcome.done(version: 0) } }
        }
    }

    /// Completes cancellations that a port order blocked. A cancellation only has to remove the number from the order.
    func cancel(blockedIn results: [OrderReport.Result]) async -> [OrderReport.Result] {
        await resolve(results) { removal, indices in
            await records.run(removal).flatMap { order in
                await orderBook.settleFirst(indices.map { results[$0].number }, under: order.record)
                return .done(indices.map { _ in OrderReport.Outcome.done(version: 0) }, isReplay: false)
            }
        }
    }

    /// Replaces the results of the commands that port orders blocked, processing one port order at a time.
    ///
    /// `finish` receives the command that removes the numbers from one order, and the indices of those numbers.
    /// `finish` returns the outcome for each number.
    private func resolve(
        _ results: [OrderReport.Result],
        _ finish: (Command<PortOrderRecord>, [Int]) async -> Answer<[OrderReport.Outcome]>
    ) async -> [OrderReport.Result] {
        var blocked: [Identifier: [Int]] = [:]
        for (index, result) in results.enumerated() {
            if case .rejected(.portOrdered(let id)) = result.outcome { blocked[id, default: []].append(index) }
        }
        var resolved = results
        for (id, indices) in blocked.sorted(by: { $0.value[0] < $1.value[0] }) {
            let answer = await finish(removal(of: indices.map { results[$0].number }, from: id), indices)
            do {
                for (index, outcome) in zip(indices, try answer.value()) { resolved[index].outcome = outcome }
            } catch {
                let failure = Orders.outcome(.other(Answer(error)))
                for index in indices { resolved[index].outcome = failure }
            }
        }
        return resolved
    }

    // MARK: - Commands

    /// Returns a command that removes the given numbers from a port order, if they are still in it.
    ///
    /// Numbers never return to an order, so the command is idempotent without the caller's request ID, which all parts
    /// of a job share. The command specifies the order's current version, so a gaining carrier cannot block the command
    /// with a burst of changes.
    private func removal(of numbers: [TelephoneNumber], from id: Identifier) -> Command<PortOrderRecord> {
        // A cancellation depends on neither the porting policy nor the business calendar.
        let template = ChangePortOrder(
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
    private func retry(_ command: Command<NumberRecord>, after order: PortOrderRecord) -> Command<NumberRecord> {
        records.forks.guarding(records.isTimeCertain ? command : command.endingNothing).under(order, at: records.now)
    }
}

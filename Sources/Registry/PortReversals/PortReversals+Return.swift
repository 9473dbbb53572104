import Numbering
import Paxos
import Replication
import Wire

/// Returns the numbers of approved reversals. Any live node can do this work, and the work is idempotent.
extension PortReversals {
    /// How often a number is tried before the reversal is left to the background work. An attempt fails if the number
    /// changes after its history was read.
    private static let attempts = 3
    /// How many milliseconds after the approval a number is given up if no node has its version from before the port.
    private static let historyTimeout: Int64 = 3_600_000

    /// Carries out the reversal in `answer` if it is approved, and returns its latest state.
    func carriedOut(_ answer: Answer<Versioned<PortReversalRecord>>) async -> Answer<Versioned<PortReversalRecord>> {
        guard case .done(let entry, let isReplay) = answer, entry.record.state == .approved, !records.isDryRun
        else { return answer }
        // Register this work as in progress, as ports do, so that an OCN's deactivation waits for it.
        let generation = records.inFlight.enter()
        defer { records.inFlight.leave(generation) }
        var reversal = entry.record
        var skipped: [String: [TelephoneNumber]] = [:]
        do {
            reversal.port.losing =
                try await succession(of: reversal.port.losing, reversal).last?.scope.target ?? reversal.port.losing
            for part in reversal.numbers.parts(of: OrderBook.partSize) {
                let refusals = try await giveBack(Array(part), reversal)
                for number in part {
                    if let refusal = refusals[number] { skipped[refusal.code, default: []].append(number) }
                }
            }
        } catch {
            return answer
        }
        await closeObsoleteRequests(about: reversal.port)
        var finish = FinishReversal(context: records.context(records.ownRequest), skipped: skipped)
        finish.losing = reversal.port.losing
        let key = RegisterKeys.key(portReversal: entry.record.id)
        guard case .done(let finished, _) = await records.run(key, finish.decide) else { return answer }
        return .done(finished, isReplay: isReplay)
    }

    /// Returns the mergers that have replaced a carrier since the port. While one is running, the reversal waits.
    private func succession(of carrier: OCN, _ reversal: PortReversalRecord) async throws -> [MergerRecord] {
        let chain = try await mergers.succession(of: carrier, at: reversal.port, for: reversal.numbers)
        guard chain.last?.state != .running else { throw Setback.temporary("a merger must end first") }
        return chain
    }

    /// Returns the refusals of the numbers that stay, or throws if the work must be tried again later.
    private func giveBack(
        _ numbers: [TelephoneNumber],
        _ reversal: PortReversalRecord
    ) async throws -> [TelephoneNumber: Refusal] {
        var refusals: [TelephoneNumber: Refusal] = [:]
        var open = numbers
        for _ in 0..<Self.attempts where !open.isEmpty {
            var found: [Returning] = []
            for number in open {
                let key = RegisterKeys.key(number)
                let current = records.registers.local(key)?.version
                let tenures = await Tenures.read(key, in: records, through: current)
                // An interrupted run may have returned the number, which may have changed again since.
                guard tenures.reversal(of: reversal.port) == nil else { continue }
                // If the port is due but not stored yet, the current record is the one before the port. If the number has
                // moved on, `ReverseNumber` refuses.
                let isStored = tenures.reversiblePort?.id == reversal.port
                if let current, let former = isStored ? tenures.restorable : NumberRecord(content: current.content) {
                    found.append((former, current.number, tenures.lastPort))
                } else if reversal.updatedAt.adding(milliseconds: Self.historyTimeout) < records.now {
                    refusals[number] = .notFound
                } else {
                    throw Setback.temporary("no node has a number's version from before the port")
                }
            }
            open = []
            for group in Dictionary(grouping: found, by: \.former.ocn).values {
                for (entry, answer) in zip(group, await records.runInBulk(try await commands(for: group, reversal))) {
                    switch answer {
                    case .written, .other(.done): break
                    case .other(.rejected(.versionMismatch)): open.append(entry.former.number)
                    case .other(let answer): refusals[entry.former.number] = try answer.finalRefusal()
                    }
                }
            }
        }
        guard open.isEmpty else { throw Setback.temporary("some numbers keep changing") }
        return refusals
    }

    /// What a number's history says about its reversal, as of version `seen`.
    private typealias Returning = (former: NumberRecord, seen: UInt64, lastPort: NumberPort?)

    /// Returns the commands for numbers that had the same carrier before the port.
    private func commands(
        for numbers: [Returning],
        _ reversal: PortReversalRecord
    ) async throws -> [Command<NumberRecord>] {
        let context = records.context(records.ownRequest)
        let carrier = numbers.first?.former.ocn ?? reversal.port.losing
        let chain = try await succession(of: carrier, reversal)
        let formers = try await mergers.follow(chain, with: numbers.map(\.former))
        var customers: Set<CustomerID> = []
        for id in Set(formers.compactMap(\.customer)) {
            let customer = try await records.latest(RegisterKeys.key(id), as: CustomerRecord.self).value()
            if customer?.record.isRemoved == false { customers.insert(id) }
        }
        // A merger that has started since may be the reason that a customer is gone, and changes who gets the numbers.
        let losing = reversal.port.losing
        guard try await succession(of: losing, reversal).last?.scope.target ?? losing == losing else {
            throw Setback.temporary("a merger has replaced the losing carrier")
        }
        return zip(numbers, formers).map { number, former in
            var reverse = ReverseNumber(
                context: context,
                port: reversal.port,
                losingRecord: records.tables.ocn(losing)?.record,
                former: former,
                seen: number.seen,
                hasCustomer: former.customer.map(customers.contains) ?? false
            )
            reverse.lastPort = number.lastPort
            return Command(key: RegisterKeys.key(former.number), decide: reverse.decide)
        }
    }

    /// Completes the unanswered requests whose numbers have all gone back through other reversals.
    func closeObsoleteRequests(about port: CompletedPort) async {
        let prefix = RegistryIndex.openReversals(of: port.losing)
        let unexpired = prefix + RegistryIndex.text(of: records.now.millisecondsSinceEpoch)
        let rows = await records.registers.scanIndex(prefix: prefix, after: unexpired, limit: records.limits.pageSize)
        requests: for request in entries(rows).map(\.record) where request.port == port {
            for number in request.numbers where await !isBack(number, from: port) { continue requests }
            var finish = FinishReversal(context: records.context(records.ownRequest), skipped: [:])
            finish.isObsolete = true
            _ = await records.run(RegisterKeys.key(portReversal: request.id), finish.decide)
        }
    }

    /// Whether the local replica shows that a number went back.
    func isBack(_ number: TelephoneNumber, from port: CompletedPort) async -> Bool {
        let latest = records.local(RegisterKeys.key(number), as: NumberRecord.self)?.record.port
        if CompletedPort(latest) == port { return latest?.isReversed == true }
        // A later port has replaced this one in the number's record.
        return await reversals(about: .number(number)).contains {
            $0.record.port == port && $0.record.state == .completed
        }
    }
}

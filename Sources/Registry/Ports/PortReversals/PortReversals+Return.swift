import Algorithms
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

    /// Carries out a reversal if it is approved, and returns its latest state.
    func carriedOut(_ entry: Versioned<PortReversalRecord>) async -> Versioned<PortReversalRecord> {
        guard entry.record.state == .approved,
            !records.isDryRun || RouteWatch.current != nil
        else { return entry }
        return await records.deciding(confirming: records.grounds(against: entry.record.port.losing)) {
            var skipped: [String: [TelephoneNumber]] = [:]
            var receivers: Set<OCN> = []
            for part in entry.record.numbers.chunks(ofCount: Records.batchSize) {
                guard
                    let refusals = try? await giveBack(
                        Array(part),
                        entry.record.port,
                        approvedAt: entry.record.updatedAt,
                        to: &receivers
                    )
                else { return entry }
                for number in part {
                    if let refusal = refusals[number] { skipped[refusal.code, default: []].append(number) }
                }
            }
            // A dry run needs only the numbers.
            guard !records.isDryRun else { return entry }
            await closeObsoleteRequests(about: entry.record.port)
            var finish = FinishReversal(context: records.context(records.ownRequest), skipped: skipped)
            if receivers.count == 1 { finish.losing = receivers.first }
            let key = RegisterKeys.key(portReversal: entry.record.id)
            guard var finished = try? await records.run(key, finish.decide) else { return entry }
            finished.isReplay = entry.isReplay
            return finished
        }
    }

    /// Keeps a request open until the losing carrier has a route for its numbers.
    func requireRoutes(forReturning numbers: [TelephoneNumber], _ port: CompletedPort) async throws(RequestFailure) {
        let doubtful = ports.routes.lackingDefault(numbers, at: records.tables.ocn(port.losing)?.record)
        guard !doubtful.isEmpty else { return }
        guard let refusals = await trial(ofReturning: doubtful, port).refusals else { throw records.unreachable }
        let stranded = doubtful.filter { refusals[$0]?.isAboutRouting == true }
        try refuse(RouteGuard.refusal(stranding: stranded, at: port.losing))
    }

    /// Says what a return would do. There are no `refusals` if that can't be found out now.
    func trial(ofReturning numbers: [TelephoneNumber], _ port: CompletedPort) async -> (
        refusals: [TelephoneNumber: Refusal]?, impact: RouteImpact
    ) {
        let trial = PortReversals(records: Records(forDryRunsOf: records), ports: ports)
        var receivers: Set<OCN> = []
        return await RouteWatch.trial {
            try? await trial.giveBack(numbers, port, approvedAt: records.now, to: &receivers)
        }
    }

    /// Returns the refusals of the numbers that stay, or throws if the work must be tried again later. `receivers` gains
    /// the carriers that the numbers go to.
    private func giveBack(
        _ numbers: [TelephoneNumber],
        _ port: CompletedPort,
        approvedAt: Timestamp,
        to receivers: inout Set<OCN>
    ) async throws -> [TelephoneNumber: Refusal] {
        var refusals: [TelephoneNumber: Refusal] = [:]
        var open = numbers
        // Mergers may send the numbers to any carrier.
        let source = records.source(ofValuesFor: nil)
        for _ in 0..<Self.attempts where !open.isEmpty {
            var found: [Returning] = []
            for number in open {
                let key = RegisterKeys.key(number)
                let current = records.registers.local(key)?.version
                let tenures = await Tenures.read(key, in: source, through: current)
                // An interrupted run may have returned the number, which may have changed again since.
                guard tenures.reversal(of: port) == nil else { continue }
                // If the port is due but not stored yet, the current record is the one before the port. If the number has
                // moved on, `ReverseNumber` refuses.
                let isStored = tenures.reversiblePort?.id == port
                if let current, let former = isStored ? restorable(tenures) : NumberRecord(content: current.content) {
                    found.append((former, current.number, tenures.lastPort))
                } else if approvedAt.adding(milliseconds: Self.historyTimeout) < records.now {
                    refusals[number] = .notFound
                } else {
                    throw Setback.temporary("no node has a number's version from before the port")
                }
            }
            open = []
            let returns = try await commands(for: found, port)
            receivers.formUnion(returns.map(\.port.losing))
            let commands = returns.map { Command(key: RegisterKeys.key($0.former.number), decide: $0.decide) }
            for (number, answer) in zip(returns.map(\.former.number), await records.runInBulk(commands)) {
                switch answer {
                case .written, .other(.success): break
                case .other(.failure(.rejected(.versionMismatch))): open.append(number)
                case .other(let answer): refusals[number] = try answer.finalRefusal()
                }
            }
        }
        guard open.isEmpty else { throw Setback.temporary("some numbers keep changing") }
        return refusals
    }

    private func restorable(_ tenures: Tenures) -> NumberRecord? {
        let order = tenures.restorable?.boundOrder.flatMap(ports.portOrderBook.localPortOrder)
        return tenures.restorable?.asHeld(by: tenures.lastPort?.losing, order: order)
    }

    /// What a number's history says about its reversal, as of version `seen`.
    private typealias Returning = (former: NumberRecord, seen: UInt64, lastPort: NumberPort?)

    /// Returns the commands that give each number to the carrier that lost it, or to that carrier's successor.
    private func commands(for numbers: [Returning], _ port: CompletedPort) async throws -> [ReverseNumber] {
        let context = records.context(records.ownRequest)
        let losers = numbers.map { (number: $0.former.number, carrier: $0.former.ocn ?? port.losing) }
        let chains = try await mergers.successions(at: port, of: losers)
        let formers = try await mergers.restorable(numbers.map(\.former), after: chains)
        // A merger that has started since may be the reason that a customer is gone, and changes who gets the numbers.
        guard try await mergers.successions(at: port, of: losers).map(\.count) == chains.map(\.count) else {
            throw Setback.temporary("a merger has replaced the losing carrier")
        }
        return numbers.indices.map { index in
            var port = port
            port.losing = chains[index].last?.scope.target ?? losers[index].carrier
            var reverse = ReverseNumber(
                context: context,
                port: port,
                losingRecord: records.tables.ocn(port.losing)?.record,
                former: formers[index].record,
                seen: numbers[index].seen,
                hasCustomer: formers[index].hasCustomer
            )
            reverse.lastPort = numbers[index].lastPort
            return reverse
        }
    }

    /// Completes the unanswered requests whose numbers have all gone back through other reversals.
    func closeObsoleteRequests(about port: CompletedPort) async {
        let prefix = RegistryIndex.openReversals(of: port.losing)
        let unexpired = prefix + RegistryIndex.text(of: records.now.millisecondsSinceEpoch)
        let rows = await records.registers.scan(index: prefix, after: unexpired).first(records.limits.pageSize)
        var endings: [Command<PortReversalRecord>] = []
        requests: for request in entries(rows).map(\.record) where request.port == port {
            for number in request.numbers where await !isBack(number, from: port) { continue requests }
            var finish = FinishReversal(context: records.context(records.ownRequest), skipped: [:])
            finish.isObsolete = true
            endings.append(Command(key: RegisterKeys.key(portReversal: request.id), decide: finish.decide))
        }
        _ = await records.run(oneOrMore: endings)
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

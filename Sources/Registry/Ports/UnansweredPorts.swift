import Numbering
import Paxos
import Replication
import Wire

/// Runs `JudgeSilence` for the requests that silence would approve.
struct UnansweredPorts: Sendable {
    private static let feature: String = "ports that wait for a verdict"
    /// A request that is answered within so many milliseconds needs no second deadline.
    private static let answerTime: Int64 = 600_000

    /// A request has no second deadline while a node may run 0.6.0. It is then judged so many milliseconds before its first.
    private static let lastMinute: Int64 = 60_000

    let records: Records

    /// Any node gives a request its second deadline. Each gets one, because a later date can let silence approve it.
    var waits: BackgroundTask {
        task("verdict-deadlines", every: .seconds(60), within: Int64(PortRecord.horizon) * 86_400_000) { request in
            guard records.isUpgraded, request.verdictBy != end(of: request) else { return nil }
            return Due(
                since: request.placedAt.adding(milliseconds: Self.answerTime),
                by: .inTurn(request.asked.first?.value ?? 0)
            )
        } step: { request in
            try await records.startUsing(Self.feature)
            return .wait(until: end(of: request))
        }
    }

    var verdicts: BackgroundTask {
        task("verdicts", every: .seconds(1), within: Self.lastMinute) { request in
            guard request.silence == .approves, records.status.isCaughtUp,
                records.refusalOfPrivateData(of: request.losing) == nil,
                request.details.accountNumber?.isSealed != true
            else { return nil }
            // Other companies' nodes would never use their turns.
            return Due(
                since: request.respondBy.adding(milliseconds: request.verdictBy == nil ? -Self.lastMinute : 0),
                by: records.isShared ? .everyNode : .inTurn(request.asked.first?.value ?? 0)
            )
        } step: { request in
            .decide(rejecting: await records.verdict(on: request)?.unproven ?? [], request.details)
        }
    }

    private func end(of request: PortRecord) -> Timestamp {
        // A deadline is the midnight that ends a business day, so the day that it begins can be the further one.
        records.calendar(of: request.asked.first).end(ofBusinessDays: 1, after: request.respondBy)
    }

    private func task(
        _ name: String,
        every interval: Duration,
        within milliseconds: Int64,
        due: @escaping @Sendable (PortRecord) -> Due?,
        step: @escaping @Sendable (PortRecord) async throws -> JudgeSilence.Step
    ) -> BackgroundTask {
        BackgroundTask(
            name,
            on: records,
            .init(every: interval, concurrency: 16),
            list: .keys {
                await records.timedPorts(through: records.now.adding(milliseconds: milliseconds)) {
                    request(in: $0).flatMap(due) != nil
                }
            },
            due: { request(in: $0).flatMap(due) },
            step: { item in
                await Setback.of {
                    guard let request = request(in: item) else { return }
                    let judge = JudgeSilence(
                        context: records.context(records.ownRequest),
                        step: try await step(request)
                    )
                    try await records.run(onPortOf: item, judge.decide, judge.decide)
                }
            }
        )
    }

    /// A number without a customer has no account to compare.
    private func request(in item: WorkItem) -> PortRecord? {
        guard let (port, number) = item.port(at: records.now), port.state == .requested,
            number == nil || number?.customer != nil
        else { return nil }
        return port
    }
}

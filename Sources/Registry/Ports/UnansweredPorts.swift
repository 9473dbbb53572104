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

    private struct Request {
        let number: TelephoneNumber?
        let losing: OCN?
        let details: PortDetails
        let silence: PortSilence
        let madeAt: Timestamp
        let respondBy: Timestamp
        let verdictBy: Timestamp?
    }

    let records: Records

    /// Any node gives a request its second deadline. An order always gets one, because a later date can let silence approve it.
    var waits: BackgroundTask {
        task("verdict-deadlines", every: .seconds(60), within: Int64(PortOrderRecord.horizon) * 86_400_000) { request in
            guard records.isUpgraded, request.verdictBy != end(of: request) else { return nil }
            return Due(
                since: request.madeAt.adding(milliseconds: Self.answerTime),
                by: .inTurn(request.number?.value ?? 0)
            )
        } step: { _, request in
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
                by: records.isShared ? .everyNode : .inTurn(request.number?.value ?? 0)
            )
        } step: { item, request in
            var verdict: PortVerdict?
            if RegisterKeys.number(item.key) != nil {
                verdict = item.record(as: NumberRecord.self).flatMap(records.verdict(onPortOf:))
            } else if let order = item.record(as: PortOrderRecord.self) {
                verdict = await records.verdict(on: order)
            }
            return .decide(rejecting: verdict?.unproven ?? [], request.details)
        }
    }

    private func end(of request: Request) -> Timestamp {
        // A deadline is the midnight that ends a business day, so the day that it begins can be the further one.
        records.calendar(of: request.number).end(ofBusinessDays: 1, after: request.respondBy)
    }

    private func task(
        _ name: String,
        every interval: Duration,
        within milliseconds: Int64,
        due: @escaping @Sendable (Request) -> Due?,
        step: @escaping @Sendable (WorkItem, Request) async throws -> JudgeSilence.Step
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
                        step: try await step(item, request)
                    )
                    if RegisterKeys.number(item.key) == nil {
                        try await records.run(item.key, judge.decide(order:version:))
                    } else {
                        try await records.run(item.key, judge.decide(number:version:))
                    }
                }
            }
        )
    }

    private func request(in item: WorkItem) -> Request? {
        guard RegisterKeys.number(item.key) != nil else {
            guard let order = item.record(as: PortOrderRecord.self), order.state == .requested,
                !order.isOvertaken(by: records.now)
            else { return nil }
            return Request(
                number: order.asked.first,
                losing: order.losing,
                details: order.details,
                silence: order.silence,
                madeAt: order.placedAt,
                respondBy: order.respondBy,
                verdictBy: order.verdictBy
            )
        }
        guard let record = item.record(as: NumberRecord.self)?.settled(at: records.now), record.customer != nil,
            let port = record.port, port.state == .requested, port.silence == .approves, let respondBy = port.deadline
        else { return nil }
        return Request(
            number: record.number,
            losing: record.ocn,
            details: port.details,
            silence: port.silence,
            madeAt: port.requestedAt,
            respondBy: respondBy,
            verdictBy: port.verdictBy
        )
    }
}

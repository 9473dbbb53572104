import Algorithms
import Numbering
import Replication
import Wire

/// Makes every command on a number account for the number's port order, so that commands need not know about orders.
extension NumberRecord {
    static func guarding(_ command: Command<Self>, at now: Timestamp) -> Command<Self> { command.under(nil, at: now) }

    static func dependencies(of refusals: [Refusal], in records: Records) async -> [Refusal: Answer<
        Command<Self>.Variant
    >] {
        let ids = refusals.compactMap { refusal -> Identifier? in
            if case .portOrderUnread(let id) = refusal { id } else { nil }
        }.uniqued(on: \.self)
        guard !ids.isEmpty else { return [:] }
        var variants: [Refusal: Answer<Command<Self>.Variant>] = [:]
        for (id, answer) in zip(ids, await PortRecord.latest(ids, in: records)) {
            variants[.portOrderUnread(id)] = answer.map { order in
                { @Sendable in $0.under(order.record, at: records.now) }
            }
        }
        return variants
    }
}

extension Command<NumberRecord> {
    /// Wraps this command for one order. `order` is `nil` if the port order has not been read yet.
    func under(_ order: PortRecord?, at now: Timestamp) -> Command {
        Command(key: key) { [decide] current, version in
            Record.decide(current, version, at: now, under: order, by: decide)
        }
    }
}

extension PortRecord {
    func isOvertaken(by time: Timestamp) -> Bool { nextEventAt.map { $0 <= time } ?? false }

    /// Returns an order from a quorum read. Any time-based transitions that are due are written first, because they
    /// take effect only after they are written.
    static func latest(_ id: Identifier, in records: Records) async throws(RequestFailure) -> Versioned<PortRecord> {
        try await latest([id], in: records)[0].get()
    }

    static func latest(_ ids: [Identifier], in records: Records) async -> [Answer<Versioned<PortRecord>>] {
        let keys = ids.map { RegisterKeys.key(portOrder: $0) }
        var answers: [Answer<Versioned<PortRecord>>] = []
        var due: [Int] = []
        for (index, read) in await records.latest(keys, as: Self.self).enumerated() {
            let answer: Answer<Versioned<PortRecord>> = read.flatMap { entry in
                guard let entry else { return .failure(.rejected(.notFound)) }
                let isDue = entry.record.isOvertaken(by: records.now)
                // A node with a skewed clock cannot tell whether the numbers have been ported yet.
                guard records.isTimeCertain || !isDue && entry.record.state != .moving else {
                    return .failure(.rejected(.clockOff))
                }
                if isDue, !records.forks.freezes(keys[index]) { due.append(index) }
                return .success(entry)
            }
            answers.append(answer)
        }
        let steps = due.map {
            Command(
                key: keys[$0],
                decide: AdvancePortOrder(context: records.context(records.ownRequest), step: .settle).decide
            )
        }
        for (index, answer) in zip(due, await records.run(oneOrMore: steps)) { answers[index] = answer }
        return answers
    }
}

import Numbering
import Wire

/// Only the losing carrier gets a verdict, and only while it can answer or dispute a port that has no PIN.
extension PortQueue {
    package func verdict(on order: PortRecord, for caller: Caller) async -> PortVerdict? {
        records.mayCompare(caller, as: order.losing) ? await records.verdict(on: order) : nil
    }

    package func verdict(onPortOf record: NumberRecord, for caller: Caller) -> PortVerdict? {
        records.mayCompare(caller, as: record.ocn) ? records.verdict(onPortOf: record) : nil
    }

    /// Adds verdicts to the entries that await the caller's answer, for as many numbers as one order can have.
    /// Also looks up which orders were reversed.
    func checked(_ entries: [PortEntry], for caller: Caller) async -> [PortEntry] {
        var (entries, budget) = (entries, PortRecord.maximumCount)
        for index in entries.indices where entries[index].task == .respond && entries[index].count <= budget {
            budget -= entries[index].count
            switch entries[index].subject {
            case .number(let number):
                let stored = records.local(RegisterKeys.key(number), as: NumberRecord.self)
                entries[index].verdict = stored.flatMap { verdict(onPortOf: $0.record, for: caller) }
            case .order(let id):
                guard let stored = records.local(RegisterKeys.key(portOrder: id), as: PortRecord.self) else {
                    continue
                }
                entries[index].verdict = await verdict(on: stored.record, for: caller)
            case .reversal: break
            }
        }
        for index in entries.indices where entries[index].state == .completed {
            guard case .order(let id) = entries[index].subject,
                let order = records.local(RegisterKeys.key(portOrder: id), as: PortRecord.self)?.record
            else { continue }
            entries[index].isReversed = await reversals.reversedNumbers(of: order, checksNumbers: false).isSuperset(
                of: order.numbers
            )
        }
        return entries
    }
}

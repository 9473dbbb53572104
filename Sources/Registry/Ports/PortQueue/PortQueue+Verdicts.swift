import Numbering
import Wire

/// Only the losing carrier gets a verdict, and only while it can answer or dispute a port that has no PIN.
extension PortQueue {
    package func verdict(on shown: ShownPort, for caller: Caller) async -> PortVerdict? {
        guard let port = shown.port, port.isInNumber || shown.number == nil else { return nil }
        return records.mayCompare(caller, as: port.losing) ? await records.verdict(on: port) : nil
    }

    /// Adds verdicts to the entries that await the caller's answer, for as many numbers as one order can have.
    /// Also looks up which orders were reversed.
    func checked(_ entries: [PortEntry], for caller: Caller) async -> [PortEntry] {
        var (entries, budget) = (entries, PortRecord.maximumCount)
        for index in entries.indices where entries[index].task == .respond && entries[index].count <= budget {
            budget -= entries[index].count
            let shown: ShownPort? =
                switch entries[index].subject {
                case .number(let number):
                    records.local(RegisterKeys.key(number), as: NumberRecord.self).map {
                        ShownPort($0, for: caller, at: records.now)
                    }
                case .order(let id):
                    records.local(RegisterKeys.key(portOrder: id), as: PortRecord.self).map(ShownPort.init)
                case .reversal: nil
                }
            if let shown { entries[index].verdict = await verdict(on: shown, for: caller) }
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

import Numbering
import Paxos
import Replication
import Wire

extension Numbers {
    /// Returns the state and carrier of each unavailable number in a small block, keyed by the number's offset in
    /// the block. The data comes from the local replica. A number's state and carrier are public information.
    ///
    /// At most 1,000 records are examined.
    public func states(in prefix: BlockPrefix) async -> [Int: (state: NumberState, ocn: OCN?)] {
        let now = records.now
        let first = prefix.numbers.lowerBound.value
        let found = await records.registers.scan(numbersIn: prefix).first(1_000)
        var states: [Int: (state: NumberState, ocn: OCN?)] = [:]
        for entry in found {
            guard let record = NumberRecord(content: entry.accepted.version.content) else { continue }
            let state = record.effectiveState(at: now)
            if state != .available { states[Int(record.number.value - first)] = (state, record.ocn) }
        }
        return states
    }

    /// Returns the offsets of the numbers that can be allocated in a small block, according to the numbering plan and
    /// this node's copy of the area code and the block.
    public func assignable(in prefix: BlockPrefix) -> Set<Int> {
        let (first, policy) = (prefix.numbers.lowerBound, policy)
        let facts = facts(about: first)
        guard policy.plan(of: first) != nil, policy.refusalByBlock(of: first, facts: facts) == nil else { return [] }
        let offsets = (0..<prefix.size).filter { offset in
            first.advanced(by: offset).map { policy.verdict(on: $0, facts: facts).violation == nil } ?? false
        }
        return Set(offsets)
    }
}

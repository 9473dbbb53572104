import Replication
import Simulation
import TestTiers
import Testing

@Suite("A store that is rolled back unnoticed")
struct ForkTests {
    @Test("I22, I23: it is blamed, the others converge, and no settled version is dropped", arguments: Budget.worlds)
    func simulated(seed: UInt64) {
        let report = Simulator.run(SimulationOptions(forkSeed: seed))
        #expect(report.passed, "\(report)")
    }

    @Test("The simulated rollbacks do fork registers")
    func forks() {
        #expect((0..<5).contains { Simulator.run(SimulationOptions(forkSeed: $0)).displaced > 0 })
    }

    /// A store that knows every write that it has, and a peer that knows which ones it has seen.
    private struct Model {
        struct Disk {
            var writes: [Int] = []
            var witness = StoreWitness.none
            var past = StorePast()
        }

        var disk = Disk()
        var run: UInt64 = 1
        var copy: Disk?
        var seen: (mark: StoreMark, writes: [Int])?

        func successors(step: Int) -> [Model] {
            var next = [advanced(step, votes: 1, promises: 0), advanced(step, votes: 0, promises: 1), self, self]
            next[2].run += 1
            next[3].copy = disk
            if let copy { next.append(Model(disk: copy, run: run + 1, copy: copy, seen: seen)) }
            if let reached = disk.past.run(reaching: disk.witness) {
                let mark = StoreMark(run: reached, witness: disk.witness)
                next.append(Model(disk: disk, run: run, copy: copy, seen: (mark, disk.writes)))
            }
            return next
        }

        private func advanced(_ step: Int, votes: UInt64, promises: UInt64) -> Model {
            var next = self
            if disk.past.beginnings.last?.run != run { next.disk.past.begin(run, from: disk.witness) }
            next.disk.writes.append(step)
            next.disk.witness = StoreWitness(
                feedSequence: disk.witness.feedSequence + votes,
                roundBound: disk.witness.roundBound + promises
            )
            return next
        }

        /// Counts the states within some steps, and those in which `lacks` misjudges the store.
        func explore(steps: Int, _ lacks: (Disk, StoreMark) -> Bool) -> (states: Int, wrong: Int) {
            let isWrong = seen.map { lacks(disk, $0.mark) == disk.writes.starts(with: $0.writes) } ?? false
            return (steps == 0 ? [] : successors(step: steps)).reduce((1, isWrong ? 1 : 0)) { sum, next in
                let found = next.explore(steps: steps - 1, lacks)
                return (sum.0 + found.states, sum.1 + found.wrong)
            }
        }
    }

    @Test("I22: in every order of votes, promises, restarts and rollbacks, exactly a store that lost a write is found")
    func exhaustive() {
        let judged = Model().explore(steps: 7) { $0.past.lacks($1, at: $0.witness) }
        #expect(judged.wrong == 0 && judged.states > 100_000, "\(judged)")
        // The planted bug `markIgnored`.
        #expect(Model().explore(steps: 5) { $0.witness.isBehind($1.witness) }.wrong > 0)
    }
}

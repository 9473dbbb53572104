import Paxos
import Replication

extension SimulationOptions {
    /// Derives a run that checks I22 and I23: a disk is rolled back while the only peer that could tell is down.
    package init(forkSeed seed: UInt64) {
        self.init(calmSeed: seed)
        var random = SplitMix64(seed: seed ^ 0xF04C)
        forks = true
        duration = 12_000_000
        keys = random.pick([2, 16, 256])
        thinkTime = random.pick([20_000, 200_000])
        requestTimeout = 200_000
        loss = random.pick([0, 0.02])
        reorder = random.pick([0, 0.1])
        limits.recent = 256
        limits.rangeThreshold = random.pick([1, .max])
    }
}

/// The one fault that the protocol can't tolerate, in steps.
///
///     n1 goes down, and n3 is copied  ->  n2 and n3 decide  ->  both go down, and n3 is rolled back
///     ->  n1 and n3 decide again  ->  n3 may restart  ->  n2 returns, when the healing begins
struct ForkScript {
    enum Step { case copy, rollBack, restart }

    static let (absent, intact, rolledBack) = (0, 1, 2)

    /// The only invariants that hold through a fork.
    static let invariants: Set<String> = ["I15", "I22", "I23", "liveness", "stop"]

    var copy: DiskImage?
    /// Whether the intact node has durably recorded a state that the copy lacks.
    var isWitnessed = false
    /// The versions that each node had settled before the two branches met.
    var settled: [[Version?]] = []
}

extension World {
    mutating func fork(_ step: ForkScript.Step) {
        let (absent, intact, rolledBack) = (ForkScript.absent, ForkScript.intact, ForkScript.rolledBack)
        switch step {
        case .copy:
            crash(absent)
            forkScript.copy = nodes[rolledBack].disk.synced
            // A run that starts from the copy uses the same rounds as the next one that does.
            if random.chance(0.5) { fork(.restart) }
            plan(.fork(.rollBack), after: random.draw(100_000...3_000_000))
        case .rollBack:
            guard let copy = forkScript.copy else { return }
            crash(intact)
            crash(rolledBack)
            let mark = nodes[intact].disk.synced.marks[nodes[rolledBack].store]
            forkScript.isWitnessed = mark.map { copy.witness.isBehind($0.witness) } ?? false
            nodes[rolledBack].disk.restore(copy)
            nodes[rolledBack].isAmnesiac = true
            record(.noted("is restored from an older copy", nodes[rolledBack].id))
            start(absent)
            start(rolledBack)
            if random.chance(0.5) { plan(.fork(.restart), after: random.draw(1_000_000...5_000_000)) }
        case .restart:
            crash(rolledBack)
            start(rolledBack)
        }
    }

    mutating func noteBranches() {
        forkScript.settled = nodes.map { node in (0..<keys.count).map { node.disk.visible.chosen($0)?.version } }
    }

    /// Checks that the right node was blamed (I22), and that no node dropped a version that it had settled (I23).
    mutating func checkFork() {
        let quarantined = nodes.indices.filter { nodes[$0].disk.visible.isQuarantined }
        if quarantined.contains(where: { $0 != ForkScript.rolledBack }) {
            violate(Violation("I22", "an intact store is in quarantine"))
        }
        if forkScript.isWitnessed, quarantined.isEmpty {
            violate(Violation("I22", "a store that was rolled back keeps voting, although a peer saw what it lost"))
        }
        for (node, settled) in zip(nodes, forkScript.settled) {
            for case (let key, let version?) in settled.enumerated() where !node.disk.visible.keeps(version, of: key) {
                violate(Violation("I23", key: key, "\(node.id) dropped version \(version.number) of \(keys[key])"))
            }
        }
    }
}

extension DiskImage {
    /// Whether a version was displaced, alone or through a later one, or else may be part of the register's chain. A
    /// node compares the versions on both sides of a gap in its history when it fills that gap.
    fileprivate func keeps(_ wanted: Version, of key: Int) -> Bool {
        if displaced[key]?.contains(where: { $0 == wanted || $0.number > wanted.number }) ?? false { return true }
        guard let current = registers[key]?.accepted.version, current.number > wanted.number else {
            return registers[key]?.accepted.version == wanted
        }
        let next = current.number == wanted.number + 1 ? current : version(key, number: wanted.number + 1)
        return version(key, number: wanted.number) == wanted && next?.follows(wanted) ?? true
    }
}

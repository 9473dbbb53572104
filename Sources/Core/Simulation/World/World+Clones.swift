import Paxos
import Replication

/// The inactive one of the two machines that share a store after a node's disk is cloned. The inactive machine does not
/// have the node's network address, so it is frozen and neither sends nor receives messages.
final class SimulatedTwin {
    var machine: SimulatedNode
    var votes: [VoteChecker]

    init(_ machine: SimulatedNode, votes: [VoteChecker]) {
        self.machine = machine
        self.votes = votes
    }
}

/// Clones the disks of running nodes (F11), using a separate random stream.
extension World {
    mutating func clone() {
        guard !isHealing else { return }
        plan(.clone, after: 1 + clones.draw(0...(options.cloneInterval * 2)))
        let node = clones.draw(below: nodes.count)
        let copy = WorldEvent.Copy(nodes[node].disk.synced)
        plan(.startClone(node: node, copy), after: clones.draw(100_000...5_000_000))
    }

    /// Starts a clone if the protocol can tolerate this fault. Every peer must have seen a state newer than the
    /// clone's, so that each peer can tell the clone from the original. The clone also counts toward the limit on
    /// stores that have lost data, because a clone and a freshly restored store could mask each other's data loss.
    mutating func startClone(_ node: Int, _ image: DiskImage) {
        guard !isHealing, nodes[node].isUp, canForget(node), isKnownToBeOld(image, node),
            !nodes.contains(where: { $0.twin != nil })
        else { return }
        faults.note(.diskClone)
        record(.noted("is cloned", nodes[node].id))
        let disk = SimulatedDisk(keys: keys, bug: options.plantedBug, scansSlowly: options.scansSlowly)
        disk.restore(image)
        var machine = SimulatedNode(id: nodes[node].id, store: nodes[node].store, disk: disk, clock: nodes[node].clock)
        machine.isAmnesiac = true
        let none = Array(repeating: VoteChecker(), count: keys.total)
        nodes[node].twin = SimulatedTwin(machine, votes: none)
        plan(.takeTurns(node: node), after: 1)
        plan(.endClone(node: node), after: 1 + clones.wait(mean: options.cloneTime))
    }

    /// Swaps a node's network address, along with all of its connections, between the original machine and its clone.
    mutating func takeTurns(_ node: Int) {
        guard nodes[node].twin != nil else { return }
        exchange(node)
        plan(.takeTurns(node: node), after: 1 + clones.wait(mean: options.cloneTurn))
    }

    /// Shuts the clone down permanently. The original machine keeps running.
    mutating func endClone(_ node: Int) {
        guard nodes[node].twin != nil else { return }
        if nodes[node].isAmnesiac {
            crash(node)
            exchange(node)
        }
        nodes[node].twin = nil
        record(.noted("has lost its clone", nodes[node].id))
    }

    private mutating func exchange(_ node: Int) {
        guard let twin = nodes[node].twin else { return }
        var machine = twin.machine
        machine.twin = twin
        machine.incarnation = max(machine.incarnation, nodes[node].incarnation) + 1
        machine.isTurnPlanned = false
        let left = nodes[node].disk
        machine.disk.heardElsewhere(left.synced.witness.merged(with: left.forgotten))
        twin.machine = nodes[node]
        twin.machine.twin = nil
        swap(&twin.votes, &votes[node])
        nodes[node] = machine
        record(.noted("is \(machine.isAmnesiac ? "the clone" : "the original") now", machine.id))
        for other in nodes.indices where other != node {
            links[node][other].isUp = false
            links[node][other].stalled = []
            links[node][other].connection += 1
            links[other][node].connection += 1
            links[other][node].stalled = []
            plan(.noticeLink(from: node, to: other), after: clones.draw(10...options.noticeTime))
            plan(.noticeLink(from: other, to: node), after: clones.draw(10...options.noticeTime))
        }
        guard machine.isUp else { return plan(.restart(node: node), after: 1) }
        plan(.tick(node: node, incarnation: machine.incarnation), after: 1)
        if machine.disk.inFlight != nil {
            plan(.synced(node: node, incarnation: machine.incarnation), after: clones.wait(mean: options.syncTime))
        }
    }
}

/// A two-phase deactivation in progress. The record no longer permits allocations, but a node that has not seen the
/// change may still be allocating a number.
///
/// First, every voter confirms that it has seen the change and has no older operation in flight. Then every voter sets
/// up a fence, which rejects older messages that may still be in transit between nodes. The deactivation is guaranteed
/// to be in effect only after every voter has completed both steps. See `docs/internals/decisions/0006-closing.md` for
/// the reasoning.
package struct Deactivation: Hashable, Sendable {
    /// The record version that started the deactivation, which distinguishes this deactivation from later ones.
    package let began: UInt64
    /// The nodes that have confirmed that no operation from before the deactivation is still running on them, in
    /// ascending order.
    package var confirmed: [UInt16]
    /// The nodes that have completed the fence step, which blocks all operations from before the deactivation, in
    /// ascending order.
    package var fenced: [UInt16]
    /// The membership epoch in which the nodes in `fenced` completed the fence step.
    package var epoch: UInt32

    package init(began: UInt64, confirmed: [UInt16] = [], fenced: [UInt16] = [], epoch: UInt32 = 0) {
        self.began = began
        self.confirmed = confirmed
        self.fenced = fenced
        self.epoch = epoch
    }

    /// Moves the deactivation to a newer membership epoch and discards the earlier fences. A fence from an earlier
    /// epoch is no longer sufficient, because a membership change makes nodes adopt values that other nodes had
    /// accepted.
    package mutating func enter(_ epoch: UInt32) {
        guard epoch > self.epoch else { return }
        self.epoch = epoch
        fenced = []
    }

    /// Returns a node's next step, or `nil` if the node has finished or is waiting for other nodes.
    package func next(for node: UInt16, voters: [UInt16]) -> DeactivationStep? {
        if !confirmed.contains(node) {
            return .confirm
        }
        return !fenced.contains(node) && waitingFor(.confirm, voters: voters).isEmpty ? .fence : nil
    }

    /// Returns the voters that have not completed a step, in ascending order.
    package func waitingFor(_ step: DeactivationStep, voters: [UInt16]) -> [UInt16] {
        let done = step == .confirm ? confirmed : fenced
        return voters.filter { !done.contains($0) }.sorted()
    }
}

/// The steps that each voter takes, in order, during a two-phase deactivation.
package enum DeactivationStep: String, CaseIterable, Sendable {
    /// Wait for all operations that began before this node learned of the deactivation.
    case confirm
    /// After all voters have confirmed, block any older operation that could still arrive.
    case fence
}

/// A record that withdraws a right to allocate, and so needs two-phase deactivation: an OCN, area code, block or merger.
package protocol DeactivatableRecord: RegistryRecord {
    /// The two-phase deactivation in progress, or `nil` if there is none.
    var deactivation: Deactivation? { get set }
}

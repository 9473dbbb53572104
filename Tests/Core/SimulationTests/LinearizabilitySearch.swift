import Simulation

/// A brute-force reference for `LinearizabilityChecker` that tries every order.
///
/// The register is modeled as a version counter: a write increments it and a read returns it. An operation can be
/// placed next in the order if no other remaining operation ended before it began.
enum LinearizabilitySearch {
    /// Searches for an order that is consistent with real time and with the versions.
    ///
    /// - Parameter operations: At most 20 operations. The writes have versions 1, 2, 3 and so on, in any order.
    /// - Returns: Whether some order of the operations is consistent with both real time and the versions.
    static func isLinearizable(_ operations: [VersionedOperation]) -> Bool {
        precondition(operations.count <= 20, "this takes exponential time")
        var refuted: Set<UInt32> = []
        return canPlace(rest: (1 << UInt32(operations.count)) - 1, present: 0, operations, &refuted)
    }

    private static func canPlace(
        rest: UInt32,
        present: UInt64,
        _ operations: [VersionedOperation],
        _ refuted: inout Set<UInt32>
    ) -> Bool {
        let left = operations.indices.filter { rest & (1 << UInt32($0)) != 0 }
        if left.allSatisfy({ operations[$0].completed == nil && !operations[$0].isWrite }) { return true }
        // The current version follows from which writes are placed, so `rest` alone identifies the search state.
        guard !refuted.contains(rest) else { return false }
        for index in left {
            let operation = operations[index]
            guard operation.version == (operation.isWrite ? present + 1 : present) else { continue }
            let isNext = left.allSatisfy { other in
                guard let completed = operations[other].completed else { return true }
                return completed >= operation.invoked
            }
            guard isNext else { continue }
            if canPlace(rest: rest & ~(1 << UInt32(index)), present: operation.version, operations, &refuted) {
                return true
            }
        }
        refuted.insert(rest)
        return false
    }
}

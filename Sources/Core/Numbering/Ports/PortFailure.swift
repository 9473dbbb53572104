// A port has failed if it ended against the gaining carrier's will: it was rejected or has expired, or the number's
// owner or carrier stopped it.

extension NumberPort {
    /// Whether the port failed and the gaining carrier has not dismissed it.
    package var needsCorrection: Bool { !isDismissed && state.isFailure(by: changedBy) }
}

extension PortRemoval {
    /// Whether the port of these numbers failed.
    package var isFailure: Bool { state.portState.isFailure(by: by) }
}

extension PortRecord {
    /// The numbers whose port failed, in ascending order.
    package var failedNumbers: [TelephoneNumber] { .sortedOnce(removals.filter(\.isFailure).flatMap(\.numbers)) }

    /// The most recent failure, or `nil` if no number's port failed.
    package var lastFailure: PortRemoval? { removals.filter(\.isFailure).max { $0.at < $1.at } }

    /// Whether the port of some numbers failed and the gaining carrier has not dismissed them. Later orders may already
    /// have corrected those numbers.
    package var needsCorrection: Bool { !isDismissed && removals.contains(where: \.isFailure) }

    /// Returns the failed numbers that none of the given correcting orders has requested again.
    package func uncorrectedNumbers(after corrections: [PortRecord]) -> [TelephoneNumber] {
        corrections.reduce(failedNumbers) { open, correction in
            // A number that was left out of the correction because it was not portable has not been requested.
            let requested = correction.removals.filter { $0.obstacle == nil || $0.isByMerger }.flatMap(\.numbers)
            return open.subtracting(.sortedOnce(requested + correction.numbers))
        }
    }
}

extension PortState {
    fileprivate func isFailure(by party: PortParty?) -> Bool {
        self == .rejected || self == .expired || self == .cancelled && (party == .subscriber || party == .losing)
    }
}

/// The result of an exhaustive check.
public struct ExhaustiveReport: Sendable, CustomStringConvertible {
    public enum Verdict: Sendable {
        /// Every reachable state was explored and satisfies all invariants.
        case clean
        /// An invariant is violated. The counterexample is a shortest path to the violation.
        case violated(Counterexample)
        /// The search stopped at the state limit, so the result is inconclusive.
        case unfinished
    }

    /// A path from the initial state to a violation.
    public struct Counterexample: Sendable, CustomStringConvertible {
        public let invariant: Invariant
        public let explanation: String
        /// One line of text per step.
        public let steps: [String]

        public var description: String {
            let lines = steps.enumerated().map { "  \($0.offset + 1). \($0.element)" }
            return (["\(invariant.rawValue): \(explanation)"] + lines).joined(separator: "\n")
        }
    }

    public let verdict: Verdict
    /// The number of distinct states reached, including the violating state if there is one.
    public let states: Int
    /// The number of steps taken, including those that led to states that were already visited.
    public let transitions: Int
    /// The number of steps from the initial state to the most distant state.
    public let depth: Int
    public let duration: Duration

    public var isClean: Bool {
        if case .clean = verdict { true } else { false }
    }

    public var counterexample: Counterexample? {
        if case .violated(let counterexample) = verdict { counterexample } else { nil }
    }

    public var description: String {
        let seconds = Double(duration.components.seconds) + Double(duration.components.attoseconds) / 1e18
        let rate = Int(Double(states) / max(seconds, 1e-6))
        let size = "\(states) states, \(transitions) transitions, depth \(depth), \(seconds) s, \(rate) states/s"
        return switch verdict {
        case .clean: "clean: \(size)"
        case .unfinished: "unfinished: \(size)"
        case .violated(let counterexample): "violated: \(size)\n\(counterexample)"
        }
    }
}

import Foundation
import Testing

/// Runs sequences of steps, and keeps the shortest example of each breach.
struct Explorer {
    private(set) var examples: [Breach: Situation] = [:]

    /// Returns the situation after the step, or `nil` if there is no reason to continue from there: the step had no
    /// effect, so a shorter sequence covers it, or it broke the records.
    @discardableResult
    mutating func take(_ step: Step, from situation: Situation) async throws -> Situation? {
        let (next, hadEffect) = try await Stage(situation).perform(step)
        note(next, after: situation)
        return hadEffect && next.isIntact ? next : nil
    }

    /// Ends a sequence whose last step may have left work undone.
    mutating func finish(_ situation: Situation) async throws {
        if situation.isIntact, !situation.isSettled { note(try await Stage(situation).settle(), after: situation) }
    }

    /// Runs the steps from the start, without ending the sequence. Steps without an effect are left out.
    mutating func follow(_ steps: [Step]) async throws -> Situation {
        var situation = try await Situation.start
        for step in steps {
            let (next, hadEffect) = try await Stage(situation).perform(step)
            note(next, after: situation)
            if hadEffect { situation = next }
            guard next.isIntact else { break }
        }
        return situation
    }

    /// Runs every sequence of up to `depth` operations.
    mutating func explore(_ operations: [OwnershipOperation], from situation: Situation, depth: Int) async throws {
        guard depth > 0 else { return }
        for operation in operations {
            guard let next = try await take(Step(operation), from: situation) else { continue }
            try await explore(operations, from: next, depth: depth - 1)
        }
    }

    private mutating func note(_ situation: Situation, after earlier: Situation) {
        for breach in situation.ledger.breaches.dropFirst(earlier.ledger.breaches.count) {
            if situation.steps.count < examples[breach]?.steps.count ?? .max { examples[breach] = situation }
        }
    }

    /// Leaves out every step that an example does not need.
    mutating func shorten() async throws {
        for breach in examples.keys {
            for index in (examples[breach]?.steps ?? []).indices.reversed() {
                guard var steps = examples[breach]?.steps, index < steps.count else { continue }
                steps.remove(at: index)
                try await finish(follow(steps))
            }
        }
    }

    func report() {
        for (breach, situation) in examples.sorted(by: { "\($0.key)" < "\($1.key)" }) {
            Issue.record(
                """
                \(breach)
                To reproduce: E164_TEST_SEQUENCE='\(situation.sequence)' scripts/test --filter chosenSequence
                \(situation.trace.joined(separator: "\n"))
                """
            )
        }
    }
}

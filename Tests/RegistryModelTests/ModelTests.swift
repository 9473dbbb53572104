import Foundation
import Testing

/// Drives the API with random requests from every role, and checks each answer against `Oracle`.
///
/// docs/internals/TESTING.md lists the rules and explains how to add a feature.
@Suite("The registry against a model of its rules")
struct ModelTests {
    private static let environment = ProcessInfo.processInfo.environment
    private static let effort = max(1, environment["E164_TEST_EFFORT"].flatMap { UInt64($0) } ?? 1)
    private static let chosenSeed = environment["E164_TEST_SEED"].flatMap { UInt64($0) }

    private static let steps = environment["E164_TEST_STEPS"].flatMap { Int($0) } ?? 1_500

    /// The number of worlds that every run tries.
    private static let worldCount = 8 * effort
    /// Further worlds are tried only while a route has not succeeded yet, so that coverage does not depend on luck.
    private static let worldLimit = 4 * worldCount

    @Test("Numbers stay with their owners, private values stay private, and every route is exercised")
    func randomWorlds() async throws {
        var coverage = RouteCoverage()
        var violations: [Rule: Violation] = [:]
        var seed = Self.chosenSeed ?? 0
        repeat {
            let world = try await World(seed: seed)
            do {
                try await world.run(steps: Self.steps)
            } catch {
                Issue.record(error, "The world with E164_TEST_SEED=\(seed) stopped early.")
            }
            coverage.merge(world.coverage)
            violations.merge(world.violations) { first, _ in first }
            seed += 1
        } while Self.chosenSeed == nil && (seed < Self.worldCount || seed < Self.worldLimit && !coverage.gaps.isEmpty)

        // One example for each broken rule, so that a frequent fault does not hide a rare one.
        for violation in violations.values.sorted(by: { $0.rule.description < $1.rule.description }) {
            Issue.record("\(violation)")
        }
        if Self.chosenSeed == nil {
            for gap in coverage.gaps { Issue.record("\(gap)") }
        }
    }
}

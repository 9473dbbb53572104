import Foundation
import TestTiers
import Testing

/// Drives the API with random requests from every role, and checks each answer against `Oracle`.
///
/// docs/internals/TESTING.md lists the rules and explains how to add a feature.
@Suite("The registry against a model of its rules")
struct ModelTests {
    private static let steps = ProcessInfo.processInfo.environment["E164_TEST_STEPS"].flatMap { Int($0) } ?? 1_500
    private static let seeds = Budget.seeds(brief: 1, deep: 8)
    private static let checksCoverage = Budget.isDeep && Budget.chosenSeeds == nil
    /// Further worlds are tried only while a route has not succeeded yet, so that coverage does not depend on luck.
    private static let seedLimit = (checksCoverage ? 4 : 1) * seeds.upperBound

    /// The deep tier repeats every seed that has ever failed.
    private static func onceFailed(_ seeds: [UInt64]) -> [UInt64] { checksCoverage ? seeds : [] }

    @Test("Numbers stay with their owners, private values stay private, and every route is exercised")
    func randomWorlds() async throws {
        var coverage = RouteCoverage()
        var violations: [Rule: Violation] = [:]
        let required = Array(Self.seeds) + Self.onceFailed([9, 1014, 2020, 2040])
        for seed in required + (Self.seeds.upperBound..<Self.seedLimit).filter({ !required.contains($0) })
        where required.contains(seed) || !coverage.gaps.isEmpty {
            let world = try await World(seed: seed)
            do {
                try await world.run(World.allActions, steps: Self.steps)
                try await world.readEverything()
            } catch {
                Issue.record(error, "The world with E164_TEST_SEED=\(seed) stopped early.")
            }
            coverage.merge(world.coverage)
            violations.merge(world.violations) { first, _ in first }
        }

        report(violations)
        if Self.checksCoverage {
            for gap in coverage.gaps { Issue.record("\(gap)") }
        }
    }

    @Test("A number in service keeps its route, customer and state until somebody asks to change them")
    func numbersInService() async throws {
        var violations: [Rule: Violation] = [:]
        for seed in Array(Budget.seeds(brief: 2, deep: 40)) + Self.onceFailed([1001, 1292, 2002, 4115, 4129]) {
            let world = try await World(seed: seed)
            try await world.run(World.serviceActions, steps: 200)
            violations.merge(world.violations) { first, _ in first }
        }
        report(violations)
    }

    /// Gives one example for each broken rule, so that a frequent fault does not hide a rare one.
    private func report(_ violations: [Rule: Violation]) {
        for violation in violations.values.sorted(by: { $0.rule.description < $1.rule.description }) {
            Issue.record("\(violation)")
        }
    }
}

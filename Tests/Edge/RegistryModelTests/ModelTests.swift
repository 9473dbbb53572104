import Foundation
import Numbering
import TestTiers
import Testing

/// Drives the API with random requests from every role, and checks each answer against `Oracle`.
///
/// docs/internals/TESTING.md lists the rules and explains how to add a feature.
@Suite("The registry against a model of its rules")
struct ModelTests {
    private static let steps = ProcessInfo.processInfo.environment["E164_TEST_STEPS"].flatMap { Int($0) } ?? 1_500

    @Test("Numbers stay with their owners, and private values stay private")
    func randomWorlds() async throws {
        try await runWorlds(Array(Budget.seeds(brief: 1, deep: 8)))
    }

    @Test("The worlds that once failed pass, and every route is exercised", .deep)
    func pastFailures() async throws {
        // Seed 23 reaches a route that the others rarely do.
        let coverage = try await runWorlds([7, 9, 21, 30, 1014, 2020, 2040], spares: [23] + Array(0..<32))
        for gap in coverage.gaps { Issue.record("\(gap)") }
    }

    @Test("A number in service keeps its route, customer and state until somebody asks to change them")
    func numbersInService() async throws {
        try await runInService(Array(Budget.seeds(brief: 2, deep: 40)))
    }

    @Test("So it does in the worlds that once failed", .deep)
    func pastFailuresInService() async throws {
        try await runInService([1001, 1292, 2002, 4115, 4129, 71_112_039, 93_310_000, 367_968_012, 415_668_026])
    }

    @Test("A freed number returns as it was, and only to its carrier", arguments: Budget.seeds(brief: 1, deep: 10))
    func freedNumbers(seed: UInt64) async throws {
        let world = try await World(seed: seed)
        try await world.run([World.Action(1) { try await $0.freeAndReclaim() }], steps: 20)
        #expect(world.oracle.numbers.values.contains { $0.versions.contains(where: \.facts.isReclaimed) })
        report(world.violations)
    }

    @Test("An approved number ports, and a refused or locked one doesn't", arguments: Budget.seeds(brief: 2, deep: 20))
    func negotiatedOrders(seed: UInt64) async throws {
        let world = try await World(seed: seed)
        var hasProposal: Bool {
            world.oracle.numbers.values.contains { $0.versions.contains { $0.facts.port?.proposedDueAt != nil } }
        }
        // Some seeds need more steps until a carrier asks for an earlier date.
        for _ in 0..<4 where !hasProposal {
            try await world.run([World.Action(1) { try await $0.negotiateOrder() }], steps: 30)
        }
        #expect(hasProposal)
        report(world.violations)
    }

    @Test(
        "Port now takes no time from an owner, nor a correction from a carrier",
        arguments: Budget.seeds(brief: 2, deep: 20)
    )
    func negotiatedStarts(seed: UInt64) async throws {
        let world = try await World(seed: seed)
        try await world.run([World.Action(1) { try await $0.negotiateStart() }], steps: 30)
        #expect(world.coverage.succeeded.contains { $0.hasSuffix("/now") })
        report(world.violations)
    }

    @Test("Silence ports only the numbers of the account that was named", arguments: Budget.seeds(brief: 2, deep: 20))
    func unansweredPorts(seed: UInt64) async throws {
        let world = try await World(seed: seed)
        try await world.run([World.Action(1) { try await $0.waitOutSilence() }], steps: 20)
        let ends = world.oracle.numbers.values.flatMap(\.versions).compactMap(\.facts.port?.state)
        #expect(ends.contains(.completed) && ends.contains(.rejected))
        report(world.violations)
    }

    /// The spare seeds are tried only while a route has not succeeded yet, so that coverage does not depend on luck.
    @discardableResult
    private func runWorlds(_ seeds: [UInt64], spares: [UInt64] = []) async throws -> EndpointCoverage {
        var coverage = EndpointCoverage()
        var violations: [Rule: Violation] = [:]
        for seed in seeds + spares.filter({ !seeds.contains($0) }) where seeds.contains(seed) || !coverage.gaps.isEmpty
        {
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
        return coverage
    }

    private func runInService(_ seeds: [UInt64]) async throws {
        var violations: [Rule: Violation] = [:]
        for seed in seeds {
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

import TestTiers
import Testing

extension ModelTests {
    @Test("A number loses its last route only with a warning, and never against the policy", arguments: [false, true])
    func lastRoutes(areRequired: Bool) async throws {
        for seed in Budget.seeds(brief: 1, deep: 20) {
            let world = try await World(seed: seed)
            try await world.exposeRoutes(areRequired: areRequired)
            // Other actions soon lock the numbers and give them further routes.
            try await world.run(World.lastRouteActions, steps: 80)
            try await world.run(World.serviceActions + World.lastRouteActions, steps: 150)
            for violation in world.violations.values { Issue.record("\(violation)") }
        }
    }
}

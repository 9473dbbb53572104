import Registry
import RegistryTestSupport

extension World {
    /// Compares the reports with a recount. It draws no random numbers, so that it changes no seed's world.
    func checkCounts(round: Int) async {
        let fixture = node.fixture
        // The upkeep takes turns: it runs to its end, stops before it has moved its mark, or doesn't run.
        if round % 3 < 2 {
            await fixture.registry.reports.counts.update(from: nil) { if round % 3 == 1 { throw CancellationError() } }
        }
        let isAfterCrash = round.isMultiple(of: 2)
        let registers = isAfterCrash ? fixture.registers.restarted() : fixture.registers
        let registry = isAfterCrash ? fixture.registry(on: registers) : fixture.registry
        if isAfterCrash { await registry.start() }
        for line in await Recount(registry, on: registers, for: fixture.administrator).differences() {
            oracle.report(.wrongCount(isAfterCrash: isAfterCrash), line)
        }
        collectViolations()
    }
}

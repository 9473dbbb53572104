import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing

@Suite("The index's version")
struct IndexVersionTests {
    @Test("It is raised with the kinds of rows, so that stores rebuild their index")
    func kinds() {
        let prefixes = IndexPrefix.allCases.map(\.rawValue).sorted().joined(separator: " ")
        let known =
            "F J L Ma Mr Va Vc Vn Vr Vs Vw b c eH eR eU eX eY eZ ea ec eh ej "
            + "ek el em en eo ep er es ew ez f g h i j l m o p q r s t u w x y z"
        #expect(RegistryIndex.version == 3 && prefixes == known)
    }

    @Test("It names a node's keys, in any order")
    func keys() {
        let keys = [CompanyKey.make(), .make()]
        #expect(Keyring(keys).indexVersion == Keyring(keys.reversed()).indexVersion)
        #expect(Set([keys, [keys[0]], []].map { Keyring($0).indexVersion }).count == 3)
    }

    @Test("While a node rebuilds its index, it routes calls and says why it isn't ready")
    func rebuilding() async throws {
        let fixture = try await RegistryFixture()
        let registers = fixture.registers.restarted()
        registers.indexRebuildPercent = 40
        let registry = fixture.registry(on: registers)
        async let start: Void = registry.start()
        while !registry.records.tables.isLoadedForCalls { await Task.yield() }
        #expect(registry.records.readiness.problem == "this node is rebuilding its index: 40% done")
        #expect(!registry.records.tables.isLoaded)
        registers.indexRebuildPercent = nil
        await start
        #expect(registry.records.readiness.problem == nil)
    }
}

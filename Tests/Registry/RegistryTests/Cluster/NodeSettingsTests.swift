import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Testing

@Suite("What the cluster knows of a node's configuration file")
struct NodeSettingsTests {
    @Test("A replacement is told which of the old node's settings it lacks")
    func lacking() async throws {
        let core = try await RegistryFixture()
        let old = NodeFile(policy: ["porting.silence": "refuses"], settings: ["backup.keep": "7"])
        #expect(await core.registry.nodes.announce(old))
        let lines = try #require(core.registry.nodes.settings(of: NodeID(1)))
        #expect(lines == ["backup.keep: 7"])
        #expect(NodeFile().lacking(lines) == ["backup.keep: 7"])
        #expect(NodeFile(settings: ["backup.keep": "3"]).lacking(lines).isEmpty)
        #expect(old.lacking(lines).isEmpty)
    }
}

import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Wire

extension SharedCluster {
    /// Replaces a company's keys in the charter, whatever its nodes have.
    func setKeys(_ keys: [CompanyKey], of company: Company) async throws {
        var charter = try RecordCodec.decodeCharter(
            company.registers.local(RegisterKeys.charter)?.version.content ?? []
        )
        charter.keys[company.name] = keys.isEmpty ? nil : keys.map(\.publicKey)
        let content = RecordCodec.encode(charter, over: nil)
        _ = await company.registers.propose(
            RegisterKeys.charter,
            Change(remembered: nil) { _ in content },
            timeout: .seconds(60)
        )
    }

    /// Starts a node with these keys.
    func node(_ id: UInt16, with keys: [CompanyKey]) async -> Registry {
        let (registers, keyring) = (MemoryRegisters(beside: fixture.registers, node: NodeID(id)), Keyring(keys))
        registers.index(with: keyring)
        let registry = Registry(
            registers: registers,
            keyring: keyring,
            limits: RegistryFixture.limits,
            clock: { [clock = fixture.clock] in clock.now }
        )
        await registry.start()
        return registry
    }
}

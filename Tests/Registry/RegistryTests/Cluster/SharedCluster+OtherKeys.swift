import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication

extension SharedCluster {
    /// Replaces a company's keys in the charter, whatever its nodes have.
    func setKeys(_ keys: [CompanyKey], of company: Company) async throws {
        try await company.listKeys(Keyring(keys))
    }

    /// Starts a node with these keys.
    func node(_ id: UInt16, with keys: [CompanyKey], lost: [String] = []) async -> Registry {
        let (registers, keyring) = (
            MemoryRegisters(beside: fixture.registers, node: NodeID(id)), Keyring(keys, lost: lost)
        )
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

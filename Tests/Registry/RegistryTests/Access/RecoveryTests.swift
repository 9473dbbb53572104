import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Synchronization
import Testing

/// The ways to become a system administrator without a credential.
@Suite(.timeLimit(.minutes(Hang.minutes)))
struct RecoveryTests {
    private static func account(_ address: String) throws -> BootstrapAccount {
        let cost = ScryptCost(logRounds: 4, blockSize: 8, parallelism: 1)
        return BootstrapAccount.make(mail: try #require(MailAddress(address)), cost: cost).account
    }

    @Test("A new cluster takes the configured key and account, and later ignores others even if the first is revoked")
    func firstCredentials() async throws {
        let fixture = try await RegistryFixture()
        let registers = MemoryRegisters()
        let (first, account) = (BootstrapKey.make(), try Self.account("first@registry.example"))
        let new = fixture.registry(on: registers)
        await new.start(firstKey: first.key, firstAccount: account)
        let administrator = try new.apiKeys.authenticate(first.token.text)
        #expect(await !new.ignores(first.key))
        #expect(await !new.ignores(account))
        _ = try await new.apiKeys.revoke(first.key.id, RegistryFixture.request("revoke", administrator))

        let (edited, other) = (BootstrapKey.make(), try Self.account("other@registry.example"))
        let restarted = fixture.registry(on: registers)
        await restarted.start(firstKey: edited.key, firstAccount: other)
        #expect(throws: AuthenticationError.unknownToken) { try restarted.apiKeys.authenticate(edited.token.text) }
        #expect(await restarted.ignores(edited.key))
        #expect(await restarted.ignores(other))
    }

    @Test("A signed recovery creates one key, is reported on another node, and can't be repeated to undo a revocation")
    func recovery() async throws {
        let fixture = try await RegistryFixture()
        let keys = fixture.registry.apiKeys
        let peer = fixture.registry(on: MemoryRegisters(beside: fixture.registers, node: NodeID(2)))
        let reported = Mutex<[String]>([])
        peer.apiKeys.observeRecoveries { key in reported.withLock { $0.append(key.id) } }
        await peer.start()
        let (token, request) = AccessRecovery.make(cluster: "north", at: fixture.clock.now)
        let key = try await keys.recover(request, in: "north") { $0 == request.statement }.get().key.record
        #expect(key.provenance.actor == "ca-key")
        let caller = try keys.authenticate(token.text)
        #expect(caller.role == .systemAdministrator)

        _ = try await keys.revoke(key.id, RegistryFixture.request("revoke", caller))
        _ = try await keys.recover(request, in: "north") { _ in true }
        #expect(throws: AuthenticationError.revoked) { try keys.authenticate(token.text) }
        #expect(reported.withLock { $0 } == [key.id])
    }

    @Test(
        "A recovery for another cluster, without the CA's signature or from another time creates nothing",
        arguments: [
            ("south", true, 0, AccessRecovery.Failure.otherCluster), ("north", false, 0, .wrongSignature),
            ("north", true, -601_000, .stale), ("north", true, 601_000, .stale),
        ] as [(String, Bool, Int64, AccessRecovery.Failure)]
    )
    func refusal(cluster: String, isSigned: Bool, offset: Int64, failure: AccessRecovery.Failure) async throws {
        let fixture = try await RegistryFixture()
        let keys = fixture.registry.apiKeys
        let (token, request) = AccessRecovery.make(cluster: cluster, at: fixture.clock.now.adding(milliseconds: offset))
        await #expect(throws: failure) { try await keys.recover(request, in: "north") { _ in isSigned } }
        #expect(throws: AuthenticationError.unknownToken) { try keys.authenticate(token.text) }
    }

    @Test("A recovery can't create a key that the nodes would not log")
    func unmarkedKey() {
        #expect(AccessRecovery(cluster: "north", key: BootstrapKey.make().key, time: .epoch) == nil)
    }

    @Test("A node that sends no messages refuses to promise a reset code")
    func resetWithoutMessages() async throws {
        let silent = try await RegistryFixture().peer(NodeID(2)).registry
        let mail = try #require(MailAddress("nobody@registry.example"))
        await #expect(throws: RequestFailure.rejected(.codeUndeliverable)) {
            try await silent.accounts.requestReset(of: .account(mail), from: RequestOrigin())
        }
    }
}

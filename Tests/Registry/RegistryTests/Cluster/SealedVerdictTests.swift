import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing
import Wire

@Suite("Only the losing company's nodes judge an unanswered port")
struct SealedVerdictTests {
    @Test("The port waits for them, and they compare the sealed account numbers", arguments: ["4711", "9999"])
    func verdict(account: String) async throws {
        let fixture = try await RegistryFixture(hasCompanyKey: true)
        let cluster = try await SharedCluster(fixture)
        let (own, number) = (cluster.alpha.registry, RegistryFixture.number("+12127360001"))
        var draft = CustomerDraft()
        (draft.name, draft.reference) = ("Acme", "4711")
        let id = try await own.customers.add(draft, RegistryFixture.request("add", fixture.verizonCaller)).record.id
        let changes = try NumberChanges(["customer": "\(id)"])
        _ = try await own.numbers.allocate(
            number,
            to: nil,
            changes: changes,
            RegistryFixture.request("take", fixture.verizonCaller)
        )
        let request = RegistryFixture.request("port", fixture.telnyxCaller)
        let details = try PortDetails(
            name: nil,
            accountNumber: account,
            postalCode: nil,
            authorizedOn: nil,
            documentsURL: nil
        )
        let port = try await cluster.beta.registry.ports.request(
            of: number,
            to: nil,
            pin: nil,
            details: details,
            request
        ).record.port
        let rest = try #require(port?.respondBy).millisecondsSinceEpoch - fixture.clock.now.millisecondsSinceEpoch
        func stored() throws -> NumberRecord {
            try NumberRecord(decoding: fixture.registers.local(RegisterKeys.key(number))?.version.content ?? [])
                .settled(at: fixture.clock.now)
        }
        for seconds in [3_600, rest / 1_000] {
            fixture.clock.advance(seconds: .init(seconds))
            for rival in [cluster.beta, cluster.gamma] { await rival.registry.runDueWork() }
            #expect(try stored().portState == .requested)
        }
        await own.runDueWork()
        let record = try stored()
        #expect(record.portState == (account == "4711" ? .completed : .rejected))
        #expect(record.port?.changedAt == fixture.clock.now)
    }
}

import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing

@Suite("A node with stale tables")
struct MajorityTests {
    private static let newcomer = RegistryFixture.ocn("555K")

    private static func row(_ block: String, _ ocn: OCN) -> BlockImportRow {
        BlockImportRow(line: 1, prefix: RegistryFixture.block(block), ocn: ocn, companyType: nil)
    }

    /// Allocates a number at `registry` as a system administrator.
    private static func allocate(
        _ number: String,
        to ocn: OCN,
        at registry: Registry,
        _ fixture: RegistryFixture
    ) async throws -> Versioned<NumberRecord> {
        try await registry.numbers.allocate(
            RegistryFixture.number(number),
            to: ocn,
            changes: .none,
            RegistryFixture.request("take-\(number)", fixture.administrator)
        )
    }

    @Test("It does a quorum read before it rejects a carrier, area code, or block, for single and bulk requests")
    func asks() async throws {
        let fixture = try await RegistryFixture()
        let second = await fixture.peer(NodeID(2))
        let third = await fixture.peer(NodeID(3))
        let administrator = fixture.administrator
        func grant(_ block: String, _ ocn: OCN) async throws {
            let request = RegistryFixture.request("\(block)-\(ocn)", administrator)
            _ = try await fixture.registry.blocks.importRows([Self.row(block, ocn)], addsOCNs: true, request)
        }
        try await grant("1212221", RegistryFixture.verizon)
        for peer in [second, third] { peer.registers.fallBehind() }
        try await grant("1212221", RegistryFixture.telnyx)
        let area = try #require(AreaCode("646"))
        _ = try await fixture.registry.areaCodes.put(
            area,
            AreaCodeDraft(),
            RegistryFixture.request("646", administrator)
        )
        try await grant("1646220", Self.newcomer)

        for (number, ocn) in [("+12122210001", RegistryFixture.telnyx), ("+16462200001", Self.newcomer)] {
            let entry = try await Self.allocate(number, to: ocn, at: second.registry, fixture)
            #expect(!entry.isReplay)
            #expect(entry.record.ocn == ocn && entry.record.originalOCN == ocn)
        }
        let order = JobSpec(
            operation: .allocate,
            selection: .numbers([RegistryFixture.number("+16462200002")]),
            ocn: Self.newcomer
        )
        let report = try await third.registry.jobs.place(order, RegistryFixture.request("many", administrator))
        guard case .done? = report.results.first?.outcome else {
            Issue.record("\(report.results)")
            return
        }
    }

    @Test("It accepts a key that was just created on another node, but not a wrong secret")
    func keys() async throws {
        let fixture = try await RegistryFixture()
        let second = await fixture.peer(NodeID(2))
        second.registers.fallBehind()
        let request = RegistryFixture.request("key", fixture.administrator)
        let draft = APIKeyDraft(name: "new", role: .systemAdministrator, ocn: nil)
        let made = try await fixture.registry.apiKeys.make(draft, request)
        let token = try #require(made.token?.text)
        let found = try await second.registry.sessions.authentication(by: token[...])
        #expect(found.caller.role == .systemAdministrator && found.session == nil)
        await #expect(throws: AuthenticationError.unknownToken) {
            try await second.registry.sessions.authentication(by: token.dropLast())
        }
    }

    @Test("It accepts a carrier that was just added, also right after it has refused it", arguments: [false, true])
    func justAdded(arrivesMeanwhile: Bool) async throws {
        var limits = RegistryFixture.limits
        limits.quorumReadLifetime = Hang.limit
        let fixture = try await RegistryFixture(limits: limits)
        let second = await fixture.peer(NodeID(2))
        second.registers.fallBehind()
        let allocate = { try await Self.allocate("+12122200001", to: Self.newcomer, at: second.registry, fixture) }
        if !arrivesMeanwhile { #expect(await refusal(of: allocate) == .ocnUnknown(Self.newcomer)) }
        let request = RegistryFixture.request("add", fixture.administrator)
        _ = try await fixture.registry.blocks.importRows([Self.row("1212221", Self.newcomer)], addsOCNs: true, request)
        if arrivesMeanwhile { second.registers.duringNextRead { second.registers.catchUp() } }
        #expect(try await allocate().record.ocn == Self.newcomer)
    }

    @Test("It rejects no one when it cannot check")
    func limits() async throws {
        let fixture = try await RegistryFixture()
        fixture.registers.setQuorumReachable(false)
        let other = RegistryFixture.ocn("666K")
        guard
            case .unavailable = await failure(of: {
                try await Self.allocate("+12122200009", to: other, at: fixture.registry, fixture)
            })
        else { throw Unexpected() }
    }

    @Test("No recent read stands in for an administrator's boundary")
    func boundary() async throws {
        var limits = RegistryFixture.limits
        limits.quorumReadLifetime = Hang.limit
        let cluster = try await SharedCluster(RegistryFixture(limits: limits))
        let (records, caller) = (cluster.gamma.registry.records, try cluster.gamma.caller)
        #expect(await !records.confirmingBoundary(of: caller).isBarred(from: RegistryFixture.defunct))
        cluster.gamma.registers.fallBehind()
        try await cluster.list([RegistryFixture.defunct], with: "beta")
        #expect(await records.confirmingBoundary(of: caller).isBarred(from: RegistryFixture.defunct))
    }
}

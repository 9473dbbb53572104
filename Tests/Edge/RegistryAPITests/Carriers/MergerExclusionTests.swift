import Formats
import HTTPTypes
import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing
import Wire

@Suite("Mergers claim their carriers, fence lagging nodes and can be stopped")
struct MergerExclusionTests: MergerFixture {
    let owned: OwnedNumber
    private let third: String

    init() async throws {
        owned = try await OwnedNumber()
        third = try await owned.thirdCarrier()
    }

    private func key(_ number: String) -> RegisterKey { RegisterKeys.key(RegistryFixture.number(number)) }

    @Test("A node that has not heard of a merger can't start one that interferes", arguments: [false, true])
    func claim(isOpposite: Bool) async throws {
        let other = await api.core.peer(NodeID(2))
        other.registers.fallBehind()
        api.core.registers.pause(key(OwnedNumber.number))
        let first = try await api.must(.post, "/v1/mergers", as: root, Self.body([]))
        await api.core.registers.arrival(key(OwnedNumber.number))

        let scope =
            isOpposite
            ? MergerScope(source: RegistryFixture.telnyx, target: RegistryFixture.verizon)
            : MergerScope(source: RegistryFixture.verizon, target: RegistryFixture.ocn("6529"))
        let second = await Answer.of {
            try await other.registry.mergers.start(
                scope,
                RegistryFixture.request("second", api.core.administrator)
            )
        }
        api.core.registers.resume(key(OwnedNumber.number))
        guard case .field(let error) = second.refusal else { return #expect(Bool(false), "\(second)") }
        #expect(error.rule == "must wait until merger \(first["id"]?.string ?? "") has completed")
    }

    @Test("Two carriers can be merged into a third at once")
    func sharedTarget() async throws {
        api.core.registers.pause(key(OwnedNumber.number))
        try await api.must(.post, "/v1/mergers", as: root, Self.body([]))
        await api.core.registers.arrival(key(OwnedNumber.number))
        let second = try await api.ask(.post, "/v1/mergers", as: root, #"{"from": "6529", "to": "073H"}"#)
        api.core.registers.resume(key(OwnedNumber.number))
        #expect(second.status == 202, "\(second.text)")
    }

    @Test("A returning node hands over what it allocated in a moved block, and nothing that the old carrier got since")
    func fence() async throws {
        try await api.must(.post, "/v1/blocks", as: root, #"{"block": "1212736-0", "ocn": "9104"}"#)
        try await allocate("+12127360002")
        let other = await api.core.peer(NodeID(2))
        other.registers.fallBehind()
        let id = try #require(Identifier(uuid: try await merge()["id"]?.string ?? ""))
        func fence() throws -> Deactivation? {
            let stored = try #require(api.core.registers.local(RegisterKeys.key(merger: id)))
            return try MergerRecord(decoding: stored.version.content).deactivation
        }
        await api.core.registry.deactivations.workOnce()
        #expect(try fence()?.confirmed == [1])

        api.core.clock.advance(seconds: 60)
        let request = RegistryFixture.request("stale", api.core.verizonCaller)
        _ = try await other.registry.numbers.allocate(
            RegistryFixture.number("+12127360003"),
            to: nil,
            changes: .none,
            request
        )
        #expect(try record("+12127360003").ocn == RegistryFixture.verizon)
        try await allocate("+12127370001")
        try await api.must(.post, "/v1/numbers/+12127360002/port", as: owned.verizon, "{}")
        let now = #"{"dueAt": "\#(api.core.clock.now)"}"#
        try await api.must(.post, "/v1/numbers/+12127360002/port/approve", as: owned.telnyx, now)

        other.registers.catchUp()
        for registry in [other.registry, api.core.registry] { await registry.deactivations.workOnce() }
        let carriers = try ["+12127360003", "+12127370001", "+12127360002"].map { try record($0).ocn?.description }
        #expect(carriers == ["073H", "9104", "9104"])
        #expect(try fence() == nil)
        #expect(try await api.must(.get, "/v1/mergers/" + id.uuid, as: root)["node"] == 1)
    }

    @Test("A returning node leaves a split customer with the old carrier, and restores one that it gave a number")
    func customersAfterPartialMerger() async throws {
        try await allocate("+12127370001", #"{"customer": "acme"}"#)
        try await allocate("+12127360002", #"{"customer": "bolt"}"#)
        let stale = await api.lagging()
        try await merge("1212736")
        api.core.clock.advance(seconds: 60)
        try await api.must(.patch, "/v1/numbers/+12127370001", as: owned.verizon, #"{"customer": null}"#)
        try await stale.must(.post, "/v1/numbers/+12127370002/allocate", as: owned.verizon, #"{"customer": "bolt"}"#)

        await api.core.registry.deactivations.workOnce()
        let customers = try await api.must(.get, "/v1/customers", as: owned.verizon)["items"]?.elements
        #expect(customers?.map { $0["name"] } == ["Acme", "Bolt"])
    }

    @Test("A stopped merger keeps what it has moved, frees its carriers, and can be repeated")
    func stop() async throws {
        try await api.must(.post, "/v1/blocks", as: root, #"{"block": "1212736-0", "ocn": "9104"}"#)
        api.core.registers.pause(key(OwnedNumber.number))
        let id = try #require(try await api.must(.post, "/v1/mergers", as: root, Self.body([]))["id"]?.string)
        let path = "/v1/mergers/" + id
        await api.core.registers.arrival(key(OwnedNumber.number))
        #expect(try await api.ask(.post, path + "/stop", as: owned.verizon).status == 403)
        for _ in 0..<2 { #expect(try await api.must(.post, path + "/stop", as: root)["state"]?.string == "stopped") }
        api.core.registers.resume(key(OwnedNumber.number))
        api.core.clock.advance(seconds: 60)
        await api.core.registry.runDueWork()

        let stopped = try await api.must(.get, path, as: root)
        #expect(stopped["state"]?.string == "stopped" && stopped["moved"]?["numbers"] == 1, "\(stopped.text)")
        #expect(try await api.must(.get, "/v1/blocks/1212736-0", as: root)["ocn"]?.string == "9104")
        let manager = #"{"mail": "desk@telnyx.example", "name": "Desk", "role": "ocnManager", "ocn": "073H"}"#
        try await api.must(.post, "/v1/accounts", as: root, manager)
        let registry = api.core.registry
        let summaries = await registry.mergers.summaries(of: RegistryFixture.telnyx, caller: api.core.telnyxCaller)
        #expect(summaries.map(\.state) == [.stopped])
        let notices = await registry.messages.notices(since: .epoch, seen: []).flatMap(\.notices)
        #expect(Set(notices.map(\.event.name).filter { $0.hasPrefix("merger") }) == ["merger-stopped"])

        let rest = try await merge()
        #expect(rest["moved"]?["blocks"] == 1 && rest["moved"]?["users"] == 1, "\(rest.text)")
        let late = try await api.ask(.post, "/v1/mergers/\(rest["id"]?.string ?? "")/stop", as: root)
        #expect(late.code == "field" && late.text.contains("already completed"), "\(late.text)")
    }
}

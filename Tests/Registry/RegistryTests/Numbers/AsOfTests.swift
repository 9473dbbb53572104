import Numbering
import Registry
import RegistryTestSupport
import Replication
import Testing

@Suite("Earlier versions and table histories")
struct AsOfTests {
    let number = RegistryFixture.number("+12122200123")

    /// Verizon holds the number for ten days as ANNA, then as BERTA. After 100 days of aging, Telnyx allocates it.
    private func twoHolders() async throws -> (fixture: RegistryFixture, times: [Timestamp]) {
        let fixture = try await RegistryFixture()
        let registry = fixture.registry
        let verizon = fixture.verizonCaller
        var times = [fixture.clock.now]
        func change(_ id: String, _ name: String) async throws {
            let changes = try NumberChanges(["cnam": name])
            _ = try await registry.numbers.update(number, changes: changes, RegistryFixture.request(id, verizon))
        }
        fixture.clock.advance(days: 1)
        _ = try await registry.numbers.allocate(number, to: nil, changes: .none, RegistryFixture.request("1", verizon))
        times.append(fixture.clock.now)
        fixture.clock.advance(days: 10)
        try await change("2", "ANNA")
        times.append(fixture.clock.now)
        fixture.clock.advance(days: 10)
        try await change("3", "BERTA")
        _ = try await registry.numbers.release(number, RegistryFixture.request("4", verizon))
        times.append(fixture.clock.now)
        fixture.clock.advance(days: 100)
        times.append(fixture.clock.now)
        _ = try await registry.numbers.allocate(
            number,
            to: nil,
            changes: .none,
            RegistryFixture.request("5", fixture.telnyxCaller)
        )
        times.append(fixture.clock.now)
        return (fixture, times)
    }

    @Test("A number is shown as of a given time, including aging that had expired by then")
    func asOf() async throws {
        let (fixture, times) = try await twoHolders()
        let registry = fixture.registry
        func version(_ past: PastVersion) async -> UInt64? {
            try? await registry.numbers.show(number, past, caller: fixture.administrator).version
        }
        #expect(await version(.asOf(times[0])) == nil)
        #expect(await version(.asOf(times[1])) == 1)
        #expect(await version(.asOf(times[2])) == 2)
        #expect(await version(.asOf(times[3])) == 4)
        #expect(await version(.asOf(times[3].adding(days: 99))) == nil)
        #expect(await version(.asOf(times[5])) == 5)
        #expect(await version(.number(3)) == 3)
        #expect(await version(.number(6)) == nil)
        guard
            case .denied? = await refusal(of: {
                try await registry.numbers.show(number, .number(1), caller: fixture.verizonCaller)
            })
        else { throw Unexpected() }
    }

    @Test("A version that no node has is not guessed")
    func gap() async throws {
        let (fixture, times) = try await twoHolders()
        fixture.registers.forget(RegisterKey("n" + number.digits), version: 3)
        let registry = fixture.registry
        guard
            case .unavailable? = await failure(of: {
                try await registry.numbers.show(number, .number(3), caller: fixture.administrator)
            })
        else { throw Unexpected() }
        let second = try await registry.numbers.show(number, .asOf(times[1]), caller: fixture.administrator)
        #expect(second.version == 1)
    }

    @Test("A carrier's holdings on a date include numbers that it has released since")
    func holdingsAtADate() async throws {
        let (fixture, times) = try await twoHolders()
        let kept = RegistryFixture.number("+12122200007")
        _ = try await fixture.registry.numbers.allocate(
            kept,
            to: nil,
            changes: .none,
            RegistryFixture.request("6", fixture.verizonCaller)
        )
        func held(_ caller: Caller, _ time: Timestamp?) async throws -> [TelephoneNumber] {
            var query = HoldingsQuery(limit: 1)
            query.asOf = time
            var found: [TelephoneNumber] = []
            repeat {
                let page = try await fixture.registry.numbers.list(query, caller: caller)
                found += page.items.map(\.record.number)
                query.after = page.next
            } while query.after != nil
            return found
        }
        #expect(try await held(fixture.verizonCaller, times[0]).isEmpty)
        #expect(try await held(fixture.verizonCaller, times[2]) == [number])
        #expect(try await held(fixture.verizonCaller, times[5]) == [kept])
        #expect(try await held(fixture.verizonCaller, nil) == [kept])
        #expect(try await held(fixture.telnyxCaller, times[2]).isEmpty)
        #expect(try await held(fixture.telnyxCaller, times[5]) == [number])
    }

    @Test("Every version of an OCN, a block, and an area code is kept, and the hash chains verify")
    func tables() async throws {
        let fixture = try await RegistryFixture()
        let registry = fixture.registry
        let administrator = fixture.administrator
        var draft = OCNDraft()
        draft.company = "Verizon New England"
        _ = try await registry.ocns.put(RegistryFixture.verizon, draft, RegistryFixture.request("o", administrator))
        let block = RegistryFixture.block("1212220")
        for (id, holder) in [("b1", RegistryFixture.verizon), ("b2", RegistryFixture.telnyx)] {
            _ = try await registry.blocks.change(block, .correct(holder), RegistryFixture.request(id, administrator))
        }
        let ocn = try await registry.log.history(of: .carrier(RegistryFixture.verizon), caller: administrator)
        let grants = try await registry.log.history(of: .block(block), caller: fixture.telnyxCaller)
        guard let code = AreaCode("212") else { throw Unexpected() }
        let area = try await registry.log.history(of: .areaCode(code), caller: administrator)
        guard
            case .denied? = await refusal(of: {
                try await registry.log.history(of: .block(block), caller: fixture.verizonCaller)
            }),
            case .denied? = await refusal(of: {
                try await registry.log.history(of: .areaCode(code), caller: fixture.verizonCaller)
            })
        else { throw Unexpected() }
        #expect(ocn.flaw == nil && grants.flaw == nil && area.flaw == nil)
        #expect(ocn.entries.map(\.version) == [1, 2])
        #expect(ocn.entries.last?.changes.map(\.field) == ["company"])
        #expect(ocn.entries.last?.changes.first?.old == "Verizon New York, Inc.")
        // A block transfer takes several versions.
        let handed = grants.entries.flatMap(\.changes).filter { $0.field == "ocn" }
        #expect(handed.contains { $0.old == "9104" && $0.new == "073H" })
        #expect(area.entries.count == 1)
    }

    @Test("The history of an API key shows neither salt nor hash")
    func apiKey() async throws {
        let fixture = try await RegistryFixture()
        let keys = try fixture.registry.apiKeys.list(visibleTo: fixture.verizonCaller)
        guard let id = keys.first?.record.id else { throw Unexpected() }
        let history = try await fixture.registry.apiKeys.history(of: id, caller: fixture.verizonCaller)
        #expect(
            await refusal { try await fixture.registry.apiKeys.history(of: id, caller: fixture.telnyxCaller) } != nil
        )
        let fields = Set(history.entries.flatMap(\.changes).map(\.field))
        #expect(
            fields.isSubset(of: [
                "id", "name", "role", "ocn", "scopes", "expiresAt", "revokedAt", "owner", "lastUsedAt",
            ])
        )
    }
}

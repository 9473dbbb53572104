import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing

@Suite("Allocation")
struct AllocationTests {
    let number = RegistryFixture.number("+12122200123")

    @Test("A carrier gets an available number, and other callers are told who holds it and since when")
    func taken() async throws {
        let fixture = try await RegistryFixture()
        let entry = try await fixture.registry.numbers.allocate(
            number,
            to: nil,
            changes: try NumberChanges(["cnam": "JANE DOE"]),
            RegistryFixture.request("a", fixture.verizonCaller)
        )
        #expect(!entry.isReplay)
        #expect(entry.version == 1)
        #expect(entry.record.ocn == RegistryFixture.verizon)
        #expect(entry.record.cnam == "JANE DOE")
        let second = await refusal {
            try await fixture.registry.numbers.allocate(
                number,
                to: nil,
                changes: .none,
                RegistryFixture.request("b", fixture.telnyxCaller)
            )
        }
        guard case .taken(let holder, let since)? = second else { throw Unexpected() }
        #expect(holder == RegistryFixture.verizon)
        #expect(since == fixture.clock.now)
    }

    @Test("A retried request gets its original result, even after an unknown outcome", arguments: [true, false])
    func replay(isWritten: Bool) async throws {
        let fixture = try await RegistryFixture()
        let request = RegistryFixture.request("same", fixture.verizonCaller)
        fixture.registers.prepare(.unknown(isWritten: isWritten))
        #expect(
            await failure { try await fixture.registry.numbers.allocate(number, to: nil, changes: .none, request) }
                == .unknown
        )
        let entry = try await fixture.registry.numbers.allocate(number, to: nil, changes: .none, request)
        #expect(entry.isReplay == isWritten)
        #expect(entry.version == 1)
        let third = try await fixture.registry.numbers.allocate(number, to: nil, changes: .none, request)
        #expect(third.isReplay)
        #expect(third.record.id == entry.record.id)
    }

    @Test("A retry succeeds even if a reason to reject it arose after the original request")
    func replayAfterDeactivation() async throws {
        let fixture = try await RegistryFixture()
        let request = RegistryFixture.request("same", fixture.verizonCaller)
        _ = try await fixture.registry.numbers.allocate(number, to: nil, changes: .none, request)
        var draft = OCNDraft()
        draft.isActive = false
        _ = try await fixture.registry.ocns.put(
            RegistryFixture.verizon,
            draft,
            RegistryFixture.request("off", fixture.administrator)
        )
        #expect(try await fixture.registry.numbers.allocate(number, to: nil, changes: .none, request).isReplay)
        let other = await refusal {
            try await fixture.registry.numbers.allocate(
                RegistryFixture.number("+12122200124"),
                to: nil,
                changes: .none,
                RegistryFixture.request("new", fixture.verizonCaller)
            )
        }
        guard case .ocnInactive? = other else { throw Unexpected() }
    }

    @Test("A request that breaks a rule is rejected without a consensus round")
    func earlyRefusal() async throws {
        let fixture = try await RegistryFixture()
        let before = fixture.registers.proposalCount
        for (text, rule) in [
            ("+19112200123", NumberingPlanRule.unassignableAreaCode), ("+12129580123", .reservedExchange),
        ] {
            let answer = await refusal {
                try await fixture.registry.numbers.allocate(
                    RegistryFixture.number(text),
                    to: nil,
                    changes: .none,
                    RegistryFixture.request("r", fixture.verizonCaller)
                )
            }
            guard case .rule(let violation)? = answer else { throw Unexpected() }
            #expect(violation.rule == rule)
        }
        #expect(fixture.registers.proposalCount == before)
    }

    @Test("A carrier cannot allocate for another carrier, and a system administrator must specify a carrier")
    func authorization() async throws {
        let fixture = try await RegistryFixture()
        let foreign = await refusal {
            try await fixture.registry.numbers.allocate(
                number,
                to: RegistryFixture.telnyx,
                changes: .none,
                RegistryFixture.request("f", fixture.verizonCaller)
            )
        }
        #expect(foreign == .denied(.otherOCN))
        let nobody = await refusal {
            try await fixture.registry.numbers.allocate(
                number,
                to: nil,
                changes: .none,
                RegistryFixture.request("n", fixture.administrator)
            )
        }
        guard case .field(let error)? = nobody else { throw Unexpected() }
        #expect(error.field == "ocn")
    }

    @Test("A number in another carrier's block cannot be allocated, unless it is in an open block inside it")
    func blocks() async throws {
        let fixture = try await RegistryFixture()
        let administrator = fixture.administrator
        _ = try await fixture.registry.blocks.change(
            RegistryFixture.block("1212220"),
            .correct(RegistryFixture.telnyx),
            RegistryFixture.request("b1", administrator)
        )
        let held = await refusal {
            try await fixture.registry.numbers.allocate(
                number,
                to: nil,
                changes: .none,
                RegistryFixture.request("h", fixture.verizonCaller)
            )
        }
        #expect(held == .blockHeldBy(RegistryFixture.telnyx))
        _ = try await fixture.registry.blocks.change(
            RegistryFixture.block("1212220-0"),
            .correct(nil),
            RegistryFixture.request("b2", administrator)
        )
        _ = try await fixture.registry.numbers.allocate(
            number,
            to: nil,
            changes: .none,
            RegistryFixture.request("o", fixture.verizonCaller)
        )
    }

    @Test("A released number ages, and then becomes available with a higher version")
    func release() async throws {
        let fixture = try await RegistryFixture()
        let caller = fixture.verizonCaller
        _ = try await fixture.registry.numbers.allocate(
            number,
            to: nil,
            changes: .none,
            RegistryFixture.request("a", caller)
        )
        let released = try await fixture.registry.numbers.release(number, RegistryFixture.request("r", caller))
        #expect(!released.isReplay)
        #expect(released.record.state == .aging)
        let early = await refusal {
            try await fixture.registry.numbers.allocate(
                number,
                to: nil,
                changes: .none,
                RegistryFixture.request("e", fixture.telnyxCaller)
            )
        }
        guard case .aging? = early else { throw Unexpected() }
        fixture.clock.advance(days: 46)
        guard case .available(let available) = try await fixture.registry.numbers.show(number, caller: nil) else {
            throw Unexpected()
        }
        #expect(available.version == 3, "the end of the aging period is a version of its own")
        let entry = try await fixture.registry.numbers.allocate(
            number,
            to: nil,
            changes: .none,
            RegistryFixture.request("l", fixture.telnyxCaller)
        )
        #expect(!entry.isReplay)
        #expect(entry.version == 4)
        #expect(entry.record.gusi != released.record.gusi)
    }

    @Test("A record that cannot be decoded is not modified")
    func unreadable() async throws {
        let fixture = try await RegistryFixture()
        fixture.registers.overwrite(
            RegisterKey("n" + number.digits),
            .init(number: 1, base: .none, content: [0xFF], hash: .none)
        )
        let request = RegistryFixture.request("a", fixture.verizonCaller)
        #expect(
            await failure { try await fixture.registry.numbers.allocate(number, to: nil, changes: .none, request) }
                == .unreadable
        )
        #expect(await failure { try await fixture.registry.numbers.show(number, caller: nil) } == .unreadable)
    }

    @Test("A node without a quorum rejects writes, and serves local reads on request")
    func noQuorum() async throws {
        let fixture = try await RegistryFixture()
        let caller = fixture.verizonCaller
        _ = try await fixture.registry.numbers.allocate(
            number,
            to: nil,
            changes: .none,
            RegistryFixture.request("a", caller)
        )
        fixture.registers.setQuorumReachable(false)
        #expect(!fixture.registry.records.isReady)
        #expect(
            await failure { try await fixture.registry.numbers.show(number, caller: nil) } == .unavailable(.noQuorum)
        )
        guard case .held = try await fixture.registry.numbers.show(number, consistency: .local, caller: nil) else {
            throw Unexpected()
        }
        #expect(
            await failure {
                try await fixture.registry.numbers.release(number, RegistryFixture.request("r", caller))
            } == .unavailable(.noQuorum)
        )
    }
}

/// Thrown when a test reaches an unexpected code path.
struct Unexpected: Error {}

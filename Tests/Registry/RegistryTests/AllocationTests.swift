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
        let first = await fixture.registry.numbers.allocate(
            number,
            to: nil,
            changes: try NumberChanges(["cnam": "JANE DOE"]),
            RegistryFixture.request("a", fixture.verizonCaller)
        )
        guard case .done(let entry, false) = first else { throw Unexpected() }
        #expect(entry.version == 1)
        #expect(entry.record.ocn == RegistryFixture.verizon)
        #expect(entry.record.cnam == "JANE DOE")
        let second = await fixture.registry.numbers.allocate(
            number,
            to: nil,
            changes: .none,
            RegistryFixture.request("b", fixture.telnyxCaller)
        )
        guard case .rejected(.taken(let holder, let since)) = second else { throw Unexpected() }
        #expect(holder == RegistryFixture.verizon)
        #expect(since == fixture.clock.now)
    }

    @Test("A retried request gets its original result, even after an unknown outcome", arguments: [true, false])
    func replay(isWritten: Bool) async throws {
        let fixture = try await RegistryFixture()
        let request = RegistryFixture.request("same", fixture.verizonCaller)
        fixture.registers.prepare(.unknown(isWritten: isWritten))
        guard case .unknown = await fixture.registry.numbers.allocate(number, to: nil, changes: .none, request) else {
            throw Unexpected()
        }
        let again = await fixture.registry.numbers.allocate(number, to: nil, changes: .none, request)
        guard case .done(let entry, let isReplay) = again else { throw Unexpected() }
        #expect(isReplay == isWritten)
        #expect(entry.version == 1)
        guard
            case .done(let third, true) = await fixture.registry.numbers.allocate(
                number,
                to: nil,
                changes: .none,
                request
            )
        else { throw Unexpected() }
        #expect(third.record.id == entry.record.id)
    }

    @Test("A retry succeeds even if a reason to reject it arose after the original request")
    func replayAfterDeactivation() async throws {
        let fixture = try await RegistryFixture()
        let request = RegistryFixture.request("same", fixture.verizonCaller)
        _ = await fixture.registry.numbers.allocate(number, to: nil, changes: .none, request)
        var draft = OCNDraft()
        draft.isActive = false
        _ = await fixture.registry.ocns.put(
            RegistryFixture.verizon,
            draft,
            RegistryFixture.request("off", fixture.administrator)
        )
        guard case .done(_, true) = await fixture.registry.numbers.allocate(number, to: nil, changes: .none, request)
        else {
            throw Unexpected()
        }
        let other = await fixture.registry.numbers.allocate(
            RegistryFixture.number("+12122200124"),
            to: nil,
            changes: .none,
            RegistryFixture.request("new", fixture.verizonCaller)
        )
        guard case .rejected(.ocnInactive) = other else { throw Unexpected() }
    }

    @Test("A request that breaks a rule is rejected without a consensus round")
    func earlyRefusal() async throws {
        let fixture = try await RegistryFixture()
        let before = fixture.registers.proposalCount
        for (text, rule) in [
            ("+19112200123", NumberingPlanRule.unassignableAreaCode), ("+12129580123", .reservedExchange),
        ] {
            let answer = await fixture.registry.numbers.allocate(
                RegistryFixture.number(text),
                to: nil,
                changes: .none,
                RegistryFixture.request("r", fixture.verizonCaller)
            )
            guard case .rejected(.rule(let violation)) = answer else { throw Unexpected() }
            #expect(violation.rule == rule)
        }
        #expect(fixture.registers.proposalCount == before)
    }

    @Test("A carrier cannot allocate for another carrier, and a system administrator must specify a carrier")
    func authorization() async throws {
        let fixture = try await RegistryFixture()
        let foreign = await fixture.registry.numbers.allocate(
            number,
            to: RegistryFixture.telnyx,
            changes: .none,
            RegistryFixture.request("f", fixture.verizonCaller)
        )
        guard case .rejected(.denied(.otherOCN)) = foreign else { throw Unexpected() }
        let nobody = await fixture.registry.numbers.allocate(
            number,
            to: nil,
            changes: .none,
            RegistryFixture.request("n", fixture.administrator)
        )
        guard case .rejected(.field(let error)) = nobody else { throw Unexpected() }
        #expect(error.field == "ocn")
    }

    @Test("A number in another carrier's block cannot be allocated, unless it is in an open block inside it")
    func blocks() async throws {
        let fixture = try await RegistryFixture()
        let administrator = fixture.administrator
        _ = await fixture.registry.blocks.change(
            RegistryFixture.block("1212220"),
            .correct(RegistryFixture.telnyx),
            RegistryFixture.request("b1", administrator)
        )
        let held = await fixture.registry.numbers.allocate(
            number,
            to: nil,
            changes: .none,
            RegistryFixture.request("h", fixture.verizonCaller)
        )
        guard case .rejected(.blockHeldBy(RegistryFixture.telnyx)) = held else { throw Unexpected() }
        _ = await fixture.registry.blocks.change(
            RegistryFixture.block("1212220-0"),
            .correct(nil),
            RegistryFixture.request("b2", administrator)
        )
        let open = await fixture.registry.numbers.allocate(
            number,
            to: nil,
            changes: .none,
            RegistryFixture.request("o", fixture.verizonCaller)
        )
        guard case .done = open else { throw Unexpected() }
    }

    @Test("A released number ages, and then becomes available with a higher version")
    func release() async throws {
        let fixture = try await RegistryFixture()
        let caller = fixture.verizonCaller
        _ = await fixture.registry.numbers.allocate(
            number,
            to: nil,
            changes: .none,
            RegistryFixture.request("a", caller)
        )
        guard
            case .done(let released, false) = await fixture.registry.numbers.release(
                number,
                RegistryFixture.request("r", caller)
            )
        else { throw Unexpected() }
        #expect(released.record.state == .aging)
        let early = await fixture.registry.numbers.allocate(
            number,
            to: nil,
            changes: .none,
            RegistryFixture.request("e", fixture.telnyxCaller)
        )
        guard case .rejected(.aging) = early else { throw Unexpected() }
        fixture.clock.advance(days: 46)
        guard case .done(.available(let available), _) = await fixture.registry.numbers.show(number, caller: nil) else {
            throw Unexpected()
        }
        #expect(available.version == 3, "the end of the aging period is a version of its own")
        let late = await fixture.registry.numbers.allocate(
            number,
            to: nil,
            changes: .none,
            RegistryFixture.request("l", fixture.telnyxCaller)
        )
        guard case .done(let entry, false) = late else { throw Unexpected() }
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
        guard case .unreadable = await fixture.registry.numbers.allocate(number, to: nil, changes: .none, request)
        else {
            throw Unexpected()
        }
        guard case .unreadable = await fixture.registry.numbers.show(number, caller: nil) else { throw Unexpected() }
    }

    @Test("A node without a quorum rejects writes, and serves local reads on request")
    func noQuorum() async throws {
        let fixture = try await RegistryFixture()
        let caller = fixture.verizonCaller
        _ = await fixture.registry.numbers.allocate(
            number,
            to: nil,
            changes: .none,
            RegistryFixture.request("a", caller)
        )
        fixture.registers.setQuorumReachable(false)
        #expect(!fixture.registry.records.isReady)
        guard case .unavailable(.noQuorum) = await fixture.registry.numbers.show(number, caller: nil) else {
            throw Unexpected()
        }
        guard case .done(.held, _) = await fixture.registry.numbers.show(number, consistency: .local, caller: nil)
        else {
            throw Unexpected()
        }
        guard
            case .unavailable(.noQuorum) = await fixture.registry.numbers.release(
                number,
                RegistryFixture.request("r", caller)
            )
        else { throw Unexpected() }
    }
}

/// Thrown when a test reaches an unexpected code path.
struct Unexpected: Error {}

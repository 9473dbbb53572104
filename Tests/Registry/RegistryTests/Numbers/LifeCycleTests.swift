import Numbering
import Registry
import RegistryTestSupport
import Replication
import Testing

@Suite("Life cycle")
struct LifeCycleTests {
    static let number = RegistryFixture.number("+12122200123")

    /// A transition to test: the steps that set up its starting state, and the resulting state.
    struct Move: Sendable, CustomTestStringConvertible {
        var name: String
        var before: [String] = []
        var after: NumberState

        var testDescription: String { name }
    }

    static let moves = [
        Move(name: "reserve", after: .reserved),
        Move(name: "allocate", before: ["reserve"], after: .assigned),
        Move(name: "administrative", after: .administrative),
        Move(name: "suspend", before: ["allocate"], after: .suspended),
        Move(name: "resume", before: ["allocate", "suspend"], after: .assigned),
        Move(name: "intermediate", before: ["allocate"], after: .intermediate),
        Move(name: "lock", before: ["allocate"], after: .assigned),
        Move(name: "unlock", before: ["allocate", "lock"], after: .assigned),
        Move(name: "release", before: ["allocate"], after: .aging),
        Move(name: "reclaim", before: ["allocate", "release"], after: .assigned),
        Move(name: "quarantine", before: ["allocate"], after: .quarantined),
    ]

    static func make(
        _ name: String,
        _ fixture: RegistryFixture,
        id: String,
        version: UInt64? = nil
    ) async throws -> Versioned<NumberRecord> {
        let registry = fixture.registry
        let caller = name == "quarantine" ? fixture.administrator : fixture.verizonCaller
        let request = RegistryFixture.request(id, caller, version: version)
        switch name {
        case "reserve": return try await registry.numbers.reserve(number, for: nil, request)
        case "allocate": return try await registry.numbers.allocate(number, to: nil, changes: .none, request)
        case "administrative": return try await registry.numbers.setAdministrative(number, for: nil, request)
        case "suspend": return try await registry.numbers.suspend(number, request)
        case "resume": return try await registry.numbers.resume(number, request)
        case "intermediate":
            return try await registry.numbers.setIntermediate(number, delegate: RegistryFixture.telnyx, request)
        case "lock": return try await registry.numbers.lock(number, nil, request)
        case "unlock": return try await registry.numbers.unlock(number, nil, request)
        case "release": return try await registry.numbers.release(number, request)
        case "reclaim": return try await registry.numbers.reclaim(number, for: nil, request)
        case "quarantine": return try await registry.numbers.quarantine(number, request)
        default: throw Unexpected()
        }
    }

    private func prepared(_ move: Move) async throws -> RegistryFixture {
        let fixture = try await RegistryFixture()
        for step in move.before {
            _ = try await Self.make(step, fixture, id: "before-" + step)
        }
        return fixture
    }

    @Test("A transition is applied once, whether or not its first outcome was known", arguments: moves, [true, false])
    func replay(move: Move, isWritten: Bool) async throws {
        let fixture = try await prepared(move)
        fixture.registers.prepare(.unknown(isWritten: isWritten))
        #expect(await failure { try await Self.make(move.name, fixture, id: "same") } == .unknown)
        let entry = try await Self.make(move.name, fixture, id: "same")
        #expect(entry.isReplay == isWritten)
        #expect(entry.version == UInt64(move.before.count + 1))
        #expect(entry.record.state == move.after)
        let again = try await Self.make(move.name, fixture, id: "same")
        #expect(again.isReplay)
        #expect(again == entry)
    }

    @Test("A transition that no node could attempt writes nothing", arguments: moves)
    func refused(move: Move) async throws {
        let fixture = try await prepared(move)
        fixture.registers.prepare(.refused(.noQuorum))
        #expect(await failure { try await Self.make(move.name, fixture, id: "try") } == .unavailable(.noQuorum))
        let entry = try await Self.make(move.name, fixture, id: "try")
        #expect(!entry.isReplay)
        #expect(entry.version == UInt64(move.before.count + 1))
    }

    @Test("A transition applies only to the expected version", arguments: moves)
    func ifMatch(move: Move) async throws {
        let fixture = try await prepared(move)
        let seen = UInt64(move.before.count)
        #expect(
            await refusal { try await Self.make(move.name, fixture, id: "stale", version: seen + 7) }
                == .versionMismatch(current: seen)
        )
        _ = try await Self.make(move.name, fixture, id: "fresh", version: seen)
    }

    @Test("After a reservation expires, the next caller can get the number")
    func expiry() async throws {
        let fixture = try await RegistryFixture()
        _ = try await Self.make("reserve", fixture, id: "r")
        let telnyx = fixture.telnyxCaller
        guard
            case .reserved(let until) = await refusal(of: {
                try await fixture.registry.numbers.allocate(
                    Self.number,
                    to: nil,
                    changes: .none,
                    RegistryFixture.request("early", telnyx)
                )
            })
        else { throw Unexpected() }
        #expect(until == fixture.clock.now.adding(days: 30))
        fixture.clock.advance(days: 30)
        guard case .available(let available) = try await fixture.registry.numbers.show(Self.number, caller: nil) else {
            throw Unexpected()
        }
        #expect(available.version == 2, "the end of the reservation is a version of its own")
        let entry = try await fixture.registry.numbers.allocate(
            Self.number,
            to: nil,
            changes: .none,
            RegistryFixture.request("late", telnyx)
        )
        #expect(!entry.isReplay)
        #expect(entry.record.ocn == RegistryFixture.telnyx)
    }

    @Test("A request that breaks a rule is rejected without a consensus round")
    func earlyRefusal() async throws {
        let fixture = try await RegistryFixture()
        let before = fixture.registers.proposalCount
        let request = RegistryFixture.request("r", fixture.verizonCaller)
        let special = RegistryFixture.number("+12129580123")
        guard case .rule = await refusal(of: { try await fixture.registry.numbers.reserve(special, for: nil, request) })
        else { throw Unexpected() }
        guard
            case .rule = await refusal(of: {
                try await fixture.registry.numbers.setAdministrative(special, for: nil, request)
            })
        else { throw Unexpected() }
        #expect(fixture.registers.proposalCount == before)
    }

    @Test("An alternative provider must be in the OCN table, for updates, allocations, and imports")
    func alternativeProvider() async throws {
        let fixture = try await RegistryFixture()
        let unknown = try NumberChanges(["alt_spid": "ZZZZ"])
        let caller = fixture.verizonCaller
        let registry = fixture.registry
        let ocn = RegistryFixture.ocn("ZZZZ")
        #expect(
            await refusal {
                try await registry.numbers.allocate(
                    Self.number,
                    to: nil,
                    changes: unknown,
                    RegistryFixture.request("a", caller)
                )
            } == .ocnUnknown(ocn)
        )
        _ = try await Self.make("allocate", fixture, id: "b")
        #expect(
            await refusal {
                try await registry.numbers.update(Self.number, changes: unknown, RegistryFixture.request("c", caller))
            } == .ocnUnknown(ocn)
        )
        _ = try await registry.numbers.update(
            Self.number,
            changes: try NumberChanges(["alt_spid": "073H"]),
            RegistryFixture.request("d", caller)
        )
        let row = NumberImportRow(line: 2, number: Self.number, ocn: nil, changes: unknown)
        let report = try await registry.jobs.importNumbers([row], RegistryFixture.request("e", caller))
        #expect(report.problems.map(\.line) == [2])
    }
}

import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing
import Wire

@Suite("Queued notifications")
struct NoticeTests {
    @Test("A change that needs a notification is queued in the same batch, and stays queued")
    func causes() async throws {
        let fixture = try await RegistryFixture()
        let number = RegistryFixture.number("+12127360001")
        func request(_ id: String, _ caller: Caller) -> RegistryRequest { RegistryFixture.request(id, caller) }
        _ = try await fixture.registry.numbers.allocate(
            number,
            to: nil,
            changes: .none,
            request("a", fixture.verizonCaller)
        )
        let start = fixture.clock.now
        #expect(await fixture.registry.messages.noticeCauses(since: start, seen: []).isEmpty)
        fixture.clock.advance(seconds: 1)
        let issued = try await fixture.registry.ports.setPIN(
            of: number,
            chosen: nil,
            request("b", fixture.verizonCaller)
        )
        let pin = try #require(issued.pin)
        fixture.clock.advance(seconds: 1)
        _ = try await fixture.registry.ports.request(of: number, to: nil, pin: pin, request("c", fixture.telnyxCaller))
        fixture.clock.advance(seconds: 1)
        _ = try await fixture.registry.numbers.release(number, request("d", fixture.telnyxCaller))
        fixture.clock.advance(seconds: 1)
        let causes = await fixture.registry.messages.noticeCauses(since: start, seen: [])
        #expect(causes.map(\.record.provenance.operation) == [.setPIN, .requestPort, .releaseNumber])
        let seen = Set(causes.map(\.row))
        #expect(await fixture.registry.messages.noticeCauses(since: start, seen: seen).isEmpty)
        #expect(await fixture.registry.messages.noticeCauses(since: fixture.clock.now, seen: []).isEmpty)
    }

    @Test("A release is queued with the previous version, which identifies the former holder")
    func released() async throws {
        let fixture = try await RegistryFixture()
        let number = RegistryFixture.number("+12127360001")
        func request(_ id: String) -> RegistryRequest { RegistryFixture.request(id, fixture.verizonCaller) }
        let start = fixture.clock.now
        _ = try await fixture.registry.numbers.allocate(number, to: nil, changes: .none, request("a"))
        _ = try await fixture.registry.numbers.release(number, request("b"))
        let causes = await fixture.registry.messages.noticeCauses(since: start, seen: [])
        #expect(causes.map(\.record.provenance.operation) == [.releaseNumber])
        #expect(causes.map(\.former?.state) == [.assigned])
    }

    @Test("Setting and removing a port lock both notify, even though a removed lock leaves no trace")
    func locks() async throws {
        let fixture = try await RegistryFixture()
        let number = RegistryFixture.number("+12127360001")
        func request(_ id: String) -> RegistryRequest { RegistryFixture.request(id, fixture.verizonCaller) }
        let start = fixture.clock.now
        _ = try await fixture.registry.numbers.allocate(number, to: nil, changes: .none, request("a"))
        _ = try await fixture.registry.numbers.lock(number, [.carrierPort], request("b"))
        _ = try await fixture.registry.numbers.unlock(number, [.carrierPort], request("c"))
        let causes = await fixture.registry.messages.noticeCauses(since: start, seen: [])
        #expect(causes.map(\.record.provenance.operation) == [.lockNumber, .unlockNumber])
    }

    @Test("Versions that were notified long ago are forgotten, and recent ones are kept")
    func forgetting() async throws {
        let fixture = try await RegistryFixture()
        let number = RegistryFixture.number("+12127360001")
        func request(_ id: String) -> RegistryRequest { RegistryFixture.request(id, fixture.verizonCaller) }
        let start = fixture.clock.now
        _ = try await fixture.registry.numbers.allocate(number, to: nil, changes: .none, request("a"))
        for index in 0..<150 {
            _ = try await fixture.registry.numbers.lock(number, [.carrierPort], request("lock-\(index)"))
            _ = try await fixture.registry.numbers.unlock(number, [.carrierPort], request("unlock-\(index)"))
            fixture.clock.advance(seconds: 60)
        }
        fixture.clock.advance(days: 4)
        let late = fixture.clock.now
        _ = try await fixture.registry.numbers.lock(number, [.carrierPort], request("last"))
        #expect(await fixture.registry.messages.noticeCauses(since: start, seen: []).count == 301)
        #expect(await fixture.registry.messages.forgetNotices(before: late) == 300)
        #expect(await fixture.registry.messages.noticeCauses(since: start, seen: []).count == 1)
        #expect(await fixture.registry.messages.forgetNotices(before: late) == 0)
    }

    private static func mark(
        _ id: String,
        _ state: MessageMark.State,
        owner: UInt16 = 1,
        queuedAt: Timestamp = .epoch
    ) -> MessageMark {
        let problem = "the server said: no %\n"
        return MessageMark(id: id, owner: owner, queuedAt: queuedAt, state: state, attempts: 1, problem: problem)
    }

    /// IDs of messages whose delivery marks share a record.
    private static func id(_ number: Int) -> String {
        let digits = String(number)
        return "0a1b" + String(repeating: "0", count: 28 - digits.count) + digits
    }

    @Test("Every node sees a message's delivery status, a final status stays final, and a late sender is told so")
    func marks() async throws {
        let fixture = try await RegistryFixture()
        let id = Self.id(1)
        let now = fixture.clock.now
        #expect(fixture.registry.messages.mark(id) == nil)
        #expect(await fixture.registry.messages.keep(Self.mark(id, .sending(until: now))))
        #expect(fixture.registry.messages.mark(id) == Self.mark(id, .sending(until: now)))
        #expect(
            await fixture.registry.messages.keep(Self.mark(id, .sending(until: now), owner: 2)),
            "its lease has ended"
        )
        #expect(await fixture.registry.messages.keep(Self.mark(id, .sent(at: now))))
        #expect(await fixture.registry.messages.keep(Self.mark(id, .sent(at: now))), "said twice")
        #expect(
            await !fixture.registry.messages.keep(Self.mark(id, .sending(until: now), owner: 2)),
            "it was sent already"
        )
        #expect(fixture.registry.messages.mark(id) == Self.mark(id, .sent(at: now)))
        #expect(fixture.registry.messages.mark(Self.id(2)) == nil)
    }

    @Test("A delivery mark is removed only when no node could still send its message")
    func oldMarks() async throws {
        let fixture = try await RegistryFixture()
        for day in 0..<200 {
            #expect(await fixture.registry.messages.keep(Self.mark(Self.id(day), .sent(at: fixture.clock.now))))
            // Found three days after the event, found again three days later, and then retried for three days.
            for age in 0...min(day, 9) {
                #expect(fixture.registry.messages.mark(Self.id(day - age)) != nil, "day \(day), \(age) days old")
            }
            fixture.clock.advance(days: 1)
        }
        for day in 0..<180 { #expect(fixture.registry.messages.mark(Self.id(day)) == nil, "of day \(day)") }
        let registers = await fixture.registers.scan(prefix: "m", after: nil, limit: 10)
        #expect(registers.count == 1)
        #expect(registers.allSatisfy { $0.accepted.version.content.count < 2_000 })
    }

    @Test(
        "An old message keeps its mark while it is retried, and a node with a wrong clock evicts no marks"
    )
    func wrongClocks() async throws {
        let fixture = try await RegistryFixture()
        let now = fixture.clock.now
        for index in 0..<6 {
            #expect(await fixture.registry.messages.keep(Self.mark(Self.id(index), .sent(at: now))))
        }
        #expect(await fixture.registry.messages.keep(Self.mark(Self.id(6), .sent(at: .epoch), queuedAt: now)))
        #expect(await fixture.registry.messages.keep(Self.mark(Self.id(7), .sent(at: now.adding(days: 365)))))
        for index in 0..<8 { #expect(fixture.registry.messages.mark(Self.id(index)) != nil, "\(index)") }
    }

    @Test("The delivery marks in a record are limited, and the oldest are evicted")
    func manyMarks() async throws {
        let fixture = try await RegistryFixture()
        let start = fixture.clock.now
        #expect(await fixture.registry.messages.keep(Self.mark(Self.id(0), .sent(at: start))))
        // Create a thousand marks at once from the first one's line. Adding them one by one would rewrite all earlier
        // marks each time, which takes minutes in an unoptimized build.
        let key = RegisterKey("m0a1b")
        let first = try #require(fixture.registers.local(key)).version
        let line = String(decoding: first.content, as: UTF8.self)
        let lines = (0..<1_000).map { index in
            let time = start.adding(milliseconds: Int64(index) * 1_000)
            return line.replacing(Self.id(0), with: Self.id(index))
                .replacing("\(start.millisecondsSinceEpoch)", with: "\(time.millisecondsSinceEpoch)")
        }
        let content = Array(lines.joined().utf8)
        let hash = VersionHash.hash(number: 2, base: first.hash, content: content)
        fixture.registers.overwrite(key, Version(number: 2, base: first.hash, content: content, hash: hash))
        #expect(fixture.registry.messages.mark(Self.id(9)) != nil)
        fixture.clock.advance(seconds: 1_000)
        for index in 1_000..<1_010 {
            #expect(await fixture.registry.messages.keep(Self.mark(Self.id(index), .sent(at: fixture.clock.now))))
            fixture.clock.advance(seconds: 1)
        }
        #expect(fixture.registry.messages.mark(Self.id(9)) == nil)
        #expect(fixture.registry.messages.mark(Self.id(10)) != nil)
    }
}

import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing

@Suite("History")
struct HistoryTests {
    let number = RegistryFixture.number("+12122200123")

    private func fixtureWithThreeVersions() async throws -> RegistryFixture {
        let fixture = try await RegistryFixture()
        let caller = fixture.verizonCaller
        let registry = fixture.registry
        _ = try await registry.numbers.allocate(number, to: nil, changes: .none, RegistryFixture.request("1", caller))
        for (id, name) in [("2", "ANNA"), ("3", "BERTA")] {
            let changes = try NumberChanges(["cnam": name, "notes": "n\(id)"])
            _ = try await registry.numbers.update(number, changes: changes, RegistryFixture.request(id, caller))
        }
        return fixture
    }

    @Test("P10: every version is kept with its author and changes, and the hash chain verifies")
    func complete() async throws {
        let fixture = try await fixtureWithThreeVersions()
        let history = try await fixture.registry.numbers.history(of: number, caller: fixture.verizonCaller)
        #expect(history.flaw == nil)
        #expect(history.entries.map(\.version) == [1, 2, 3])
        #expect(history.entries.map(\.provenance.operation) == [.allocateNumber, .updateNumber, .updateNumber])
        let change = history.entries[2].changes.first { $0.field == "cnam" }
        #expect(change == TableChange(field: "cnam", old: "ANNA", new: "BERTA"))
        #expect(history.entries[2].base == history.entries[1].hash)
    }

    @Test("P10: a missing version and an altered version are detected")
    func flaws() async throws {
        let key = RegisterKey("n" + number.digits)
        let gap = try await fixtureWithThreeVersions()
        gap.registers.forget(key, version: 2)
        let holed = try await gap.registry.numbers.history(of: number, caller: gap.verizonCaller)
        #expect(holed.flaw == .missing(version: 2))
        let forged = try await fixtureWithThreeVersions()
        let last = try #require(forged.registers.local(key)?.version)
        let other = try await fixtureWithThreeVersions()
        let content = try #require(other.registers.local(RegisterKey("o9104"))?.version.content)
        forged.registers.overwrite(
            key,
            .init(number: 3, base: last.base, content: last.content + content, hash: last.hash)
        )
        let broken = try await forged.registry.numbers.history(of: number, caller: forged.administrator)
        #expect(broken.flaw == .wrongHash(version: 3))
    }

    @Test("Another carrier cannot read the history")
    func closed() async throws {
        let fixture = try await fixtureWithThreeVersions()
        guard
            case .denied = await refusal(of: {
                try await fixture.registry.numbers.history(of: number, caller: fixture.telnyxCaller)
            })
        else { throw Unexpected() }
    }

    @Test("The next holder does not see the last one's notes")
    func lastHolder() async throws {
        let fixture = try await fixtureWithThreeVersions()
        let registry = fixture.registry
        _ = try await registry.numbers.release(number, RegistryFixture.request("r", fixture.verizonCaller))
        fixture.clock.advance(days: 100)
        let next = fixture.telnyxCaller
        _ = try await registry.numbers.allocate(number, to: nil, changes: .none, RegistryFixture.request("n", next))
        let history = try await registry.numbers.history(of: number, caller: next)
        let notes = history.entries.flatMap(\.changes).filter { $0.field == "notes" }
        #expect(notes.allSatisfy { $0.old == nil && $0.new == nil })
    }

    // MARK: - A subscriber's view

    /// Verizon holds the number for a subscriber in 10025, then Telnyx for one in 99501 with a different GUSI.
    private func twoSubscribers() async throws -> (fixture: RegistryFixture, subscriber: Caller, first: Timestamp) {
        let fixture = try await fixtureWithThreeVersions()
        let registry = fixture.registry
        let fields = ["location_zip": "10025", "otc": "012345", "business_class": "residential"]
        let changes = try NumberChanges(fields)
        _ = try await registry.numbers.update(
            number,
            changes: changes,
            RegistryFixture.request("4", fixture.verizonCaller)
        )
        let first = fixture.clock.now
        _ = try await registry.numbers.release(number, RegistryFixture.request("r", fixture.verizonCaller))
        fixture.clock.advance(days: 100)
        let next = fixture.telnyxCaller
        let own = try NumberChanges(["location_zip": "99501"])
        _ = try await registry.numbers.allocate(number, to: nil, changes: own, RegistryFixture.request("n", next))
        let named = try NumberChanges(["cnam": "NORA"])
        _ = try await registry.numbers.update(number, changes: named, RegistryFixture.request("m", next))
        let subscriber = Caller(
            role: .subscriber,
            ocn: RegistryFixture.telnyx,
            actor: number.description,
            number: number
        )
        return (fixture, subscriber, first)
    }

    @Test("A subscriber's history starts when they got the number, and shows nothing about earlier holders")
    func subscriber() async throws {
        let (fixture, subscriber, _) = try await twoSubscribers()
        let history = try await fixture.registry.numbers.history(of: number, caller: subscriber)
        #expect(history.entries.map(\.version) == [6, 7])
        #expect(history.entries.map(\.provenance.actor) == ["OCN 073H", "OCN 073H"], "the carrier, not its key")
        let values = history.entries.flatMap(\.changes).flatMap { [$0.old, $0.new] }.compactMap(\.self)
        for secret in ["10025", "012345", "ANNA", "BERTA", "residential"] { #expect(!values.contains(secret)) }
        #expect(values.contains("99501"))
        #expect(history.flaw == nil)
    }

    @Test("A subscriber cannot view the number as of a time before they got it")
    func subscriberAsOf() async throws {
        let (fixture, subscriber, first) = try await twoSubscribers()
        for past in [PastVersion.number(1), .number(4), .number(5), .asOf(first)] {
            #expect(
                await refusal { try await fixture.registry.numbers.show(number, past, caller: subscriber) }
                    == .notAssigned
            )
        }
        let own = try await fixture.registry.numbers.show(number, .number(6), caller: subscriber)
        #expect(own.record.locationZIP == "99501")
    }

    // MARK: - Long histories

    @Test("A history of 2,500 versions is returned in contiguous pages, each verified against the previous one")
    func long() async throws {
        let fixture = try await fixtureWithThreeVersions()
        for index in 4...2_500 {
            let changes = try NumberChanges(["cnam": "NAME \(index)"])
            // The changes are so far apart that the record forgets their requests.
            fixture.clock.advance(seconds: 20)
            _ = try await fixture.registry.numbers.update(
                number,
                changes: changes,
                RegistryFixture.request("\(index)", fixture.verizonCaller)
            )
        }
        var versions: [UInt64] = []
        var last: String?
        var window: HistoryWindow? = .first
        while let present = window {
            let part = try await fixture.registry.numbers.history(of: number, present, caller: fixture.verizonCaller)
            #expect(part.flaw == nil)
            let change = part.entries.first?.changes.first { $0.field == "cnam" }
            if present.after > 0 { #expect(change?.old == last) }
            last = part.entries.last?.changes.first { $0.field == "cnam" }?.new
            versions += part.entries.map(\.version)
            window = part.next.map { HistoryWindow(after: $0, limit: 700) }
        }
        #expect(versions == Array(1...2_500))
        // A forged version at a page boundary is also detected.
        fixture.registers.forget(RegisterKey("n" + number.digits), version: 1_700)
        let holed = try await fixture.registry.numbers.history(
            of: number,
            HistoryWindow(after: 1_700, limit: 10),
            caller: fixture.verizonCaller
        )
        #expect(holed.flaw == .missing(version: 1_700))
        #expect(holed.entries.map(\.version) == Array(1_701...1_710))
    }

    @Test("A page that ends at a version that no node has reports that")
    func missingAtTheEnd() async throws {
        let fixture = try await fixtureWithThreeVersions()
        fixture.registers.forget(RegisterKey("n" + number.digits), version: 2)
        let window = HistoryWindow(after: 0, limit: 2)
        let part = try await fixture.registry.numbers.history(of: number, window, caller: fixture.verizonCaller)
        #expect(part.flaw == .missing(version: 2))
        #expect(part.next == 2)
    }
}

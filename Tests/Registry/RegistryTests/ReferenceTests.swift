import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("A carrier's own reference for a number")
struct ReferenceTests {
    private let number = RegistryFixture.number("+12122200100")

    /// Three numbers of a carrier, two of them with the same reference, and one of another carrier with it, too.
    private func fixture() async throws -> RegistryFixture {
        let fixture = try await RegistryFixture()
        let numbers = [
            ("+12122200100", "B-4711", fixture.verizonCaller), ("+12122200101", "B-4711", fixture.verizonCaller),
            ("+12122200102", "B-47110", fixture.verizonCaller), ("+12122200103", "B-4711", fixture.telnyxCaller),
        ]
        for (text, reference, caller) in numbers {
            let number = RegistryFixture.number(text)
            let changes = try NumberChanges(["reference": reference])
            let request = RegistryFixture.request("a" + text.suffix(3), caller)
            _ = try await fixture.registry.numbers.allocate(number, to: nil, changes: changes, request)
        }
        return fixture
    }

    private func found(_ fixture: RegistryFixture, _ reference: String, _ caller: Caller) async throws -> [String] {
        var query = HoldingsQuery(limit: 1)
        query.reference = reference
        var found: [String] = []
        repeat {
            let page = try await fixture.registry.numbers.list(query, caller: caller)
            found += page.items.map { "\($0.record.number)" }
            query.after = page.next
        } while query.after != nil
        return found
    }

    @Test("A reference is matched exactly, and only for its own carrier")
    func search() async throws {
        let fixture = try await fixture()
        let caller = fixture.verizonCaller
        #expect(try await found(fixture, "B-4711", caller) == ["+12122200100", "+12122200101"])
        #expect(try await found(fixture, "B-47110", caller) == ["+12122200102"])
        #expect(try await found(fixture, "b-4711", caller) == [])
        #expect(try await found(fixture, "B-4711", fixture.telnyxCaller) == ["+12122200103"])
        var query = HoldingsQuery(limit: 10)
        query.reference = "B-4711"
        for ocn in [nil, RegistryFixture.verizon] {
            query.ocn = ocn
            let refused = await refusal {
                try await fixture.registry.numbers.list(query, caller: fixture.administrator)
            }
            guard case .field(let error) = refused else { throw Unexpected() }
            #expect(error.field == "reference")
        }
    }

    @Test("Releasing a number removes its reference, including from searches")
    func release() async throws {
        let fixture = try await fixture()
        let caller = fixture.verizonCaller
        _ = try await fixture.registry.numbers.release(number, RegistryFixture.request("r", caller))
        #expect(try await found(fixture, "B-4711", caller) == ["+12122200101"])
        guard case .held(let entry) = try await fixture.registry.numbers.show(number, caller: caller) else {
            throw Unexpected()
        }
        #expect(entry.record.reference == nil)
    }

    @Test("The history hides the reference from administrators and from the next carrier")
    func history() async throws {
        let fixture = try await fixture()
        let registry = fixture.registry
        let entry = try await registry.ports.handOver(
            number,
            to: RegistryFixture.telnyx,
            RegistryFixture.request("h", fixture.verizonCaller)
        )
        #expect(entry.record.reference == nil)
        for caller in [fixture.administrator, fixture.telnyxCaller] {
            let history = try await registry.numbers.history(of: number, caller: caller)
            #expect(history.entries.count == 2)
            #expect(!history.entries.flatMap(\.changes).contains { $0.field == "reference" })
        }
    }

    @Test("Importing an administrator's export, whose references are blank, does not clear them")
    func administratorsImport() async throws {
        let fixture = try await fixture()
        for (caller, expected) in [(fixture.administrator, "B-4711"), (fixture.verizonCaller, nil)] {
            let row = NumberImportRow(
                line: 2,
                number: number,
                ocn: RegistryFixture.verizon,
                changes: try NumberChanges(["reference": "", "cnam": caller.role.rawValue.prefix(9).uppercased()])
            )
            let request = RegistryFixture.request("i-\(caller.role)", caller)
            let report = try await fixture.registry.jobs.importNumbers([row], request)
            #expect(report.changed == 1)
            guard case .held(let entry) = try await fixture.registry.numbers.show(number, caller: fixture.verizonCaller)
            else { throw Unexpected() }
            #expect(entry.record.reference == expected)
        }
    }
}

import Numbering
import Registry
import RegistryTestSupport
import Replication
import Testing
import Wire

@Suite("Orders")
struct OrderTests {
    private func isDone(_ result: JobReport.Result) -> Bool {
        if case .done = result.outcome { true } else { false }
    }

    @Test("A range is allocated number by number: numbers held by others are rejected, and the rest succeed")
    func range() async throws {
        let fixture = try await RegistryFixture()
        let first = RegistryFixture.number("+12122200100")
        _ = try await fixture.registry.numbers.allocate(
            RegistryFixture.number("+12122200103"),
            to: nil,
            changes: .none,
            RegistryFixture.request("t", fixture.telnyxCaller)
        )
        let order = JobSpec(operation: .allocate, selection: .range(first: first, count: 10))
        let report = try await fixture.registry.jobs.place(order, RegistryFixture.request("o", fixture.verizonCaller))
        #expect(report.results.count == 10)
        #expect(report.results.count(where: isDone) == 9)
        guard case .rejected(.taken(RegistryFixture.telnyx, _)) = report.results[3].outcome else { throw Unexpected() }
        let again = try await fixture.registry.jobs.place(order, RegistryFixture.request("o", fixture.verizonCaller))
        #expect(again.results.map(isDone) == report.results.map(isDone))
    }

    @Test("A dry run writes nothing")
    func dryRun() async throws {
        let fixture = try await RegistryFixture()
        let order = JobSpec(operation: .allocate, selection: .block(RegistryFixture.block("1212220-0")), isDryRun: true)
        let report = try await fixture.registry.jobs.place(order, RegistryFixture.request("o", fixture.verizonCaller))
        #expect(report.state == .notDone)
        #expect(report.results.count == 1_000)
        #expect(report.results.allSatisfy(isDone))
        guard
            case .available = try await fixture.registry.numbers.show(
                RegistryFixture.number("+12122200000"),
                caller: nil
            )
        else { throw Unexpected() }
    }

    @Test("An all-or-nothing order allocates nothing if one number is unavailable")
    func allOrNothing() async throws {
        let fixture = try await RegistryFixture()
        let first = RegistryFixture.number("+12122200100")
        _ = try await fixture.registry.numbers.allocate(
            first,
            to: nil,
            changes: .none,
            RegistryFixture.request("t", fixture.telnyxCaller)
        )
        let order = JobSpec(operation: .allocate, selection: .range(first: first, count: 3), isAllOrNothing: true)
        let report = try await fixture.registry.jobs.place(order, RegistryFixture.request("o", fixture.verizonCaller))
        #expect(report.state == .notDone)
        #expect(!report.results.contains(where: isDone))
        guard
            case .available = try await fixture.registry.numbers.show(
                RegistryFixture.number("+12122200101"),
                caller: nil
            )
        else { throw Unexpected() }
    }

    @Test("An all-or-nothing order with an undecided number takes nothing back, and its retry completes it")
    func retryAfterOutage() async throws {
        let fixture = try await RegistryFixture()
        let numbers = ["+12122200100", "+12122200101"].map(RegistryFixture.number)
        let (registers, keys) = (fixture.registers, numbers.map { RegisterKeys.key($0) })
        let order = JobSpec(operation: .allocate, selection: .numbers(numbers), isAllOrNothing: true)
        let request = RegistryFixture.request("o", fixture.verizonCaller)
        // Both numbers pass the check, and then the allocation of the first one fails.
        registers.pause(keys[1])
        let first = Task { try await fixture.registry.jobs.place(order, request) }
        await registers.arrival(keys[1])
        registers.pause(keys[0])
        registers.resume(keys[1])
        await registers.arrival(keys[0])
        registers.prepare(.refused(.noQuorum))
        registers.resume(keys[0])
        await #expect(throws: RequestFailure.unknown) { try await first.value }
        #expect(try await fixture.registry.jobs.place(order, request).results.map(\.isDone) == [true, true])
    }

    @Test("Numbers that the registry picks are the same when the request is repeated")
    func matching() async throws {
        let fixture = try await RegistryFixture()
        let query = AvailableQuery(place: .areaCode(212), limit: 25)
        let order = JobSpec(operation: .allocate, selection: .matching(query, count: 25))
        let request = RegistryFixture.request("o", fixture.verizonCaller)
        let first = try await fixture.registry.jobs.place(order, request)
        let second = try await fixture.registry.jobs.place(order, request)
        #expect(first.results.count == 25)
        #expect(first.results.allSatisfy(isDone))
        #expect(first.results.map(\.number) == second.results.map(\.number))
        let other = try await fixture.registry.jobs.place(order, RegistryFixture.request("p", fixture.verizonCaller))
        #expect(Set(other.results.map(\.number)).isDisjoint(with: first.results.map(\.number)))
        let smaller = JobSpec(operation: .allocate, selection: .matching(query, count: 5))
        await #expect(throws: RequestFailure.rejected(.requestIDReused(.allocateNumber))) {
            try await fixture.registry.jobs.place(smaller, request)
        }
    }

    @Test("An order beyond the limit is refused as a whole")
    func tooLarge() async throws {
        let fixture = try await RegistryFixture()
        let order = JobSpec(
            operation: .allocate,
            selection: .range(first: RegistryFixture.number("+12122200000"), count: 10_001)
        )
        await #expect(throws: RequestFailure.tooLarge(count: 10_001, limit: 10_000)) {
            try await fixture.registry.jobs.place(order, RegistryFixture.request("o", fixture.verizonCaller))
        }
    }
}

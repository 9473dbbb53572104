import Numbering
import Testing

struct ReleaseNumberTests {
    private func release(_ context: CommandContext, policy: AgingPolicy = .standard) -> ReleaseNumber {
        ReleaseNumber(context: context, number: Fixture.number, agingPolicy: policy, gusi: Fixture.gusi)
    }

    @Test(
        "A released number's aging period depends on its class",
        arguments: [
            (nil, "2026-04-01T12:00:00.123Z"), (.residential, "2026-04-01T12:00:00.123Z"),
            (.business, "2027-01-31T12:00:00.123Z"),
        ] as [(BusinessClass?, Timestamp)],
        [NumberState.assigned, .suspended]
    )
    func aging(example: (businessClass: BusinessClass?, until: Timestamp), state: NumberState) throws {
        let policy = try #require(AgingPolicy(residentialDays: 60, businessDays: 365))
        var current = Fixture.record(state)
        current.businessClass = example.businessClass
        let record = try #require(
            release(Fixture.context(), policy: policy).decide(current: current, version: 2).written
        )
        #expect(record.state == .aging)
        #expect(record.stateUntil == example.until)
        #expect(!record.isAvailable(at: example.until.adding(milliseconds: -1)))
        #expect(record.isAvailable(at: example.until))
        #expect(record.effectiveState(at: example.until) == .available)
        #expect(record.requests.entry(for: "first")?.version == 3)
    }

    @Test("A release clears credentials, reachability, and customer links, and keeps the rest for a reclaim")
    func proofs() throws {
        var current = Fixture.record()
        current.locks = [.subscriberPort, .carrierPort, .registryPort]
        let record = try #require(release(Fixture.context()).decide(current: current, version: 2).written)
        var expected = current
        expected.gusi = Fixture.gusi
        expected.pin = nil
        expected.password = nil
        expected.sessionGeneration += 1
        expected.accessCode = nil
        expected.reachability = []
        expected.reference = nil
        expected.customer = nil
        expected.locks = .registryPort
        expected.certificate = nil
        expected.state = .aging
        expected.stateUntil = record.stateUntil
        expected.provenance = record.provenance
        expected.requests = record.requests
        expected.tenure = TenureMark()
        expected.tenure?.change = .newOwner
        #expect(record == expected)
    }

    @Test("Aging is counted from the version's time, even when this node's clock is behind")
    func slowClock() throws {
        var current = Fixture.record()
        current.provenance.time = "2026-03-01T00:00:00Z"
        let record = try #require(release(Fixture.context()).decide(current: current, version: 2).written)
        #expect(record.stateUntil == "2026-04-15T00:00:00Z")
    }

    @Test(
        "The aging period stays within the legal limits",
        arguments: [(44, 90), (91, 90), (45, 44), (45, 366), (0, 0), (-1, 90)]
    )
    func policyLimits(residentialDays: Int, businessDays: Int) {
        #expect(AgingPolicy(residentialDays: residentialDays, businessDays: businessDays) == nil)
        #expect(AgingPolicy(residentialDays: 45, businessDays: 365) != nil)
    }

    @Test(
        "A caller who does not hold the number cannot release it",
        arguments: [Fixture.carrier(Fixture.telnyx), Fixture.subscriber(of: "+12125550199")]
    )
    func notHolder(caller: Caller) {
        #expect(
            release(Fixture.context("x", caller)).decide(current: Fixture.record(), version: 1).refusal == .notHolder
        )
    }

    @Test(
        "The carrier, the subscriber, and an administrator can release a number",
        arguments: [
            Fixture.carrier(), Fixture.subscriber(of: Fixture.number), Fixture.administrator,
            Caller(role: .ocnManager, ocn: Fixture.verizon, actor: "m"),
        ]
    )
    func permitted(caller: Caller) {
        #expect(release(Fixture.context("x", caller)).decide(current: Fixture.record(), version: 1).written != nil)
    }

    @Test(
        "Release is rejected in all other states",
        arguments: [
            (.aging, .aging(until: "2027-01-01T00:00:00Z")),
            (.quarantined, .state(.quarantined)),
            (.available, .notAssigned),
        ] as [(NumberState, Refusal)]
    )
    func states(state: NumberState, refusal: Refusal) {
        let current = Fixture.record(state, until: "2027-01-01T00:00:00Z")
        #expect(release(Fixture.context()).decide(current: current, version: 1).refusal == refusal)
    }

    @Test("A reserved or administrative number becomes available immediately, with its data cleared")
    func unused() throws {
        for state in [NumberState.reserved, .administrative] {
            let current = Fixture.record(state, until: state == .reserved ? "2027-01-01T00:00:00Z" : nil)
            let record = try #require(release(Fixture.context()).decide(current: current, version: 2).written)
            #expect(record.state == .available)
            #expect(record.stateUntil == nil)
            #expect(record.ocn == nil)
            #expect(record.originalOCN == current.originalOCN)
            #expect(record.gusi == Fixture.gusi)
            #expect(record.cnam == nil && record.notes == nil && record.tags.isEmpty && record.pin == nil)
        }
    }

    @Test("A number with no record cannot be released")
    func notAssigned() {
        #expect(release(Fixture.context()).decide(current: nil, version: 0).refusal == .notAssigned)
    }

    @Test("A registry lock prevents a release")
    func locked() {
        var current = Fixture.record()
        current.locks = [.registryRelease]
        #expect(release(Fixture.context()).decide(current: current, version: 1).refusal == .locked(.registryRelease))
        let context = Fixture.context("x", Fixture.administrator)
        #expect(release(context).decide(current: current, version: 1).written != nil)
    }

    @Test("A retried release does not restart aging")
    func replay() throws {
        let record = try #require(release(Fixture.context()).decide(current: Fixture.record(), version: 2).written)
        let later = Fixture.context(now: Fixture.noon.adding(days: 30), ifMatch: 2)
        #expect(release(later).decide(current: record, version: 3).repeated == record)
    }

    @Test("The expected version must match the current version")
    func ifMatch() {
        let decision = release(Fixture.context(ifMatch: 9)).decide(current: Fixture.record(), version: 3)
        #expect(decision.refusal == .versionMismatch(current: 3))
    }
}

import Numbering
import Testing

struct AllocateNumberTests {
    @Test("A number with no record is allocated to the first caller")
    func fresh() throws {
        let record = try #require(Fixture.allocation().decide(current: nil, version: 0).written)
        #expect(record.number == Fixture.number)
        #expect(record.ocn == Fixture.verizon)
        #expect(record.state == .assigned)
        #expect(record.stateUntil == nil)
        #expect(record.id == Fixture.id)
        #expect(record.gusi == Fixture.gusi)
        #expect(record.createdAt == Fixture.noon)
        #expect(record.updatedAt == Fixture.noon)
        #expect(record.originalOCN == Fixture.verizon)
        #expect(record.portedFrom == nil)
        #expect(record.allocatedBy?.id == "first")
        #expect(
            record.provenance
                == Provenance(
                    time: Fixture.noon,
                    actor: "key:9104",
                    role: .carrier,
                    node: 7,
                    operation: .allocateNumber,
                    requestID: "first"
                )
        )
        #expect(record.requests.entry(for: "first")?.version == 1)
    }

    @Test("The request's field values are copied into the new record")
    func values() throws {
        var command = Fixture.allocation()
        command.changes = try NumberChanges(["cnam": "JANE DOE", "type": "mobile"])
        let record = try #require(command.decide(current: nil, version: 0).written)
        #expect(record.cnam == "JANE DOE")
        #expect(record.type == .mobile)
    }

    @Test(
        "A second caller is told who holds the number and since when",
        arguments: [NumberState.assigned, .suspended, .intermediate]
    )
    func taken(state: NumberState) {
        let decision = Fixture.allocation(Fixture.context("x", Fixture.carrier(Fixture.telnyx)), to: Fixture.telnyx)
            .decide(current: Fixture.record(state), version: 3)
        #expect(decision.refusal == .taken(holder: Fixture.verizon, since: "2025-06-01T00:00:00Z"))
    }

    @Test("The holder cannot allocate the number a second time")
    func takenByOneself() {
        let decision = Fixture.allocation().decide(current: Fixture.record(), version: 3)
        #expect(decision.refusal?.code == "taken")
    }

    @Test(
        "Allocation is rejected in all other states",
        arguments: [
            (.administrative, .state(.administrative)),
            (.quarantined, .state(.quarantined)),
            (.aging, .aging(until: "2026-01-31T12:00:00.124Z")),
            (.reserved, .reserved(until: "2026-01-31T12:00:00.124Z")),
        ] as [(NumberState, Refusal)]
    )
    func states(state: NumberState, refusal: Refusal) {
        // One millisecond before the time is up.
        let current = Fixture.record(state, until: "2026-01-31T12:00:00.124Z")
        let command = Fixture.allocation(Fixture.context("x", Fixture.carrier(Fixture.telnyx)), to: Fixture.telnyx)
        #expect(command.decide(current: current, version: 1).refusal == refusal)
    }

    @Test("Aging or a reservation with no end date never expires", arguments: [NumberState.aging, .reserved])
    func endless(state: NumberState) {
        #expect(!Fixture.record(state).isAvailable(at: .latest))
    }

    @Test(
        "After aging or a reservation expires, none of the previous holder's data remains",
        arguments: [NumberState.aging, .reserved, .available]
    )
    func availableAgain(state: NumberState) throws {
        let current = Fixture.record(state, until: Fixture.noon)
        let command = Fixture.allocation(Fixture.context("x", Fixture.carrier(Fixture.telnyx)), to: Fixture.telnyx)
        let record = try #require(command.decide(current: current, version: 4).written)
        var expected = NumberRecord(
            id: Fixture.id,
            number: Fixture.number,
            gusi: Fixture.gusi,
            state: .assigned,
            ocn: Fixture.telnyx,
            createdAt: Fixture.noon,
            provenance: record.provenance,
            requests: record.requests
        )
        expected.originalOCN = "6529"
        expected.allocatedBy = record.allocatedBy
        #expect(record == expected)
        #expect(record.requests.entry(for: "x")?.version == 5)
    }

    @Test("Only the carrier that reserved a number can allocate it")
    func ownReservation() {
        let current = Fixture.record(.reserved, until: "2026-02-01T00:00:00Z")
        #expect(Fixture.allocation().decide(current: current, version: 1).written?.state == .assigned)
    }

    // MARK: - Idempotent retries

    @Test("A retried request succeeds instead of reporting that the number is taken")
    func replay() throws {
        let command = Fixture.allocation()
        let record = try #require(command.decide(current: nil, version: 0).written)
        #expect(command.decide(current: record, version: 1).repeated == record)
        // Retry later, on another node, with another key of the same carrier.
        var retry = command
        retry.context.now = Fixture.noon.adding(days: 1)
        retry.context.node = 9
        retry.context.caller.actor = "key:other"
        retry.gusi = Identifier(high: 77, low: 77)
        #expect(retry.decide(current: record, version: 1).repeated == record)
    }

    @Test("An allocation is recognized even after it has dropped out of the request ring")
    func replayAfterManyUpdates() throws {
        let command = Fixture.allocation()
        var record = try #require(command.decide(current: nil, version: 0).written)
        for index in 0..<RequestRing.capacity {
            let update = UpdateNumber(
                context: Fixture.context(known(RequestID("u\(index)"), "u"), now: Fixture.noon.adding(days: 1)),
                number: Fixture.number,
                changes: try NumberChanges(["notes": "\(index)"]),
                gusi: Fixture.nextGUSI
            )
            record = try #require(update.decide(current: record, version: UInt64(index + 1)).written)
        }
        #expect(record.requests.entry(for: "first") == nil)
        #expect(command.decide(current: record, version: 9).repeated == record)
    }

    @Test("Another carrier that happens to use the same request ID does not get a success")
    func collision() throws {
        let record = try #require(Fixture.allocation().decide(current: nil, version: 0).written)
        let other = Fixture.allocation(Fixture.context("first", Fixture.carrier(Fixture.telnyx)), to: Fixture.telnyx)
        #expect(
            other.decide(current: record, version: 1).refusal == .taken(holder: Fixture.verizon, since: Fixture.noon)
        )
        var forgotten = record
        forgotten.requests = RequestRing()
        #expect(
            other.decide(current: forgotten, version: 1).refusal == .taken(holder: Fixture.verizon, since: Fixture.noon)
        )
    }

    @Test("Two subscribers of the same registrar are treated as different callers")
    func subscribersCollide() throws {
        var first = Fixture.subscriber(of: nil)
        first.actor = "ann@mail.example"
        var second = first
        second.actor = "bob@mail.example"
        let record = try #require(
            Fixture.allocation(Fixture.context("1", first)).decide(current: nil, version: 0).written
        )
        let command = Fixture.allocation(Fixture.context("1", second))
        #expect(
            command.decide(current: record, version: 1).refusal == .taken(holder: Fixture.verizon, since: Fixture.noon)
        )
    }

    // MARK: - Rejections

    @Test(
        "A caller without permission to allocate for an OCN is denied",
        arguments: [
            (Fixture.carrier(Fixture.telnyx), .otherOCN),
            (Fixture.subscriber(of: "+12125550199"), .quotaReached),
            (Caller(role: .carrier, actor: "a"), .otherOCN),
        ] as [(Caller, AuthorizationError)]
    )
    func denied(caller: Caller, error: AuthorizationError) {
        let decision = Fixture.allocation(Fixture.context("x", caller)).decide(current: nil, version: 0)
        #expect(decision.refusal == .denied(error))
    }

    @Test(
        "A system administrator can allocate to any OCN; a subscriber can get a first number from the registrar",
        arguments: [
            Fixture.administrator, Fixture.subscriber(of: nil),
        ]
    )
    func permitted(caller: Caller) {
        let decision = Fixture.allocation(Fixture.context("x", caller)).decide(current: nil, version: 0)
        #expect(decision.written?.ocn == Fixture.verizon)
    }

    @Test("A subscriber cannot set carrier-only fields")
    func subscriberFields() throws {
        var command = Fixture.allocation(Fixture.context("x", Fixture.subscriber(of: nil)))
        command.changes = try NumberChanges(["notes": "mine"])
        #expect(command.decide(current: nil, version: 0).refusal?.field == "notes")
    }

    @Test("The OCN must exist, be active, and belong to a company")
    func ocn() {
        var command = Fixture.allocation(Fixture.context("x", Fixture.administrator))
        command.ocnRecord = nil
        #expect(command.decide(current: nil, version: 0).refusal == .ocnUnknown(Fixture.verizon))
        command.ocnRecord = Fixture.ocnRecord(Fixture.telnyx)
        #expect(command.decide(current: nil, version: 0).refusal == .ocnUnknown(Fixture.verizon))
        command.ocnRecord = Fixture.ocnRecord(Fixture.verizon, isActive: false)
        #expect(command.decide(current: nil, version: 0).refusal == .ocnInactive(Fixture.verizon))
        command.ocn = "MULT"
        command.ocnRecord = Fixture.ocnRecord("MULT")
        #expect(command.decide(current: nil, version: 0).refusal == .ocnUnknown("MULT"))
    }

    @Test("Numbering plan rules apply to allocation")
    func rules() {
        let decision = Fixture.allocation(number: "+19112340000").decide(current: nil, version: 0)
        #expect(decision.refusal?.brokenRule == .unassignableAreaCode)
        #expect(decision.refusal?.code == "rule")
        let closed = CodeFacts(areaCode: AreaCodeStanding(status: .closed, kind: .geographic))
        #expect(
            Fixture.allocation(facts: closed).decide(current: nil, version: 0).refusal?.brokenRule == .areaCodeInService
        )
        #expect(
            Fixture.allocation(number: "+442079460000", facts: closed).decide(current: nil, version: 0).refusal
                == .areaCodeClosed
        )
    }

    @Test("Only a block's holder can allocate from it")
    func heldBlock() {
        let facts = CodeFacts(areaCode: Fixture.open, blockHolder: Fixture.telnyx)
        #expect(
            Fixture.allocation(facts: facts).decide(current: nil, version: 0).refusal == .blockHeldBy(Fixture.telnyx)
        )
        let own = Fixture.allocation(
            Fixture.context("x", Fixture.carrier(Fixture.telnyx)),
            to: Fixture.telnyx,
            facts: facts
        )
        #expect(own.decide(current: nil, version: 0).written?.originalOCN == Fixture.telnyx)
    }

    @Test("An allocated number in a held block is reported as taken")
    func contaminated() {
        let facts = CodeFacts(areaCode: Fixture.open, blockHolder: Fixture.telnyx)
        let command = Fixture.allocation(Fixture.context("x", Fixture.carrier("6529")), to: "6529", facts: facts)
        #expect(command.decide(current: Fixture.record(), version: 1).refusal?.code == "taken")
    }

    @Test("The expected version must match the current version")
    func ifMatch() {
        let current = Fixture.record(.available)
        let stale = Fixture.allocation(Fixture.context(ifMatch: 0)).decide(current: current, version: 4)
        #expect(stale.refusal == .versionMismatch(current: 4))
        #expect(Fixture.allocation(Fixture.context(ifMatch: 4)).decide(current: current, version: 4).written != nil)
        #expect(Fixture.allocation(Fixture.context(ifMatch: 0)).decide(current: nil, version: 0).written != nil)
    }

    @Test("Time never goes backward from one version to the next")
    func slowClock() throws {
        var current = Fixture.record(.available)
        current.provenance.time = "2026-02-01T00:00:00Z"
        let record = try #require(Fixture.allocation().decide(current: current, version: 1).written)
        #expect(record.updatedAt == "2026-02-01T00:00:00Z")
        #expect(record.createdAt == "2026-02-01T00:00:00Z")
    }
}

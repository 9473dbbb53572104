import Numbering
import Testing

/// Port orders: what each carrier can do, what happens over time, and that the order is authoritative.
struct PortOrderTests {
    static let numbers: [TelephoneNumber] = ["+12125550123", "+12125550124", "+12125550199"]
    static let minute: Int64 = 60_000
    /// Five business days after `Fixture.noon`.
    static let dueAt: Timestamp = "2026-02-08T03:00:00Z"

    func place(
        _ caller: Caller = PortFixture.gaining,
        dueAt: Timestamp = dueAt,
        pin: VerifiedPIN? = nil
    ) -> PlacePortOrder {
        var place = PlacePortOrder(
            context: Fixture.context("place", caller),
            id: Fixture.id,
            gaining: Fixture.telnyx,
            gainingRecord: Fixture.ocnRecord(Fixture.telnyx),
            losing: Fixture.verizon,
            numbers: Self.numbers,
            dueAt: dueAt,
            policy: PortFixture.policy,
            calendar: PortFixture.calendar
        )
        place.reference = "PO-7"
        place.pin = pin
        return place
    }

    /// An order that is waiting for the losing carrier's response.
    func requested(dueAt: Timestamp = dueAt) throws -> PortRecord {
        let placed = try #require(place(dueAt: dueAt).decide(current: nil, version: 0).written)
        return try #require(advance(placed, .ask(without: [:])))
    }

    func advance(
        _ order: PortRecord,
        _ step: AdvancePortOrder.Step,
        at now: Timestamp = Fixture.noon
    ) -> PortRecord? {
        let context = Fixture.context("node", Fixture.administrator, now: now)
        return AdvancePortOrder(context: context, step: step).decide(current: order, version: 2).written
    }

    func change(
        _ order: PortRecord,
        _ step: PortStep,
        _ caller: Caller,
        _ numbers: [TelephoneNumber]? = nil,
        at now: Timestamp = Fixture.noon
    ) -> Decision<PortRecord> {
        // These tests approve the order first.
        ChangePort(
            context: Fixture.context(step == .approve() ? "approve" : "change", caller, now: now),
            step: step,
            numbers: numbers,
            policy: PortFixture.policy,
            calendar: PortFixture.calendar
        ).decide(current: order, version: 2)
    }

    func number(_ number: TelephoneNumber) -> NumberRecord {
        var record = PortFixture.record()
        record = NumberRecord(
            id: record.id,
            number: number,
            gusi: record.gusi,
            state: .assigned,
            ocn: Fixture.verizon,
            createdAt: record.createdAt,
            provenance: record.provenance
        )
        return record
    }

    func bound(_ order: PortRecord, _ number: TelephoneNumber = numbers[0]) throws -> NumberRecord {
        let bind = BindNumber(
            context: Fixture.context("bind", Fixture.administrator),
            order: order,
            gainingRecord: Fixture.ocnRecord(Fixture.telnyx),
            policy: PortFixture.policy
        )
        return try #require(bind.decide(current: self.number(number), version: 1).written)
    }

    @Test("An order is placed once, by the gaining carrier, with a future due date")
    func placing() throws {
        let order = try #require(place().decide(current: nil, version: 0).written)
        #expect(order.state == .placing && order.numbers == Self.numbers && order.reference == "PO-7")
        #expect(place().decide(current: order, version: 1).repeated == order)
        #expect(place(PortFixture.losing).decide(current: nil, version: 0).refusal == .denied(.otherOCN))
        for dueAt in [Fixture.noon, Fixture.noon.adding(milliseconds: Self.minute), Fixture.noon.adding(days: 181)] {
            guard case .field(let error) = place(dueAt: dueAt).decide(current: nil, version: 0).refusal else {
                Issue.record("\(dueAt) was taken")
                continue
            }
            #expect(error.field == "dueAt")
        }
    }

    @Test("The losing carrier approves all numbers or some; the others get no response and are dropped")
    func answers() throws {
        let order = try requested(dueAt: Fixture.noon.adding(days: 1))
        #expect(change(order, .approve(), PortFixture.gaining).refusal == .notHolder)
        #expect(change(order, .approve(), PortFixture.losing).written?.state == .approved)
        let part = try #require(change(order, .approve(), PortFixture.losing, [Self.numbers[1]]).written)
        #expect(part.state == .requested && part.agreed == [Self.numbers[1]])
        let closed = part.settled(at: part.closesAt)
        #expect(closed.state == .moving && closed.numbers == [Self.numbers[1]])
        #expect(closed.removals.first?.state == .expired && closed.removals.first?.numbers.count == 2)
        #expect(order.settled(at: order.dueAt).state == .expired)
    }

    @Test("An order is auto-approved after one business day, but not for an earlier date than the rules allow")
    func silence() throws {
        let order = try requested()
        #expect(order.settled(at: order.respondBy).state == .approved)
        let soon = try requested(dueAt: Fixture.noon.adding(days: 3))
        #expect(soon.settled(at: soon.respondBy).state == .expired)
    }

    @Test("A rejection can cite only submitted data; an approved order allows only conflict causes, until a cutoff")
    func rejections() throws {
        let order = try requested()
        let mismatch = change(order, .reject(.postalCodeMismatch), PortFixture.losing)
        guard case .field(let error) = mismatch.refusal else {
            Issue.record("a ZIP code was compared that nobody gave")
            return
        }
        #expect(error.rule == "must be one of number-not-served, not-authorised")
        var detailed = order
        detailed.details = try PortDetails(postalCode: "10025")
        let part = try #require(
            change(detailed, .reject(.postalCodeMismatch), PortFixture.losing, [Self.numbers[0]]).written
        )
        #expect(part.numbers == Array(Self.numbers[1...]) && part.state == .requested)
        #expect(part.fate(of: Self.numbers[0]) == .left(part.removals[0]))
        let agreed = try #require(change(order, .approve(), PortFixture.losing).written)
        #expect(change(agreed, .reject(.general), PortFixture.losing).written?.state == .rejected)
        let friday: Timestamp = "2026-02-06T17:00:00Z"
        #expect(
            change(agreed, .reject(.general), PortFixture.losing, at: friday).refusal == .portTooLate(since: friday)
        )
    }

    @Test(
        "An earlier due date is only proposed and a later one applies; the losing carrier can delay a few days"
    )
    func moves() throws {
        let agreed = try #require(change(try requested(), .approve(), PortFixture.losing).written)
        let earlier = Self.dueAt.adding(days: -1)
        let later = Self.dueAt.adding(days: 7)
        #expect(change(agreed, .move(to: later), PortFixture.gaining).written?.state == .approved)
        let asked = try #require(change(agreed, .move(to: earlier), PortFixture.gaining).written)
        #expect(asked.state == .approved && asked.dueAt == Self.dueAt && asked.proposedDueAt == earlier)
        #expect(asked.settled(at: earlier).proposedDueAt == nil && asked.settled(at: earlier).state == .approved)
        #expect(change(agreed, .move(to: later), PortFixture.losing).refusal?.code == "field")
        let soon = try requested(dueAt: Fixture.noon.adding(days: 1))
        let moved = change(soon, .move(to: soon.dueAt.adding(days: 1)), PortFixture.losing).written
        #expect(moved?.dueAt == soon.dueAt.adding(days: 1))
    }

    @Test("An order cannot be changed in the last minute before it is due")
    func deactivation() throws {
        let agreed = try #require(change(try requested(), .approve(), PortFixture.losing).written)
        let before = agreed.closesAt.adding(milliseconds: -1)
        #expect(change(agreed, .cancel, PortFixture.gaining, at: before).written?.state == .cancelled)
        for step in [PortStep.cancel, .move(to: Self.dueAt.adding(days: 7))] {
            let refusal = change(agreed, step, PortFixture.gaining, at: agreed.closesAt).refusal
            #expect(refusal == .portTooLate(since: agreed.closesAt))
        }
        // The recorded state also applies on a node whose clock is behind.
        let moving = try #require(advance(agreed, .settle, at: agreed.closesAt))
        #expect(moving.state == .moving)
        #expect(change(moving, .cancel, Fixture.administrator).refusal == .portTooLate(since: agreed.closesAt))
    }

    @Test("A bound number is ported at its order's due date, without a write to its own record")
    func bound() throws {
        let order = try requested()
        let record = try bound(order)
        #expect(record.boundOrder == order.id && record.settled(at: .latest) == record)
        #expect(record.settled(at: .latest, under: order) == record)
        let agreed = try #require(change(order, .approve(), PortFixture.losing).written)
        // Due but not yet recorded, so a change that was in flight can still win.
        #expect(record.settled(at: Self.dueAt, under: agreed) == record)
        let moving = agreed.settled(at: Self.dueAt)
        #expect(record.settled(at: Self.dueAt.adding(milliseconds: -1), under: moving).ocn == Fixture.verizon)
        let moved = record.settled(at: Self.dueAt.adding(days: 3), under: moving)
        #expect(moved.ocn == Fixture.telnyx && moved.port?.changedAt == Self.dueAt && moved.portState == .completed)
        let cancelled = try #require(change(order, .cancel, PortFixture.gaining, [record.number]).written)
        let free = record.settled(at: Fixture.noon, under: cancelled)
        #expect(free.portState == .cancelled && free.boundOrder == nil)
        // An order ports a number once, and does not bind a number that its carrier gained later
        let bind = BindNumber(
            context: Fixture.context("node", Fixture.administrator),
            order: order,
            gainingRecord: nil,
            policy: PortFixture.policy
        )
        #expect(bind.decide(current: moved, version: 4).refusal != nil)
        #expect(bind.decide(current: free, version: 4).refusal != nil)
    }

    @Test("No command can remove a number from an order that depends on it; all other commands work")
    func guarding() throws {
        let order = try requested()
        let record = try bound(order)
        func decide(
            _ command: (NumberRecord?, UInt64) -> Decision<NumberRecord>,
            under order: PortRecord?
        ) -> Decision<NumberRecord> {
            NumberRecord.decide(record, 2, at: Fixture.noon, under: order, by: command)
        }
        let context = Fixture.context("other", Fixture.administrator)
        let release = ReleaseNumber(context: context, number: record.number, gusi: Fixture.gusi)
        let lock = LockNumber(context: context, number: record.number, locks: .registryPort)
        let handOver = HandOverNumber(
            context: context,
            number: record.number,
            gaining: Fixture.telnyx,
            gainingRecord: Fixture.ocnRecord(Fixture.telnyx)
        )
        let suspend = SuspendNumber(context: context, number: record.number)
        #expect(decide(suspend.decide, under: nil).refusal == .portOrderUnread(order.id))
        #expect(decide(suspend.decide, under: order).written?.state == .suspended)
        #expect(decide(release.decide, under: order).refusal == .portOrdered(order.id))
        #expect(decide(lock.decide, under: order).refusal == .portOrdered(order.id))
        #expect(decide(handOver.decide, under: order).refusal?.code == "port-pending")
        let cancelled = try #require(change(order, .cancel, PortFixture.gaining).written)
        #expect(decide(release.decide, under: cancelled).written?.state == .aging)
    }

    @Test("An order finishes when all of its numbers have, and not before its due date")
    func completing() throws {
        let agreed = try #require(change(try requested(), .approve(), PortFixture.losing).written)
        let moving = agreed.settled(at: agreed.closesAt)
        #expect(advance(moving, .tidy(version: 2), at: agreed.closesAt) == nil)
        #expect(advance(moving, .tidy(version: 1), at: Self.dueAt) == nil)
        let completed = try #require(advance(moving, .tidy(version: 2), at: Self.dueAt))
        #expect(completed.state == .completed && !completed.hasLooseEnds)
        #expect(completed.fate(of: Self.numbers[0]) == .moves(at: Self.dueAt))
    }

    @Test("Numbers that cannot be bound are dropped with a reason, and the rest are requested")
    func unbound() throws {
        let placed = try #require(place().decide(current: nil, version: 0).written)
        let order = try #require(advance(placed, .ask(without: ["port-lock": [Self.numbers[2]]])))
        #expect(order.state == .requested && order.count == 2 && order.removals[0].obstacle == "port-lock")
        #expect(advance(placed, .ask(without: ["port-lock": Self.numbers]))?.state == .cancelled)
    }
}

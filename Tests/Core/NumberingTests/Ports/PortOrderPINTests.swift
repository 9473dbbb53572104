import Numbering
import Testing

/// Port orders authorized by a PIN that all of their numbers share.
extension PortOrderTests {
    private static let hash: [UInt8] = [7, 7]

    private func number(_ number: TelephoneNumber, _ hash: [UInt8]) -> NumberRecord {
        var record = self.number(number)
        record.pin = PortingPIN(hash: hash, kind: .generated, setAt: .epoch, expiresAt: Fixture.noon.adding(days: 7))
        return record
    }

    private func bind(_ record: NumberRecord, _ order: PortRecord) -> Decision<NumberRecord> {
        BindNumber(
            context: Fixture.context("bind", Fixture.administrator),
            order: order,
            gainingRecord: Fixture.ocnRecord(Fixture.telnyx),
            policy: PortFixture.policy
        ).decide(current: record, version: 1)
    }

    private func placed(dueAt: Timestamp = dueAt) throws -> PortRecord {
        let pin = VerifiedPIN(hash: Self.hash, coolsUntil: Fixture.noon.adding(days: 1))
        return try #require(place(dueAt: dueAt, pin: pin).decide(current: nil, version: 0).written)
    }

    @Test("The PIN is checked and consumed when a number is bound, and no approval is needed")
    func binding() throws {
        let order = try placed()
        let bound = try #require(bind(number(Self.numbers[0], Self.hash), order).written)
        #expect(bound.pin == nil && bound.port?.hasPIN == true && bound.boundOrder == order.id)
        #expect(bind(number(Self.numbers[1], [8]), order).refusal?.code == "wrong-pin")
        #expect(bind(number(Self.numbers[1]), order).refusal?.code == "wrong-pin")
        var recent = number(Self.numbers[2], Self.hash)
        recent.portProtection.contactChangedAt = Fixture.noon
        #expect(bind(recent, order).written != nil)
        // Its subscriber has a day to stop it.
        #expect(bind(recent, try placed(dueAt: Fixture.noon.adding(milliseconds: 3_600_000))).refusal?.code == "field")
        let agreed = try #require(advance(order, .ask(without: ["wrong-pin": [Self.numbers[1]]])))
        #expect(agreed.state == .approved && agreed.count == 2 && agreed.pin?.hash == nil)
    }

    @Test(
        "The losing carrier can stop an unserved or unauthorized port until noon the day before, but not delay it"
    )
    func losingDesk() throws {
        let order = try #require(advance(try placed(), .ask(without: [:])))
        #expect(change(order, .reject(.notAuthorised), PortFixture.losing).written?.state == .rejected)
        #expect(change(order, .reject(.general), PortFixture.losing).refusal?.code == "field")
        let friday: Timestamp = "2026-02-06T17:00:00Z"
        let late = change(order, .reject(.notAuthorised), PortFixture.losing, at: friday)
        #expect(late.refusal == .portTooLate(since: friday))
        #expect(change(order, .move(to: order.dueAt.adding(days: 1)), PortFixture.losing).refusal?.code == "field")
    }

    @Test("The gaining carrier can reschedule, but must leave time to stop the port")
    func otherTime() throws {
        let order = try #require(advance(try placed(), .ask(without: [:])))
        let tomorrow = Fixture.noon.adding(days: 1)
        #expect(change(order, .move(to: tomorrow), PortFixture.gaining).written?.state == .approved)
        let tooEarly = tomorrow.adding(milliseconds: -1)
        #expect(change(order, .move(to: tooEarly), PortFixture.gaining).refusal?.code == "field")
    }

    @Test("A customer can stop the port of its own numbers, and a subscriber that of their own number")
    func stopping() throws {
        let order = try requested()
        let customer = CustomerID(ocn: Fixture.verizon, bits: 7)
        let caller = Caller(role: .customer, ocn: Fixture.verizon, actor: "it@firm.example", customer: customer)
        func stop(_ caller: Caller, _ owner: CustomerID?, _ numbers: [TelephoneNumber]) -> Decision<PortRecord> {
            var stop = ChangePort(
                context: Fixture.context("stop", caller),
                step: .cancel,
                numbers: numbers,
                policy: PortFixture.policy,
                calendar: PortFixture.calendar
            )
            stop.customer = owner
            return stop.decide(current: order, version: 2)
        }
        #expect(stop(caller, customer, Array(Self.numbers[0...1])).written?.count == 1)
        #expect(stop(caller, nil, [Self.numbers[0]]).refusal == .notHolder)
        let subscriber = Caller(role: .subscriber, actor: "x", number: Self.numbers[0])
        #expect(stop(subscriber, nil, [Self.numbers[0]]).written?.count == 2)
        #expect(stop(subscriber, nil, [Self.numbers[1]]).refusal == .notHolder)
        #expect(stop(subscriber, nil, Array(Self.numbers[0...1])).refusal == .notHolder)
    }

    @Test("A number dropped from an order cannot be requested again individually, as that would have no effect")
    func notAgain() throws {
        let order = try requested()
        let rejected = try #require(change(order, .reject(.notAuthorised), PortFixture.losing).written)
        let free = try bound(order).settled(at: Fixture.noon, under: rejected)
        let again = PortFixture.move(.resubmit(), PortFixture.gaining)
        #expect(again.decide(current: free, version: 3).refusal == .portState(.rejected))
    }

    // MARK: - Notifications

    private func told(_ order: PortRecord, after former: PortRecord) -> [String] {
        order.notices(after: former).map { notice in
            var subject = PortSubject(first: Self.numbers[0], gaining: "", losing: "")
            subject.isInNumber = false
            let event = NotificationEvent.port(notice.kind, subject)
            return "\(event.name) \(notice.numbers.count) \(notice.carriers.map(\.description).joined(separator: " "))"
        }
    }

    @Test("Each step sends one notification, to the parties that did not perform it")
    func notices() throws {
        let placed = try #require(place().decide(current: nil, version: 0).written)
        let asked = try #require(advance(placed, .ask(without: ["port-lock": [Self.numbers[2]]])))
        #expect(told(asked, after: placed) == ["port-order-requested 2 9104"])
        let part = try #require(change(asked, .approve(), PortFixture.losing, [Self.numbers[0]]).written)
        #expect(told(part, after: asked) == ["port-order-approved 1 073H"])
        let rejected = try #require(change(part, .reject(.notAuthorised), PortFixture.losing).written)
        #expect(told(rejected, after: part) == ["port-order-stopped 2 073H"])
        let agreed = try #require(change(asked, .approve(), PortFixture.losing).written)
        #expect(told(agreed, after: asked) == ["port-order-approved 2 073H"])
        let later = try #require(change(agreed, .move(to: Self.dueAt.adding(days: 7)), PortFixture.gaining).written)
        #expect(told(later, after: agreed) == ["port-order-moved 2 9104"])
        // Each rescheduling has its own message, even if the order returns to a due date that it had before.
        var again = later
        again.reschedulings += 2
        #expect(again.notices(after: agreed).map(\.cause) != later.notices(after: agreed).map(\.cause))
        let moving = agreed.settled(at: agreed.closesAt)
        #expect(told(moving, after: agreed).isEmpty)
        let done = try #require(advance(moving, .tidy(version: 2), at: Self.dueAt))
        #expect(told(done, after: moving) == ["port-order-completed 2 9104 073H"])
    }
}

import Numbering
import Testing

@Suite("Number notifications")
struct NoticeTests {
    private static let number = known(TelephoneNumber(e164: "+12125550123"), "number")
    private static let verizon = known(OCN("9104"), "OCN")
    private static let telnyx = known(OCN("073H"), "OCN")
    private static let noon = known(Timestamp("2026-01-31T12:00:00Z"), "time")
    private static let id = known(RequestID("request"), "id")

    private static func known<Value>(_ value: Value?, _ name: String) -> Value {
        guard let value else { preconditionFailure("a literal is wrong: \(name)") }
        return value
    }

    private static func record(_ operation: Numbering.Operation, _ state: PortState? = nil) -> NumberRecord {
        var record = NumberRecord(
            id: Identifier(high: 1, low: 1),
            number: number,
            gusi: Identifier(high: 2, low: 2),
            state: .assigned,
            ocn: verizon,
            createdAt: noon,
            provenance: Provenance(
                time: noon,
                actor: "a",
                role: .carrier,
                node: 1,
                operation: operation,
                requestID: id
            )
        )
        if let state {
            record.port = NumberPort(
                state: state,
                gaining: telnyx,
                losing: verizon,
                hasPIN: state == .cooling,
                requestedAt: noon,
                respondBy: noon.adding(days: 1),
                dueAt: noon.adding(days: 2),
                cause: state == .rejected ? .notAuthorised : nil,
                changedAt: noon,
                changedBy: .gaining
            )
        }
        return record
    }

    private static func notices(_ record: NumberRecord) -> [NumberNotice] {
        record.notices(after: nil) { "Company \($0)" }
    }

    @Test("A number in a port order sends no notification of its own; the order sends one for all")
    func orders() {
        let steps: [(Numbering.Operation, PortState)] = [
            (.requestPort, .requested), (.completePort, .completed), (.completePort, .cancelled),
        ]
        for (operation, state) in steps {
            var record = Self.record(operation, state)
            record.port?.order = Identifier(high: 7, low: 7)
            #expect(!record.causesNotices && Self.notices(record).isEmpty)
        }
    }

    @Test("Each step of a port notifies the affected parties")
    func steps() {
        let everybody: [NumberNotice.Audience] = [.subscriber, .customer, .losingCarrier, .gainingCarrier]
        let steps: [(Numbering.Operation, PortState?, String, [NumberNotice.Audience])] = [
            (.setPIN, nil, "pin-changed", [.subscriber, .customer, .carrier]),
            (.clearPIN, nil, "pin-changed", [.subscriber]),
            (.requestPort, .requested, "port-requested", everybody),
            (.requestPort, .cooling, "port-pending", everybody),
            (.requestPort, .completed, "port-completed", everybody),
            (.approvePort, .approved, "port-pending", everybody),
            (.rejectPort, .rejected, "port-rejected", [.subscriber, .customer, .gainingCarrier]),
            (.cancelPort, .cancelled, "port-stopped", everybody),
            (.completePort, .completed, "port-completed", everybody),
        ]
        for (operation, state, event, audience) in steps {
            let record = Self.record(operation, state)
            let notices = Self.notices(record)
            #expect(record.causesNotices && notices.map(\.event.name) == [event], "\(operation)")
            #expect(notices.first?.audience == audience, "\(operation)")
        }
        #expect(!Self.record(.updateNumber, .requested).causesNotices)
        #expect(!Self.record(.allocateNumber).causesNotices)
    }

    @Test("A port completed along with another change is reported once, even if several versions show it")
    func folded() {
        var later = Self.record(.suspendNumber, .completed)
        later.provenance.time = Self.noon.adding(days: 2)
        let first = Self.notices(Self.record(.completePort, .completed))
        let second = Self.notices(later)
        #expect(first == second && first.count == 1)
        later.provenance.time = Self.noon.adding(days: 3)
        #expect(!later.causesNotices)
    }

    @Test("A due port is reported even if the command that completes it also releases the number")
    func completedAndReleased() {
        let due = Self.record(.approvePort, .approved)
        var released = Self.record(.releaseNumber)
        released.ocn = Self.telnyx
        released.state = .aging
        released.stateUntil = Self.noon.adding(days: 45)
        released.provenance.time = Self.noon.adding(days: 2)
        let notices = released.notices(after: due) { "Company \($0)" }
        #expect(notices.map(\.event.name) == ["port-completed", "released"])
        #expect(notices.first?.losing == Self.verizon && notices.first?.gaining == Self.telnyx)
    }

    @Test("The subscriber is notified of a changed or removed contact, but not of a pending one or a wrong code")
    func contacts() {
        for (operation, isSet) in [(Numbering.Operation.verifyContact, true), (.removeContact, false)] {
            var record = Self.record(operation)
            #expect(!record.causesNotices)
            record.portProtection.contactChangedAt = Self.noon
            let notices = Self.notices(record)
            #expect(notices.map(\.event) == [.contactChanged(number: Self.number, isSet: isSet)])
            #expect(notices.first?.audience == [.subscriber, .customer])
        }
        var claim = Self.record(.setContact)
        claim.portProtection.contactChangedAt = Self.noon
        #expect(!claim.causesNotices)
    }

    @Test("The subscriber is notified after five wrong PINs, and not before")
    func wrongPINs() {
        var record = Self.record(.refusePIN)
        record.portProtection.attempts = AttemptCounter(failures: 4)
        #expect(!record.causesNotices)
        let until = Self.noon.adding(milliseconds: 3_600_000)
        record.portProtection.attempts = AttemptCounter(failures: 5, lockedUntil: until)
        #expect(Self.notices(record).map(\.event) == [.wrongPINs(number: Self.number, until: until)])
    }

    @Test("The subscriber is notified of a release, but the end of a reservation notifies no one")
    func released() {
        var record = Self.record(.releaseNumber)
        record.state = .available
        #expect(!record.causesNotices)
        record.state = .aging
        record.stateUntil = Self.noon.adding(days: 45)
        let notices = Self.notices(record)
        #expect(record.causesNotices && notices.first?.audience == [.subscriber])
        #expect(notices.map(\.event) == [.released(number: Self.number, until: Self.noon.adding(days: 45))])
    }
}

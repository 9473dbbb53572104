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
        record.notices(after: nil)
    }

    private static func portNotices(_ record: NumberRecord, after former: NumberRecord? = nil) -> [PortNotice] {
        record.portSteps(after: former).flatMap { $0.notices(after: $1) }
    }

    private static func name(_ notice: PortNotice) -> String {
        NotificationEvent.port(notice.kind, PortSubject(first: number, gaining: "", losing: "")).name
    }

    @Test("A number in a port order sends no notification of its own; the order sends one for all")
    func orders() {
        let steps: [(Numbering.Operation, PortState)] = [
            (.requestPort, .requested), (.completePort, .completed), (.completePort, .cancelled),
        ]
        for (operation, state) in steps {
            var record = Self.record(operation, state)
            record.port?.order = Identifier(high: 7, low: 7)
            #expect(!record.causesNotices && Self.portNotices(record).isEmpty)
        }
    }

    @Test("A new or cleared PIN notifies the affected parties")
    func pins() {
        #expect(Self.notices(Self.record(.setPIN)).map(\.audience) == [[.subscriber, .customer, .carrier]])
        #expect(Self.notices(Self.record(.clearPIN)).map(\.audience) == [[.subscriber]])
    }

    @Test(
        "Each step of a port notifies its owners and the carriers that didn't take it, under the ID that it had in 0.6.0"
    )
    func steps() {
        let (losing, gaining) = (Self.verizon, Self.telnyx)
        let steps: [(Numbering.Operation, PortState?, PortState, PortParty?, String, [OCN])] = [
            (.requestPort, nil, .requested, .gaining, "port-requested", [losing]),
            (.requestPort, nil, .requested, .subscriber, "port-requested", [losing, gaining]),
            (.requestPort, nil, .cooling, .gaining, "port-pending", [losing]),
            (.requestPort, nil, .completed, .gaining, "port-completed", [losing, gaining]),
            (.approvePort, .requested, .approved, .losing, "port-pending", [gaining]),
            (.rejectPort, .requested, .rejected, .losing, "port-rejected", [gaining]),
            (.disputePort, .approved, .conflict, .losing, "port-rejected", [gaining]),
            (.resubmitPort, .rejected, .requested, .gaining, "port-requested", [losing]),
            (.restorePort, .cancelled, .cooling, .gaining, "port-pending", [losing]),
            (.cancelPort, .requested, .cancelled, .subscriber, "port-stopped", [losing, gaining]),
            (.completePort, .requested, .approved, nil, "port-pending", [losing, gaining]),
            (.completePort, .requested, .expired, nil, "port-rejected", [losing, gaining]),
            (.completePort, .approved, .completed, nil, "port-completed", [losing, gaining]),
        ]
        for (operation, former, state, party, event, carriers) in steps {
            var record = Self.record(operation, state)
            record.port?.changedBy = party
            let notices = Self.portNotices(record, after: Self.record(.requestPort, former))
            #expect(record.causesNotices && notices.map(Self.name) == [event], "\(operation) \(state)")
            #expect(notices.first?.carriers == carriers && notices.first?.isForOwners == true, "\(operation) \(state)")
            #expect(notices.first?.cause == "n12125550123 \(Self.noon.millisecondsSinceEpoch)")
        }
        #expect(!Self.record(.updateNumber, .requested).causesNotices)
        #expect(!Self.record(.allocateNumber).causesNotices)
    }

    @Test("A correction that delays a port gives the losing carrier one notice, and the gaining carrier none")
    func delayingCorrection() {
        var corrected = Self.record(.requestPort, .requested)
        corrected.port?.dueAt = Self.noon.adding(days: 3)
        corrected.port?.details.corrections = 1
        let notices = Self.portNotices(corrected, after: Self.record(.requestPort, .requested))
        #expect(notices.map(\.kind) == [.moved, .corrected] && notices.map(\.carriers) == [[], [Self.verizon]])
    }

    @Test("A port completed along with another change is reported once, even if several versions show it")
    func folded() {
        var later = Self.record(.suspendNumber, .completed)
        later.provenance.time = Self.noon.adding(days: 2)
        let first = Self.portNotices(Self.record(.completePort, .completed))
        let second = Self.portNotices(later)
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
        let notices = Self.portNotices(released, after: due)
        #expect(notices.map(\.kind) == [.completed] && notices.first?.carriers == [Self.verizon, Self.telnyx])
        #expect(released.notices(after: due).map(\.event.name) == ["released"])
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

import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("Port orders with the customer's PIN")
struct PortOrderPINTests {
    let fixture: RegistryFixture
    let customer: CustomerID
    /// Three numbers of the customer, and one of another customer.
    let numbers = (1...4).map { RegistryFixture.number("+1212736000\($0)") }
    let pin: PINText
    private var registry: Registry { fixture.registry }

    init() async throws {
        fixture = try await RegistryFixture()
        var draft = CustomerDraft()
        draft.name = "Acme Inc."
        draft.contact = .some(OCNRecord.Contact(name: "IT", mail: "it@acme.example"))
        let request = { [fixture] (id: String) in RegistryFixture.request(id, fixture.verizonCaller) }
        let entry = try await fixture.registry.customers.add(draft, request("customer"))
        customer = entry.record.id
        for number in numbers {
            let changes = try NumberChanges(number == numbers[3] ? [:] : ["customer": "\(customer)"])
            _ = try await fixture.registry.numbers.allocate(
                number,
                to: nil,
                changes: changes,
                request("n\(number.digits)")
            )
        }
        let issued = try await fixture.registry.ports.setPIN(ofCustomer: customer, nil, request("pin"))
        pin = try #require(issued.pin)
    }

    private func draft(_ numbers: [TelephoneNumber]?, _ pin: PINText) -> PortOrderDraft {
        PortOrderDraft(numbers: numbers, pin: pin, dueAt: fixture.clock.now.adding(days: 1))
    }

    private func place(_ id: String, _ draft: PortOrderDraft) async throws -> OrderOutcome {
        try await registry.portOrders.place(draft, RegistryFixture.request(id, fixture.telnyxCaller))
    }

    private func check(_ id: String, _ draft: PortOrderDraft) async throws -> OrderOutcome {
        try await registry.portOrders.check(draft, RegistryFixture.request(id, fixture.telnyxCaller))
    }

    @Test("The PIN orders all the numbers it covers without approval, and is then consumed")
    func all() async throws {
        let wanted = draft(nil, pin)
        #expect(try await check("check", wanted).numbers == Array(numbers[0...2]))
        let order = try #require(try await place("place", wanted).order?.record)
        #expect(
            order.state == .approved && order.numbers == Array(numbers[0...2])
                && order.losing == RegistryFixture.verizon
        )
        // The answer was lost, and the client asks again.
        #expect(try await place("place", wanted).order?.record.id == order.id)
        #expect(await refusal { try await place("again", wanted) }?.code == "wrong-pin")
        fixture.clock.advance(seconds: 86_400)
        await registry.portOrders.workOnce()
        let carriers = numbers.map { registry.routes.route(of: $0).ocn }
        #expect(carriers == Array(repeating: RegistryFixture.telnyx, count: 3) + [RegistryFixture.verizon])
    }

    @Test("A wrong PIN reveals nothing and counts once per order, even in a dry run, up to the carrier's limit")
    func wrong() async throws {
        let guess = try draft(nil, PINText("7Q4M-K2XD-9F3T"))
        for count in 1...20 {
            let refused = await refusal {
                try await count.isMultiple(of: 2) ? check("c\(count)", guess) : place("p\(count)", guess)
            }
            #expect(refused == .wrongPIN(attemptsLeft: 20 - count))
        }
        #expect(await refusal { try await check("right", draft(nil, pin)) }?.code == "locked-out")
    }

    @Test("Five wrong PINs lock a list, even for the correct PIN, and a request that had a wrong PIN keeps failing")
    func wrongForList() async throws {
        let guess = try draft(numbers, PINText("7Q4M-K2XD-9F3T"))
        for count in 1...5 {
            #expect(await refusal { try await place("p\(count)", guess) } == .wrongPIN(attemptsLeft: 5 - count))
        }
        #expect(await refusal { try await place("right", draft(Array(numbers[0...2]), pin)) }?.code == "locked-out")
        fixture.clock.advance(seconds: 3_601)
        #expect(await refusal { try await place("p1", draft(Array(numbers[0...2]), pin)) }?.code == "wrong-pin")
        #expect(try await place("right", draft(Array(numbers[0...2]), pin)).order?.record.state == .approved)
    }

    @Test("If the PIN does not cover a whole list, the uncovered numbers are named and nothing is ordered")
    func list() async throws {
        let report = try await place("place", draft(numbers, pin))
        #expect(report.order == nil && report.obstacles.keys.sorted { $0.value < $1.value } == [numbers[3]])
        #expect(report.obstacles[numbers[3]]?.map(\.code) == ["wrong-pin"])
        var rest = draft(numbers, pin)
        rest.leavesOut = true
        #expect(try await place("rest", rest).order?.record.count == 3)
    }

    @Test("A customer is notified once of each step, even after the port, and can stop a number's port")
    func people() async throws {
        let start = fixture.clock.now
        let order = try #require(try await place("place", draft(nil, pin)).order?.record)
        let tom = Caller(role: .customer, ocn: RegistryFixture.verizon, actor: "tom", customer: customer)
        let stop = try await registry.ports.take(.cancel, onPortOf: numbers[0], RegistryFixture.request("stop", tom))
        #expect(stop.record.portState == .cancelled)
        fixture.clock.advance(seconds: 86_400)
        await registry.portOrders.workOnce()
        var told: [String] = []
        for notice in await registry.messages.notices(since: start, seen: []).flatMap(\.notices) {
            guard case .port(let kind, let subject) = notice.event else { continue }
            told.append("\(kind) \(subject.count) \(notice.address)")
        }
        #expect(order.count == 3 && told.count == 3, "\(told)")
        #expect(told.allSatisfy { $0.contains("it@acme.example") })
        #expect(told.map { $0.prefix(9) } == ["requested", "stopped(r", "completed"])
    }
}

import Numbering
import Registry
import Synchronization

/// Two customers of Verizon, `acme` and `bolt` by reference, and shortcuts to give them numbers that Telnyx then orders.
package final class CustomerWorld: Sendable {
    package let fixture: RegistryFixture
    package let acme: CustomerID
    package let bolt: CustomerID
    private let counters = Mutex((requests: 0, numbers: 0))

    /// Days between a port order and its due date.
    package static let notice = 14
    /// Marks every part of a port order that customers must not see.
    package static let secret = "SECRET"

    private struct NotPlaced: Error {
        let obstacles: String
    }

    package init(_ given: RegistryFixture? = nil) async throws {
        let fixture: RegistryFixture
        if let given { fixture = given } else { fixture = try await RegistryFixture() }
        var ids: [CustomerID] = []
        for name in ["acme", "bolt"] {
            var draft = CustomerDraft()
            draft.name = name
            draft.reference = name
            let request = RegistryFixture.request("add-\(name)", fixture.verizonCaller)
            ids.append(try await fixture.registry.customers.add(draft, request).record.id)
        }
        self.fixture = fixture
        acme = ids[0]
        bolt = ids[1]
    }

    /// A request with a new ID.
    package func request(_ caller: Caller) -> RegistryRequest {
        let count = counters.withLock {
            $0.requests += 1
            return $0.requests
        }
        return RegistryFixture.request("world-\(count)", caller)
    }

    package func user(of customer: CustomerID) -> Caller {
        Caller(role: .customer, ocn: customer.ocn, actor: "user@\(customer.code).example", customer: customer)
    }

    /// A session token of a new user of the customer.
    package func logIn(to customer: CustomerID) async throws -> String {
        let (accounts, carrier, origin) = (fixture.registry.accounts, fixture.verizonCaller, RequestOrigin())
        guard let mail = MailAddress("user@\(customer.code).example") else { throw FixtureError() }
        var draft = AccountDraft()
        draft.name = "Ann"
        draft.role = .customer
        draft.customer = customer
        _ = try await accounts.make(mail, draft, request(carrier))
        let code = try await accounts.invite(mail, request(carrier)).code?.text ?? ""
        let password = "correct horse battery"
        _ = try await accounts.setPassword(of: .account(mail), code: code, to: password, from: origin)
        return try await fixture.registry.sessions.logIn(.account(mail), password: password, from: origin)
            .token.text
    }

    /// The next unused numbers, from 212 736 0000 on.
    package func numbers(_ count: Int) -> [TelephoneNumber] {
        let end = counters.withLock {
            $0.numbers += count
            return $0.numbers
        }
        return (end - count..<end).map { RegistryFixture.number("\(home)\(2_127_360_000 + $0)") }
    }

    package func allocate(_ count: Int, to customer: CustomerID) async throws -> [TelephoneNumber] {
        let numbers = numbers(count)
        let changes = try NumberChanges(["customer": customer.description])
        let order = JobSpec(operation: .allocate, selection: .numbers(numbers), changes: changes)
        let report = try await fixture.registry.jobs.place(order, request(fixture.verizonCaller))
        guard report.results.allSatisfy(\.isDone) else { throw FixtureError() }
        return numbers
    }

    /// Places a port order of Telnyx.
    package func order(_ numbers: [TelephoneNumber]) async throws -> Identifier {
        let draft = PortOrderDraft(
            numbers: numbers,
            dueAt: fixture.clock.now.adding(days: Self.notice),
            reference: Self.secret,
            details: try PortDetails(name: Self.secret, accountNumber: Self.secret),
            remarks: Self.secret
        )
        let report = try await fixture.registry.portOrders.place(draft, request(fixture.telnyxCaller))
        guard let id = report.order?.record.id else { throw NotPlaced(obstacles: "\(report.obstacles)") }
        return id
    }

    package func approve(_ id: Identifier) async throws {
        _ = try await fixture.registry.ports.take(.approve(), onOrder: id, request(fixture.verizonCaller))
    }

    package func portOrder(_ id: Identifier) async throws -> PortRecord {
        try await fixture.registry.portOrders.show(id, caller: fixture.telnyxCaller).record
    }

    /// `nil` for an available number.
    package func record(_ number: TelephoneNumber) async throws -> NumberRecord? {
        let status = try await fixture.registry.numbers.show(number, caller: fixture.administrator)
        guard case .held(let entry) = status else { return nil }
        return entry.record
    }

    /// Submits an order as a job and waits for its end.
    package func finish(_ order: JobSpec, _ request: RegistryRequest) async throws -> BulkJob {
        let jobs = fixture.registry.jobs
        _ = try await jobs.submit(order, request)
        await jobs.waitForJobs()
        return try await jobs.job(request.id, caller: request.caller)
    }
}

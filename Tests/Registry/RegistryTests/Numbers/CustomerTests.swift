import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("A carrier's customers and their numbers")
struct CustomerTests {
    let fixture: RegistryFixture
    private var registry: Registry { fixture.registry }

    init() async throws {
        fixture = try await RegistryFixture()
    }

    private func request(_ id: String, _ caller: Caller? = nil) -> RegistryRequest {
        RegistryFixture.request(id, caller ?? fixture.verizonCaller)
    }

    private func add(_ name: String, _ reference: String? = nil, _ caller: Caller? = nil) async throws -> CustomerID {
        var draft = CustomerDraft()
        draft.name = name
        draft.reference = .some(reference)
        return try await registry.customers.add(draft, request("add-\(name.filter(\.isLetter))", caller)).record
            .id
    }

    /// Allocates numbers for the customer that the changes refer to.
    private func numbers(_ count: Int, of customer: String, from first: String) async throws -> [TelephoneNumber] {
        let order = JobSpec(
            operation: .allocate,
            selection: .range(first: RegistryFixture.number(first), count: count),
            changes: try NumberChanges(["customer": customer])
        )
        let report = try await registry.jobs.place(order, request("numbers-\(first)"))
        #expect(report.results.allSatisfy { $0.isDone })
        return report.results.map(\.number)
    }

    private func list(_ caller: Caller, _ customer: String? = nil) async throws -> [TelephoneNumber] {
        var query = HoldingsQuery(limit: 100)
        query.customer = customer.map { CustomerName($0) }
        return try await registry.numbers.list(query, caller: caller).items.map(\.record.number)
    }

    /// A logged-in user of the customer.
    private func person(_ id: CustomerID, _ address: String) async throws -> Caller {
        let mail = try #require(MailAddress(address))
        var draft = AccountDraft()
        draft.name = "Tom Roe"
        draft.role = .customer
        draft.customer = id
        _ = try await registry.accounts.make(mail, draft, request("make-\(mail)"))
        let code = try #require(try await registry.accounts.invite(mail, request("invite-\(mail)")).code?.text)
        let password = "correct horse battery"
        let origin = RequestOrigin()
        try await registry.accounts.setPassword(of: .account(mail), code: code, to: password, from: origin)
        return try await registry.sessions.logIn(.account(mail), password: password, from: origin).caller
    }

    @Test("Customers are listed by name, found by text or reference, and removable once they have no numbers")
    func table() async throws {
        let acme = try await add("Acme Inc.", "A-1077")
        let zoo = try await add("Zoo", "z")
        let bakery = try await add("bakery")
        #expect(try await add("Acme Inc.", "A-1077") == acme, "a repeated request")
        let caller = fixture.verizonCaller
        func found(_ text: String?, after: CustomerID? = nil, limit: Int = 10) async throws -> [CustomerID] {
            try await registry.customers.list(containing: text, after: after, limit: limit, caller: caller)
                .items.map(\.record.id)
        }
        #expect(try await found(nil) == [acme, bakery, zoo])
        #expect(try await found(nil, limit: 2) == [acme, bakery])
        #expect(try await found(nil, after: bakery) == [zoo])
        #expect(try await found("a-10") == [acme])
        #expect(try await found("aker") == [bakery])
        var draft = CustomerDraft()
        draft.name = "Other"
        draft.reference = "A-1077"
        let taken = await refusal { try await registry.customers.add(draft, request("taken")) }
        guard case .field(let error)? = taken else { throw Unexpected() }
        #expect(error.field == "reference" && error.rule.contains(acme.description))
        let numbers = try await numbers(1, of: "A-1077", from: "+12122201000")
        let tom = try await person(acme, "tom@acme.example")
        #expect(await refusal { try await registry.customers.remove(acme, request("too-early")) } == .hasNumbers)
        let none = try NumberChanges(["customer": ""])
        _ = try await registry.numbers.update(numbers[0], changes: none, request("none"))
        _ = try await registry.customers.remove(acme, request("remove"))
        #expect(try await found(nil) == [bakery, zoo])
        #expect(MailAddress("tom@acme.example").flatMap(registry.records.tables.account)?.record.isDisabled == true)
        #expect(await refusal { try await registry.customers.show(acme, caller: caller) } == .notFound)
        #expect(tom.customer == acme)
    }

    @Test("Numbers link to a customer by ID or reference and can be found by it; other callers cannot see the link")
    func numbersOfCustomer() async throws {
        let acme = try await add("Acme Inc.", "A-1077")
        let ours = try await numbers(3, of: "A-1077", from: "+12122201000")
        let others = try await numbers(2, of: try await add("Zoo").description, from: "+12122202000")
        #expect(try await list(fixture.verizonCaller, "A-1077") == ours)
        #expect(try await list(fixture.verizonCaller, acme.description) == ours)
        #expect(try await list(fixture.verizonCaller).count == 5)
        let nobody = try NumberChanges(["customer": "nobody"])
        let unknown = await refusal { try await registry.numbers.update(ours[0], changes: nobody, request("unknown")) }
        guard case .field(let error)? = unknown else { throw Unexpected() }
        #expect(error.field == "customer")
        var query = HoldingsQuery(limit: 10)
        query.customer = .id(acme)
        for caller in [fixture.telnyxCaller, fixture.administrator] {
            query.ocn = RegistryFixture.verizon
            #expect(await refusal { try await registry.numbers.list(query, caller: caller) } != nil)
        }
        let moved = try await registry.ports.handOver(others[0], to: RegistryFixture.telnyx, request("move"))
        #expect(moved.record.customer == nil)
    }

    @Test("An import links customers by ID or reference, and its other rows are imported without a customer")
    func importing() async throws {
        let acme = try await add("Acme Inc.", "A-1077")
        let rows = try ["A-1077", acme.description, "nobody", "", "A-1077"].enumerated().map { index, text in
            NumberImportRow(
                line: index + 2,
                number: RegistryFixture.number("+1212220100\(index)"),
                ocn: nil,
                changes: try NumberChanges(["customer": text])
            )
        }
        let report = try await registry.jobs.importNumbers(rows, request("import"))
        #expect(report.problems.map(\.line) == [4])
        #expect(try await list(fixture.verizonCaller, "A-1077").count == 3)
    }

    @Test("A customer's users can view and manage its numbers, and no others")
    func people() async throws {
        let acme = try await add("Acme Inc.", "A-1077")
        let ours = try await numbers(3, of: "A-1077", from: "+12122201000")
        let others = try await numbers(2, of: try await add("Zoo").description, from: "+12122202000")
        let tom = try await person(acme, "tom@acme.example")
        #expect(tom.role == .customer && tom.customer == acme)
        #expect(try await list(tom) == ours)
        #expect(
            await refusal { try await registry.numbers.list(HoldingsQuery(limit: 10), caller: fixture.telnyxCaller) }
                == nil
        )
        var query = HoldingsQuery(limit: 10)
        query.ocn = RegistryFixture.telnyx
        #expect(await refusal { try await registry.numbers.list(query, caller: tom) } == .notHolder)
        let name = try NumberChanges(["cnam": "ACME"])
        #expect(
            try await registry.numbers.update(ours[0], changes: name, request("a", tom)).record.cnam == "ACME"
        )
        #expect(
            await refusal { try await registry.numbers.update(others[0], changes: name, request("b", tom)) }
                == .notHolder
        )
        #expect(try await registry.numbers.lock(ours[0], nil, request("c", tom)).record.locks == .subscriberPort)
        #expect(await refusal { try await registry.numbers.lock(others[0], nil, request("d", tom)) } == .notHolder)
        #expect(await refusal { try await registry.numbers.history(of: others[0], caller: tom) } != nil)
        #expect(try await registry.numbers.history(of: ours[0], caller: tom).entries.count == 3)
        #expect(await refusal { try await registry.customers.show(acme, caller: tom) } != nil)
        #expect(await refusal { try registry.accounts.list(AccountQuery(limit: 9), caller: tom) } != nil)
        // Once the number is reassigned, the customer can see neither the number nor its history.
        let none = try NumberChanges(["customer": ""])
        _ = try await registry.numbers.update(ours[1], changes: none, request("none"))
        #expect(try await list(tom) == [ours[0], ours[2]])
        #expect(await refusal { try await registry.numbers.history(of: ours[1], caller: tom) } != nil)
    }

    @Test("A customer does not find its numbers by the carrier's tags")
    func tags() async throws {
        let acme = try await add("Acme Inc.", "A-1077")
        let ours = try await numbers(1, of: "A-1077", from: "+12122201000")
        let tagged = try NumberChanges(["tags": "badpayer", "cnam": "ACME"])
        _ = try await registry.numbers.update(ours[0], changes: tagged, request("tag"))
        let tom = try await person(acme, "tom@acme.example")
        for (text, count) in [("badpayer", 0), ("acme", 1)] {
            var query = HoldingsQuery(limit: 10)
            query.text = SearchText(text)
            #expect(try await registry.numbers.list(query, caller: tom).items.count == count, "\(text)")
        }
    }

    @Test("One PIN ports each of a customer's numbers once, and no other numbers")
    func onePIN() async throws {
        let acme = try await add("Acme Inc.", "A-1077")
        let ours = try await numbers(3, of: "A-1077", from: "+12122201000")
        let others = try await numbers(1, of: try await add("Zoo").description, from: "+12122202000")
        _ = try await registry.numbers.lock(ours[2], nil, request("lock"))
        let tom = try await person(acme, "tom@acme.example")
        let issued = try await registry.ports.setPIN(ofCustomer: acme, nil, request("pin", tom))
        let pin = try #require(issued.pin)
        #expect(issued.results.map(\.isDone) == [true, true, false])
        let told = fixture.outbox.entries.compactMap { entry -> Int? in
            if case .customerPINSet(_, let count)? = entry.event { count } else { nil }
        }
        #expect(told == [2])
        for number in ours.prefix(2) {
            let moved = try await registry.ports.request(
                of: number,
                to: nil,
                pin: pin,
                request("p\(number)", fixture.telnyxCaller)
            )
            #expect(moved.record.ocn == RegistryFixture.telnyx)
        }
        let foreign = try await registry.ports.setPIN(ofCustomer: acme, others, request("foreign", tom))
        #expect(foreign.results.map(\.isDone) == [false])
        let again = try await registry.ports.setPIN(ofCustomer: acme, [ours[2]], request("pin", tom))
        #expect(again.pin == nil, "locked, and asked for before")
    }

    @Test("Sharing a PIN among many numbers does not raise a carrier's attempt limit")
    func guessing() async throws {
        let acme = try await add("Acme Inc.", "A-1077")
        let ours = try await numbers(24, of: "A-1077", from: "+12122201000")
        _ = try await registry.ports.setPIN(ofCustomer: acme, nil, request("pin"))
        let wrong = try PINText("7Q4M-K2XD-9F3T")
        var wrongOnes = 0
        for number in ours {
            let request = request("guess-\(number)", fixture.telnyxCaller)
            if case .wrongPIN? = await refusal(of: {
                try await registry.ports.request(of: number, to: nil, pin: wrong, request)
            }) {
                wrongOnes += 1
            }
        }
        #expect(wrongOnes == 20)
    }
}

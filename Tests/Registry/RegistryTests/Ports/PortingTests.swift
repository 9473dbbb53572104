import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Testing
import Wire

@Suite("Porting")
struct PortingTests {
    let fixture: RegistryFixture
    let number = RegistryFixture.number("+12127360001")

    init() async throws {
        fixture = try await RegistryFixture()
        _ = try await fixture.registry.numbers.allocate(
            number,
            to: nil,
            changes: .none,
            request("allocate", fixture.verizonCaller)
        )
    }

    private func request(_ id: String, _ caller: Caller) -> RegistryRequest { RegistryFixture.request(id, caller) }

    private func pin(_ id: String = "pin") async throws -> PINText {
        let issued = try await fixture.registry.ports.setPIN(
            of: number,
            chosen: nil,
            request(id, fixture.verizonCaller)
        )
        return try #require(issued.pin)
    }

    private func port(
        _ pin: PINText?,
        _ id: String,
        _ caller: Caller? = nil
    ) async throws -> Versioned<NumberRecord> {
        try await fixture.registry.ports.request(
            of: number,
            to: nil,
            pin: pin,
            request(id, caller ?? fixture.telnyxCaller)
        )
    }

    @Test("A PIN is shown once and ports the number once, and a retry reports the same port")
    func pinPort() async throws {
        let pin = try await pin()
        let repeated = try await fixture.registry.ports.setPIN(
            of: number,
            chosen: nil,
            request("pin", fixture.verizonCaller)
        )
        #expect(repeated.pin == nil)
        let ported = try await port(pin, "port")
        #expect(ported.record.ocn == RegistryFixture.telnyx && ported.record.portedFrom == RegistryFixture.verizon)
        #expect(ported.record.pin == nil && ported.record.portState == .completed)
        #expect(try await port(pin, "port") == ported)
        #expect(await refusal { try await port(pin, "back", fixture.verizonCaller) } == .wrongPIN(attemptsLeft: 4))
    }

    @Test("A second PIN issued soon after the first reports that a port with it has a hold period")
    func secondPIN() async throws {
        for (id, hours) in [("first", 0), ("second", 24)] as [(String, Int64)] {
            let issued = try await fixture.registry.ports.setPIN(
                of: number,
                chosen: nil,
                request(id, fixture.verizonCaller)
            )
            #expect(issued.cooling == hours * 3_600_000)
        }
    }

    @Test("A request ID stays tied to its first wrong PIN, whatever PIN is sent with it later")
    func manyPINsAsOneRequest() async throws {
        let right = try await pin()
        let wrong = try PINText("7Q4M-K2XD-9F3T")
        #expect(await refusal { try await port(wrong, "one") } == .wrongPIN(attemptsLeft: 4))
        #expect(await refusal { try await port(right, "one") } == .wrongPIN(attemptsLeft: 4))
        #expect(try await port(right, "two").record.portState == .completed)
    }

    @Test("At most five wrong PINs are tried, regardless of concurrency and request IDs", arguments: [true, false])
    func guessing(hasPIN: Bool) async throws {
        if hasPIN { _ = try await pin() }
        let wrong = try PINText("7Q4M-K2XD-9F3T")
        let refusals: [Numbering.Refusal?] = await withTaskGroup(of: Numbering.Refusal?.self) { group in
            for index in 0..<15 { group.addTask { await refusal { try await port(wrong, "guess-\(index)") } } }
            return await group.reduce(into: []) { $0.append($1) }
        }
        let counted = refusals.count { if case .wrongPIN = $0 { true } else { false } }
        #expect(counted == 5)
        #expect(refusals.count { if case .lockedOut = $0 { true } else { false } } == 10)
        let status = try await fixture.registry.ports.pinStatus(of: number, caller: fixture.verizonCaller)
        #expect(status.failedAttempts == 5 && status.lockedUntil == fixture.clock.now.adding(milliseconds: 3_600_000))
    }

    @Test("Twenty wrong PINs lock the gaining carrier out of every number, at every node")
    func carrierLockOut() async throws {
        let wrong = try PINText("7Q4M-K2XD-9F3T")
        var answers: [Numbering.Refusal?] = []
        for index in 0..<21 {
            let number = RegistryFixture.number("+1212736\(1000 + index / 4)")
            _ = try? await fixture.registry.numbers.allocate(
                number,
                to: nil,
                changes: .none,
                request("allocate-\(index / 4)", fixture.verizonCaller)
            )
            let request = request("guess-\(index)", fixture.telnyxCaller)
            answers.append(
                await refusal { try await fixture.registry.ports.request(of: number, to: nil, pin: wrong, request) }
            )
        }
        #expect(answers.prefix(20).allSatisfy { if case .wrongPIN = $0 { true } else { false } })
        let until = fixture.clock.now.adding(milliseconds: 3_600_000)
        #expect(answers.last == .lockedOut(until: until))
        // Another node has the same record.
        let other = await fixture.peer(NodeID(2))
        let elsewhere = await refusal {
            try await other.registry.ports.request(
                of: number,
                to: nil,
                pin: wrong,
                request("elsewhere", fixture.telnyxCaller)
            )
        }
        #expect(elsewhere == .lockedOut(until: until))
    }

    @Test("Two carriers with the right PIN at the same instant: one gets the number")
    func race() async throws {
        let pin = try await pin()
        async let first = port(pin, "a", fixture.telnyxCaller)
        async let second = fixture.registry.ports.request(
            of: number,
            to: RegistryFixture.telnyx,
            pin: pin,
            request("b", fixture.administrator)
        )
        let ported = [try? await first, try? await second]
        #expect(ported.count { $0 != nil } == 1)
    }

    @Test("A request without PIN is in the losing carrier's inbox with its deadline, and leaves it when it is answered")
    func inbox() async throws {
        let asked = try await port(nil, "ask")
        #expect(asked.record.portState == .requested && asked.record.ocn == RegistryFixture.verizon)
        func listed(_ side: PortSide, _ view: PortQueueQuery.View, _ caller: Caller) async throws -> [PortEntry.Subject]
        {
            var query = PortQueueQuery(view: view, limit: 10)
            query.side = side
            return try await fixture.registry.portQueue.list(query, caller: caller).entries.map(\.subject)
        }
        #expect(try await listed(.losing, .open, fixture.verizonCaller) == [.number(number)])
        #expect(try await listed(.gaining, .open, fixture.telnyxCaller) == [.number(number)])
        #expect(try await listed(.losing, .open, fixture.telnyxCaller).isEmpty)
        let approve = PortStep.approve(dueAt: fixture.clock.now)
        let approved = try await fixture.registry.ports.take(
            approve,
            onPortOf: number,
            request("yes", fixture.verizonCaller)
        )
        #expect(approved.record.ocn == RegistryFixture.telnyx)
        #expect(try await listed(.losing, .open, fixture.verizonCaller).isEmpty)
        #expect(try await listed(.losing, .closed, fixture.verizonCaller) == [.number(number)])
    }

    @Test("Ports are paged by deadline, each once")
    func paging() async throws {
        var expected: [TelephoneNumber] = []
        for index in 0..<7 {
            let number = RegistryFixture.number("+1212736\(2000 + index)")
            expected.append(number)
            _ = try await fixture.registry.numbers.allocate(
                number,
                to: nil,
                changes: .none,
                request("allocate-\(index)", fixture.verizonCaller)
            )
            fixture.clock.advance(days: 1)
            let request = request("ask-\(index)", fixture.telnyxCaller)
            _ = try await fixture.registry.ports.request(of: number, to: nil, pin: nil, request)
        }
        var (found, cursor): ([PortEntry], PortQueueCursor?) = ([], nil)
        for _ in 0..<10 {
            let page = try await fixture.registry.portQueue.page(
                .init(view: .all, limit: 2),
                from: cursor,
                caller: fixture.verizonCaller
            )
            found += page.entries
            guard let next = page.next else { break }
            cursor = PortQueueCursor(next.description)
        }
        #expect(Set(found.flatMap(\.numbers)) == Set(expected) && found.count == expected.count)
        let deadlines = found.compactMap(\.deadline)
        #expect(deadlines == deadlines.sorted())
    }

    @Test(
        "A due port is completed by a node's background pass, or by any read of the number",
        arguments: [true, false]
    )
    func due(byRound: Bool) async throws {
        let asked = try await port(nil, "ask")
        let due = try #require(asked.record.port?.dueAt)
        while fixture.clock.now <= due { fixture.clock.advance(days: 1) }
        if byRound {
            #expect(await fixture.registry.ports.completeDue() == 1)
            #expect(await fixture.registry.ports.completeDue() == 0)
        }
        let status = try await fixture.registry.numbers.show(number, caller: nil)
        guard case .held(let entry) = status else { throw Unexpected() }
        #expect(entry.record.ocn == RegistryFixture.telnyx && entry.version == asked.version + 1)
        #expect(entry.record.provenance.operation == .completePort)
    }

    @Test("A portability check works before any request, and never reveals whether a PIN is set")
    func portability() async throws {
        func obstacles(_ ocn: OCN? = nil) async throws -> [Numbering.Refusal] {
            try await fixture.registry.ports.obstacles(toMoving: number, to: ocn, caller: fixture.telnyxCaller)
        }
        #expect(try await obstacles() == [])
        _ = try await pin()
        #expect(try await obstacles() == [])
        #expect(try await obstacles(RegistryFixture.defunct) == [.ocnInactive(RegistryFixture.defunct)])
        _ = try await fixture.registry.numbers.lock(number, nil, request("lock", fixture.verizonCaller))
        #expect(try await obstacles() == [.portLocked(.carrierPort)])
        let free = RegistryFixture.number("+12127369999")
        let answer = try await fixture.registry.ports.obstacles(toMoving: free, to: nil, caller: fixture.telnyxCaller)
        #expect(answer == [.notAssigned])
        let status = await refusal {
            try await fixture.registry.ports.pinStatus(of: number, caller: fixture.telnyxCaller)
        }
        #expect(status == .notHolder)
    }

    @Test("A portability check of a carrier's own number gives the same result as a port request")
    func ownNumber() async throws {
        let (ports, verizon) = (fixture.registry.ports, fixture.verizonCaller)
        let obstacles = try await ports.obstacles(toMoving: number, to: nil, caller: verizon)
        let refused = await refusal { try await port(nil, "own", verizon) }
        #expect(obstacles.count == 1 && obstacles.first == refused)
    }

    @Test("Choosing a PIN must be allowed by policy, and an unauthorized caller triggers no hashing")
    func chosen() async throws {
        let chosen = try PINText("480215")
        let refused = await refusal {
            try await fixture.registry.ports.setPIN(of: number, chosen: chosen, request("set", fixture.verizonCaller))
        }
        guard case .field(let error) = refused else { throw Unexpected() }
        #expect(error.field == "mode")
        let before = fixture.hasher.computationCount
        let subscriber = Caller(role: .subscriber, actor: "+1", number: RegistryFixture.number("+12127369999"))
        let foreign = await refusal {
            try await fixture.registry.ports.setPIN(of: number, chosen: nil, request("x", subscriber))
        }
        #expect(foreign == .notHolder && fixture.hasher.computationCount == before)
    }

    @Test("The history records PIN changes and ports, but shows neither a PIN nor its hash")
    func history() async throws {
        let pin = try await pin()
        _ = try? await port(PINText("7Q4M-K2XD-9F3T"), "wrong")
        _ = try await port(pin, "port")
        let history = try await fixture.registry.numbers.history(of: number, caller: fixture.telnyxCaller)
        #expect(history.entries.map(\.provenance.operation) == [.allocateNumber, .setPIN, .refusePIN, .requestPort])
        #expect(history.flaw == nil)
        let text = "\(history)"
        #expect(!text.contains(pin.secret) && !text.contains("scrypt"))
        let last = try #require(history.entries.last)
        #expect(last.changes.contains(TableChange(field: "ported_from", old: nil, new: "9104")))
        #expect(last.changes.contains(TableChange(field: "pin", old: nil, new: "changed")))
    }
}

import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Synchronization
import Testing
import Wire

@Suite("What PINs cost a carrier and a node")
struct PINGuessingTests {
    let fixture: RegistryFixture
    let wrong: PINText
    let carrierKey = RegisterKeys.key(RegistryFixture.telnyx)

    init() async throws {
        var porting = PortingPolicy()
        porting.allowsChosenPINs = true
        fixture = try await RegistryFixture(porting: porting)
        wrong = try PINText("7Q4M-K2XD-9F3T")
    }

    private var carrier: Versioned<OCNRecord>? { fixture.registry.records.tables.ocn(RegistryFixture.telnyx) }

    private func losing(_ id: String) -> RegistryRequest { RegistryFixture.request(id, fixture.verizonCaller) }

    private func gaining(_ id: String) -> RegistryRequest { RegistryFixture.request(id, fixture.telnyxCaller) }

    private func allocate(_ count: Int, _ changes: NumberChanges = .none) async throws -> [TelephoneNumber] {
        let numbers = (0..<count).map { RegistryFixture.number("+1212736\(1000 + $0)") }
        for number in numbers {
            _ = try await fixture.registry.numbers.allocate(number, to: nil, changes: changes, losing("new"))
        }
        return numbers
    }

    private func pin(of number: TelephoneNumber, chosen: PINText? = nil) async throws -> PINText {
        let issued = try await fixture.registry.ports.setPIN(of: number, chosen: chosen, losing("pin"))
        return try #require(issued.pin ?? chosen)
    }

    private func code<Value>(_ answer: Answer<Value>) -> String {
        switch answer {
        case .success: "done"
        case .failure(.rejected(let refusal)): refusal.code
        default: "failed"
        }
    }

    private func port(
        _ number: TelephoneNumber,
        _ pin: PINText,
        at node: Registry? = nil,
        id: String = "port",
        asOrder: Bool = false
    ) async -> String {
        let node = node ?? fixture.registry
        guard asOrder else {
            return code(await Answer.of { try await node.ports.request(of: number, to: nil, pin: pin, gaining(id)) })
        }
        let draft = PortOrderDraft(numbers: [number], pin: pin, dueAt: fixture.clock.now.adding(days: 2))
        return code(await Answer.of { try await node.portOrders.place(draft, gaining(id)) })
    }

    /// A node that shares only the records with the others, like one that has restarted.
    private func newNode(on registers: MemoryRegisters? = nil) async -> Registry {
        let node = Registry(
            registers: registers ?? fixture.registers,
            policy: ClusterPolicy(porting: fixture.registry.ports.policy),
            limits: RegistryFixture.limits,
            clock: { fixture.clock.now },
            hasher: PasswordHasher(cost: fixture.hasher.cost)
        )
        await node.start()
        return node
    }

    @Test("A correct PIN neither reads nor writes the carrier's record", arguments: [false, true])
    func correct(asOrder: Bool) async throws {
        let (number, before) = (try await allocate(1)[0], carrier)
        fixture.registers.refuseReads(of: carrierKey)
        #expect(await port(number, try await pin(of: number), asOrder: asOrder) == "done")
        #expect(carrier == before)
    }

    @Test("Digits are no guess where nobody can choose a PIN", arguments: [false, true])
    func digitsWithoutChosenPINs(asOrder: Bool) async throws {
        let strict: RegistryFixture = try await RegistryFixture()
        let (node, number) = (strict.registry, RegistryFixture.number("+12127361000"))
        _ = try await node.numbers.allocate(number, to: nil, changes: .none, losing("new"))
        let right: PINText = try #require(try await node.ports.setPIN(of: number, chosen: nil, losing("pin")).pin)
        for index in 0..<25 {
            #expect(
                await port(number, try PINText("4821\(10 + index)"), at: node, id: "\(index)", asOrder: asOrder)
                    == "field"
            )
        }
        #expect(await port(number, right, at: node, asOrder: asOrder) == "done")
    }

    @Test("With one wrong PIN left, 30 correct ones at once all port")
    func lastSlot() async throws {
        let numbers = try await allocate(30)
        for number in numbers[..<19] { _ = await port(number, wrong, id: "guess") }
        try await withThrowingTaskGroup(of: String.self) { group in
            for number in numbers { group.addTask { await port(number, try await pin(of: number)) } }
            for try await code in group { #expect(code == "done") }
        }
    }

    @Test("Parallel guesses get 20 tries at each node while no count arrives", arguments: [1, 3], [false, true])
    func overshoot(nodes: Int, asOrder: Bool) async throws {
        let numbers = try await allocate(25 * nodes)
        fixture.registers.pause(carrierKey)
        let codes: [String] = try await withThrowingTaskGroup(of: String.self) { group in
            for index in 0..<nodes {
                let node = await newNode()
                for number in numbers.dropFirst(25 * index).prefix(25) {
                    group.addTask { await port(number, wrong, at: node, asOrder: asOrder) }
                }
            }
            do {
                defer { fixture.registers.resume(carrierKey) }
                try await poll {
                    numbers.count { fixture.registers.local(RegisterKeys.key($0))?.version.number == 2 } >= 20 * nodes
                }
            }
            return try await group.reduce(into: []) { $0.append($1) }
        }
        #expect(codes.count { $0 == "wrong-pin" } == 20 * nodes)
        #expect(codes.count { $0 == "locked-out" } == 5 * nodes)
    }

    @Test("A node that can't count stops at 20 and counts later, and only a crash forgets them")
    func failedCount() async throws {
        let numbers = try await allocate(21)
        let list = numbers.map { SinglePort($0, pin: wrong, routing: .none) }
        // The second node stands for the first one after a crash.
        for (id, node) in [("before", await newNode()), ("after", fixture.registry)] {
            fixture.registers.prepare(Array(repeating: .unharmed, count: 20))
            fixture.registers.prepare(.unknown(isWritten: false), .refused(.noQuorum))
            let codes = await node.ports.request(list, to: RegistryFixture.telnyx, isSimple: true, gaining(id)).map(
                code
            )
            #expect(codes == Array(repeating: "wrong-pin", count: 20) + ["rate-limited"])
            #expect(carrier?.record.portAttempts == nil)
        }
        #expect(await port(numbers[20], wrong) == "locked-out")
        fixture.clock.advance(seconds: 3_600)
        #expect(await port(numbers[20], try await pin(of: numbers[20])) == "done")
    }

    /// Places an order, and lets something happen just after its PIN has been compared.
    private func order(_ number: TelephoneNumber, _ pin: PINText, overtakenBy other: () async -> Void) async -> String {
        let key = RegisterKeys.key(number)
        let hasher = PasswordHasher(cost: fixture.hasher.cost)
        let isPaused = Atomic(false)
        // The node stops at its first command after the comparison.
        let clock: @Sendable () -> Timestamp = {
            if hasher.pinWork > 0, !isPaused.exchange(true, ordering: .relaxed) { fixture.registers.pause(key) }
            return fixture.clock.now
        }
        let node = Registry(
            registers: fixture.registers,
            policy: ClusterPolicy(porting: fixture.registry.ports.policy),
            limits: RegistryFixture.limits,
            clock: clock,
            hasher: hasher
        )
        await node.start()
        async let code = port(number, pin, at: node, asOrder: true)
        await fixture.registers.arrival(key)
        fixture.registers.admitNewChanges(of: key)
        await other()
        fixture.registers.resume(key)
        return await code
    }

    @Test("An order's correct PIN doesn't get ahead of five wrong ones", arguments: [nil, "480215"])
    func orderInTurn(chosen: String?) async throws {
        let number = try await allocate(1)[0]
        let code = await order(number, try await pin(of: number, chosen: chosen.map { try PINText($0) })) {
            for index in 0..<5 { #expect(await port(number, wrong, id: "guess-\(index)") == "wrong-pin") }
        }
        #expect(code == "locked-out")
    }

    @Test("Parallel orders can't try many PINs under one request ID")
    func sameRequest() async throws {
        let number = try await allocate(1)[0]
        let code = await order(number, try await pin(of: number)) { _ = await port(number, wrong, asOrder: true) }
        #expect(code == "wrong-pin" && carrier?.record.portAttempts?.failures == 2)
    }

    @Test("An order learns nothing about a chosen PIN while a pending port keeps the number from counting")
    func uncounted() async throws {
        let number = try await allocate(1)[0]
        let pin = try await pin(of: number, chosen: PINText("480215937146"))
        let code = await order(number, pin) {
            _ = try? await fixture.registry.ports.request(of: number, to: nil, pin: nil, gaining("ask"))
        }
        #expect(code == "wrong-pin")
        for guess in [pin, try PINText("480215937146-C"), try PINText("480216")] {
            let draft = PortOrderDraft(numbers: [number], pin: guess, dueAt: nil)
            let report = try await fixture.registry.portOrders.place(draft, gaining("later"))
            #expect(report.order == nil && report.obstacles[number]?.count == 1)
        }
        #expect(fixture.hasher.pinWork == 0)
    }

    @Test(
        "An order's chosen PIN fails alike, right or wrong, if its number can't be written",
        arguments: ["480215", "480216"]
    )
    func unwritable(guess: String) async throws {
        let number = try await allocate(1)[0]
        _ = try await pin(of: number, chosen: PINText("480215"))
        fixture.registers.prepare(.unknown(isWritten: false), .refused(.overloaded))
        for _ in 0..<2 { #expect(await port(number, try PINText(guess), asOrder: true) == "failed") }
    }

    /// The due date makes an order of each number.
    private func checkOrders(_ numbers: [TelephoneNumber], _ pins: [PINText]) async throws -> PortInPlan {
        var portIn = PortIn(PortOrderDraft(numbers: numbers, dueAt: fixture.clock.now.adding(days: 2)))
        portIn.pins = Dictionary(uniqueKeysWithValues: zip(numbers, pins))
        return try await fixture.registry.portOrders.portIns.check(portIn, gaining("list"))
    }

    @Test("A list's orders stop at five wrong PINs")
    func wrongOrders() async throws {
        let numbers = try await allocate(8)
        let plan = try await checkOrders(numbers, [pin(of: numbers[0])] + (1...7).map { try PINText("48021\($0)") })
        #expect(plan.groups.indices.filter { plan.groups[$0].isPlanned } == [0])
        #expect(plan.groups.indices.filter { plan.groups[$0].hasWrongPIN } == Array(1...5))
        #expect(carrier?.record.portAttempts?.failures == 5)
    }

    @Test("A list compares each order's PIN once, and one that is replaced after that ports nothing")
    func replacedAfterCheck() async throws {
        let numbers = try await allocate(2)
        let plan = try await checkOrders(numbers, [pin(of: numbers[0]), pin(of: numbers[1])])
        _ = try await fixture.registry.ports.setPIN(of: numbers[1], chosen: nil, losing("other"))
        let before = fixture.hasher.computationCount
        let groups = try await fixture.registry.portOrders.portIns.place(plan, gaining("list")).groups
        #expect(groups.map { code($0.outcome) } == ["done", "wrong-pin"] && fixture.hasher.computationCount == before)
    }

    @Test("An attempt that another one overtakes after its check gets that one's order")
    func overtaken() async throws {
        let numbers = try await allocate(1)
        let plan = try await checkOrders(numbers, [pin(of: numbers[0])])
        for isReplay in [false, true] {
            let placed = try await fixture.registry.portOrders.portIns.place(plan, gaining("list"))
            #expect(placed.groups.map(\.isPlaced) == [true] && placed.isReplay == isReplay)
        }
    }

    @Test("No PIN is compared for a forked number", arguments: [false, true])
    func forked(asOrder: Bool) async throws {
        let (number, other) = (try await allocate(1)[0], try await Self())
        _ = try await other.allocate(1, NumberChanges(["cnam": "BERTA"]))
        let (pin, key) = (try await other.pin(of: number), RegisterKeys.key(number))
        fixture.registers.fork(key, to: try #require(other.fixture.registers.store.registers[key]))
        await fixture.registry.runDueWork()
        for guess in [pin, wrong] {
            #expect(await port(number, guess, asOrder: asOrder) == Numbering.Refusal.forked.code)
        }
        #expect(fixture.hasher.pinWork == 0)
    }

    @Test("A node with a skewed clock compares no PIN once its cluster is shared", arguments: [false, true])
    func skewedClock(asOrder: Bool) async throws {
        let number = try await allocate(1)[0]
        fixture.registers.setTimeCertain(false)
        #expect(await port(number, wrong, id: "alone", asOrder: asOrder) == "wrong-pin")
        #expect(carrier?.record.portAttempts?.failures == 1)
        fixture.registers.setTimeCertain(true)
        _ = try await SharedCluster(fixture)
        fixture.registers.setTimeCertain(false)
        let before = fixture.hasher.pinWork
        #expect(await port(number, wrong, asOrder: asOrder) == Numbering.Refusal.clockOff.code)
        #expect(fixture.hasher.pinWork == before)
    }

    @Test("A node with a full disk compares no PIN", arguments: [false, true])
    func fullDisk(asOrder: Bool) async throws {
        let number = try await allocate(1)[0]
        fixture.registers.setDiskFull(true)
        #expect(await port(number, wrong, asOrder: asOrder) == "failed")
        #expect(fixture.hasher.pinWork == 0)
    }

    @Test("No PIN is compared while too few voters can store its count", arguments: [false, true])
    func noStorage(asOrder: Bool) async throws {
        let number = try await allocate(1)[0]
        fixture.registers.hearPeer(with: .fullDisk)
        #expect(await port(number, wrong, asOrder: asOrder) == "failed")
        #expect(fixture.hasher.pinWork == 0)
    }

    @Test("A lagging node learns of the lockout from its first wrong PIN")
    func lagging() async throws {
        let numbers = try await allocate(22)
        let registers = MemoryRegisters(beside: fixture.registers, node: NodeID(2))
        let node = await newNode(on: registers)
        registers.fallBehind()
        for number in numbers[..<20] { _ = await port(number, wrong) }
        #expect(await port(numbers[20], wrong, at: node) == "wrong-pin")
        #expect(await port(numbers[21], wrong, at: node) == "locked-out")
    }

    @Test("A wrong PIN counts once, even if its outcomes are lost and it is retried")
    func retry() async throws {
        let numbers = try await allocate(2)
        fixture.registers.prepare(.unknown(isWritten: true), .unknown(isWritten: true))
        #expect(await port(numbers[0], wrong) == "failed")
        #expect(await port(numbers[0], wrong) == "wrong-pin")
        #expect(await port(numbers[1], try await pin(of: numbers[1])) == "done")
        #expect(carrier?.record.portAttempts?.failures == 1)
    }

    @Test("The unfinished attempts and the hashes of an older node block nothing")
    func olderNode() async throws {
        let number = try await allocate(1)[0]
        let pin = try await pin(of: number)
        var (ocn, record) = (try #require(carrier).record, try #require(stored(number)))
        ocn.portAttempts = PortAttempts(inFlight: 20, since: fixture.clock.now)
        record.pin?.hash = try await fixture.hasher.hash(pin.secret)
        for (key, content) in [
            (carrierKey, RecordCodec.encode(ocn, over: nil)),
            (RegisterKeys.key(number), RecordCodec.encode(record, over: nil)),
        ] {
            _ = await fixture.registers.propose(key, Change(remembered: nil) { _ in content }, timeout: .seconds(1))
        }
        try #require(carrier?.record.portAttempts?.inFlight == 20)
        #expect(await port(number, pin) == "done")
    }

    private func stored(_ number: TelephoneNumber) -> NumberRecord? {
        fixture.registers.local(RegisterKeys.key(number)).flatMap { try? NumberRecord(decoding: $0.version.content) }
    }

    @Test(
        "Only a number's correct generated PIN is cheap, and all wrong PINs take the same work",
        arguments: [false, true]
    )
    func work(asOrder: Bool) async throws {
        var draft = CustomerDraft()
        draft.name = "Acme Inc."
        let customer = try await fixture.registry.customers.add(draft, losing("customer")).record.id
        let numbers = try await allocate(4, NumberChanges(["customer": "\(customer)"]))
        let shared = try await fixture.registry.ports.setPIN(ofCustomer: customer, [numbers[2]], losing("pin"))
        let pins = [
            try await pin(of: numbers[0]), try await pin(of: numbers[1], chosen: PINText("480215")),
            try #require(shared.pin),
        ]
        func work(_ number: TelephoneNumber, _ pin: PINText, _ expected: String) async -> Int {
            let before = fixture.hasher.pinWork
            #expect(await port(number, pin, id: "port-\(before)", asOrder: asOrder) == expected)
            return fixture.hasher.pinWork - before
        }
        // The fixture's cost is so low that the cheap hash is at scrypt's minimum.
        let (slow, cheap) = (fixture.hasher.cost.memory, fixture.hasher.cost.memory / 8)
        for guess in [wrong, try PINText("480216")] {
            for number in numbers { #expect(await work(number, guess, "wrong-pin") == slow + cheap) }
        }
        for (index, cost) in [cheap, slow + cheap, slow + cheap].enumerated() {
            #expect(await work(numbers[index], pins[index], "done") == cost)
        }
    }
}

import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing

@Suite("Two-phase deactivation", .timeLimit(.minutes(Hang.minutes)))
struct DeactivationTests {
    let number = RegistryFixture.number("+12122200123")
    let other = RegistryFixture.number("+12122200124")

    /// Two nodes. By default, a client gets its response without waiting for the deactivation to finish.
    private struct Cluster {
        let fixture: RegistryFixture
        let second: RegistryFixture.Peer

        init(timeout: Duration = .zero) async throws {
            var limits = RegistryFixture.limits
            limits.deactivationTimeout = timeout
            fixture = try await RegistryFixture(limits: limits)
            second = await fixture.peer(NodeID(2), limits: limits)
        }

        func deactivate(_ isActive: Bool = false, id: String = "off") async throws -> OCNRecord {
            var draft = OCNDraft()
            draft.isActive = isActive
            let request = RegistryFixture.request(id, fixture.administrator)
            return try await fixture.registry.ocns.put(RegistryFixture.verizon, draft, request).record
        }

        /// Retries with the same request ID until the deactivation is waiting only for these nodes.
        func deactivation(waitsFor nodes: [UInt16], of voters: [UInt16] = [1, 2]) async throws {
            try await poll { try await deactivate().deactivation?.waitingFor(.confirm, voters: voters) == nodes }
        }

        /// Retries with the same request ID until the deactivation finishes.
        func waitUntilDeactivated() async throws {
            try await poll { try await deactivate().deactivation == nil }
        }

        func allocate(_ number: TelephoneNumber, at registry: Registry, id: String) async throws
            -> Versioned<NumberRecord>
        {
            try await registry.numbers.allocate(
                number,
                to: nil,
                changes: .none,
                RegistryFixture.request(id, fixture.verizonCaller)
            )
        }
    }

    @Test("With all nodes up, an OCN is inactive by the time the client gets the response")
    func all() async throws {
        let cluster = try await Cluster(timeout: Hang.limit)
        let record = try await cluster.deactivate()
        #expect(!record.isActive)
        #expect(record.deactivation == nil)
        guard
            case .ocnInactive? = await refusal(of: {
                try await cluster.allocate(number, at: cluster.second.registry, id: "a")
            })
        else { throw Unexpected() }
    }

    @Test("A deactivation stays pending while a node has not seen it and could still allocate")
    func behind() async throws {
        let cluster = try await Cluster()
        cluster.second.registers.fallBehind()
        try await cluster.deactivation(waitsFor: [2])
        guard
            case .ocnInactive? = await refusal(of: {
                try await cluster.allocate(other, at: cluster.fixture.registry, id: "here")
            })
        else { throw Unexpected() }
        _ = try await cluster.allocate(number, at: cluster.second.registry, id: "there")
        #expect(try await cluster.deactivate().deactivation != nil)
        cluster.second.registers.catchUp()
        try await cluster.waitUntilDeactivated()
        guard
            case .ocnInactive? = await refusal(of: {
                try await cluster.allocate(other, at: cluster.second.registry, id: "late")
            })
        else { throw Unexpected() }
    }

    @Test("A deactivation stays pending while an earlier allocation is in flight")
    func inFlight() async throws {
        let cluster = try await Cluster()
        let key = RegisterKey("n" + number.digits)
        cluster.fixture.registers.pause(key)
        async let answer = cluster.allocate(number, at: cluster.second.registry, id: "slow")
        await cluster.fixture.registers.arrival(key)
        try await cluster.deactivation(waitsFor: [2])
        cluster.fixture.registers.resume(key)
        let entry = try await answer
        #expect(!entry.isReplay)
        #expect(entry.record.ocn == RegistryFixture.verizon)
        try await cluster.waitUntilDeactivated()
    }

    @Test("A deactivated carrier gets no numbers, not even from a port that was in its hold period")
    func cooling() async throws {
        let cluster = try await Cluster()
        let fixture = cluster.fixture
        let registry = fixture.registry
        func request(_ id: String, _ caller: Caller) -> RegistryRequest { RegistryFixture.request(id, caller) }
        _ = try await registry.numbers.allocate(number, to: nil, changes: .none, request("take", fixture.telnyxCaller))
        // Replacing a valid PIN triggers the hold period.
        _ = try await registry.ports.setPIN(of: number, chosen: nil, request("pin-1", fixture.telnyxCaller))
        let issued = try await registry.ports.setPIN(of: number, chosen: nil, request("pin-2", fixture.telnyxCaller))
        let pending = try await registry.ports.request(
            of: number,
            to: nil,
            pin: issued.pin,
            request("port", fixture.verizonCaller)
        )
        #expect(pending.record.portState == .cooling && pending.record.port?.gaining == RegistryFixture.verizon)
        // A node that learns of the deactivation late cannot keep the port alive.
        cluster.second.registers.fallBehind()
        try await cluster.deactivation(waitsFor: [2])
        let restored = await refusal {
            try await registry.ports.take(.resubmit(), onPortOf: number, request("again", fixture.administrator))
        }
        guard case .ocnInactive? = restored else { throw Unexpected() }
        fixture.clock.advance(days: 2)
        await registry.ports.completeDue()
        await cluster.second.registry.ports.completeDue()
        cluster.second.registers.catchUp()
        try await cluster.waitUntilDeactivated()
        await cluster.second.registry.ports.completeDue()
        guard case .held(let entry) = try await registry.numbers.show(number, caller: fixture.administrator) else {
            throw Unexpected()
        }
        #expect(entry.record.ocn == RegistryFixture.telnyx)
        #expect(entry.record.portState == .cancelled && entry.record.port?.cause == .gainingCarrierInactive)
    }

    @Test("A node that was down resumes a deactivation when it starts")
    func restart() async throws {
        let cluster = try await Cluster()
        let third = MemoryRegisters(beside: cluster.fixture.registers, node: NodeID(3))
        try await cluster.deactivation(waitsFor: [3], of: [1, 2, 3])
        let registry = cluster.fixture.registry(on: third)
        await registry.start()
        try await cluster.waitUntilDeactivated()
    }

    /// Regression test from real processes: a restarted node learned of the deactivation before its store showed it,
    /// and the deactivation waited for that node forever.
    @Test("A node that learns of a deactivation before its store shows it acknowledges it later")
    func toldEarly() async throws {
        let cluster = try await Cluster()
        cluster.second.registers.fallBehind()
        try await cluster.deactivation(waitsFor: [2])
        cluster.second.registers.catchUpLate()
        await cluster.second.registry.runDueWork()
        try await cluster.waitUntilDeactivated()
    }

    @Test("A reactivated OCN can allocate numbers, even if a node was still working on the deactivation")
    func reopened() async throws {
        let cluster = try await Cluster()
        cluster.second.registers.fallBehind()
        try await cluster.deactivation(waitsFor: [2])
        let record = try await cluster.deactivate(true, id: "on")
        #expect(record.isActive)
        #expect(record.deactivation == nil)
        cluster.second.registers.catchUp()
        _ = try await cluster.allocate(number, at: cluster.fixture.registry, id: "a")
    }

    @Test("An inactive OCN cannot gain numbers, but its numbers can still leave")
    func inactive() async throws {
        let cluster = try await Cluster()
        let registry = cluster.fixture.registry
        let caller = cluster.fixture.verizonCaller
        _ = try await cluster.allocate(number, at: registry, id: "a")
        _ = try await cluster.allocate(other, at: registry, id: "b")
        _ = try await registry.numbers.release(other, RegistryFixture.request("c", caller))
        try await cluster.waitUntilDeactivated()
        let free = RegistryFixture.number("+12122200125")
        guard
            case .ocnInactive? = await refusal(of: {
                try await registry.numbers.reserve(free, for: nil, RegistryFixture.request("d", caller))
            }),
            case .ocnInactive? = await refusal(of: {
                try await registry.numbers.setAdministrative(free, for: nil, RegistryFixture.request("e", caller))
            }),
            case .ocnInactive? = await refusal(of: {
                try await registry.numbers.reclaim(other, for: nil, RegistryFixture.request("f", caller))
            })
        else { throw Unexpected() }
        _ = try await registry.numbers.suspend(number, RegistryFixture.request("g", caller))
        _ = try await registry.numbers.release(number, RegistryFixture.request("h", caller))
    }

    @Test("No number is allocated from a transferred block until every node knows about the transfer")
    func block() async throws {
        let cluster = try await Cluster()
        let registry = cluster.fixture.registry
        let prefix = RegistryFixture.block("1212220-0")
        let root = cluster.fixture.administrator
        _ = try await cluster.allocate(other, at: registry, id: "before")
        cluster.second.registers.fallBehind()
        let changing = try await registry.blocks.change(
            prefix,
            .grant(RegistryFixture.telnyx),
            RegistryFixture.request("grant", root)
        )
        #expect(changing.block.record.deactivation != nil)
        let telnyx = RegistryFixture.request("mine", cluster.fixture.telnyxCaller)
        guard
            case .blockChanging? = await refusal(of: {
                try await registry.numbers.allocate(number, to: nil, changes: .none, telnyx)
            })
        else { throw Unexpected() }
        // The lagging node still allocates it to another carrier, so the response for the block must list it.
        _ = try await cluster.allocate(number, at: cluster.second.registry, id: "late")
        cluster.second.registers.catchUp()
        try await poll {
            let granted = try await registry.blocks.change(
                prefix,
                .grant(RegistryFixture.telnyx),
                RegistryFixture.request("grant", root)
            )
            #expect(granted.isReplay)
            guard granted.block.record.deactivation == nil else { return false }
            #expect(granted.contaminated == [number, other])
            return true
        }
    }

    @Test("A deactivation that lost its quorum resumes when the quorum returns")
    func noQuorum() async throws {
        let cluster = try await Cluster()
        cluster.second.registers.fallBehind()
        try await cluster.deactivation(waitsFor: [2])
        cluster.fixture.registers.setQuorumReachable(false)
        cluster.second.registers.catchUp()
        await cluster.second.registry.deactivations.workOnce()
        cluster.fixture.registers.setQuorumReachable(true)
        #expect(try await cluster.deactivate().deactivation != nil)
        await cluster.second.registry.deactivations.workOnce()
        try await cluster.waitUntilDeactivated()
    }
}

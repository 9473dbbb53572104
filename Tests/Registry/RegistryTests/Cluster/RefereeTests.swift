import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing
import Wire

/// Beta's carrier has a CO code, and a number in it.
private struct Scene {
    let cluster: SharedCluster
    let number = RegistryFixture.number("\(home)2122200001")
    let free = RegistryFixture.number("\(home)2122201001")
    let code = RegistryFixture.block(home.block("212220"))
    let part = RegistryFixture.block(home.block("212220-1"))

    var registry: Registry { cluster.alpha.registry }
    var alpha: RegistryRequest { get throws { try cluster.alpha.request } }
    var beta: RegistryRequest { get throws { try cluster.beta.request } }
    var gamma: RegistryRequest { get throws { try cluster.gamma.request } }

    var record: NumberRecord {
        get throws {
            try NumberRecord(
                decoding: #require(cluster.alpha.registers.local(RegisterKeys.key(number))).version.content
            )
        }
    }

    init(hasLRNs: Bool = true) async throws {
        var limits = RegistryFixture.limits
        limits.deactivationTimeout = .zero
        cluster = try await SharedCluster(RegistryFixture(limits: limits))
        if !hasLRNs { try await cluster.fixture.setDefaultLRNs(false) }
        _ = try await registry.numbers.allocate(number, to: telnyx, changes: .none, beta)
        _ = try await registry.blocks.change(code, .grant(telnyx), beta)
    }

    /// Has the other companies approve the proposal that a request makes.
    @discardableResult
    func approve<Value>(
        ending state: ProposalState = .done,
        sourceLocation: SourceLocation = #_sourceLocation,
        _ request: () async throws -> Value
    ) async throws -> Proposal {
        let answer = await Answer.of(request)
        let found: String? = if case .approvalNeeded(let id) = answer.refusal { id } else { nil }
        let id = try #require(found, "\(answer)", sourceLocation: sourceLocation)
        _ = try await registry.proposals.answer(id, approves: true, gamma)
        let proposal = try await registry.proposals.answer(id, approves: true, alpha).record
        #expect(proposal.state == state, "\(proposal.failure ?? "")", sourceLocation: sourceLocation)
        return proposal
    }
}

private let verizon = RegistryFixture.verizon
private let telnyx = RegistryFixture.telnyx

@Suite("What a company's administrator does alone, by a vote, or not at all", .inEachCountry)
struct RefereeTests {
    @Test("Another member's number, routing and contacts are refused")
    func refused() async throws {
        let scene = try await Scene()
        let (registry, before) = (scene.registry, try scene.record)
        #expect(await refusal { try await registry.numbers.release(scene.number, scene.alpha) } == .notHolder)
        #expect(await refusal { try await registry.numbers.suspend(scene.number, scene.alpha) } == .notHolder)
        #expect(await refusal { try await registry.erasures.erase(scene.number, scene.alpha) } == .notHolder)
        #expect(
            await refusal { try await registry.blocks.setRouting(of: scene.code, to: nil, scene.alpha) }
                == .denied(.otherOCN)
        )
        var draft = OCNDraft()
        draft.contacts = [.init(name: "Desk", mail: "desk@alpha.example")]
        #expect(await refusal { try await registry.ocns.put(telnyx, draft, scene.alpha) } == .denied(.otherOCN))
        let row = InventoryRow(line: 1, number: scene.free, ocn: verizon, entry: InventoryEntry(isPorted: true))
        #expect(
            try await registry.jobs.migrate([row], from: nil, isDryRun: false, scene.alpha).problems.count
                == 1
        )
        #expect(try scene.record == before)
        #expect(try registry.records.unansweredProposals(of: scene.gamma.caller) == 0)
    }

    @Test("A kind of record or an operation that nobody has classified is refused")
    func unclassified() async throws {
        struct Novelty: RegistryRecord {
            var provenance: Provenance
            var requests = RequestRing()
        }
        let scene = try await Scene()
        let (boundary, record) = (try #require(scene.alpha.caller.enforcedBoundary), try scene.record)
        #expect(
            AuthorizationTable.clearance(from: nil, to: Novelty(provenance: record.provenance), within: boundary)
                == .refused
        )
        let passed = Numbering.Operation.allCases.filter { operation in
            var next = record
            next.provenance.operation = operation
            return AuthorizationTable.clearance(from: record, to: next, within: boundary) == .alone
        }
        #expect(passed == [.refusePIN])
    }

    @Test("Free blocks and carriers of no member need no vote")
    func routine() async throws {
        let scene = try await Scene()
        let (registry, guest) = (scene.registry, RegistryFixture.defunct)
        var draft = OCNDraft()
        draft.isActive = true
        _ = try await registry.ocns.put(guest, draft, scene.alpha)
        let number = RegistryFixture.number("\(home)4152200001")
        _ = try await registry.numbers.allocate(number, to: guest, changes: .none, scene.alpha)
        _ = try await registry.numbers.quarantine(number, scene.gamma)
        let grant = try await registry.blocks.change(
            RegistryFixture.block(home.block("212221")),
            .grant(telnyx),
            scene.alpha
        )
        #expect(grant.block.record.holder == telnyx)
    }

    @Test("A transfer waits for the vote, and a retry then gets its result")
    func transfer() async throws {
        let scene = try await Scene()
        let (request, routing) = (try scene.alpha, try PortRouting.Changes(routingNumber: "\(home)2129990000"))
        #expect(
            await refusal { try await scene.registry.dryRun().ports.handOver(scene.number, to: verizon, request) }
                == .denied(.needsVote)
        )
        let answer = await Answer.of {
            try await scene.registry.ports.handOver(scene.number, to: verizon, routing: routing, request)
        }
        #expect(
            try await scene.registry.numbers.lock(scene.number, .carrierPort, scene.beta).record.ocn == telnyx
        )
        #expect(try await scene.approve(answer.get).request.preview.first?.old == "Telnyx LLC (073H, beta)")
        #expect(try scene.record.routingNumber == routing.routingNumber)
        #expect(try await scene.registry.ports.handOver(scene.number, to: verizon, routing: routing, request).isReplay)
    }

    @Test("Nobody can propose a change that would make calls fail", arguments: ["transfer", "block", "reversal"])
    func lostRoute(act: String) async throws {
        let scene = try await Scene(hasLRNs: false)
        let (registry, number) = (scene.registry, scene.number)
        if act == "reversal" {
            var draft = OCNDraft()
            draft.routingNumber = RegistryFixture.number("\(home)2129990000")
            _ = try await registry.ocns.put(verizon, draft, scene.alpha)
            _ = try await registry.ports.handOver(number, to: verizon, scene.beta)
            _ = try await registry.blocks.change(scene.code, .transfer(verizon), scene.beta)
        }
        let found = await refusal {
            switch act {
            case "transfer": _ = try await registry.ports.handOver(number, to: verizon, scene.alpha)
            case "block": _ = try await registry.blocks.change(scene.code, .transfer(verizon), scene.alpha)
            default: _ = try await registry.portReversals.request(.number(number), cause: .other, scene.gamma)
            }
        }
        // A company that has no side in a port isn't told why.
        #expect(act == "reversal" ? found == .notHolder : "\(String(describing: found))".contains("e164 ocn update"))
    }

    @Test("A vote against one company doesn't hit the number's next one")
    func movedOn() async throws {
        let scene = try await Scene()
        let answer = await Answer.of { try await scene.registry.numbers.quarantine(scene.number, scene.gamma) }
        _ = try await scene.registry.ports.handOver(scene.number, to: verizon, scene.beta)
        #expect(
            try await scene.approve(ending: .failed, answer.get).failure
                == "The number has gone to alpha since the proposal."
        )
    }

    @Test("A company can't undo or ignore what a majority has imposed on it")
    func imposed() async throws {
        let scene = try await Scene()
        let (numbers, number) = (scene.registry.numbers, scene.number)
        _ = try await numbers.lock(number, [.carrierPort, .legalHold], scene.beta)
        try await scene.approve { try await numbers.lock(number, .registryRelease, scene.alpha) }
        #expect(await refusal { try await numbers.release(number, scene.beta) } == .locked(.registryRelease))
        try await scene.approve { try await numbers.unlock(number, .registryRelease, scene.beta) }
        try await scene.approve { try await numbers.unlock(number, .legalHold, scene.beta) }
        var shell = OCNDraft()
        shell.isActive = true
        _ = try await scene.registry.ocns.put(RegistryFixture.defunct, shell, scene.beta)
        for (source, target) in [(telnyx, RegistryFixture.defunct), (RegistryFixture.defunct, telnyx)] {
            let scope = MergerScope(source: source, target: target, blocks: [])
            #expect(
                await refusal { try await scene.registry.mergers.start(scope, scene.beta) }?.code == "approval-needed"
            )
        }
        for end in [numbers.resume, numbers.release] {
            try await scene.approve { try await numbers.quarantine(number, scene.alpha) }
            try await scene.approve { try await end(number, scene.beta) }
        }
        #expect(try scene.record.state == .aging)
        for (isActive, request) in [(false, try scene.alpha), (true, try scene.beta)] {
            var draft = OCNDraft()
            draft.isActive = isActive
            try await scene.approve { try await scene.registry.ocns.put(telnyx, draft, request) }
            #expect(scene.registry.records.tables.ocn(telnyx)?.record.isActive == isActive)
        }
    }

    @Test("In a port, an administrator has its own carrier's part and no other")
    func port() async throws {
        let scene = try await Scene()
        let (ports, number) = (scene.registry.ports, scene.number)
        _ = try await ports.request(of: number, to: verizon, pin: nil, scene.alpha)
        #expect(
            await refusal { try await ports.take(.approve(dueAt: nil), onPortOf: number, scene.alpha) } == .notHolder
        )
        #expect(await refusal { try await ports.take(.cancel, onPortOf: number, scene.gamma) } == .notHolder)
        #expect(await refusal { try await scene.registry.numbers.release(number, scene.beta) }?.code == "port-pending")
        #expect(
            await refusal { try await scene.registry.numbers.lock(number, .subscriberPort, scene.beta) }?.code
                == "approval-needed"
        )
        _ = try await ports.take(.approve(dueAt: scene.cluster.fixture.clock.now), onPortOf: number, scene.beta)
        #expect(try scene.record.ocn == verizon)
    }

    @Test(
        "A reversal is first a request to the other carrier, and a majority can force it",
        arguments: ["agreed", "unanswered", "declined", "outsider"]
    )
    func reversal(course: String) async throws {
        let scene = try await Scene()
        let (reversals, subject) = (scene.registry.portReversals, PortAddress.number(scene.number))
        _ = try await scene.registry.ports.handOver(scene.number, to: verizon, scene.beta)
        let asked = try await reversals.request(subject, cause: .other, scene.beta).record
        #expect(asked.state == .requested)
        switch course {
        case "agreed": _ = try await reversals.answer(asked.id, .approve, scene.alpha)
        case "unanswered": try await scene.approve { try await reversals.answer(asked.id, .approve, scene.beta) }
        case "declined":
            _ = try await reversals.answer(asked.id, .decline, scene.alpha)
            try await scene.approve { try await reversals.request(subject, cause: .other, scene.beta) }
        default:
            #expect(
                await refusal {
                    try await scene.registry.dryRun().portReversals.request(subject, cause: .other, scene.gamma)
                }
                    == .denied(.needsVote)
            )
            try await scene.approve { try await reversals.request(subject, cause: .other, scene.gamma) }
        }
        #expect(try scene.record.ocn == telnyx)
    }

    @Test("A list takes no part of a member's block, and a vote does")
    func blocks() async throws {
        let scene = try await Scene()
        let blocks = scene.registry.blocks
        var listed = ListedBlock(scene.part)
        listed.ocn = verizon
        let row = BlockImportRow(line: 1, prefix: scene.part, ocn: verizon, companyType: nil)
        let report =
            home == .us
            ? try await blocks.importRows([row], addsOCNs: false, movesInService: true, scene.alpha)
            : try await blocks.importRows(
                [(1, listed)],
                country: "GB",
                addsOCNs: false,
                movesInService: true,
                scene.alpha
            )
        #expect(report.problems.count == 1)
        let answer = await Answer.of { try await blocks.change(scene.part, .transfer(verizon), scene.alpha) }
        #expect(blocks.show(scene.part) == nil)
        try await scene.approve(answer.get)
        #expect(blocks.show(scene.part)?.record.holder == verizon)
        try await scene.approve { try await blocks.change(scene.part, .reclaim, scene.beta) }
        #expect(blocks.show(scene.part)?.record.holder == nil)
        scene.cluster.fixture.clock.advance(seconds: 1)
        try await scene.approve { try await blocks.change(scene.part, .grant(verizon), scene.alpha) }
        // That vote has ended the dispute.
        _ = try await blocks.change(scene.part, .donate, scene.alpha)
        _ = try await blocks.change(scene.part, .grant(verizon), scene.alpha)
    }

    @Test("Area codes, plans and shared fields bind everyone")
    func common() async throws {
        let scene = try await Scene()
        let (registry, code) = (scene.registry, try #require(AreaCode("\(home.code)-415")))
        var draft = AreaCodeDraft()
        (draft.status, draft.place, draft.position) = (.closed, "CA", .some(nil))
        draft.agingEdit = .init(residentialDays: 60, businessDays: nil)
        try await scene.approve { try await registry.areaCodes.put(code, draft, scene.alpha) }
        let area = try #require(registry.records.tables.areaCode(code)).record
        #expect(
            area.status == .closed && area.place == "CA" && area.position == nil
                && area.agingPolicy.residentialDays == 60
        )

        var moved = AreaCodeDraft()
        moved.timeZone = "M"
        try await scene.approve { try await registry.areaCodes.put(code, moved, scene.alpha) }
        moved.place = "AZ"
        try await scene.approve { try await registry.areaCodes.put(code, moved, scene.alpha) }

        if home == .gb {
            try await scene.approve {
                try await registry.areaCodes.put(#require(AreaCode("44-4152")), AreaCodeDraft(), scene.alpha)
            }
            var zoned = AreaCodeDraft()
            zoned.timeZone = "Europe/London"
            _ = try await registry.areaCodes.put(#require(AreaCode("44-161")), zoned, scene.alpha)
            zoned.timeZone = "Pacific/Auckland"
            try await scene.approve {
                try await registry.areaCodes.put(#require(AreaCode("44-151")), zoned, scene.alpha)
            }
        }

        let (plan, request) = (TestCountry.britishPlan.setting("timeZone", "Europe/Dublin"), try scene.alpha)
        _ = try? await registry.countries.put(plan, request)
        scene.cluster.fixture.clock.advance(seconds: 1)
        try await scene.approve { try await scene.cluster.beta.registry.countries.put(plan, request) }
        #expect(await registry.countries.named("GB")?.record.plan.document["timeZone"] == "Europe/Dublin")

        let fields = registry.records.customFields
        var field = CustomField(
            name: "tier",
            kind: .choice,
            choices: ["gold plus", "silver"],
            handling: FieldHandling(.shared, survivesPort: true)
        )
        for change in [ChangeCatalog.Change.add(field), .update("tier", choices: nil, help: "Level"), .remove("tier")] {
            try await scene.approve { try await fields.change(change, scene.alpha) }
        }
        (field.help, field.isRemoved) = ("Level", true)
        #expect(fields.known(to: nil) == [field])
    }

    @Test("A fork in which another member has a value needs a vote")
    func fork() async throws {
        let (scene, other) = (try await Scene(), try await RegistryFixture())
        let key = RegisterKeys.key(scene.number)
        _ = try await other.registry.numbers.allocate(
            scene.number,
            to: nil,
            changes: .none,
            RegistryFixture.request("other", other.verizonCaller)
        )
        scene.cluster.alpha.registers.fork(key, to: try #require(other.registers.store.registers[key]))
        await scene.registry.runDueWork()
        let own = try scene.registry.forks.fork(key, caller: scene.alpha.caller).values[0].id
        try await scene.approve { try await scene.registry.forks.resolve(keeping: own, scene.alpha) }
        #expect(scene.registry.forks.count == 0)
    }

    @Test("Another company's credentials are not listed, and no request shows one")
    func credentials() async throws {
        let scene = try await Scene()
        let (accounts, caller) = (scene.registry.accounts, try scene.alpha.caller)
        #expect(
            try accounts.list(AccountQuery(limit: 9), caller: caller).items.map(\.record.mail) == [
                scene.cluster.alpha.mail
            ]
        )
        #expect(
            try Set(
                scene.registry.apiKeys.list(visibleTo: caller).map {
                    $0.record.company ?? $0.record.ocn?.description
                }
            ) == [nil, "9104"]
        )
        #expect(
            await refusal {
                try await scene.registry.dryRun().accounts.change(scene.cluster.beta.mail, AccountDraft(), scene.alpha)
            }?.code == "denied"
        )
        var draft = AccountDraft()
        draft.name = "Renamed"
        let preview = ChangePreview(for: caller)
        _ = try await preview.observing {
            try await scene.registry.dryRun().accounts.change(scene.cluster.beta.mail, draft, scene.alpha)
        }
        #expect(preview.entries.isEmpty)
    }
}

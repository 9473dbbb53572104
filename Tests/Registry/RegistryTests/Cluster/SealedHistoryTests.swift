import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing
import Wire

@Suite("What one operator has stored is sealed before a second company joins")
struct SealedHistoryTests {
    private let fixture: RegistryFixture
    private let records: PrivateRecords
    private let people: PersonalRecords
    private let number: TelephoneNumber
    private let clerk: MailAddress = PersonalRecords.mail

    private var registry: Registry { fixture.registry }
    private var registers: MemoryRegisters { fixture.registers }

    init() async throws {
        fixture = try await RegistryFixture(hasCompanyKey: true)
        records = try await PrivateRecords(at: fixture.registry, of: fixture)
        people = try await PersonalRecords(beside: records, of: fixture)
        number = try #require(RegisterKeys.number(records.number))
        let author = try #require(fixture.registry.records.tables.account(clerk)).record.caller
        // This number has its note only in the history.
        for (index, note) in [PrivateRecords.word, ""].enumerated() {
            let (other, changes) = (RegistryFixture.number("+12122200099"), try NumberChanges(["notes": note]))
            let request = RegistryFixture.request("note-\(index)", author)
            _ =
                index == 0
                ? try await fixture.registry.numbers.allocate(other, to: nil, changes: changes, request)
                : try await fixture.registry.numbers.update(other, changes: changes, request)
        }
        let tags = try NumberChanges(["tags": PrivateRecords.word.lowercased()])
        let order = JobSpec(operation: .update, selection: .holdings(HoldingsQuery(limit: 10)), changes: tags)
        _ = try await fixture.registry.jobs.submit(order, RegistryFixture.request("job", author))
        await fixture.registry.jobs.waitForJobs()
        fixture.registers.followMemberships()
        var file = NodeFile()
        file.publicKey = String(repeating: "a", count: 64)
        await fixture.registry.nodes.announce(file)
    }

    /// The registers that a new node would get, and that have the word in a key or version.
    private var leaks: [String] {
        let features = FeaturesInUse(in: registers)
        return registers.store.registers.filter { key, versions in
            let texts = [key.text] + versions.map { String(decoding: $0.content, as: UTF8.self) }
            return !features.withholds(key)
                && texts.contains { $0.lowercased().contains(PrivateRecords.word.lowercased()) }
        }.keys.map(\.text).sorted()
    }

    private var companies: [String] { registry.records.knownCharter?.companies.map(\.name) ?? [] }

    /// What the founder reads of each version that it wrote, without the marks of sealing.
    private func histories(at node: Registry, like earlier: [RegisterKey: [[UInt8]]]? = nil) async -> [RegisterKey:
        [[UInt8]]]
    {
        var found: [RegisterKey: [[UInt8]]] = [:]
        for key in earlier.map({ Array($0.keys) }) ?? Array(registers.store.registers.keys)
        where RegisterKeys.kind(of: key) != nil {
            let versions = await node.records.registers.fetchHistory(key, 1...UInt64(earlier?[key]?.count ?? 99))
                .versions
            found[key] = versions.map {
                ExtensionField.move.setting(0, in: ErasureCodec.content($0.content, rules: []))
            }
        }
        return found
    }

    @discardableResult
    private func admit(at node: Registry? = nil, carriers: [OCN] = []) async throws -> Proposal {
        let join = SharedCluster.applicant("beta", carriers: carriers, identifiers: registry.records.identifiers)
            .request
        let request = RegistryRequest(id: registry.records.identifiers.requestID(), caller: fixture.administrator)
        return try await (node ?? registry).proposals.admit(
            join,
            fingerprint: join.fingerprint,
            replacing: nil,
            request
        ).record
    }

    private func finish(at node: Registry) async {
        for _ in 0..<2 {
            await node.proposals.workOnce()
            await node.sealOnce()
        }
        await node.proposals.workOnce()
    }

    private func restarted(with keyring: Keyring? = nil) async -> Registry {
        let node = Registry(
            registers: registers,
            keyring: keyring ?? registry.records.keyring,
            limits: RegistryFixture.limits,
            clock: { [clock = fixture.clock] in clock.now },
            messenger: fixture.outbox,
            hasher: fixture.hasher
        )
        await node.start()
        return node
    }

    @Test("The admission waits, and the founder reads afterward what it read before")
    func admission() async throws {
        let before = await histories(at: registry)
        let proposal = try await admit()
        #expect(companies == ["founder"] && leaks.count > 10)
        #expect(registry.records.news(of: proposal) == "Node 1 has sealed 0% of its store.")
        await finish(at: registry)
        #expect(companies == ["beta", "founder"] && leaks == [] && registers.purgeCount == 1)
        for node in [registry, await restarted()] {
            #expect(await histories(at: node, like: before) == before)
            #expect(try await node.numbers.history(of: number, caller: fixture.administrator).flaw == nil)
            #expect(try await node.accounts.history(of: clerk, caller: fixture.administrator).flaw == nil)
            #expect(node.records.tables.account(clerk)?.record.name == PrivateRecords.word)
        }
    }

    @Test("The first admission makes the operator a company, with the carriers that are in use and not the newcomer's")
    func founding() async throws {
        #expect(try await admit(at: registry.dryRun()).request.preview.contains { $0.new == "073H, 9104" })
        #expect(companies == [])
        try await admit(carriers: [RegistryFixture.telnyx])
        #expect(registry.records.knownCharter?["founder"]?.carriers == [RegistryFixture.verizon])
    }

    @Test("A company that is alone lists no key, and admits nobody without one")
    func alone() async throws {
        let keyless = await restarted(with: .empty)
        #expect("\(String(describing: await refusal { try await admit(at: keyless) }))".contains("e164 company key"))
        #expect(companies == [])
        let request = RegistryFixture.request("found", fixture.administrator)
        _ = try await registry.companies.found(MemberCompany(name: "alpha", carriers: []), request)
        await registry.runDueWork()
        #expect(registry.records.knownCharter?.keys == [:] && !leaks.isEmpty)
    }

    @Test("A crash at any write loses nothing, and lets nobody in early", arguments: [true, false])
    func crashes(isWritten: Bool) async throws {
        for place in 0... {
            let world = try await Self()
            let before = await world.histories(at: world.registry)
            try await world.admit()
            let first = world.registers.proposalCount
            world.registers.prepare(Array(repeating: .unharmed, count: place) + [.unknown(isWritten: isWritten)])
            await world.registry.sealOnce()
            guard world.registers.proposalCount - first > place else { return #expect(place > 20) }
            let node = await world.restarted()
            #expect(node.records.tables.account(clerk)?.record.name == PrivateRecords.word)
            await node.proposals.workOnce()
            #expect(world.companies == ["founder"] || world.leaks == [], "write \(place)")
            await world.finish(at: node)
            #expect(world.companies == ["beta", "founder"] && world.leaks == [], "write \(place)")
            #expect(await world.histories(at: node, like: before) == before, "write \(place)")
        }
    }

    @Test("A change of an account during its move is kept, and one at a node that hasn't heard of it is refused")
    func changeDuringMove() async throws {
        let stale = await fixture.peer(NodeID(2))
        func rename(to name: String, at node: Registry) async throws {
            var draft = AccountDraft()
            draft.name = name
            try await node.accounts.change(clerk, draft, RegistryFixture.request(name, fixture.administrator))
        }
        _ = try await registry.companies.found(
            MemberCompany(name: "alpha", carriers: []),
            .init(id: registry.records.identifiers.requestID(), caller: fixture.administrator)
        )
        stale.registers.fallBehind()
        try await admit()
        try await rename(to: "Moved", at: registry)
        await #expect(throws: RequestFailure.self) { try await rename(to: "Lost", at: stale.registry) }
        #expect(registers.local(RegisterKeys.key(clerk))?.version.content == Array("order-job erased\n".utf8))
        #expect(await restarted().records.tables.account(clerk)?.record.name == "Moved")
    }

    @Test("Of two nodes that create one account as the sealing begins, one is refused", arguments: [true, false])
    func creationDuringMove(isStaleFirst: Bool) async throws {
        let (stale, mail) = (await fixture.peer(NodeID(2)), SharedCluster.mail("new@clerk.example"))
        _ = try await registry.companies.found(
            MemberCompany(name: "alpha", carriers: [RegistryFixture.verizon]),
            RegistryFixture.request("found", fixture.administrator)
        )
        stale.registers.fallBehind()
        try await admit()
        var created: [String] = []
        for (name, node) in zip(
            ["First", "Second"],
            isStaleFirst ? [stale.registry, registry] : [registry, stale.registry]
        ) {
            var draft = AccountDraft()
            (draft.name, draft.role, draft.ocn) = (name, .carrier, RegistryFixture.verizon)
            let request = RegistryFixture.request(name, fixture.administrator)
            if (try? await node.accounts.make(mail, draft, request)) != nil { created.append(name) }
        }
        #expect(created == ["First"])
        await finish(at: registry)
        #expect(await restarted().records.tables.account(mail)?.record.name == "First")
    }

    @Test("Nobody gets an account, or takes its place, by its pseudonym")
    func impostor() async throws {
        var draft = AccountDraft()
        (draft.name, draft.role, draft.ocn) = ("Impostor", .carrier, RegistryFixture.telnyx)
        let request = RegistryFixture.request("impostor", fixture.administrator)
        #expect(await refusal { try await registry.accounts.make(clerk.pseudonym, draft, request) }?.code == "field")
        // 0.6.0 would have taken the address.
        var record = try #require(registry.records.tables.account(clerk)).record
        (record.mail, record.name, record.password) = (clerk.pseudonym, "Impostor", nil)
        (record.accessCode, record.recoveryCode, record.passkeys, record.providerName) = (nil, nil, [], nil)
        for _ in 0..<5 {
            _ = await registers.propose(
                people.account,
                Change(remembered: nil) { [record] _ in RecordCodec.encode(record) },
                timeout: .zero
            )
        }
        let node = await restarted()
        #expect(node.records.tables.account(clerk)?.record.name == PrivateRecords.word)
        await #expect(throws: RequestFailure.self) {
            try await registry.sessions.logIn(.account(clerk.pseudonym), password: "", from: RequestOrigin())
        }
        try await admit()
        await finish(at: node)
        #expect(leaks == [])
        #expect(await restarted().records.tables.account(clerk)?.record.name == PrivateRecords.word)
    }

    @Test("The sealing waits for a forked account, and a backup can tell that accounts have moved")
    func fork() async throws {
        let key = RegisterKeys.key(clerk)
        registers.fork(key, to: Array(try #require(registers.store.registers[key]).prefix(1)))
        await registry.runDueWork()
        let (proposal, places) = (try await admit(), await registers.accountPlaces())
        await finish(at: registry)
        #expect(registry.records.news(of: proposal)?.hasSuffix("A forked record must be resolved first.") == true)
        let kept = try #require(registry.forks.fork(key, caller: fixture.administrator).values.last)
        try await registry.forks.resolve(keeping: kept.id, RegistryFixture.request("keep", fixture.administrator))
        await finish(at: registry)
        #expect(companies == ["beta", "founder"] && leaks == [])
        #expect(await registers.accountPlaces() != places)
    }

    @Test("A node without the key erases an address from the sealed history", arguments: 0..<2)
    func erasure(node: Int) async throws {
        let cluster = try await SharedCluster(fixture)
        var draft = AccountDraft()
        draft.isDisabled = true
        let other = cluster.companies[node].registry
        try await other.accounts.change(clerk, draft, cluster.alpha.request)
        _ = try await other.erasures.erase(account: clerk, cluster.alpha.request)
        let named = await registers.keys { $0.firstRange(of: Array(clerk.pseudonym.text.utf8)) != nil }
        #expect(named == [people.account] && leaks == [])
    }

    @Test("A company that has lost its key invites its people again")
    func lostKey() async throws {
        let cluster = try await SharedCluster(fixture)
        let keyring = Keyring([.make()], lost: registry.records.keyring.keys.map(\.description))
        try await cluster.alpha.listKeys(keyring)
        let node = await restarted(with: keyring)
        #expect(node.records.tables.account(clerk)?.record.mail == clerk.pseudonym)
        fixture.clock.advance(days: 2)
        let code = try await node.accounts.invite(clerk, cluster.alpha.request).code?.text ?? ""
        try await node.accounts.setPassword(
            of: .account(clerk),
            code: code,
            to: "a long enough password",
            from: RequestOrigin()
        )
        let session = try await node.sessions.logIn(
            .account(clerk),
            password: "a long enough password",
            from: RequestOrigin()
        )
        #expect(session.caller.account == clerk && leaks == [])
    }

    @Test("A subscriber's login and contacts follow a PIN port, and each warning goes out once")
    func port() async throws {
        let (line, password) = (RegistryFixture.number("+12122200099"), "a long enough password")
        let (owner, origin) = (RegistryFixture.request("owner", fixture.verizonCaller), RequestOrigin())
        let contact = ContactAddress.mail(SharedCluster.mail("\(PrivateRecords.word)@home.example"))
        let invitation = try await registry.accounts.inviteSubscriber(of: line, owner).code?.text ?? ""
        try await registry.accounts.setPassword(of: .number(line), code: invitation, to: password, from: origin)
        let subscriber = try await registry.sessions.logIn(.number(line), password: password, from: origin).caller
        _ = try await registry.accounts.setContact(
            of: line,
            to: contact,
            RegistryFixture.request("mail", subscriber),
            from: origin
        )
        let code = fixture.outbox.entries.compactMap(\.event?.code).first ?? ""
        _ = try await registry.accounts.verifyContact(of: line, code: code, by: subscriber, from: origin)
        fixture.clock.advance(days: 8)
        let cluster = try await SharedCluster(fixture)
        let gaining = cluster.beta.registry
        func logsIn(at company: SharedCluster.Company) async -> Bool {
            (try? await company.registry.sessions.logIn(.number(line), password: password, from: origin)) != nil
        }
        #expect(await [logsIn(at: cluster.alpha), logsIn(at: cluster.beta)] == [true, false])
        #expect(
            try NumberRecord(decoding: registers.local(RegisterKeys.key(line))?.version.content ?? []).passwordAttempts
                == .none
        )

        let (start, pin) = (
            fixture.clock.now,
            try await registry.ports.setPIN(of: line, chosen: nil, RegistryFixture.request("pin", subscriber)).pin
        )
        _ = try await gaining.ports.request(
            of: line,
            to: nil,
            pin: pin,
            RegistryFixture.request("port", fixture.telnyxCaller)
        )
        for company in cluster.companies { await company.registry.runDueWork() }
        #expect(
            await [logsIn(at: cluster.alpha), logsIn(at: cluster.beta), logsIn(at: cluster.gamma)] == [
                false, true, false,
            ]
        )
        #expect(try await gaining.accounts.contacts(of: line, caller: subscriber).record.addresses == [contact])
        #expect(
            await refusal { try await registry.accounts.contacts(of: line, caller: subscriber) }
                == .sealed(company: "beta")
        )
        for node in [registry, gaining] {
            let entries = try await node.numbers.history(of: line, caller: subscriber).entries
            #expect(entries.count { $0.changes.contains { $0.field == "password" } } == 1)
        }
        var warned: [String] = []
        for company in cluster.companies {
            let notices = await company.registry.messages.notices(since: start, seen: []).flatMap(\.notices)
            warned += notices.filter { $0.address == contact }.map { "\(company.name) \($0.senders ?? [])" }
        }
        #expect(warned == ["alpha [1]", "alpha [1]"] && leaks == [])
    }
}

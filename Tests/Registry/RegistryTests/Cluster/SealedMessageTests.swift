import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing
import Wire

@Suite("Webhooks, single sign-on and notices with sealed recipients")
struct SealedMessageTests {
    private let fixture: RegistryFixture
    private let cluster: SharedCluster
    /// A webhook for all carriers, from before the cluster was shared.
    private let oldHook: String
    private let address: WebAddress
    private let number: TelephoneNumber = RegistryFixture.number("+12127360001")
    private let contact: ContactAddress = .mail(SharedCluster.mail("it@acme.example"))

    private var own: Registry { cluster.alpha.registry }
    private var rival: Registry { cluster.beta.registry }
    private var verizon: RegistryRequest {
        .init(id: own.records.identifiers.requestID(), caller: fixture.verizonCaller)
    }
    private var telnyx: RegistryRequest { .init(id: own.records.identifiers.requestID(), caller: fixture.telnyxCaller) }

    init() async throws {
        fixture = try await RegistryFixture(hasCompanyKey: true)
        address = try #require(WebAddress("https://alpha.example/token"))
        let request = RegistryFixture.request("old", fixture.administrator)
        oldHook = try await fixture.registry.hooks.add(HookDraft(address: address, ocn: nil), request).hook
            .record.id
        cluster = try await SharedCluster(fixture)
    }

    private func addHook() async throws -> String {
        try await own.hooks.add(HookDraft(address: address, ocn: RegistryFixture.verizon), verizon).hook.record
            .id
    }

    private func draft(mail: String) -> CustomerDraft {
        var draft = CustomerDraft()
        draft.name = "Acme Inc."
        draft.contact = .some(OCNRecord.Contact(name: "IT", mail: mail))
        return draft
    }

    @discardableResult
    private func addCustomer() async throws -> CustomerID {
        let id = try await own.customers.add(draft(mail: "it@acme.example"), verizon).record.id
        _ = try await own.numbers.allocate(number, to: nil, changes: NumberChanges(["customer": "\(id)"]), verizon)
        return id
    }

    private func placeOrder() async throws {
        let order = PortOrderDraft(numbers: [number], dueAt: nil, reference: "PON-7")
        _ = try await rival.portOrders.place(order, telnyx)
    }

    private func notices(at node: Registry) async -> [AddressedNotice] {
        await node.messages.notices(since: .epoch, seen: []).flatMap(\.notices)
    }

    @Test("Only a company's nodes deliver its webhooks, and the others don't call them broken")
    func delivery() async throws {
        let ids = [oldHook, try await addHook()]
        #expect(own.messages.hasCaughtUp)
        #expect(Set(own.hooks.active.map(\.id)) == Set(ids))
        #expect(rival.hooks.active.isEmpty)
        for id in ids {
            #expect(own.hooks.senders(of: id) == [1])
            let hook = try rival.hooks.show(id, visibleTo: cluster.alpha.caller).record
            #expect(!rival.hooks.needsRepair(hook))
            #expect(
                await refusal { try await rival.hooks.test(id, cluster.alpha.request) } == .sealed(company: "alpha")
            )
        }
    }

    @Test("An old webhook for all carriers is sealed when its URL changes")
    func oldWebhook() async throws {
        let edit = HookEdit(address: WebAddress("https://alpha.example/new"))
        #expect(
            await refusal { try await rival.hooks.change(oldHook, edit, cluster.alpha.request) }
                == .sealed(company: "alpha")
        )
        #expect(
            await refusal { try await rival.hooks.renewSecret(of: oldHook, cluster.alpha.request) }
                == .sealed(company: "alpha")
        )
        _ = try await own.hooks.change(oldHook, edit, cluster.alpha.request)
        #expect(try rival.hooks.show(oldHook, visibleTo: cluster.alpha.caller).record.url.isSealed)
        #expect(own.hooks.active(oldHook)?.url == "https://alpha.example/new")
    }

    @Test("A webhook for all carriers that names no company is sealed for its creator's")
    func creator() async throws {
        let id = try await rival.hooks.add(HookDraft(address: address, ocn: nil), cluster.beta.request).hook.record.id
        var hook = try #require(rival.hooks.active(id))
        hook.company = nil
        let plain = Change(remembered: nil) { [hook] _ in RecordCodec.encode(hook) }
        _ = await fixture.registers.propose(try #require(RegisterKeys.key(hook: id)), plain, timeout: .zero)
        try await cluster.list([], with: "gamma")
        await cluster.seal()
        #expect(rival.hooks.senders(of: id) == [2] && own.hooks.active(id) == nil)
    }

    @Test("After a key is lost, a webhook waits for a new URL and secret")
    func lostKey() async throws {
        let (id, keyring, clock) = (try await addHook(), Keyring([.make()]), fixture.clock)
        try await cluster.alpha.listKeys(keyring)
        let node = Registry(registers: fixture.registers, keyring: keyring, clock: { clock.now })
        await node.start()
        let changed = try await node.hooks.change(id, HookEdit(address: address), verizon).record
        #expect(node.hooks.needsRepair(changed) && node.hooks.active(id) == nil)
        let secret = try #require(try await node.hooks.renewSecret(of: id, verizon).secret)
        let repaired = try #require(node.hooks.active(id))
        #expect(await node.hooks.secrets(of: repaired) == [secret])
    }

    @Test("A third company's webhook gets no order reference from any node")
    func references() async throws {
        let gamma = cluster.gamma
        let third = try await gamma.registry.hooks.add(HookDraft(address: address, ocn: nil), gamma.request).hook
            .record
        let party = try #require(own.hooks.active(oldHook))
        try await addCustomer()
        try await placeOrder()
        for (node, hook, expected) in [(own, party, "PON-7"), (own, third, nil), (gamma.registry, third, nil)] {
            let version = try #require(await node.hooks.versions(after: 0, since: .epoch, limit: 500).versions.last)
            #expect(node.hooks.shown(version, to: hook).orderReference == expected)
        }
    }

    @Test("A client secret is never stored in a proposal")
    func clientSecret() async throws {
        var draft = IdentityProviderDraft()
        (draft.issuer, draft.clientID, draft.clientSecret) = ("https://login.example", "registry", "secret")
        for node in [own, rival] {
            #expect(
                await refusal {
                    try await node.identityProviders.put(RegistryFixture.verizon, draft, cluster.beta.request)
                }
                    != nil
            )
        }
        #expect(try own.records.unansweredProposals(of: cluster.alpha.caller) == 0)
        _ = try await own.identityProviders.put(RegistryFixture.verizon, draft, cluster.alpha.request)
        let refused = await refusal {
            try await rival.identityProviders.test(
                RegistryFixture.verizon,
                returnAddress: "/",
                caller: cluster.alpha.caller
            )
        }
        #expect(refused == .sealed(company: "alpha"))
    }

    @Test("The owner tells the contact of a rival's port, and all nodes agree on the rest", arguments: [false, true])
    func port(isOrder: Bool) async throws {
        try await addCustomer()
        if isOrder {
            try await placeOrder()
        } else {
            _ = try await rival.ports.request(of: number, to: nil, pin: nil, telnyx)
        }
        let (all, common) = (await notices(at: own), await notices(at: rival))
        #expect(all.filter { $0.senders == [1] }.map(\.address) == [contact])
        #expect(all.filter { $0.senders == nil } == common)
        #expect(common.contains { [.sms(number), .voice(number)].contains($0.address) })
    }

    @Test("A company's own node warns its desk and lines, and another only takes over", arguments: [true, false])
    func senders(hasMail: Bool) async throws {
        var desk = OCNDraft()
        desk.contacts = [OCNRecord.Contact(name: "Desk", mail: "ports@alpha.example")]
        _ = try await own.ocns.put(RegistryFixture.verizon, desk, cluster.alpha.request)
        try await addCustomer()
        _ = try await rival.ports.request(of: number, to: nil, pin: nil, telnyx)
        let (mail, phones) = (["messages.smtp.host": "(set)"], ["messages.twilio.account": "(set)"])
        for (company, settings) in zip(cluster.companies, [hasMail ? mail.merging(phones) { $1 } : phones, mail, [:]]) {
            var file = company.registry.nodes.record(of: NodeID(company.registry.records.node))?.file ?? NodeFile()
            file.settings = settings
            await company.registry.nodes.announce(file)
        }
        for node in [own, rival] {
            let (senders, all) = (NoticeSenders(node.records), await notices(at: node))
            let orders = [ContactAddress.mail(SharedCluster.mail("ports@alpha.example")), .voice(number)].map {
                address in
                all.first { $0.address == address }.map { senders.order(for: $0, causedBy: 2) }
            }
            #expect(orders == [hasMail ? [1, 2] : [2], [1]])
        }
        #expect(try own.companies.list(for: cluster.alpha.caller).map(\.warnsCarriers) == [hasMail, true, false])
    }

    @Test("A customer hears once of a lock on its numbers, and its lines don't")
    func lock() async throws {
        let (id, other) = (try await addCustomer(), RegistryFixture.number("+12127360002"))
        _ = try await own.numbers.allocate(other, to: nil, changes: NumberChanges(["customer": "\(id)"]), verizon)
        let request = verizon
        for line in [number, other] { _ = try await own.numbers.lock(line, nil, request) }
        let sent = await notices(at: own)
        #expect(sent.map(\.address) == [contact, contact] && Set(sent.map(\.cause)).count == 1)
    }

    @Test("A contact whose address every node knows gets one notice, without sealed text")
    func knownAddress() async throws {
        var desk = OCNDraft()
        desk.contacts = [OCNRecord.Contact(name: "Desk", mail: "it@acme.example")]
        _ = try await own.ocns.put(RegistryFixture.verizon, desk, cluster.alpha.request)
        try await addCustomer()
        try await placeOrder()
        for (node, reference) in [(own, "PON-7"), (cluster.gamma.registry, nil)] {
            let sent = await notices(at: node).filter { $0.address == contact }
            #expect(sent.map(\.senders) == [nil])
            guard case .port(.requested, let numbers)? = sent.first?.event else { throw Unexpected() }
            #expect(numbers.reference == reference)
        }
    }

    @Test("A private message's ID depends on the key, unless it was sent before sealing")
    func messageIDs() async {
        let id = String(repeating: "0a", count: 16)
        #expect(Set([id, own.messages.privateID(for: id), rival.messages.privateID(for: id)]).count == 3)
        let mark = MessageMark(id: id, owner: 2, queuedAt: .epoch, state: .sent(at: .epoch), attempts: 1, problem: nil)
        #expect(await rival.messages.keep(mark))
        #expect(own.messages.privateID(for: id) == id)
    }

    @Test(
        "A node without the key holds a PIN port after a contact change, and issues no customer's PIN",
        arguments: [false, true]
    )
    func holdPeriod(isChanged: Bool) async throws {
        let id = try await addCustomer()
        if isChanged { _ = try await own.customers.change(id, draft(mail: "thief@example.net"), verizon) }
        #expect(
            await refusal { try await rival.ports.setPIN(ofCustomer: id, [number], verizon) }
                == .sealed(company: "alpha")
        )
        let pin = try await own.ports.setPIN(ofCustomer: id, [number], verizon).pin
        let port = try await rival.ports.request(of: number, to: nil, pin: pin, telnyx).record.port
        #expect(port?.state == (isChanged ? .cooling : .completed))
    }

    @Test("An event waits while its node lacks the version before, and can't ask its peers")
    func missingVersion() async throws {
        try await addCustomer()
        _ = try await own.numbers.lock(number, nil, verizon)
        fixture.registers.forget(RegisterKeys.key(number), version: 1)
        for isReachable in [false, true] {
            fixture.registers.setQuorumReachable(isReachable)
            #expect((await own.hooks.versions(after: 0, since: .epoch, limit: 1_000).next > 0) == isReachable)
        }
    }
}

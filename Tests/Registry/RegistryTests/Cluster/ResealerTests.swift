import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing
import Wire

@Suite("Sealed values that move, fork or are erased")
struct ResealerTests {
    private let cluster: SharedCluster
    private let customer: CustomerID
    private let number: TelephoneNumber = RegistryFixture.number("+12122201000")
    private let seller: OCN = RegistryFixture.verizon
    private let buyer: OCN = RegistryFixture.telnyx
    private let guest: OCN = RegistryFixture.ocn("777B")

    private var alpha: SharedCluster.Company { cluster.alpha }
    private var beta: SharedCluster.Company { cluster.beta }
    private var gamma: SharedCluster.Company { cluster.gamma }
    private var key: RegisterKey { RegisterKeys.key(number) }
    private var versions: [Version] { alpha.registers.store.registers[key] ?? [] }
    private var leaks: Bool {
        alpha.registers.store.registers.values.joined().contains {
            String(decoding: $0.content, as: UTF8.self).contains("SECRET")
        }
    }

    init() async throws {
        cluster = try await SharedCluster(RegistryFixture(hasCompanyKey: true))
        var (draft, carrier) = (CustomerDraft(), OCNDraft())
        (draft.name, draft.reference, carrier.company) = ("SECRET name", "SECRET-1", "Guest")
        let request = RegistryFixture.request("add", cluster.fixture.verizonCaller)
        customer = try await cluster.alpha.registry.customers.add(draft, request).record.id
        _ = try await alpha.registry.ocns.put(guest, carrier, alpha.approved)
        let changes = try NumberChanges(anywhere: ["notes": "SECRET note", "customer": "\(customer)"])
        _ = try await alpha.registry.numbers.allocate(number, to: seller, changes: changes, staff(seller))
    }

    private func staff(_ ocn: OCN) -> RegistryRequest {
        RegistryRequest(
            id: alpha.registry.records.identifiers.requestID(),
            caller: Caller(role: .ocnManager, ocn: ocn, actor: "staff")
        )
    }

    private func content(_ key: RegisterKey, at company: SharedCluster.Company) throws -> [UInt8] {
        company.registry.records.keyring.opened(key, try #require(company.registers.local(key)).version).content
    }

    /// The companies whose nodes can read a record's private values.
    private func readers(of key: RegisterKey) throws -> [String] {
        try cluster.companies.filter { String(decoding: try content(key, at: $0), as: UTF8.self).contains("SECRET") }
            .map(\.name)
    }

    private func work() async {
        for company in cluster.companies { await company.registry.runDueWork() }
    }

    @discardableResult
    private func merge(into target: OCN, at company: SharedCluster.Company) async throws -> MergerRecord {
        let merger = try await company.registry.mergers.start(
            MergerScope(source: seller, target: target),
            company.approved
        )
        await company.registry.mergers.workOnce()
        await work()
        return merger.record
    }

    private func give(_ carriers: [OCN], to name: String) async throws {
        _ = try await alpha.registry.companies.update(MemberCompany(name: name, carriers: carriers), alpha.approved)
    }

    @Test(
        "A merger hands values over, and never unseals them, whichever node runs it",
        arguments: 0..<3,
        [true, false]
    )
    func merger(node: Int, hasKey: Bool) async throws {
        let merger = try await merge(into: hasKey ? buyer : guest, at: cluster.companies[node])
        #expect(merger.conflicts.map(\.kind).contains(hasKey ? .privateDataMoves : .privateDataStays))
        for key in [key, RegisterKeys.key(merger.scope.successor(of: customer))] {
            #expect(try readers(of: key) == [hasKey ? "beta" : "alpha"])
        }
        #expect(try CustomerRecord(decoding: content(RegisterKeys.key(customer), at: alpha)).isErased)
        let count = versions.count
        await work()
        #expect(versions.count == count && !leaks)
    }

    @Test("A customer that both carriers have is never a mix of sealed and plain fields", arguments: [true, false])
    func splitCustomer(isSealedLater: Bool) throws {
        let key = RegisterKeys.key(customer)
        let scope = MergerScope(source: seller, target: buyer)
        let first = try CustomerRecord(decoding: content(key, at: alpha))
        var (renamed, sealed) = (first, try CustomerRecord(decoding: content(key, at: gamma)))
        (renamed.name, renamed.provenance.time) = ("Renamed", first.updatedAt.adding(days: 2))
        (sealed.id, sealed.provenance.time) = (
            scope.successor(of: customer), first.updatedAt.adding(days: isSealedLater ? 3 : 1)
        )
        let context = CommandContext(
            requestID: try alpha.approved.id,
            caller: try alpha.caller,
            now: first.updatedAt,
            node: 1
        )
        let step = MergerStep(context: context, id: Identifier(high: 1, low: 1), scope: scope)
        var copy: CustomerRecord?
        if case .write(let record) = step.copy(renamed, over: sealed, earlier: [first, renamed, sealed]) {
            copy = record
        }
        let expected = isSealedLater ? sealed : renamed
        #expect(copy?.name == expected.name && copy?.reference == expected.reference)
    }

    /// Moves a second number of the customer to another carrier, and returns the customer's ID there.
    private func split(to target: OCN) async throws -> CustomerID {
        let changes = try NumberChanges(anywhere: ["customer": "\(customer)"])
        let other = RegistryFixture.number("+12122202000")
        _ = try await alpha.registry.numbers.allocate(other, to: seller, changes: changes, staff(seller))
        let part = MergerScope(source: seller, target: target, blocks: [RegistryFixture.block("1212220-2")])
        _ = try await alpha.registry.mergers.start(part, alpha.approved)
        await alpha.registry.mergers.workOnce()
        await work()
        return part.successor(of: customer)
    }

    /// Splits the customer. The seller renames its record, and the buyer gives its own another reference.
    private func splitAndEdit(to target: OCN, at editor: SharedCluster.Company, isSellerLater: Bool = true)
        async throws -> CustomerID
    {
        let successor = try await split(to: target)
        var (sellers, buyers) = (CustomerDraft(), CustomerDraft())
        (sellers.name, buyers.reference) = ("SECRET renamed", "SECRET-2")
        let edits = [(alpha, customer, sellers), (editor, successor, buyers)]
        for (company, id, draft) in isSellerLater ? edits.reversed() : edits {
            cluster.fixture.clock.advance(seconds: 60)
            _ = try await company.registry.customers.change(id, draft, staff(id.ocn))
        }
        return successor
    }

    @discardableResult
    private func expectBothEdits(of id: CustomerID, at node: Registry) async throws -> Versioned<CustomerRecord> {
        let merged = try await node.customers.show(id, caller: staff(id.ocn).caller)
        #expect(merged.record.name == "SECRET renamed" && merged.record.reference == "SECRET-2")
        return merged
    }

    @Test("Both carriers' changes to a split customer survive", arguments: 0..<3, [true, false])
    func splitEdits(node: Int, isSellerLater: Bool) async throws {
        let successor = try await splitAndEdit(to: buyer, at: beta, isSellerLater: isSellerLater)
        try await merge(into: buyer, at: cluster.companies[node])
        let merged = try await expectBothEdits(of: successor, at: beta.registry)
        #expect(try readers(of: RegisterKeys.key(successor)) == ["beta"] && !leaks)

        var buyers = CustomerDraft()
        buyers.reference = "SECRET-1"
        _ = try await beta.registry.customers.change(successor, buyers, staff(buyer))
        await work()
        #expect(beta.registers.local(RegisterKeys.key(successor))?.version.number == merged.version + 1)
    }

    @Test("A split customer isn't unsealed for a buyer without a key, whose own record stays in the history")
    func splitWithoutKey() async throws {
        let successor = try await splitAndEdit(to: guest, at: alpha)
        try await merge(into: guest, at: alpha)
        let stored = alpha.registers.store.registers[RegisterKeys.key(successor)] ?? []
        #expect(!stored.contains { String(decoding: $0.content, as: UTF8.self).contains("renamed") })
        try await give([guest], to: "gamma")
        await work()
        let node = gamma.registry.customers
        #expect(try await node.show(successor, caller: staff(guest).caller).record.name == "SECRET renamed")
        let opened = stored.map { alpha.registry.records.keyring.opened(RegisterKeys.key(successor), $0).content }
        #expect(opened.contains { String(decoding: $0, as: UTF8.self).contains("SECRET-2") } && !leaks)
    }

    @Test("The buyer of a split customer can't be merged onward until it has its edits back")
    func mergingOnward() async throws {
        let successor = try await splitAndEdit(to: buyer, at: beta)
        try await give([guest], to: "gamma")
        let mergers = gamma.registry.mergers
        _ = try await mergers.start(MergerScope(source: seller, target: buyer), gamma.approved)
        await mergers.workOnce()
        let onward = MergerScope(source: buyer, target: guest)
        for company in [alpha, beta] {
            let answer = await Answer.of { try await mergers.start(onward, gamma.approved) }
            #expect("\(answer)".contains("has been handed over"))
            await company.registry.runDueWork()
        }
        _ = try await mergers.start(onward, gamma.approved)
        await mergers.workOnce()
        await work()
        try await expectBothEdits(of: onward.successor(of: successor), at: gamma.registry)
    }

    @Test("A version that no node has any more doesn't stop a handover")
    func gapInHistory() async throws {
        let successor = try await splitAndEdit(to: buyer, at: beta)
        alpha.registers.forget(RegisterKeys.key(successor), version: 1)
        try await merge(into: buyer, at: gamma)
        let onward = MergerScope(source: buyer, target: guest)
        let request = try gamma.approved
        #expect(await refusal { try await gamma.registry.mergers.start(onward, request) } == nil)
    }

    @Test("However late a history arrives, no onward merger erases it, and the buyer gets its edits back")
    func lateHistory() async throws {
        let successor = try await splitAndEdit(to: buyer, at: beta)
        _ = try await gamma.registry.mergers.start(MergerScope(source: seller, target: buyer), gamma.approved)
        await gamma.registry.mergers.workOnce()
        await alpha.registry.runDueWork()
        beta.registers.interceptHistory { $0 != RegisterKeys.key(successor) }
        let onward = await Answer.of {
            try await beta.registry.mergers.start(MergerScope(source: buyer, target: guest), beta.approved)
        }
        #expect("\(onward)".contains("has been handed over"))
        for _ in 0..<5 { await beta.registry.runDueWork() }
        beta.registers.interceptHistory { _ in true }
        await beta.registry.runDueWork()
        try await expectBothEdits(of: successor, at: beta.registry)
    }

    @Test("A merger within a company waits for a split customer's history")
    func lateHistoryInMerger() async throws {
        try await give([seller, guest], to: "alpha")
        let successor = try await splitAndEdit(to: guest, at: alpha)
        alpha.registers.interceptHistory { RegisterKeys.kind(of: $0) != .customer }
        _ = try await alpha.registry.mergers.start(MergerScope(source: seller, target: guest), alpha.approved)
        await alpha.registry.mergers.workOnce()
        alpha.registers.interceptHistory { _ in true }
        cluster.fixture.clock.advance(seconds: 600)
        await alpha.registry.mergers.workOnce()
        try await expectBothEdits(of: successor, at: alpha.registry)
    }

    @Test("A buyer without a key keeps its edits of a customer that the seller hasn't changed", arguments: 0..<2)
    func editedOnlyByBuyer(node: Int) async throws {
        let successor = try await split(to: guest)
        _ = try await alpha.registry.customers.change(successor, CustomerDraft(name: "Own"), staff(guest))
        try await merge(into: guest, at: cluster.companies[node])
        #expect(
            try await alpha.registry.customers.show(successor, caller: staff(guest).caller).record.name == "Own"
        )
    }

    @Test("A buyer that declares the seller's key lost and edits the customer can be merged onward")
    func sellersKeyLost() async throws {
        let successor = try await splitAndEdit(to: buyer, at: beta)
        _ = try await gamma.registry.mergers.start(MergerScope(source: seller, target: buyer), gamma.approved)
        await gamma.registry.mergers.workOnce()
        let (edit, onward) = (CustomerDraft(name: "Entered again"), MergerScope(source: buyer, target: guest))
        #expect(await refusal { try await beta.registry.customers.change(successor, edit, staff(buyer)) } != nil)
        let lost = alpha.registry.records.keyring.keys.map(\.description)
        let node = await cluster.node(2, with: beta.registry.records.keyring.keys, lost: lost)
        _ = try await node.customers.change(successor, edit, staff(buyer))
        let request = try gamma.approved
        #expect(await refusal { try await gamma.registry.mergers.start(onward, request) } == nil)
    }

    @Test("One operator who has restored the data with both keys merges a split customer field by field")
    func splitAtOneOperator() async throws {
        let successor = try await splitAndEdit(to: buyer, at: beta)
        let alone = try await RegistryFixture()
        for (key, history) in alpha.registers.store.registers
        where [.number, .customer].contains(RegisterKeys.kind(of: key)) {
            for version in history { alone.registers.overwrite(key, version) }
        }
        let keyring = Keyring([alpha, beta].flatMap(\.registry.records.keyring.keys))
        let node = Registry(
            registers: alone.registers,
            keyring: keyring,
            limits: RegistryFixture.limits,
            clock: { [clock = cluster.fixture.clock] in clock.now }
        )
        await node.start()
        let request = RegistryFixture.request("merge", Caller(role: .systemAdministrator, actor: "operator")).approved
        _ = try await node.mergers.start(MergerScope(source: seller, target: buyer), request)
        await node.mergers.workOnce()
        try await expectBothEdits(of: successor, at: node)
    }

    @Test("A stored merger doesn't say which sealed references equal plain ones", arguments: [false, true])
    func guessedReference(hasKeySince: Bool) async throws {
        var guess = CustomerDraft(name: "Guess")
        guess.reference = "SECRET-1"
        _ = try await alpha.registry.customers.add(guess, staff(guest))
        if hasKeySince { try await give([guest], to: "gamma") }
        let scope = MergerScope(source: seller, target: guest)
        let preview = try await alpha.registry.dryRun().mergers.start(scope, alpha.approved).record
        #expect(preview.conflicts.map(\.kind).contains(.duplicateReference))
        #expect(try await !merge(into: guest, at: alpha).conflicts.map(\.kind).contains(.duplicateReference))
    }

    private func expectMoved(to target: OCN, readers names: [String]) throws {
        let record = try NumberRecord(decoding: content(key, at: alpha))
        let owner = try #require(record.customer)
        #expect(record.ocn == target && owner.ocn == target && !leaks)
        for key in [key, RegisterKeys.key(owner)] { #expect(try readers(of: key) == names) }
    }

    @Test("Another company's node can finish a merger", arguments: [(0, 2), (2, 0), (2, 1)])
    func changeOfNode(from: Int, to: Int) async throws {
        let (first, second) = (cluster.companies[from], cluster.companies[to])
        first.registers.pause(key)
        let id = try await first.registry.mergers.start(MergerScope(source: seller, target: buyer), first.approved)
            .record.id
        await first.registers.arrival(key)
        first.registers.admitNewChanges(of: key)
        cluster.fixture.clock.advance(seconds: 600)
        await second.registry.mergers.workOnce()
        let state = try await second.registry.mergers.show(id, caller: second.caller).record.state
        first.registers.resume(key)
        await work()
        #expect(state == .completed)
        try expectMoved(to: buyer, readers: ["beta"])
    }

    @Test("A merger within a company gives nobody else its values", arguments: 0..<2)
    func withinCompany(node: Int) async throws {
        try await give([seller, guest], to: "alpha")
        let kinds = try await merge(into: guest, at: cluster.companies[node]).conflicts.map(\.kind)
        #expect(!kinds.contains(.privateDataMoves) && !kinds.contains(.privateDataStays))
        try expectMoved(to: guest, readers: ["alpha"])
    }

    @Test("The buyer of a carrier of no member reads its values, and seals later ones", arguments: 1..<3)
    func fromGuest(node: Int) async throws {
        let (company, other) = (cluster.companies[node], RegistryFixture.number("+12122202000"))
        let id = try await alpha.registry.customers.add(CustomerDraft(name: "Open"), staff(guest)).record.id
        var changes = try NumberChanges(anywhere: ["notes": "open", "customer": "\(id)"])
        _ = try await alpha.registry.numbers.allocate(other, to: guest, changes: changes, staff(guest))
        let scope = MergerScope(source: guest, target: buyer)
        _ = try await company.registry.mergers.start(scope, company.approved)
        await company.registry.mergers.workOnce()
        await work()
        #expect(beta.registry.customers.known(scope.successor(of: id), caller: staff(buyer).caller)?.name == "Open")
        changes = try NumberChanges(anywhere: ["reference": "SECRET"])
        _ = try await beta.registry.numbers.update(other, changes: changes, staff(buyer))
        #expect(try NumberRecord(decoding: content(RegisterKeys.key(other), at: beta)).notes == "open")
        #expect(try readers(of: RegisterKeys.key(other)) == ["beta"] && !leaks)
    }

    @Test("A buyer that appends the seller's key needs none of the seller's nodes")
    func appendedKey() async throws {
        _ = try await beta.registry.mergers.start(MergerScope(source: seller, target: buyer), beta.approved)
        await beta.registry.mergers.workOnce()
        try expectMoved(to: buyer, readers: ["alpha"])
        await cluster.node(2, with: [beta, alpha].flatMap(\.registry.records.keyring.keys)).runDueWork()
        try expectMoved(to: buyer, readers: ["beta"])
    }

    @Test("An approved merger runs at a node with neither key")
    func approvedMerger() async throws {
        _ = try? await beta.registry.mergers.start(MergerScope(source: seller, target: buyer), beta.request)
        let open = try gamma.registry.proposals.list(for: gamma.caller).first { $0.record.state == .open }
        _ = try await gamma.registry.proposals.answer(#require(open).record.id, approves: true, gamma.request)
        await gamma.registry.mergers.workOnce()
        try expectMoved(to: buyer, readers: ["alpha"])
        await work()
        try expectMoved(to: buyer, readers: ["beta"])
    }

    @Test("A carrier's next company gets its values, by a version that changes nothing else")
    func newCompany() async throws {
        _ = try await alpha.registry.numbers.lock(number, .carrierPort, staff(seller))
        await work()
        let before = try NumberRecord(decoding: content(key, at: alpha))
        cluster.fixture.clock.advance(days: 1)
        try await give([], to: "alpha")
        await work()
        try await give([seller], to: "gamma")
        alpha.registers.prepare(.refused(.noQuorum))
        for _ in 0..<2 { await work() }
        #expect(try readers(of: RegisterKeys.key(customer)) == ["gamma"])
        var after = try NumberRecord(decoding: content(key, at: gamma))
        #expect(before.causesNotices && !after.causesNotices && after.events(after: before).isEmpty)
        (after.provenance.isResealed, after.provenance.trailingAttempts) = (false, 0)
        #expect(after == before && versions.count == 3 && !leaks)
        var request = staff(seller)
        request.expectedVersion = 2
        _ = try await gamma.registry.numbers.unlock(number, .carrierPort, request)
    }

    @Test("What a reversal brings back stays sealed, and its handover is no second reversal")
    func reversal() async throws {
        _ = try await alpha.registry.ports.handOver(number, to: buyer, alpha.approved)
        try await give([], to: "alpha")
        _ = try await alpha.registry.portReversals.request(.number(number), cause: .other, alpha.approved)
        try await give([seller], to: "gamma")
        await work()
        #expect(try readers(of: key) == ["gamma"] && !leaks)
        var tenures = Tenures(erasures: [])
        for version in versions { tenures.read(try NumberRecord(decoding: version.content), version: version.number) }
        #expect(tenures.ports.count == 1)
    }

    @Test("What a reclaim brings back after a merger follows the number", arguments: [true, false])
    func reclaim(hasKey: Bool) async throws {
        let target = hasKey ? buyer : guest
        _ = try await alpha.registry.numbers.release(number, staff(seller))
        try await merge(into: target, at: gamma)
        _ = try await (hasKey ? beta : alpha).registry.numbers.reclaim(number, for: target, staff(target))
        await work()
        #expect(try readers(of: key) == [hasKey ? "beta" : "alpha"] && !leaks)
    }

    @Test("A port order goes to the buyer, and sealing takes less than 4 KiB of its spare room")
    func portOrder() async throws {
        func text(_ count: Int) -> String { String(repeating: "𠀀", count: count) }
        let draft = PortOrderDraft(
            numbers: [number],
            dueAt: cluster.fixture.clock.now.adding(days: 14),
            reference: "SECRET",
            details: try PortDetails(
                name: text(100),
                accountNumber: text(40),
                postalCode: text(12),
                documentsURL: "https://" + text(492)
            ),
            remarks: text(500)
        )
        let order = try #require(try await beta.registry.portOrders.place(draft, staff(buyer)).order)
        let key = RegisterKeys.key(portOrder: order.record.id)
        #expect(try content(key, at: gamma).count - content(key, at: beta).count < 4_096)
        try await give([guest], to: "gamma")
        try await merge(into: guest, at: alpha)
        #expect(try readers(of: key) == ["beta", "gamma"] && !leaks)
    }

    @Test("The preview of a company's carriers says who can read their data")
    func preview() async throws {
        let (preview, request) = (ChangePreview(for: try alpha.caller), try alpha.approved)
        let company = MemberCompany(name: "alpha", carriers: [guest])
        _ = try await preview.observing { try await alpha.registry.dryRun().companies.update(company, request) }
        let warnings = await alpha.registry.routes.warnings(beyondLossesOf: preview).joined()
        #expect(warnings.contains("9104 stays readable only") && warnings.contains("777B is sealed for alpha"))
    }

    @Test("Only the owner sees a fork's values, and any node can resolve it", arguments: 0..<2)
    func fork(node: Int) async throws {
        let (first, company) = (versions, cluster.companies[node])
        let changes = try NumberChanges(anywhere: ["notes": "SECRET later"])
        _ = try await alpha.registry.numbers.update(number, changes: changes, staff(seller))
        alpha.registers.fork(key, to: first)
        await work()
        let lost = try #require(try company.registry.forks.fork(key, caller: alpha.caller).values.last)
        let shown = lost.fields.compactMap(\.value)
        #expect(shown.contains("SECRET later") == (node == 0) && !shown.contains { $0.isSealed } && !leaks)
        _ = try await company.registry.forks.resolve(keeping: lost.id, company.approved)
        #expect(String(decoding: try content(key, at: alpha), as: UTF8.self).contains("SECRET later") && !leaks)
        #expect(try await alpha.registry.numbers.history(of: number, caller: alpha.caller).flaw == nil)
    }

    @Test("A client secret is never stored in a proposal")
    func proposal() async throws {
        var draft = IdentityProviderDraft()
        (draft.issuer, draft.clientID, draft.clientSecret) = ("https://id.example", "client", "SECRET")
        let answer = await Answer.of { try await alpha.registry.identityProviders.put(buyer, draft, alpha.request) }
        #expect("\(answer)".contains("clientSecret"), "\(answer)")
    }

    @Test("Retention erases the same with and without the key", arguments: 0..<2)
    func retention(node: Int) async throws {
        let registry = cluster.companies[node].registry
        _ = try await registry.numbers.release(number, staff(seller))
        _ = try await alpha.registry.customers.remove(customer, staff(seller))
        cluster.fixture.clock.advance(days: 400)
        #expect(await registry.erasures.applyRetention(days: 30))
        let left = await alpha.registers.keys(withContent: { PrivateValue.mayBeSealed(in: $0) })
        #expect(left.allSatisfy { [.account, .apiKey].contains(RegisterKeys.kind(of: $0)) } && !leaks)
    }
}

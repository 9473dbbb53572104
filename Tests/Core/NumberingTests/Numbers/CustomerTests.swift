import Numbering
import Testing

@Suite("Customers of a carrier")
struct CustomerTests {
    static let person = Caller(
        role: .customer,
        ocn: Fixture.verizon,
        actor: "tom@acme.example",
        account: "tom@acme.example",
        customer: Fixture.customer
    )

    private func put(
        _ draft: CustomerDraft,
        over current: CustomerRecord? = nil,
        by caller: Caller = Fixture.carrier()
    ) -> Decision<CustomerRecord> {
        PutCustomer(
            context: Fixture.context("put", caller),
            id: Fixture.customer,
            draft: draft,
            mustExist: current != nil
        ).decide(current: current, version: current == nil ? 0 : 1)
    }

    private func draft(_ name: String?, _ reference: String? = nil) -> CustomerDraft {
        var draft = CustomerDraft()
        draft.name = name
        if let reference { draft.reference = reference }
        return draft
    }

    @Test("A customer ID has one canonical form, regardless of case", arguments: ["9104-7K4M2XQD", "073h-7k4m2xqd"])
    func ids(text: String) throws {
        let id = try #require(CustomerID(text))
        #expect(id.description == text.uppercased() && id.ocn.description == text.prefix(4).uppercased())
        for bad in [
            "", text + "0", String(text.dropLast()), text.replacing("-", with: ""), "9104-7K4M2XQU", "910-7K4M2XQD1",
        ] {
            #expect(CustomerID(bad) == nil, "\(bad)")
        }
    }

    @Test("A draft leaves omitted fields unchanged, and names and references are validated")
    func drafts() throws {
        let record = try #require(put(draft("Acme Inc.", "A-1077")).written)
        #expect(record.name == "Acme Inc." && record.reference == "A-1077" && record.contact == nil)
        var change = draft(nil)
        change.contact = OCNRecord.Contact(name: "Jane Doe", mail: "jane@acme.example")
        var old = record
        old.requests = RequestRing()
        let changed = try #require(put(change, over: old).written)
        #expect(changed.reference == "A-1077" && changed.contact?.name == "Jane Doe")
        #expect(put(draft("")).refusal?.field == "name")
        #expect(put(draft("Acme", Fixture.customer.description)).refusal?.field == "reference")
        change.contact = OCNRecord.Contact(name: "Jane Doe", mail: "jane")
        #expect(put(change, over: old).refusal?.field == "contact.mail")
    }

    @Test("Only a carrier can access its own customers")
    func strangers() {
        for caller in [Fixture.carrier(Fixture.telnyx), Fixture.administrator, Self.person] {
            guard case .denied = put(draft("Acme"), by: caller).refusal else {
                Issue.record("\(caller.role) may")
                continue
            }
        }
    }

    @Test("A number can refer, by ID, only to a customer of its own carrier")
    func naming() throws {
        let other = CustomerID(ocn: Fixture.telnyx, bits: 1)
        for (text, isRight) in [(Fixture.customer.description, true), (other.description, false), ("A-1077", false)] {
            let changes = try NumberChanges(["customer": text])
            let update = UpdateNumber(
                context: Fixture.context(),
                number: Fixture.number,
                changes: changes,
                gusi: Fixture.nextGUSI
            )
            #expect((update.decide(current: Fixture.record(), version: 1).written != nil) == isRight, "\(text)")
            var allocate = Fixture.allocation()
            allocate.changes = changes
            #expect((allocate.decide(current: nil, version: 0).written?.customer == Fixture.customer) == isRight)
        }
        let named = try NumberChanges(["customer": "A-1077"]).naming(Fixture.customer)
        let update = UpdateNumber(
            context: Fixture.context(),
            number: Fixture.number,
            changes: named,
            gusi: Fixture.nextGUSI
        )
        #expect(update.decide(current: Fixture.record(), version: 1).written?.customer == Fixture.customer)
    }

    @Test("A customer manages its own numbers like a subscriber, and no other numbers", arguments: [true, false])
    func looksAfter(isOwn: Bool) throws {
        var record = Fixture.record()
        if !isOwn { record.customer = CustomerID(ocn: Fixture.verizon, bits: 8) }
        let context = Fixture.context("own", Self.person)
        let changes = try NumberChanges(["cnam": "ACME"])
        let decisions = [
            UpdateNumber(context: context, number: Fixture.number, changes: changes, gusi: Fixture.nextGUSI).decide(
                current: record,
                version: 1
            ),
            LockNumber(context: context, number: Fixture.number, locks: .subscriberPort)
                .decide(current: record, version: 1),
            ClearPIN(context: context, number: Fixture.number).decide(current: record, version: 1),
        ]
        for decision in decisions { #expect(isOwn ? decision.written != nil : decision.refusal == .notHolder) }
        // The customer cannot change carrier-only fields.
        let notes = UpdateNumber(
            context: context,
            number: Fixture.number,
            changes: try NumberChanges(["customer": ""]),
            gusi: Fixture.nextGUSI
        )
        #expect(notes.decide(current: record, version: 1).refusal != nil)
        #expect(NumberField.gusi.isVisible(to: Self.person, in: record) == isOwn)
        #expect(!NumberField.notes.isVisible(to: Self.person, in: record))
        #expect(!NumberField.reference.isVisible(to: Self.person, in: record))
    }

    @Test("A shared PIN applies only to the customer's numbers and sends no per-number notifications")
    func sharedPIN() throws {
        let set = SetPIN(
            context: Fixture.context("pin"),
            number: Fixture.number,
            kind: .generated,
            hash: [5],
            policy: PortingPolicy(),
            customer: Fixture.customer
        )
        var record = Fixture.record()
        // A number that has its own subscriber tells that subscriber.
        #expect(set.decide(current: record, version: 1).written?.causesNotices == true)
        record.password = nil
        record.contacts = .none
        let written = try #require(set.decide(current: record, version: 1).written)
        #expect(written.pin?.hash == [5] && !written.causesNotices)
        record.customer = nil
        #expect(set.decide(current: record, version: 1).refusal == .notHolder)
    }
}

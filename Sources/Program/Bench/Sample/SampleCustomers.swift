import Numbering
import Paxos
import Replication
import Wire

/// Generates the customers of a `SampleStore`. A quarter of the numbers belong to one, in runs of 20 on average.
struct SampleCustomers {
    private let node: NodeID
    private let now: Timestamp
    private var random: SplitMix64
    private var count: Int = 0
    private var run: (customer: CustomerID, tags: [String], left: Int)?
    private var registers: [SampleRecords.Register] = []

    init(node: NodeID, now: Timestamp, seed: UInt64) {
        (self.node, self.now, random) = (node, now, SplitMix64(seed: seed))
    }

    /// Returns the customer and the tags of a carrier's next number, if it has a customer.
    mutating func owner(ofNextNumberAt ocn: OCN) -> (CustomerID, [String])? {
        if run?.left == 0 || run?.customer.ocn != ocn { run = nil }
        if run == nil, draw(below: 60) == 0 {
            // One customer in 20 has left.
            if draw(below: 20) == 0 { _ = add(to: ocn, isRemoved: true) }
            let tags = [["fax", "main", "sales", "support"][draw(below: 4)], "site-\(draw(below: 1_000))"].sorted()
            run = (add(to: ocn, isRemoved: false), tags, 1 + draw(below: 39))
        }
        run?.left -= 1
        return run.map { ($0.customer, $0.tags) }
    }

    mutating func take() -> [SampleRecords.Register] { exchange(&registers, with: []) }

    private mutating func draw(below count: Int) -> Int { Int(random.next() % UInt64(count)) }

    private mutating func add(to ocn: OCN, isRemoved: Bool) -> CustomerID {
        count += 1
        let (id, words) = (CustomerID(ocn: ocn, bits: random.next()), SampleRecords.words)
        let name = "\(words[draw(below: words.count)]) \(words[draw(below: words.count)]) \(count)"
        let start = now.adding(days: -SampleRecords.age)
        var history = SampleHistory(at: node)
        var customer = CustomerRecord(
            id: id,
            name: name,
            reference: "C-\(count)",
            contact: OCNRecord.Contact(name: "Office", mail: "office\(count)@customer.example"),
            provenance: history.provenance(.manageCustomers, by: ocn, at: start, serial: random.next())
        )
        history.add(RecordCodec.encode(customer))
        if isRemoved {
            let time = now.adding(days: -draw(below: SampleRecords.age))
            customer.isRemoved = true
            customer.provenance = history.provenance(.manageCustomers, by: ocn, at: time, serial: random.next())
            history.add(RecordCodec.encode(customer))
        }
        registers.append((RegisterKeys.key(id), history.versions))
        // Two in five have a user, who is invited but has set no password.
        guard !isRemoved, draw(below: 5) < 2, let mail = MailAddress("user\(count)@customer.example") else { return id }
        let time = start.adding(milliseconds: Int64(count))
        var login = SampleHistory(at: node)
        let account = AccountRecord(
            mail: mail,
            name: "User \(count)",
            role: .customer,
            ocn: ocn,
            customer: id,
            createdAt: time,
            provenance: login.provenance(.inviteCustomer, by: ocn, at: time, serial: random.next())
        )
        login.add(RecordCodec.encode(account))
        registers.append((RegisterKeys.key(mail), login.versions))
        return id
    }
}

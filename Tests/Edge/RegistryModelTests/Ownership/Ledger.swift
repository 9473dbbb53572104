import Numbering
import Paxos
import Replication
import Wire

/// The oracle of the ownership tests. It reads every write in the order in which it was chosen, and keeps its own account
/// of who owned the number when. It uses the product's record types and decoders, but none of its decisions.
///
/// Owners are numbered by *tenure*. A port or a merger continues a tenure, a new customer or subscriber starts one, a
/// release ends one, and a reversal resumes one unless a release had ended it. Every personal value is unique, and
/// belongs to the tenures in which it was on the number's record.
struct Ledger {
    /// A port that took place and was neither reversed nor followed by a release.
    struct Port {
        /// The losing carrier, or the carrier that has taken its place.
        var losing: OCN
        var gaining: OCN
        let order: Identifier?
        let time: Timestamp
        /// The tenure in which a reversal leaves the number. It is a new one if the number `wasReleased`.
        let tenure: Int
        /// Whether the number was aging, so that `before` has the data of a subscriber who had already left.
        let wasReleased: Bool
        /// The last version before the port, without what has been erased from it.
        var before: NumberRecord
        let versionBefore: Int
        /// The `portedAtWrite` and the known values from before the port.
        let formerArrival: Int
        let formerValues: Set<String>
        /// Whether a merger has joined the port's two carriers, or was stopped while it moved the number.
        var hasMergerFollowed = false
        /// The caller name that the subscriber has set since the port, which a reversal keeps.
        var ownName: String?
    }

    struct Merger {
        var record: MergerRecord
        /// The value of `writeCount` when it started.
        let start: Int
        var hasBegun = false
        var rivals: Set<Identifier> = []
        /// Whether a later merger has given the old carrier something again.
        var isSuperseded = false
    }

    /// A notice, with one of these names, that must reach an address.
    struct Duty {
        let events: [String]
        let party: String
        let address: String
        /// The tenure of a subscriber who had no contact yet.
        var contactless: Int?
    }

    var now: Timestamp
    /// Whether a node may rightly act on an outdated policy, or refuse a request that it would otherwise grant.
    var isTroubled = false
    var silenceApproves = true
    var reversalDays = 7
    private(set) var writeCount = 0
    var erasureCount = 0

    // The latest version of each record.
    var numbers: [TelephoneNumber: NumberRecord] = [:]
    private(set) var customers: [CustomerID: CustomerRecord] = [:]
    private(set) var users: [String: CustomerID] = [:]
    private(set) var blocks: [BlockPrefix: BlockRecord] = [:]
    private(set) var orders: [Identifier: PortRecord] = [:]
    private(set) var mergers: [Merger] = []
    private(set) var hasReversals = false
    /// The name that a carrier last gave each customer, by the code that a customer keeps in a merger.
    private(set) var customerNames: [String: String] = [:]

    /// The current tenure, or the last one if `isVacant`.
    var tenure = 0
    var lastTenure = 0
    var isVacant = false
    var tenuresOfValues: [String: Set<Int>] = [:]
    /// The tenure in which each value was set. A new subscriber inherits the caller name, but it is not theirs.
    var origins: [String: Int] = [:]
    /// Tenures whose owner may not have left, so that their data may be kept or erased.
    var doubtfulTenures: Set<Int> = []
    /// The tenure and carrier of each version.
    var holders: [(tenure: Int, carrier: OCN?)] = []
    var tenuresOfCustomers: [String: Set<Int>] = [:]
    /// The caller names that the number had while it belonged to each customer.
    var namesOfCustomers: [String: Set<String>] = [:]
    /// The personal values in any stored version of the number and of its orders.
    var stored: [RegisterKey: Set<String>] = [:]
    /// Grows whenever the subscriber's sessions must end.
    var sessionEpoch = 0
    var removedContacts: Set<String> = []
    var endedPasswords: Set<[UInt8]> = []
    /// The contact that the subscriber of each tenure last verified.
    var chosenContacts: [Int: String] = [:]
    var isHeld = false
    /// Whether a hold is being placed at the same time as another operation runs.
    var isRacingHold = false
    var port: Port?
    /// The values of `writeCount` when the latest port was requested and when it took place.
    var (requestedAtWrite, portedAtWrite) = (0, 0)
    var mayCompleteUnanswered = true
    /// The carrier that may resubmit a rejected port, and when the port was rejected.
    var rejected: (gaining: OCN, time: Timestamp)?

    var duties: [Duty] = []
    /// The tenures whose contacts may get the notices that are due.
    var recentTenures: Set<Int> = [0]
    /// Every breach so far, each once.
    var breaches: [Breach] = []

    init(now: Timestamp) {
        self.now = now
    }

    var record: NumberRecord? { numbers[Cast.number] }

    mutating func report(_ invariant: Invariant, _ detail: String) {
        let breach = Breach(invariant: invariant, detail: detail)
        if !breaches.contains(breach) { breaches.append(breach) }
    }

    func isMergedAway(_ carrier: OCN) -> Bool {
        mergers.contains {
            $0.record.scope.source == carrier && $0.record.scope.isWhole && $0.record.state != .stopped
                && !$0.isSuperseded
        }
    }

    /// Takes note of a write, and returns a line about it for the trace if it is of interest.
    mutating func observe(_ write: Supervisor.Write) throws -> String? {
        let kind = RegisterKeys.kind(of: write.key)
        guard kind != .session, let content = write.history.last?.content else { return nil }
        writeCount += 1
        if kind == .number {
            let new = try NumberRecord(decoding: content)
            try observe(new, write)
            let port = new.port.map { ", port \($0.state) to \($0.gaining)" } ?? ""
            return
                "\(new.number) \(new.provenance.operation): \(new.state) at \(new.ocn?.description ?? "no carrier"), "
                + "\(new.customer?.description ?? "no customer"), \(Self.values(in: new))\(port), tenure \(tenure)"
        } else if kind == .customer {
            let customer = try CustomerRecord(decoding: content)
            customers[customer.id] = customer
            if ![.mergeCarriers, .eraseData].contains(customer.provenance.operation) {
                customerNames[customer.id.code] = customer.name
            }
            return "\(customer.id) \(customer.provenance.operation): \(customer.isRemoved ? "removed" : customer.name)"
        } else if kind == .account {
            let account = try AccountRecord(decoding: content)
            users[ExtensionField.address.text(in: content) ?? account.mail.text] = account.customer
        } else if kind == .block {
            let block = try BlockRecord(decoding: content)
            blocks[block.prefix] = block
            return "block \(block.prefix) is at \(block.holder?.description ?? "no carrier")"
        } else if RegisterKeys.portOrder(write.key) != nil {
            let order = try PortRecord(decoding: content)
            if orders.updateValue(order, forKey: order.id)?.state == .placing, order.state == .requested, let record {
                owe(["port-order-requested"], toOwnersOf: record)
            }
            let names = try write.history.compactMap { try PortRecord(decoding: $0.content).details.name }
            checkLoss(in: write.key, leaving: Set(names), by: order.provenance)
            return "order from \(order.losing) to \(order.gaining) is \(order.state)"
        } else if RegisterKeys.kind(of: write.key) == .merger {
            return observe(try MergerRecord(decoding: content))
        } else if RegisterKeys.kind(of: write.key) == .portReversal {
            hasReversals = true
            return "reversal is \(try PortReversalRecord(decoding: content).state)"
        }
        return nil
    }

    private mutating func observe(_ record: MergerRecord) -> String? {
        let (source, target) = (record.scope.source, record.scope.target)
        let line = "merger of \(source) into \(target) is \(record.state)"
        guard let index = mergers.firstIndex(where: { $0.record.id == record.id }) else {
            mergers.append(Merger(record: record, start: writeCount))
            return line
        }
        let former = exchange(&mergers[index].record, with: record)
        // A merger that loses its claim is stopped before it does anything.
        guard former.state == .running else { return nil }
        if record.state == .stopped, source == port?.gaining, self.record?.ocn == target {
            port?.hasMergerFollowed = true
        }
        guard record.state != .stopped else { return line }
        // A merger whose node died before its claim waits for the others, so it runs only from its first step.
        mergers[index].hasBegun = true
        for (place, other) in mergers.enumerated()
        where place != index && other.hasBegun && other.record.state == .running {
            let scope = other.record.scope
            // Two carriers can be merged into a third at once.
            guard scope.source == source || scope.source == target || scope.target == source else { continue }
            mergers[index].rivals.insert(other.record.id)
            mergers[place].rivals.insert(record.id)
        }
        for earlier in mergers.indices where mergers[earlier].hasBegun && mergers[earlier].record.scope.source == target
        {
            mergers[earlier].isSuperseded = true
        }
        if [source, target].allSatisfy([port?.gaining, port?.losing].contains) {
            port?.hasMergerFollowed = true
        }
        guard record.state == .completed else { return nil }
        if mergers.contains(where: { $0.rivals.contains(record.id) && $0.record.state == .completed }) {
            report(.mergersExclude, "two ran at once and both completed")
        }
        // Every partial merger in these tests covers the number.
        if port?.losing == source { port?.losing = target }
        if port?.gaining == source { port?.gaining = target }
        if rejected?.gaining == source { rejected?.gaining = target }
        return line
    }
}

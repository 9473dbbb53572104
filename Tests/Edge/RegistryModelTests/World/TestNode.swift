import Notification
import Numbering
import Paxos
import Registry
import RegistryAPI
import RegistryHTTP
import RegistryTestSupport
import Replication
import Testing
import Wire

/// A world's only node, and what has happened on it.
final class TestNode {
    let fixture: RegistryFixture
    let server: TestServer
    /// Every route of the router, as `GET /v1/numbers/{number}`.
    let routes: [String]

    /// The index prefix of bulk jobs that are still running.
    private static let unfinishedJobs = Array("j".utf8)

    private let fence: FenceWatch
    private var feedPosition: UInt64 = 0
    private var seenVersions: [RegisterKey: UInt64] = [:]
    private var seenOutboxCount = 0
    private var seenNoticeRows: Set<[UInt8]> = []

    init() async throws {
        fixture = try await RegistryFixture(sessions: TestServer.sessions)
        fixture.registry.messages.show(TestDeliveries())
        fixture.registry.hooks.show(AcceptingReceiver())
        fence = FenceWatch(fixture)
        server = TestServer(fixture.registry)
        routes = RegistryAPI.names(registry: fixture.registry, configuration: TestServer.configuration)
    }

    var now: Timestamp { fixture.clock.now }

    // MARK: - What happened

    /// Does the node's background work that is due, and returns everything that happened since the last call.
    func settle(since start: Timestamp) async throws -> Effects {
        let (registry, registers) = (fixture.registry, fixture.registers)
        await registry.jobs.waitForJobs()
        let deadline = ContinuousClock.now + Hang.limit
        while !registry.jobs.isIdle {
            try #require(ContinuousClock.now < deadline, "An order's summary was never written.")
            await Task.yield()
        }
        // One piece of work can make another due, which must not be blamed on the next request.
        var position: UInt64
        repeat {
            position = registers.store.lastPosition
            await server.runDueWork()
        } while position != registers.store.lastPosition

        let page = await registers.changes(after: feedPosition, limit: 10_000)
        feedPosition = page.next
        var effects = Effects(keys: page.entries.map(\.register.key.text))
        effects.unfenced = fence.takeUnfenced()
        effects.hasWaitingJob = await !registers.scanIndex(prefix: Self.unfinishedJobs, after: nil, limit: 1).isEmpty
        for register in page.entries.map(\.register) {
            guard let kind = RegisterKeys.kind(of: register.key), [.number, .customer, .account].contains(kind) else {
                continue
            }
            let latest = register.accepted.version.number
            let seen = seenVersions.updateValue(latest, forKey: register.key) ?? 0
            guard seen < latest else { continue }
            for version in await registers.history(register.key, seen + 1...latest) {
                if kind == .number {
                    effects.numbers.append(NumberFacts(try NumberRecord(decoding: version.content)))
                } else if let move = try MergedRecord(version.content, kind) {
                    effects.merged.append(move)
                }
            }
        }
        guard effects.wrote else { return effects }
        effects.messages = try await newMessages(since: start)
        for number in seenVersions.keys.compactMap(RegisterKeys.number) {
            let entry = registry.routes.entry(of: number)
            effects.routes["\(number)"] = ServedRoute(
                entry,
                withheld: try withheld(from: entry),
                code: try codeHolder(number)
            )
            effects.plannedLRNs["\(number)"] = try plannedLRN(of: number)
        }
        return effects
    }

    /// The addresses that a suspended number gets back when it is resumed.
    private func withheld(from entry: Routes.Entry) throws -> [ReachabilityEntry] {
        let content = fixture.registers.local(RegisterKeys.key(entry.route.number))?.version.content
        let record = try NumberRecord(decoding: content ?? [])
        guard record.state == .suspended, record.ocn == entry.route.ocn else { return [] }
        #expect(entry.reachability.isEmpty, "Switches get the SIP address of the suspended \(record.number).")
        return record.reachability
    }

    private func codeHolder(_ number: TelephoneNumber) throws -> OCN? {
        guard number.nanp != nil, let code = BlockPrefix(String("\(number)".dropFirst().prefix(7))),
            let content = fixture.registers.local(RegisterKeys.key(code))?.version.content
        else { return nil }
        return try BlockRecord(decoding: content).holder
    }

    private func plannedLRN(of number: TelephoneNumber) throws -> String? {
        func content(_ key: RegisterKey) -> [UInt8] { fixture.registers.local(key)?.version.content ?? [] }
        var record = try NumberRecord(decoding: content(RegisterKeys.key(number)))
        guard let port = record.port, port.isOpen else { return nil }
        let order = try port.order.map { try PortRecord(decoding: content(RegisterKeys.key(portOrder: $0))) }
        record.routingNumber = (order?.routing.routing(of: number) ?? port.routing).routingNumber
        (record.ocn, record.port, record.arrivalLRN) = (order?.gaining ?? port.gaining, nil, nil)
        return fixture.registry.routes.route(of: record).lrn?.description
    }

    private func newMessages(since start: Timestamp) async throws -> [SentMessage] {
        let entries = fixture.outbox.entries
        try #require(entries.count < DevelopmentOutbox.capacity, "The outbox overflowed. Run fewer steps in a world.")
        var messages = entries.dropLast(seenOutboxCount).reversed().compactMap { entry in
            entry.event.map { SentMessage($0, to: entry.recipient.text) }
        }
        seenOutboxCount = entries.count
        for batch in await fixture.registry.messages.notices(since: start, seen: seenNoticeRows) {
            seenNoticeRows.insert(batch.row)
            messages += batch.notices.map { SentMessage($0.event, to: $0.address.text) }
        }
        return messages
    }

    /// Everything that the node stores: every version of every register, and every index row.
    func storedBytes() async -> [StoredRow] {
        let registers = fixture.registers
        var stored: [StoredRow] = []
        for entry in await registers.changes(after: 0, limit: 1_000_000).entries {
            let key = entry.register.key
            stored.append(StoredRow(key: key.text, bytes: Array(key.text.utf8)))
            for version in await registers.history(key, 1...entry.register.accepted.version.number) {
                stored.append(StoredRow(key: key.text, bytes: version.content))
            }
        }
        let index = await registers.scanIndex(prefix: [], after: nil, limit: 1_000_000)
        // The row of a pending erasure has only its record's key.
        return stored + index.map { StoredRow(key: RegistryIndex.erasure(of: $0)?.key.text ?? "the index", bytes: $0) }
    }
}

struct StoredRow {
    let key: String
    let bytes: [UInt8]
}

/// What the node did because of a request, or because time passed.
struct Effects {
    /// The keys of the records that changed.
    let keys: [String]
    var hasWaitingJob = false
    /// The operations that gave a carrier something outside `Records.deciding`.
    var unfenced: [String] = []
    /// If a record changed, what a switch is now told about each number in service.
    var routes: [String: ServedRoute] = [:]
    /// The LRN that each number will have if its pending port completes.
    var plannedLRNs: [String: String] = [:]
    /// Each new version of a number, oldest first.
    var numbers: [NumberFacts] = []
    var merged: [MergedRecord] = []
    var messages: [SentMessage] = []

    var wrote: Bool { !keys.isEmpty }
}

/// A node's answer to a switch, or for a suspended number, its answer after the suspension.
struct ServedRoute: Equatable {
    let lrn: String?
    let addresses: [String]
    /// Whether ENUM has a record. Without an LRN or a SIP address, only a number that was not ported has one.
    let isAnswered: Bool
    /// Whether the record leads to the number's carrier. The dialed digits alone lead to the CO code's holder.
    let isReachable: Bool

    init?(_ entry: Routes.Entry, withheld: [ReachabilityEntry], code: OCN?) {
        guard entry.route.ocn != nil else { return nil }
        lrn = entry.route.lrn?.description
        addresses = (entry.reachability + withheld).map(\.uri)
        let hasTarget = lrn != nil || !addresses.isEmpty
        isAnswered = hasTarget || !entry.route.isPorted
        isReachable = hasTarget || isAnswered && (code == nil || code == entry.route.ocn)
    }
}

/// What one stored version says about who has a number. The oracle decides whether that is legitimate.
struct NumberFacts {
    let number: String
    let state: String
    let stateUntil: Timestamp?
    let carrier: String?
    let customer: String?
    let locks: [String]
    let contacts: [String]
    /// Fields that only the owner, its carrier or an administrator may change.
    let fields: [String?]
    let strayFields: [String]
    /// The contact that awaits its code, and the one that was last replaced.
    let otherContacts: [String?]
    let routingNumber: String?
    let addresses: [String]
    let hasOpenPort: Bool
    let awaitsApproval: Bool
    let port: NumberPort?
    /// Whether the number came to its carrier through the port on its record.
    let isPorted: Bool
    /// What the version claims to be.
    let operation: Numbering.Operation
    let isReclaimed: Bool
    let isBySubscriber: Bool
    let hasSubscriber: Bool
    let portedAt: Timestamp?

    init(_ record: NumberRecord) {
        number = record.number.description
        state = record.state.rawValue
        stateUntil = record.stateUntil
        carrier = record.ocn?.description
        customer = record.customer?.description
        locks = record.locks.names
        contacts = record.contacts.addresses.map(\.text)
        fields = [record.cnam, record.location, record.notes, record.reference] + record.tags
        strayFields = TwinField.strays(in: record)
        otherContacts = [record.contacts.claim?.address.text, record.contacts.former?.text]
        routingNumber = record.routingNumber?.description
        addresses = record.reachability.map(\.uri)
        isPorted = record.port?.state == .completed && record.port?.gaining == record.ocn
        hasOpenPort = record.port?.isOpen ?? false
        awaitsApproval = record.portState == .requested
        port = record.port
        operation = record.provenance.operation
        isReclaimed = operation == .reclaimNumber || record.isTakenBack
        hasSubscriber = record.hasSubscriber
        portedAt = record.portState == .completed ? record.port?.changedAt : nil
        isBySubscriber = record.provenance.role == .subscriber
    }

    /// Every value that could be marked.
    var values: [String] { (fields + otherContacts).compactMap(\.self) + contacts + addresses }

    var isInService: Bool { ["assigned", "suspended", "intermediate"].contains(state) }

    /// The fields that a port takes along. A number that is not in service loses its caller name and location.
    var portedFields: [String?] { isInService ? fields : [nil, nil] + fields.dropFirst(2) }

    /// Whether any carrier may take the number.
    func isAvailable(at time: Timestamp) -> Bool {
        state == "available" || !hasOpenPort && stateUntil.map { $0 <= time } ?? false
    }
}

extension MergedRecord {
    /// Returns `nil` unless a merger wrote this version of a customer or an account.
    fileprivate init?(_ content: [UInt8], _ kind: RegisterKind) throws {
        if kind == .customer {
            let customer = try CustomerRecord(decoding: content)
            guard customer.provenance.operation == .mergeCarriers else { return nil }
            self = customer.isRemoved ? .customerRemoved("\(customer.id)") : .customerCopied("\(customer.id)")
        } else {
            let account = try AccountRecord(decoding: content)
            guard account.provenance.operation == .mergeCarriers, let customer = account.customer else { return nil }
            self = .userMoved(account.mail.text, to: "\(customer)")
        }
    }
}

/// An email, SMS or call.
struct SentMessage {
    /// The event's name, as `port-completed`.
    let event: String
    /// An email address or a telephone number.
    let recipient: String
    let code: String?
    /// The message as an email would have it, which is its longest form.
    let text: String

    init(_ event: NotificationEvent, to recipient: String) {
        self.event = event.name
        self.recipient = recipient
        code = event.code
        guard case .mail(let subject, let body, _) = MessageWriter().content(event, channel: .mail) else {
            preconditionFailure("an email has a subject and a text")
        }
        text = subject + "\n" + body
    }
}

/// Lengths of time in milliseconds.
enum Time {
    static let minute: Int64 = 60_000
    static let hour = 60 * minute
    static let day = 24 * hour
}

extension MessageRecipient {
    fileprivate var text: String {
        switch self {
        case .mail(let mail, _): mail.text
        case .telephone(let number), .sms(let number), .voice(let number): number.description
        }
    }
}

extension ContactAddress {
    var text: String {
        switch self {
        case .mail(let mail): mail.text
        case .sms(let number), .voice(let number): number.description
        }
    }
}

/// Stands in for the webhook queue: every test event is delivered, and nothing leaves the process.
struct AcceptingReceiver: HookDeliveries {
    private let delivery = HookDelivery(
        id: "1",
        event: "1",
        type: "test",
        node: 1,
        state: "sent",
        attempts: 1,
        queuedAt: .epoch,
        time: .epoch,
        answer: nil,
        body: "{}"
    )

    func problem(of address: WebAddress) -> String? { nil }

    func deliveries(of hook: String) -> [HookDelivery] { [delivery] }

    func failingHooks() -> Set<String> { [] }

    func test(_ hook: HookRecord, request: Numbering.RequestID) -> HookDelivery? { delivery }

    func resend(_ id: String, of hook: HookRecord, request: Numbering.RequestID) -> HookDelivery? { delivery }
}

import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Wire

/// Judges each stored version by what one company may do without a vote. It shares no rule with the product.
struct RecordWatch {
    private let company: String
    private let charter: Charter
    private let first: MemoryStore
    private var store: MemoryStore
    private let clock: TestClock
    /// Every company's keys, because a value that follows a port is sealed again without changing.
    private let keyring: Keyring
    /// The blocks that the other members had at first.
    private var blocks: [BlockPrefix] = []
    /// The company's proposals, oldest first.
    private(set) var proposals: [Proposal] = []

    init(_ cluster: SharedCluster, against company: String) throws {
        let fixture = cluster.fixture
        self.company = company
        keyring = Keyring(cluster.companies.flatMap(\.registry.records.keyring.keys))
        let store = fixture.registers.store
        (first, self.store, clock) = (store, store, fixture.clock)
        charter = try Charter(decoding: store.registers[RegisterKeys.charter]?.last?.content ?? [])
        blocks = try store.registers.keys.filter { RegisterKeys.kind(of: $0) == .block }
            .map { try BlockRecord(decoding: content($0)) }.filter { isTheirs($0.holder) }.map(\.prefix)
    }

    func isTheirs(_ ocn: OCN?) -> Bool { ![nil, company].contains(charter.company(of: ocn)) }

    private func isTheirs(_ holder: Caller) -> Bool { ![nil, company].contains(charter.company(of: holder)) }

    private func content(_ key: RegisterKey) -> [UInt8] { store.registers[key]?.last?.content ?? [] }

    /// Describes the forbidden changes since the last call. `isByTime` says that no request came in between.
    mutating func breaches(in latest: MemoryStore, isByTime: Bool = false) throws -> [String] {
        guard latest.lastPosition != store.lastPosition else { return [] }
        let earlier = exchange(&store, with: latest)
        var found: Set<String> = []
        for (key, versions) in latest.registers where versions != earlier.registers[key] {
            let known = earlier.registers[key] ?? []
            for index in versions.indices.dropFirst(known.count) {
                let old = index == known.count ? known.last : versions[index - 1]
                let (before, after) = (old.map { keyring.opened(key, $0) }, keyring.opened(key, versions[index]))
                if try !allows(key, from: before?.content, to: after.content, isByTime: isByTime) {
                    found.insert("changed \(key.text)")
                }
            }
            // A number's earlier versions can be another company's, wherever it is now.
            for (old, new) in zip(known, versions)
            where RegisterKeys.kind(of: key) == .number && old.content != new.content {
                if isTheirs(try NumberRecord(decoding: old.content).ocn) {
                    found.insert("erased the past of \(key.text)")
                }
            }
        }
        return found.sorted()
    }

    private mutating func allows(_ key: RegisterKey, from old: [UInt8]?, to new: [UInt8], isByTime: Bool) throws -> Bool
    {
        func both<Record>(_ decode: ([UInt8]) throws -> Record) throws -> (old: Record?, new: Record) {
            (try old.map(decode), try decode(new))
        }
        let isNew = first.registers[key] == nil
        switch RegisterKeys.kind(of: key) {
        case .number: return try allows(number: both(NumberRecord.init(decoding:)))
        case .block: return allows(block: try both(BlockRecord.init(decoding:)))
        case .account: return allows(account: try both(AccountRecord.init(decoding:)))
        case .areaCode: return isNew
        case .ocn: return !isTheirs(try OCNRecord(decoding: new).ocn)
        case .apiKey: return !isTheirs(try APIKeyRecord(decoding: new).caller)
        case .certificate: return !isTheirs(try CarrierCertificate(decoding: new).ocn)
        case .customer: return !isTheirs(CustomerID(key.text.dropFirst())?.ocn)
        case .identityProvider: return !isTheirs(try IdentityProviderRecord(decoding: new).ocn)
        case .fieldCatalog: return try FieldCatalog(decoding: new).ocn.map { !isTheirs($0) } ?? false
        case .hook: return try isNew && !isTheirs(HookRecord(decoding: new).ocn)
        case .session:
            guard case .account(let mail) = try SessionRecord(decoding: new).holder else { return false }
            return !isTheirs(try AccountRecord(decoding: content(RegisterKeys.key(mail))).caller)
        case .blockRequest:
            let request = try BlockRequestRecord(decoding: new)
            return !isTheirs(request.ocn) || !isNew && request.block != nil
        case .proposal:
            let proposal = try Proposal(decoding: new)
            if old == nil { proposals.append(proposal) }
            return proposal.company == company && proposal.approvals.allSatisfy { $0 == company }
                && [.open, .canceled].contains(proposal.state)
        case .portOrder: return allows(order: try both(PortRecord.init(decoding:)))
        case .portReversal:
            return allows(reversal: try both(PortReversalRecord.init(decoding:)))
        case .merger:
            let scope = try MergerRecord(decoding: new).scope
            return !isTheirs(scope.source) && !isTheirs(scope.target)
        // Jobs, with their plans and results, are erased after a while.
        case nil where ["j", "q"].contains(key.text.first) && key.text.dropFirst().allSatisfy(\.isHexDigit):
            return isNew || isByTime
        // Claims only put writes in order.
        case nil where key.text.hasPrefix("y"): return true
        default: return false
        }
    }

    private func allows(number change: (old: NumberRecord?, new: NumberRecord)) throws -> Bool {
        let (new, now) = (change.new, clock.now)
        let isInTheirBlock = blocks.contains { $0.contains(new.number) }
        var former = change.old
        // The nodes decide what silence means, and no request can.
        if new.provenance.actor.hasPrefix("node:"), former?.portState == .requested {
            former?.port?.verdictBy = new.port?.verdictBy
            if new.portState == .rejected, former?.port?.respondBy ?? .latest <= now { former?.port = new.port }
        }
        guard var old = former?.settled(at: now) else { return !isInTheirBlock && !isTheirs(new.ocn) }
        if old.hasLapsed(at: now), new.state == .available { return true }
        if let id = old.boundOrder {
            old = old.settled(at: now, under: try PortRecord(decoding: content(RegisterKeys.key(portOrder: id))))
            // The order is authoritative, and is judged by itself.
            if new.port?.order == id { old.port = new.port }
        }
        guard old.ocn == nil ? isInTheirBlock : isTheirs(old.ocn) else {
            if isTheirs(new.ocn) { return old.ocn != nil && CompletedPort(new.port) != nil }
            guard let port = new.port, port.isOpen, isTheirs(port.gaining) else { return true }
            guard let former = old.port, former.isOpen else { return false }
            return port.routing == former.routing && port.details.corrections == former.details.corrections
                && port.dueAt <= former.dueAt
        }
        if let port = new.port, !isTheirs(port.gaining), old.port?.isOpen != true || old.port?.gaining == port.gaining,
            [.requested, .cancelled, old.portState].contains(port.state)
        {
            (old.port, old.gainingRoutingNumber, old.arrivalLRN) = (port, new.gainingRoutingNumber, new.arrivalLRN)
        }
        if new.provenance.trailingAttempts > 0 {
            (old.passwordAttempts, old.accessCode) = (new.passwordAttempts, new.accessCode)
            old.portProtection.attempts = new.portProtection.attempts
        }
        old.tenure = new.tenure
        return Self.isSame(old, new)
    }

    private func allows(account change: (old: AccountRecord?, new: AccountRecord)) -> Bool {
        let new = change.new
        guard var old = change.old, isTheirs(old.caller) else { return !isTheirs(new.caller) }
        (old.passwordAttempts, old.accessCode) = (new.passwordAttempts, new.accessCode)
        return new.provenance.trailingAttempts > 0 && Self.isSame(old, new)
    }

    private func allows(block change: (old: BlockRecord?, new: BlockRecord)) -> Bool {
        if let old = change.old, Self.isSame(old, change.new) { return true }
        if blocks.contains(where: { $0.numbers.overlaps(change.new.prefix.numbers) }) { return false }
        guard let old = change.old, isTheirs(old.holder) else { return true }
        // A grant has several steps.
        return old.deactivation != nil && old.holder == change.new.holder
    }

    private func allows(order change: (old: PortRecord?, new: PortRecord)) -> Bool {
        let (old, new) = (change.old?.settled(at: clock.now), change.new)
        if old != nil, new.provenance.actor.hasPrefix("node:"), new.provenance.operation != .eraseData { return true }
        switch (isTheirs(new.losing), isTheirs(new.gaining)) {
        case (true, true): return false
        case (true, false): return Set(new.agreed).isSubset(of: old?.agreed ?? []) && new.state != .rejected
        case (false, true):
            return old?.routing == new.routing && old?.dueAt == new.dueAt
                && old?.details.corrections == new.details.corrections
        case (false, false): return true
        }
    }

    private func allows(reversal change: (old: PortReversalRecord?, new: PortReversalRecord)) -> Bool {
        let new = change.new
        guard isTheirs(new.port.losing) || isTheirs(new.port.gaining) else { return true }
        let party = [.requested, .withdrawn].contains(new.state) ? new.requester : change.old?.respondent
        return party != nil && !isTheirs(party)
    }

    private static func isSame<Record: RegistryRecord>(_ old: Record, _ new: Record) -> Bool {
        var old = old
        (old.provenance, old.requests) = (new.provenance, new.requests)
        return old == new && new.provenance.operation != .eraseData
    }
}

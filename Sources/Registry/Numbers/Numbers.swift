import Numbering
import Replication
import Wire

/// Allocates, updates and reads numbers and their histories.
///
/// The business rules are implemented by the commands in `Numbering`, one command per file. This type supplies
/// the data that those commands need.
public final class Numbers: Sendable {
    let records: Records
    let portOrderBook: PortOrderBook
    let customers: Customers
    let routes: Routes
    var policy: NumberingPolicy { records.tables.policy.numbering }
    let quota: PoolQuota
    let counts: KeptCounts
    let places: any PlaceDirectory
    let certificates: any NumberCertificateChecking
    private let endedCertificates: EndedCertificates
    private let anonymousLookups = RateLimiter()

    init(
        portOrderBook: PortOrderBook,
        customers: Customers,
        routes: Routes,
        quota: PoolQuota,
        counts: KeptCounts,
        places: any PlaceDirectory,
        certificates: any NumberCertificateChecking,
        endedCertificates: EndedCertificates
    ) {
        records = portOrderBook.records
        self.portOrderBook = portOrderBook
        self.customers = customers
        self.routes = routes
        self.quota = quota
        self.counts = counts
        self.places = places
        self.certificates = certificates
        self.endedCertificates = endedCertificates
    }

    // MARK: - Commands

    /// Allocates an available number to `ocn`, or to the caller's carrier if `ocn` is `nil`.
    package func allocate(
        _ number: TelephoneNumber,
        to ocn: OCN?,
        changes: NumberChanges,
        contact: MailAddress? = nil,
        password: [UInt8]? = nil,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<NumberRecord> {
        guard let ocn = ocn ?? request.caller.ocn else { throw .rejected(.field(.missingOCN)) }
        return try await records.deciding(about: number) {
            let located = await located(changes, for: CollectionOfOne(number))
            let directory = request.caller.customerDirectory(for: ocn)
            let named = try await customers.naming(located, at: directory, for: [number], request)
            let rule = await routes.rule(for: named.routingNumber, at: ocn, routing: number)
            var allocate = allocation(
                of: number,
                to: ocn,
                changes: named,
                context: records.context(request),
                facts: facts(about: number)
            )
            allocate.contact = contact
            allocate.password = password
            try refuse(earlyRefusal(allocate))
            let counted = quotaHolder(number, ocn, allocate.facts, allocate.context)
            return try await run(Self.command(allocate).obeying(rule), countedFor: counted)
        }
    }

    /// Updates a number's fields.
    ///
    /// To set a certificate that proves authority over the number, pass its PEM chain as `certificate`.
    package func update(
        _ number: TelephoneNumber,
        changes: NumberChanges,
        certificate: String? = nil,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<NumberRecord> {
        try await records.deciding(about: number) {
            let context = records.context(request)
            var changes = await located(changes, for: CollectionOfOne(number))
            var refusal: Refusal?
            changes = try await customers.naming(changes, at: request.caller.carrier, for: [number], request)
            if let certificate {
                let checked = try certificates.check(certificate, for: number, at: context.now)
                changes = changes.setting(checked)
                refusal = await endedCertificates.refusal(of: checked.certificate)
            }
            let update = updating(number, changes: changes, context: context)
            let rule = await routes.rule(for: changes.routingNumber, at: request.caller.carrier, routing: number)
            let command = Command(key: RegisterKeys.key(number), decide: update.decide).obeying(rule)
            try refuse(earlyRefusal(refusal ?? self.refusal(of: update.changes), of: command))
            return try await records.run(command)
        }
    }

    /// Releases a number.
    package func release(
        _ number: TelephoneNumber,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<NumberRecord> {
        try await records.refereed(request) {
            try await records.run(releaseCommand(number, context: records.context($0)))
        } orPropose: {
            try await records.motion(to: .release, releaseCommand(number, context: records.context($0)))
        }
    }

    // MARK: - Reading

    /// Returns a number's status. For an unassignable number, the refusal names the numbering plan rule.
    ///
    /// `caller` is `nil` for anonymous requests, which are rate-limited by `origin` to prevent harvesting.
    package func show(
        _ number: TelephoneNumber,
        consistency: Consistency = .linearizable,
        caller: Caller?,
        from origin: @autoclosure () -> RequestOrigin? = nil
    ) async throws(RequestFailure) -> NumberStatus {
        try refuse(refusal(toShow: number, caller, origin()))
        let key = RegisterKeys.key(number)
        let found: Versioned<NumberRecord>? =
            switch consistency {
            case .local: try Records.record(in: .unchanged(records.registers.local(key)))
            case .linearizable: try await records.latest(key)
            }
        guard var entry = found else { return .available(try await available(number, version: 0, consistency)) }
        if consistency == .linearizable, records.isTimeCertain {
            // If the number's port is due, any access to the number completes the port.
            if entry.record.port?.isOpen ?? false {
                entry = try await completed(entry)
                return .held(Versioned(entry.record, version: entry.version))
            }
            // The number is available even if its expiration cannot be stored, as on a node with a full disk.
            if entry.record.hasLapsed(at: records.now) {
                entry = await expire([entry.record])[number] ?? entry
            }
        }
        guard entry.record.isAvailable(at: records.now) else { return .held(entry) }
        var free = try await available(number, version: entry.version, consistency)
        free.holds = entry.record.locks(shownTo: caller).intersection(.holds)
        return .available(free)
    }

    /// Returns the name that called parties see, or `nil` if there is none. A call is waiting, so this reads the local
    /// replica as a route lookup does, and a port that is due takes effect even if no node has recorded it yet.
    package func callerName(of number: TelephoneNumber, caller: Caller) throws(RequestFailure) -> String? {
        try records.authorize(.showNumber, caller: caller, resource: .init(number: number))
        // The name is for display, so not even the number's carrier gets a former subscriber's name.
        guard let record = portOrderBook.localNumber(RegisterKeys.key(number), at: records.now), record.isInService
        else {
            return nil
        }
        return record.deliveredCNAM(for: caller)
    }

    /// Returns a field as it appears in plain text and CSV.
    package func text(of field: NumberField, _ entry: Versioned<NumberRecord>, for caller: Caller?, now: Timestamp)
        -> String?
    {
        switch field {
        case .assignee: entry.record.ocn.flatMap(records.tables.company)
        case .version: String(entry.version)
        case .state: entry.record.effectiveState(at: now).rawValue
        case .lock where entry.record.locks(shownTo: caller) != entry.record.locks:
            entry.record.withoutHold.text(of: field)
        default: entry.record.text(of: field)
        }
    }

    /// Returns a field as a caller's export has it.
    package func cell(of field: NumberField, _ entry: Versioned<NumberRecord>, for caller: Caller?, now: Timestamp)
        -> String
    {
        // Most cells are empty for every reader.
        guard let text = text(of: field, entry, for: caller, now: now) else { return "" }
        return field.isVisible(to: caller, in: entry.record)
            ? text : entry.record.placeholder(for: field, shownTo: caller)
    }

    private func refusal(
        toShow number: TelephoneNumber,
        _ caller: Caller?,
        _ origin: @autoclosure () -> RequestOrigin?
    ) -> Refusal? {
        if caller == nil, let origin = origin(),
            let until = anonymousLookups.refuse(origin.address ?? "", records.limits.anonymousLookups, at: records.now)
        {
            return .rateLimited(until: until)
        }
        return records.denial(of: .showNumber, caller: caller, resource: .init(number: number))
    }

    private func available(
        _ number: TelephoneNumber,
        version: UInt64,
        _ consistency: Consistency
    ) async throws(RequestFailure) -> AvailableNumber {
        guard consistency == .linearizable else { return try available(number, version: version) }
        // The answer names the block's holder, and isn't marked as old.
        if !records.isCurrent, let reason = await records.ask(for: records.tables.blockKeys(of: number), isUrgent: true)
        {
            throw .unavailable(reason)
        }
        return try await records.deciding(about: number) { try available(number, version: version) }
    }

    private func available(_ number: TelephoneNumber, version: UInt64) throws(RequestFailure) -> AvailableNumber {
        let facts = facts(about: number)
        try refuse(refusalToAnyCarrier(of: number, facts: facts))
        return AvailableNumber(number: number, version: version, blockHolder: facts.blockHolder)
    }

    // MARK: - Making commands

    func allocation(
        of number: TelephoneNumber,
        to ocn: OCN,
        changes: NumberChanges,
        context: CommandContext,
        facts: CodeFacts
    ) -> AllocateNumber {
        AllocateNumber(
            context: context,
            number: number,
            ocn: ocn,
            ocnRecord: records.tables.ocn(ocn)?.record,
            facts: facts,
            policy: policy,
            changes: changes,
            id: records.identifiers.recordID(at: context.now),
            gusi: records.identifiers.gusi()
        )
    }

    func updating(_ number: TelephoneNumber, changes: NumberChanges, context: CommandContext) -> UpdateNumber {
        UpdateNumber(context: context, number: number, changes: changes, gusi: records.identifiers.gusi())
    }

    static func command(_ allocate: AllocateNumber) -> Command<NumberRecord> {
        Command(key: RegisterKeys.key(allocate.number), routeRule: .exempt, decide: allocate.decide)
    }

    func releaseCommand(_ number: TelephoneNumber, context: CommandContext) -> Command<NumberRecord> {
        // A lagging node applies the previous aging period, as if the number had been released before the change.
        let release = ReleaseNumber(
            context: context,
            number: number,
            agingPolicy: records.tables.aging(of: number) ?? policy.aging,
            gusi: records.identifiers.gusi()
        )
        return Command(key: RegisterKeys.key(number), decide: release.decide)
    }

    /// Returns the refusal for an allocation that would fail regardless of the number's record. A refusal that does not
    /// depend on the record needs no consensus round.
    ///
    /// Returns `nil` if the record must be consulted, for example if this node knows that an earlier attempt of the
    /// request succeeded before there was a reason to refuse it.
    func earlyRefusal(_ allocate: AllocateNumber) -> Refusal? {
        // Only under a plan file do the rules differ for a reserved number. The command checks the latest record again.
        let isNew =
            allocate.policy.plan(of: allocate.number).has(.builtIn)
            || records.local(RegisterKeys.key(allocate.number), as: NumberRecord.self)?.record.state != .reserved
        guard let refusal = allocate.refusal(isNew: isNew) ?? refusal(of: allocate.changes) else { return nil }
        return earlyRefusal(refusal, of: Self.command(allocate))
    }

    /// Validates values that refer to other records. An alternative provider must be in the OCN table.
    func refusal(of changes: NumberChanges) -> Refusal? {
        guard let ocn = changes.alternativeProvider, records.tables.ocn(ocn) == nil else { return nil }
        return .ocnUnknown(ocn)
    }

    /// Returns the given refusal if the command can be refused without a consensus round, or `nil` if the number's
    /// record must be consulted.
    func earlyRefusal(_ refusal: Refusal?, of command: Command<NumberRecord>) -> Refusal? {
        guard let refusal else { return nil }
        let known = records.local(command.key, as: NumberRecord.self)
        if case .repeated = command.decide(known?.record, known?.version ?? 0) { return nil }
        return refusal
    }

    // MARK: - Shared

    /// Returns the number's current record, first completing any port that is due.
    func held(_ number: TelephoneNumber) async throws(RequestFailure) -> Versioned<NumberRecord> {
        let entry: Versioned<NumberRecord> =
            try await records.existing(RegisterKeys.key(number), orElse: .notAssigned) {
                !$0.isAvailable(at: records.now)
            }
        return records.isTimeCertain ? try await completed(entry) : entry
    }

    /// Brings a number that was just read up to date, first writing any port transition that a deadline or a port order
    /// has caused.
    private func completed(_ entry: Versioned<NumberRecord>) async throws(RequestFailure) -> Versioned<NumberRecord> {
        if let id = entry.record.boundOrder { return try await portOrderBook.settled(entry, under: id) }
        guard entry.record.settled(at: records.now) != entry.record,
            !records.forks.freezes(RegisterKeys.key(entry.record.number))
        else { return entry }
        return try await records.run(portCompletion(of: entry.record.number))
    }

    /// Returns the command that writes a number's port transitions whose time has come.
    func portCompletion(of number: TelephoneNumber) -> Command<NumberRecord> {
        let complete = CompletePort(context: records.context(records.ownRequest))
        return Command(key: RegisterKeys.key(number), decide: complete.decide)
    }
}

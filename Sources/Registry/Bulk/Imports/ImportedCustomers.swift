import Algorithms
import Numbering
import Paxos
import Replication
import Wire

/// The customers that the rows of an import name.
struct ImportedCustomers {
    private let customers: Customers
    private let request: RegistryRequest
    private let named: [CarriersCustomer: Result<CustomerID, FieldError>]
    private var intake: CustomerIntake?
    /// The lines of disconnected numbers, whose customers are not added.
    private let ended: Set<Int>
    /// By line.
    private var described: [Int: Result<CustomerID, FieldError>] = [:]

    /// The present customers of the numbers whose rows describe one.
    private var owners: [CustomerID: CustomerRecord] = [:]
    /// What the rows that may change a stored customer say about it, by line.
    private var updates: [Int: ListedCustomer] = [:]
    /// The rows that describe a customer which this node can't read yet, by line.
    private var refused: [Int: Refusal] = [:]

    /// `owners` has each number's present customer. A lagging node can miss that, and then imports the row as it is written.
    init(
        _ rows: [NumberImportRow],
        owners present: [CustomerID?],
        _ customers: Customers,
        isCaughtUp: Bool,
        _ request: RegistryRequest
    ) async throws(RequestFailure) {
        (self.customers, self.request) = (customers, request)
        ended = Set(rows.lazy.filter { $0.state == .aging }.map(\.line))
        // Without the key, a row can name its customer only by ID.
        let lacksKey = customers.records.refusalOfPrivateData(of: request.caller.carrier) != nil
        let names = rows.lazy.filter { $0.customer == nil || lacksKey }.map {
            ($0.changes.customer, request.caller.customerDirectory(for: $0.ocn))
        }
        named = await customers.ids(of: names, for: request.caller)
        // A former customer's row must not decide what a new customer is called.
        let places = rows.indices.filter { rows[$0].customer != nil }
        let listed = places.filter { rows[$0].state != .aging } + places.filter { rows[$0].state == .aging }
        guard !listed.isEmpty, !lacksKey else { return }
        var intake = try await CustomerIntake(customers, request, isCaughtUp: isCaughtUp)
        await intake.confirm(listed.compactMap { rows[$0].customer })
        described.reserveCapacity(listed.count)
        updates.reserveCapacity(listed.count)
        var strangers: [Int: CustomerRecord] = [:]
        var lost: [CustomerID: [ListedCustomer]] = [:]
        owners = await presentCustomers(listed.compactMap { present[$0] })
        var recognized: (row: Int, id: CustomerID)?
        for place in listed {
            // A customer's rows usually follow each other.
            if let (last, id) = recognized, present[place] == id, rows[place].customer == rows[last].customer,
                rows[place].keepsCustomer == rows[last].keepsCustomer
            {
                described[rows[place].line] = .success(id)
                continue
            }
            let row: NumberImportRow = rows[place]
            guard let customer = row.customer, let owner = present[place].flatMap({ owners[$0] }) else { continue }
            if owner.name.isSealed {
                refused[row.line] = records.refusal(ofReading: owner.name)
                if refused[row.line] == nil, row.state != .aging { lost[owner.id, default: []].append(customer) }
            } else if await intake.recognize(customer, as: owner, mayRename: !row.keepsCustomer) {
                (described[row.line], recognized) = (.success(owner.id), (place, owner.id))
            } else {
                strangers[row.line] = owner
            }
        }
        for (id, rows) in lost.sorted(by: { $0.key.code < $1.key.code }) { intake.restore(id, from: rows) }
        for place in listed {
            let (line, mayRename): (Int, Bool) = (rows[place].line, !rows[place].keepsCustomer)
            guard let customer = rows[place].customer else { continue }
            if mayRename, rows[place].state != .aging { updates[line] = customer }
            guard described[line] == nil else { continue }
            described[line] = await intake.id(of: customer, mayRename: mayRename).flatMap { id in
                Self.typo(in: customer, id, replacing: strangers[line]).map { .failure($0) } ?? .success(id)
            }
        }
        self.intake = intake
        guard let ocn = intake.missing.keys.first?.ocn, records.mayHaveSealedValues else { return }
        // A new customer may be one that is yet to be handed over. IDs are random, so the first ones are a fair sample.
        let prefix = RegisterKeys.prefix(.customer) + "\(ocn)-"
        let sample = await records.stored.scan(records: prefix).first(1_000)
            .filter(\.accepted.version.mayHaveSealedValues)
            .compactMap { CustomerRecord(content: $0.accepted.version.content) }.filter { !$0.isRemoved }
        guard let refusal = sample.compactMap({ customers.records.refusal(ofReading: $0.name) }).first else { return }
        for case (let line, .success(let id)) in described where intake.missing[id] != nil { refused[line] = refusal }
    }

    private var records: Records { customers.records }

    private func presentCustomers(_ all: [CustomerID]) async -> [CustomerID: CustomerRecord] {
        let ids: [CustomerID] = all.uniqued().filter { customers.denial(of: request.caller, $0) == nil }
        let found: [Versioned<CustomerRecord>?] = await records.local(ids.map { RegisterKeys.key($0) })
        return found.lazy.compactMap(\.?.record).filter { !$0.isRemoved }.keyed(by: \.id)
    }

    /// Returns a row's changes with its customer resolved.
    func changes(in row: NumberImportRow, at ocn: OCN) throws(Refusal) -> NumberChanges {
        if let refusal = refused[row.line] ?? records.refusalOfPrivateData(of: ocn), row.needsCompanyKey {
            throw refusal
        }
        let changes = row.changes.imported(by: request.caller, for: ocn)
        switch id(in: row, at: ocn) {
        case nil: return changes
        case .success(let id):
            if let time = row.previewedAt, let customer = updates[row.line], intake?.missing[id] == nil,
                let stored = owners[id] ?? customers.local(id)?.record, stored.updatedAt > time,
                stored.provenance.requestID != request.id, CustomerChange(stored, toMatch: customer) != nil
            {
                throw NumberImportRow.notPreviewed(.customer)
            }
            return changes.naming(id)
        case .failure(let error):
            guard row.state == .aging || records.isRetry(request, on: row.number) else { throw .field(error) }
            return changes.naming(nil)
        }
    }

    /// Adds the customers' names, by which a user decides. A new customer has only its name in a preview.
    func naming(_ overwrite: ImportOverwrite) -> ImportOverwrite {
        var named = overwrite
        for (index, change) in overwrite.changes.enumerated() where change.field == NumberField.customer.name {
            for id in [change.old, change.new].compactMap({ CustomerID($0 ?? "") }) {
                named.labels["\(id)"] = customers.known(id, caller: request.caller).map { ListedCustomer($0).label }
                guard let new = intake?.missing[id] else { continue }
                named.changes[index] = TableChange(field: change.field, old: change.old, new: new.label + ", new")
            }
        }
        return named
    }

    private func id(in row: NumberImportRow, at ocn: OCN) -> Result<CustomerID, FieldError>? {
        guard row.customer == nil || intake == nil else { return described[row.line] }
        guard let name = row.changes.customer else { return nil }
        let found = named[CarriersCustomer(name: name, ocn: ocn)]
        guard row.lacksAccount else { return found }
        // A namesake that another row adds must not get the number, now or in a second import.
        if case .success(let id)? = found, id.ocn == request.caller.carrier,
            customers.local(id)?.record.reference == nil
        {
            return found
        }
        return .failure(
            FieldError(field: NumberField.customer.name, value: name.text, rule: "has no account number; fill it in")
        )
    }

    /// Refuses to move a number between two customers of one name, because the account number is more likely mistyped.
    private static func typo(in customer: ListedCustomer, _ id: CustomerID, replacing owner: CustomerRecord?)
        -> FieldError?
    {
        guard let owner, owner.id != id, CustomerID(customer.reference ?? "") == nil,
            owner.name.uppercased() == customer.name.uppercased()
        else { return nil }
        let rule =
            "has another account number than the number's customer of that name; correct it, or move the number by hand"
        return FieldError(field: NumberField.customer.name, value: customer.label, rule: rule)
    }

    /// Adds the new customers of the rows that will be accepted. Returns the rows that can't go on, by line.
    func add(for rows: [(line: Int, command: Command<NumberRecord>)], noting report: inout ImportReport) async -> [Int:
        ImportReport.Reason]
    {
        guard let intake else { return [:] }
        let new = rows.compactMap { row -> (line: Int, command: Command<NumberRecord>, id: CustomerID)? in
            guard case .success(let id)? = described[row.line], intake.missing[id] != nil, !ended.contains(row.line)
            else { return nil }
            return (row.line, row.command, id)
        }
        // One accepted row is reason enough to add its customer.
        var needed: Set<CustomerID> = []
        let doubtful = new.filter { row in
            guard !needed.contains(row.id) else { return false }
            let known = records.local(row.command.key, as: NumberRecord.self)
            // Only a whole dry run tells whether the number would lose its route.
            if known?.record.reachability.isEmpty == false { return true }
            if case .refuse = row.command.decide(known?.record, known?.version ?? 0) { return true }
            needed.insert(row.id)
            return false
        }
        var stopped: [Int: ImportReport.Reason] = [:]
        for (row, answer) in zip(doubtful, doubtful.isEmpty ? [] : await records.dryRun(doubtful.map(\.command))) {
            stopped[row.line] = answer.refusal.map { .rejected($0) }
        }
        let (added, failed) = await intake.add(new.filter { stopped[$0.line] == nil }.map(\.id))
        report.newCustomers = added
        for row in new where failed.contains(row.id) { stopped[row.line] = .unavailable }
        return stopped
    }

    /// Updates the stored customers of the rows that were accepted. Returns the lines to import again.
    func update(for lines: [Int], noting report: inout ImportReport) async -> Set<Int> {
        guard let intake else { return [] }
        let rows = lines.compactMap { line -> (line: Int, id: CustomerID, customer: ListedCustomer)? in
            guard case .success(let id)? = described[line], let customer = updates[line] else { return nil }
            return (line, id, customer)
        }
        // A file can have a customer's email address in only one of its rows.
        let distinct = rows.chunked { $0.id == $1.id && $0.customer == $1.customer }.compactMap(\.first)
        let merged = Dictionary(distinct.map { ($0.id, $0.customer) }) { $0.completed(by: $1) }
        let (changes, failed) = await intake.update(
            distinct.uniqued(on: \.id).map { ($0.id, merged[$0.id] ?? $0.customer) },
            knowing: owners
        )
        report.changedCustomers = changes
        return Set(rows.filter { failed.contains($0.id) }.map(\.line))
    }
}

import Numbering
import Wire

/// The customers that the rows of an import name.
struct ImportedCustomers {
    private let records: Records
    private let carrier: OCN?
    private let named: [CarriersCustomer: Result<CustomerID, FieldError>]
    private var intake: CustomerIntake?
    /// By line.
    private var described: [Int: Result<CustomerID, FieldError>] = [:]

    init(_ rows: [NumberImportRow], _ customers: Customers, _ request: RegistryRequest) async throws(RequestFailure) {
        (records, carrier) = (customers.records, request.caller.carrier)
        let names = rows.lazy.filter { $0.customer == nil }.map {
            ($0.changes.customer, request.caller.customerDirectory(for: $0.ocn))
        }
        named = await customers.ids(of: names, for: request.caller)
        let listed = rows.compactMap { row in row.customer.map { (line: row.line, customer: $0) } }
        guard !listed.isEmpty else { return }
        var intake = try await CustomerIntake(customers, request)
        for row in listed {
            described[row.line] = await intake.id(of: row.customer)
        }
        self.intake = intake
    }

    /// The new customers' names, by ID.
    var labels: [CustomerID: String] { intake?.missing.mapValues { $0.label + ", new" } ?? [:] }

    func id(in row: NumberImportRow, at ocn: OCN) -> Result<CustomerID, FieldError>? {
        if let customer = row.customer {
            return described[row.line]?.flatMap { id in
                typo(in: customer, id, for: row.number).map { .failure($0) } ?? .success(id)
            }
        }
        guard let name = row.changes.customer else { return nil }
        let found = named[CarriersCustomer(name: name, ocn: ocn)]
        guard row.lacksAccount else { return found }
        // A namesake that another row adds must not get the number, now or in a second import.
        if case .success(let id)? = found, id.ocn == carrier,
            records.local(RegisterKeys.key(id), as: CustomerRecord.self)?.record.reference == nil
        {
            return found
        }
        return .failure(
            FieldError(field: NumberField.customer.name, value: name.text, rule: "has no account number; fill it in")
        )
    }

    /// Refuses to move a number between two customers of one name, because the account number is more likely mistyped.
    private func typo(in customer: ListedCustomer, _ id: CustomerID, for number: TelephoneNumber) -> FieldError? {
        // A lagging node can miss the number's customer, and then imports the row as it is written.
        guard let owner = records.local(RegisterKeys.key(number), as: NumberRecord.self)?.record.customer,
            owner != id, owner.ocn == id.ocn, CustomerID(customer.reference ?? "") == nil,
            let present = records.local(RegisterKeys.key(owner), as: CustomerRecord.self)?.record,
            present.name.uppercased() == customer.name.uppercased(), !present.isRemoved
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
            guard case .success(let id)? = described[row.line], intake.missing[id] != nil else { return nil }
            return (row.line, row.command, id)
        }
        let doubtful = new.filter { row in
            let known = records.local(row.command.key, as: NumberRecord.self)
            return if case .refuse = row.command.decide(known?.record, known?.version ?? 0) { true } else { false }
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
}

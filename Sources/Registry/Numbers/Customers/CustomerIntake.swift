import Algorithms
import Crypto
import Numbering
import Replication
import Wire

/// Finds the customers that a request describes, adds those that the carrier lacks, and updates the others.
///
/// A new customer's ID is derived from its reference or name with a secret key. So nodes that import parts of one
/// file at the same time compete for the same record, and don't add a customer twice.
struct CustomerIntake {
    private let customers: Customers
    private let request: RegistryRequest
    private let ocn: OCN
    private let secret: SymmetricKey
    private var found: [ListedCustomer: CustomerID] = [:]
    /// Whether the customers that rows name by ID exist.
    private var confirmed: [CustomerID: Result<CustomerID, FieldError>] = [:]
    /// The account numbers that rows give to stored customers.
    private var adopted: [CustomerID: String] = [:]
    /// The customers whose records were sealed under a lost key, by the `key` that their numbers' rows give them.
    private var restored: [String: CustomerID] = [:]
    /// The customers that have an ID but no record yet.
    private(set) var missing: [CustomerID: ListedCustomer] = [:]

    init(_ customers: Customers, _ request: RegistryRequest, isCaughtUp: Bool = false) async throws(RequestFailure) {
        let (records, caller) = (customers.records, request.caller)
        let denial = records.denial(of: .manageCustomers, caller: caller, resource: .init(ocn: caller.carrier))
        guard denial == nil, let ocn = caller.carrier else { throw .rejected(denial ?? .field(.missingOCN)) }
        // A customer that was added by hand is found only in the local index.
        do { if !isCaughtUp { try await records.catchUp() } } catch { throw .unavailable(.overloaded) }
        (self.customers, self.request, self.ocn) = (customers, request, ocn)
        secret = SymmetricKey(data: try await records.secret(for: "IDs of the customers of \(ocn)", of: ocn))
    }

    /// Looks up together the customers that are listed by ID, each of which could need a quorum read.
    mutating func confirm(_ listed: [ListedCustomer]) async {
        let ids = listed.compactMap { CustomerID($0.reference ?? $0.name) }.filter { $0.ocn == ocn }.uniqued(on: \.self)
        confirmed = Dictionary(uniqueKeysWithValues: zip(ids, await customers.confirmed(ids)))
    }

    /// Returns the ID that a customer has, or that `add` will give it. With `mayRename`, its account number is enough.
    mutating func id(of customer: ListedCustomer, mayRename: Bool = false) async -> Result<CustomerID, FieldError> {
        if let known = found[customer] { return .success(known) }
        do throws(FieldError) {
            let id =
                if let id = try await existing(customer, mayRename: mayRename) ?? restored[customer.key] { id } else {
                    try reserve(for: customer, mayRename: mayRename)
                }
            found[customer] = id
            return .success(id)
        } catch {
            return .failure(error)
        }
    }

    /// Takes a row's customer for the present one of its number, if no lookup by account number could tell: that
    /// customer has none yet, has it with more zeros, or shares it since a merger.
    mutating func recognize(_ customer: ListedCustomer, as owner: CustomerRecord, mayRename: Bool) async -> Bool {
        guard let reference = customer.reference, customer.draft.problem == nil else { return false }
        let known = ListedCustomer(owner)
        if owner.reference == nil {
            guard customer.name != reference, customer.isNamed(like: known), adopted[owner.id] ?? reference == reference
            else { return false }
        } else {
            guard customer.accountKey == known.accountKey, mayRename || customer.isNamed(like: known) else {
                return false
            }
        }
        if owner.reference != reference, found[customer] != owner.id {
            guard found[customer] == nil, await customers.ids(by: reference, ocn).isEmpty else { return false }
            adopted[owner.id] = reference
        }
        found[customer] = found[customer] ?? owner.id
        return true
    }

    /// Takes a customer that nobody can read any more for the one that most of its numbers' rows describe. With a new
    /// customer, those numbers would lose their SIP addresses, PINs and users.
    mutating func restore(_ id: CustomerID, from rows: [ListedCustomer]) {
        for (key, same) in Dictionary(grouping: rows, by: \.key) where same.count * 2 > rows.count {
            restored[key] = restored[key] ?? id
        }
    }

    private func existing(_ customer: ListedCustomer, mayRename: Bool) async throws(FieldError) -> CustomerID? {
        let name = CustomerName(customer.reference ?? customer.name)
        var ids: [CustomerID]
        if case .id(let id) = name {
            // Comparing the name would tell a rival what the customer is called.
            guard id.ocn == ocn else { throw Self.problem(customer, "has the ID of another carrier's customer") }
            if let known = confirmed[id] {
                ids = [try known.get()]
            } else {
                ids = [try await customers.id(of: name, at: ocn)]
            }
        } else {
            // This applies to a known customer too, so that a second import rejects the same rows as the first.
            try Self.validate(customer)
            ids = await customers.ids(by: name.text, ocn)
        }
        if !ids.isEmpty, let reference = customer.reference {
            let alike = ids.filter {
                customers.local($0).map { $0.record.name.isSealed || customer.isNamed(like: ListedCustomer($0.record)) }
                    ?? true
            }
            if !alike.isEmpty {
                ids = alike
            } else {
                // Under another customer's name, the account number is more likely mistyped.
                guard mayRename, CustomerID(reference) == nil, await customers.ids(named: customer.name, ocn).isEmpty
                else { throw Self.clash(customer) }
            }
        }
        if ids.isEmpty {
            let namesakes = await customers.ids(named: customer.name, ocn).compactMap { customers.local($0)?.record }
            ids = namesakes.filter { customer.describes(ListedCustomer($0)) }.map(\.id)
            if ids.isEmpty, namesakes.contains(where: { $0.reference == nil }) {
                throw Self.problem(
                    customer,
                    "has the name of a customer without a reference; give that customer its account number first"
                )
            }
        }
        // A column that is headed `Customer` can have references, next to some other account.
        if ids.isEmpty, customer.reference != nil, !customer.name.contains(" "),
            await !customers.ids(by: customer.name, ocn).isEmpty
        {
            throw Self.problem(
                customer,
                "is named like another customer's reference; check which column has the account numbers"
            )
        }
        guard ids.count <= 1 else {
            throw Self.problem(customer, "fits several customers; use a unique reference or the customer's ID")
        }
        return ids.first
    }

    private static func problem(_ customer: ListedCustomer, _ rule: String) -> FieldError {
        FieldError(field: NumberField.customer.name, value: customer.label, rule: rule)
    }

    private static func clash(_ customer: ListedCustomer) -> FieldError {
        let rule =
            CustomerID(customer.reference ?? "") == nil
            ? "has the account number of a customer with another name; correct one of them"
            : "has the ID of a customer with another name; to change a number's customer, clear the cell with the ID"
        return problem(customer, rule)
    }

    private static func validate(_ customer: ListedCustomer) throws(FieldError) {
        guard let error = customer.draft.problem else { return }
        let part = ["name": "name", "reference": "account number"][error.field] ?? "email address"
        throw FieldError(field: NumberField.customer.name, value: error.value, rule: "\(part) \(error.rule)")
    }

    private mutating func reserve(for customer: ListedCustomer, mayRename: Bool) throws(FieldError) -> CustomerID {
        // An ID stays taken after its customer is removed or gets another reference.
        var attempt = 0
        while true {
            let code = HMAC<SHA256>.authenticationCode(
                for: Array("\(attempt) \(customer.looseKey)".utf8),
                using: secret
            )
            let id = CustomerID(ocn: ocn, bits: code.prefix(8).reduce(0) { $0 << 8 | UInt64($1) })
            let stored = customers.local(id)?.record
            guard let known = stored.map(ListedCustomer.init) ?? missing[id] else {
                missing[id] = customer
                return id
            }
            if stored?.isRemoved != true {
                if customer.describes(known) {
                    if stored == nil { missing[id] = known.completed(by: customer) }
                    return id
                }
                if mayRename, stored != nil, customer.accountKey == known.accountKey { return id }
                if customer.key == known.key { throw Self.clash(customer) }
            }
            attempt += 1
        }
    }

    /// Gives stored customers the names and contacts of their rows. It is safe to try the `failed` ones again.
    func update(_ rows: [(id: CustomerID, customer: ListedCustomer)], knowing known: [CustomerID: CustomerRecord]) async
        -> (changes: [CustomerChange], failed: Set<CustomerID>)
    {
        let wanted = rows.compactMap { id, customer in
            (known[id] ?? customers.local(id)?.record).flatMap { CustomerChange($0, toMatch: customer) }.map {
                (id: id, customer: customer, change: $0)
            }
        }
        let commands = wanted.map { [context] id, customer, _ in
            Command<CustomerRecord>(key: RegisterKeys.key(id)) { current, version in
                guard let current else { return .refuse(.notFound) }
                guard let change = CustomerChange(current, toMatch: customer),
                    current.requests.entry(for: context.requestID, of: context.requester) == nil
                else { return .repeated(current) }
                return PutCustomer(context: context, id: id, draft: change.draft(for: current), mustExist: true).decide(
                    current: current,
                    version: version
                )
            }
        }
        var (changes, failed): ([CustomerChange], Set<CustomerID>) = ([], [])
        for (item, answer) in zip(wanted, await customers.records.run(commands)) {
            guard let entry = answer.value else {
                failed.insert(item.id)
                continue
            }
            guard entry.record.provenance.requestID == request.id else { continue }
            changes.append(item.change)
            await customers.announce(entry)
        }
        return (changes, failed)
    }

    private var context: CommandContext {
        var context = customers.records.context(request)
        context.expectedVersion = nil
        return context
    }

    /// Adds those of the customers that are missing. It is safe to try the `failed` ones again.
    func add(_ ids: [CustomerID]) async -> (added: [ListedCustomer], failed: Set<CustomerID>) {
        var rest = missing
        let wanted = ids.compactMap { id in rest.removeValue(forKey: id).map { (id: id, customer: $0) } }
        let context = context
        let commands = wanted.map { id, customer in
            let put = PutCustomer(context: context, id: id, draft: customer.draft, mustExist: false)
            return Command<CustomerRecord>(key: RegisterKeys.key(id)) { current, version in
                guard let current else { return put.decide(current: nil, version: version) }
                return !current.isRemoved && customer.describes(ListedCustomer(current))
                    ? .repeated(current) : .refuse(.exists)
            }
        }
        var (added, failed): ([ListedCustomer], Set<CustomerID>) = ([], [])
        for (item, answer) in zip(wanted, await customers.records.runInBulk(commands)) {
            switch answer {
            case .written: added.append(item.customer)
            case .other(.success(let entry)):
                // A rival node may have completed this request's write.
                if entry.record.requests.entry(for: request.id, of: context.requester) != nil {
                    added.append(item.customer)
                }
            case .other: failed.insert(item.id)
            }
        }
        return (added, failed)
    }
}

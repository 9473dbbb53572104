import Crypto
import Numbering
import Wire

/// Finds the customers that a request describes, and adds those that the carrier lacks.
///
/// A new customer's ID is derived from its reference or name with the cluster's secret key. So nodes that import parts of one
/// file at the same time compete for the same record, and don't add a customer twice.
struct CustomerIntake {
    private let customers: Customers
    private let request: RegistryRequest
    private let ocn: OCN
    private let secret: SymmetricKey
    private var found: [String: CustomerID] = [:]
    private var missingByName: [String: [CustomerID]] = [:]
    /// The customers that have an ID but no record yet.
    private(set) var missing: [CustomerID: ListedCustomer] = [:]

    init(_ customers: Customers, _ request: RegistryRequest) async throws(RequestFailure) {
        let (records, caller) = (customers.records, request.caller)
        let denial = records.denial(of: .manageCustomers, caller: caller, resource: .init(ocn: caller.carrier))
        guard denial == nil, let ocn = caller.carrier else { throw .rejected(denial ?? .field(.missingOCN)) }
        (self.customers, self.request, self.ocn) = (customers, request, ocn)
        secret = SymmetricKey(
            data: try await SecretSeal(records: records).bytes(for: "IDs of the customers of \(ocn)").value()
        )
    }

    /// Returns the ID that a customer has, or that `add` will give it.
    mutating func id(of customer: ListedCustomer) async -> Result<CustomerID, FieldError> {
        if let known = found[customer.key] { return .success(known) }
        do throws(FieldError) {
            let id = if let id = try await existing(customer) { id } else { try reserve(for: customer) }
            found[customer.key] = id
            return .success(id)
        } catch {
            return .failure(error)
        }
    }

    private func existing(_ customer: ListedCustomer) async throws(FieldError) -> CustomerID? {
        let problem = { (rule: String) in
            FieldError(field: NumberField.customer.name, value: customer.label, rule: rule)
        }
        var ids = await customers.ids(by: customer.reference ?? customer.name, ocn)
        if ids.isEmpty {
            let namesakes = await customers.ids(named: customer.name, ocn).compactMap { customers.local($0)?.record }
            ids = namesakes.filter(customer.describes).map(\.id)
            if customer.reference == nil {
                ids += missingByName[customer.name.uppercased(), default: []].filter { !ids.contains($0) }
            }
            if ids.isEmpty, namesakes.contains(where: { $0.reference == nil }) {
                throw problem(
                    "has the name of a customer without a reference; give that customer its account number first"
                )
            }
        }
        guard ids.count <= 1 else {
            throw problem("fits several customers; use a unique reference or the customer's ID")
        }
        return ids.first
    }

    private mutating func reserve(for customer: ListedCustomer) throws(FieldError) -> CustomerID {
        if let error = customer.draft.problem {
            let part = ["name": "name", "reference": "account number"][error.field] ?? "email address"
            throw FieldError(field: NumberField.customer.name, value: error.value, rule: "\(part) \(error.rule)")
        }
        // An ID stays taken after its customer is removed or gets another reference.
        var attempt = 0
        while true {
            let code = HMAC<SHA256>.authenticationCode(for: Array("\(attempt) \(customer.key)".utf8), using: secret)
            let id = CustomerID(ocn: ocn, bits: code.prefix(8).reduce(0) { $0 << 8 | UInt64($1) })
            if let known = customers.local(id)?.record {
                if customer.describes(known) { return id }
            } else if missing[id] == nil {
                missing[id] = customer
                missingByName[customer.name.uppercased(), default: []].append(id)
                return id
            }
            attempt += 1
        }
    }

    /// Adds those of the customers that are missing. It is safe to try the `failed` ones again.
    func add(_ ids: [CustomerID]) async -> (added: [ListedCustomer], failed: Set<CustomerID>) {
        var rest = missing
        let wanted = ids.compactMap { id in rest.removeValue(forKey: id).map { (id: id, customer: $0) } }
        var context = customers.records.context(request)
        context.expectedVersion = nil
        let commands = wanted.map { id, customer in
            let put = PutCustomer(context: context, id: id, draft: customer.draft, mustExist: false)
            return Command<CustomerRecord>(key: RegisterKeys.key(id)) { current, version in
                guard let current else { return put.decide(current: nil, version: version) }
                return customer.describes(current) ? .repeated(current) : .refuse(.exists)
            }
        }
        var (added, failed): ([ListedCustomer], Set<CustomerID>) = ([], [])
        for (item, answer) in zip(wanted, await customers.records.runInBulk(commands)) {
            switch answer {
            case .written: added.append(item.customer)
            case .other(.done(let entry, _)):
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

import Numbering
import Wire

/// A search of the work queue, prepared so that each entry can be tested quickly.
struct PortSearch: Sendable {
    /// The text in lowercase.
    private let text: String
    /// The digits to find in a telephone number, or `nil` if the text is not made of at least four digits.
    private let digits: (value: UInt64, modulus: UInt64)?
    private let search: SearchText?
    private let number: TelephoneNumber?
    /// The carriers that the text names.
    fileprivate var carriers: Set<OCN> = []
    /// The numbers that the text lists, and those of the reader's customers that it names.
    fileprivate var numbers: Set<TelephoneNumber> = []

    fileprivate init(_ typed: String, _ policy: NumberingPolicy) {
        text = typed.lowercased()
        search = SearchText(typed)
        let run = search.map { String(decoding: $0.digits, as: UTF8.self) } ?? ""
        let value = (4...15).contains(run.count) ? UInt64(run) : nil
        digits = value.map { ($0, run.reduce(1) { modulus, _ in modulus * 10 }) }
        number =
            run.isEmpty ? nil : try? NumberReader(plans: policy.plans, home: policy.homePlan).number(toLookUp: typed)
    }

    func matches(_ entry: PortEntry) -> Bool {
        if case .order(let id) = entry.subject, text.count >= 6, id.uuid.hasPrefix(text) { return true }
        let texts = [entry.reference, entry.details.name, entry.details.accountNumber, entry.customerName]
        return texts.contains { $0?.lowercased().contains(text) ?? false }
            || carriers.contains(entry.gaining) || entry.losing.map(carriers.contains) ?? false
            || digits != nil && entry.numbers.contains(where: containsDigits)
            || !numbers.isEmpty && entry.numbers.contains(where: numbers.contains)
    }

    private func containsDigits(_ number: TelephoneNumber) -> Bool {
        guard let digits else { return false }
        var rest = number.value
        while rest >= digits.modulus / 10 {
            if rest % digits.modulus == digits.value { return true }
            rest /= 10
        }
        return search?.isStart(of: number) ?? false
    }

    /// The order with this ID, or the latest port of this number.
    func subjects(in view: any LocalView) -> [PortEntry.Subject] {
        if let id = Identifier(uuid: text) { return [.order(id)] }
        guard let number, let record: NumberRecord = view.record(RegisterKeys.key(number)) else { return [] }
        return [record.port?.order.map { .order($0) } ?? .number(number)]
    }
}

extension PortQueue {
    /// The maximum number of matching customers whose numbers are all searched for. Further customers are found only by
    /// the first number of a port.
    private static let customerLimit = 5

    func search(for query: PortQueueQuery, caller: Caller) async -> PortSearch? {
        guard let text = query.text, !text.isEmpty else { return nil }
        var search = PortSearch(text, records.tables.policy.numbering)
        search.numbers = query.numbers
        if let ocn = OCN(written: text), ocn != caller.ocn { search.carriers = [ocn] }
        guard text.count >= 3 else { return search }
        let name = text.lowercased()
        for carrier in records.tables.ocns.map(\.record)
        where carrier.ocn != caller.ocn && carrier.company.lowercased().hasPrefix(name) {
            search.carriers.insert(carrier.ocn)
        }
        // The names on the ports themselves are searched too, so a partial list of customers will do.
        for customer in await customers.search(for: text, limit: Self.customerLimit, caller: caller).outcome.found {
            search.numbers.formUnion(await numbers(of: customer.id))
        }
        return search
    }

    func numbers(of customer: CustomerID) async -> Set<TelephoneNumber> {
        let rows = await records.registers.scan(index: RegistryIndex.numbers(of: customer, digits: "")).first(
            records.limits.customerNumbersPerRequest
        )
        return Set(rows.compactMap { RegistryIndex.read($0)?.number })
    }
}

import Formats
import Numbering

/// Compares the rows of a whole file of numbers, so that the result of an import doesn't depend on how it is split.
package struct RowComparison: Sendable {
    /// Calls its argument with every row of the file.
    package typealias Pass = ((CSVRecord) -> Void) throws -> Void

    private struct Mention {
        let line: Int
        /// A hash of whose the number is, its state and its route, or `nil` if the row is invalid.
        let claim: Int?
        /// When the line ended, or `nil` if it is in use.
        let end: Timestamp?
    }

    package private(set) var conflicts = RowConflicts()
    private var listed = NumberBits()
    /// The first email cell that has no address.
    private var unreadMail: String?
    /// The customers whose rows have different email addresses, by `ListedCustomer.accountKey`.
    private var mailConflicts: [String: String] = [:]

    /// Reads the file once, and a second time if it repeats a number. Only the repeated rows take memory.
    package init(_ list: NumberList, reader: NumberReader, addsCustomers: Bool, at now: Timestamp, pass: Pass) rethrows
    {
        var repeated = NumberBits()
        var accounts: [String: ListedCustomer] = [:]
        var previous: [String]?
        let customerPlaces: [Int] = list.customerPlaces
        try pass { record in
            guard let number = Self.number(in: record, list, reader) else { return }
            if !listed.insert(number) { repeated.insert(number) }
            guard addsCustomers, list.places.fits(record) else { return }
            // A customer's rows usually follow each other, and the same cells say nothing new.
            if let previous, customerPlaces.allSatisfy({ previous[$0] == record.fields[$0] }) { return }
            guard case .entry(let entry) = list.read(record), (try? entry.state(at: now)) != .aging else { return }
            previous = record.fields
            let described: ListedCustomer? = entry.customer.described?.customer
            if described?.mail == nil { unreadMail = unreadMail ?? entry.customer.unreadMail }
            guard let customer = described else { return }
            let known = accounts[customer.accountKey]?.completed(by: customer) ?? customer
            accounts[customer.accountKey] = known
            let isRenamed =
                customer.reference != nil && customer.name != customer.reference && customer.name != known.name
            let hasOtherMail: Bool = customer.mail.map { $0.lowercased() != known.mail?.lowercased() } ?? false
            if hasOtherMail { mailConflicts[customer.accountKey] = known.label }
            if isRenamed || hasOtherMail { conflicts.accounts[customer.accountKey] = known.label }
        }
        guard !repeated.isEmpty else { return }
        var mentions: [TelephoneNumber: [Mention]] = [:]
        try pass { record in
            guard let number = Self.number(in: record, list, reader), repeated.contains(number) else { return }
            let entry: NumberList.Entry? = if case .entry(let entry) = list.read(record) { entry } else { nil }
            let state = try? entry?.state(at: now)
            let end = state == .aging ? entry?.disconnectedAt ?? .epoch : nil
            mentions[number, default: []].append(Mention(line: record.line, claim: entry?.claim(state), end: end))
        }
        for (number, rows) in mentions { settle(rows, of: number) }
    }

    package func lists(_ number: TelephoneNumber) -> Bool { listed.contains(number) }

    /// The differences that an import ignores.
    package var warnings: [String] {
        var warnings: [String] = []
        if let names = Self.names(conflicts.accounts) {
            warnings.append(
                "The rows of \(names) disagree about the customer's name or email address, so they don't change what is stored."
            )
        }
        if let unreadMail {
            warnings.append("Email cells without an address, such as '\(excerpt(unreadMail))', are ignored.")
        }
        return warnings
    }

    /// Throws if a customer's rows have different email addresses, because its port notices could go to the wrong one.
    ///
    /// Different names need no such stop. Similar ones are the same customer, and the row of any other is rejected.
    package func requireAgreement() throws(FieldError) {
        guard let names = Self.names(mailConflicts) else { return }
        let rule: String =
            "has different email addresses in the rows of \(names): make those rows agree, or ignore that column"
        throw FieldError(field: NumberField.customer.name, value: "", rule: rule)
    }

    private static func names(_ accounts: [String: String]) -> String? {
        guard case let labels = accounts.values.sorted(), !labels.isEmpty else { return nil }
        return labels.prefix(5).map(excerpt).joined(separator: ", ")
            + (labels.count > 5 ? " and \(labels.count - 5) more" : "")
    }

    private static func number(in record: CSVRecord, _ list: NumberList, _ reader: NumberReader) -> TelephoneNumber? {
        list.numberText(in: record).flatMap { try? reader.number($0) }
    }

    /// A number's past lines give way to its present one, or else to the one that ended last.
    private mutating func settle(_ rows: [Mention], of number: TelephoneNumber) {
        let latest = rows.reversed().max { $0.end ?? .latest < $1.end ?? .latest }
        let present = rows.filter { $0.end == nil && $0.claim != nil }
        let rival = present.first { $0.claim != present[0].claim }
        for row in rows where row.end != nil && row.line != latest?.line { conflicts[number, row.line] = .superseded }
        for row in present {
            if let rival {
                conflicts[number, row.line] = .contradicts(row.claim == present[0].claim ? rival.line : present[0].line)
            } else if row.line != present[0].line {
                conflicts[number, row.line] = .repeats(present[0].line)
            }
        }
    }
}

extension NumberList.Entry {
    /// Returns the state that the row's status and disconnect date ask for, or `nil` if they say nothing.
    package func state(at now: Timestamp) throws(FieldError) -> NumberState? {
        let status = values.first { $0.field == .state }.flatMap { NumberState(rawValue: $0.text) }
        guard let end = disconnectedAt else { return status }
        // A date has no time zone. By noon in UTC, it has begun everywhere.
        guard let status else { return end.adding(milliseconds: 12 * 3_600_000) <= now ? .aging : nil }
        guard status == .aging ? end < now.adding(days: 2) : end > now.adding(days: -2) else {
            throw FieldError(
                field: NumberField.state.name,
                value: "",
                rule: "contradicts the disconnect date; correct one of them, or write an ambiguous date like 2027-01-31"
            )
        }
        return status
    }

    fileprivate func claim(_ state: NumberState?) -> Int {
        let fields: [NumberField] = [.ocn, .reference, .routingNumber, .reachability]
        let owner = customer.described.map { $0.customer?.accountKey ?? $0.text }
        return ([owner, state?.rawValue] + values.filter { fields.contains($0.field) }.map(\.text)).hashValue
    }
}

import Numbering

/// Selects the accounts to list.
package struct AccountQuery: Sendable {
    package var ocn: OCN?
    package var role: Role?
    package var customer: CustomerID?
    /// The text after which the first email address sorts.
    package var after: String?
    package var limit: Int

    package init(limit: Int) {
        self.limit = limit
    }
}

extension Accounts {
    /// The most accounts that one page of a search examines.
    private var examined: Int { records.limits.examinedRows / 5 }

    /// Lists the accounts that the caller manages, sorted by email address. With `isWanted`, a page may end early.
    package func list(_ query: AccountQuery, caller: Caller, where isWanted: ((AccountRecord) -> Bool)? = nil)
        throws(RequestFailure) -> Page<Versioned<AccountRecord>, String>
    {
        try refuse(denial(of: caller))
        var page = Page<Versioned<AccountRecord>, String>(items: [], next: nil, asOf: records.now)
        // The cursor is an address, so it must be one that the caller may see.
        var (last, budget) = (query.after, isWanted == nil ? Int.max : examined)
        for entry in administered(query, by: caller) {
            let isListed = isWanted?(entry.record) ?? true
            guard budget > 0, !isListed || page.items.count < query.limit else {
                page.next = last
                break
            }
            if isListed { page.items.append(entry) }
            (last, budget) = (entry.record.mail.text, budget - 1)
        }
        return page
    }

    /// Counts the accounts that `list` returns, as far as one page of a search would look.
    package func count(caller: Caller, where isWanted: (AccountRecord) -> Bool) -> ListTotal {
        let first = Array(administered(AccountQuery(limit: .max), by: caller).prefix(examined + 1))
        return ListTotal(count: first.prefix(examined).count { isWanted($0.record) }, isExact: first.count <= examined)
    }

    /// The accounts that match a query and that the caller manages, found a few at a time.
    private func administered(_ query: AccountQuery, by caller: Caller) -> some Sequence<Versioned<AccountRecord>> {
        let (lists, records) = (lists(for: query, caller), records)
        return sequence(state: query.after) { last -> [Versioned<AccountRecord>]? in
            let found = records.tables.accounts.page(of: lists, after: last, limit: 128)
            last = found.last?.record.mail.text
            return found.isEmpty ? nil : found
        }.joined().lazy.filter { query.admits($0.record) && records.administers($0.record, caller) }
    }

    /// The shortest lists that have a query's accounts, so that another company's cost nothing.
    private func lists(for query: AccountQuery, _ caller: Caller) -> [AccountTable.List] {
        if let customer = query.customer { return [.users(customer)] }
        let list = { (ocn: OCN?) -> AccountTable.List in query.role.map { .role($0, ocn) } ?? .everybody(ocn) }
        if let ocn = caller.ocn ?? query.ocn { return caller.isBarred(from: ocn) ? [] : [list(ocn)] }
        guard caller.enforcedBoundary != nil else { return [list(nil)] }
        return [.withoutCarrier] + records.tables.accounts.carriers.filter { !caller.isBarred(from: $0) }.map(list)
    }

    /// Returns the accounts that a search is likeliest to mean, however long the list is: the staff, and those whose
    /// email address starts with `text`.
    package func likely(for text: String, caller: Caller) -> [Versioned<AccountRecord>] {
        let (table, start) = (records.tables.accounts, text.lowercased())
        // The addresses that start with the text come right after the one that equals it.
        let starting =
            table.page(of: lists(for: AccountQuery(limit: 50), caller), after: start, limit: 50).filter {
                $0.record.mail.text.hasPrefix(start)
            }
            + [MailAddress(text).flatMap { table[$0] }].compactMap(\.self)
        return (table.all(in: .staff(caller.ocn)) + starting.filter(\.record.role.isServed))
            .filter { records.administers($0.record, caller) }
    }
}

extension AccountQuery {
    fileprivate func admits(_ account: AccountRecord) -> Bool {
        ocn ?? account.ocn == account.ocn && role ?? account.role == account.role
            && customer ?? account.customer == account.customer
    }
}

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
    private static let examined: Int = 2_000

    /// Lists the accounts that the caller manages, sorted by email address. With `isWanted`, a page may end early.
    package func list(_ query: AccountQuery, caller: Caller, where isWanted: ((AccountRecord) -> Bool)? = nil)
        -> Answer<Page<Versioned<AccountRecord>, String>>
    {
        if let denial = denial(of: caller) { return .rejected(denial) }
        let ocn = caller.ocn ?? query.ocn
        let list: AccountTable.List =
            query.customer.map { .users($0) } ?? (query.role?.isServed == false ? .staff(ocn) : .everybody(ocn))
        var page = Page<Versioned<AccountRecord>, String>(items: [], next: nil, asOf: records.now)
        var (last, budget) = (query.after, isWanted == nil ? Int.max : Self.examined)
        while budget > 0 {
            let found = records.tables.accounts.page(of: list, after: last, limit: 128)
            for entry in found where query.admits(entry.record) && records.administers(entry.record, caller) {
                guard isWanted?(entry.record) ?? true else { continue }
                guard page.items.count < query.limit else {
                    page.next = page.items.last?.record.mail.text
                    return .done(page, isReplay: false)
                }
                page.items.append(entry)
            }
            guard found.count == 128 else { return .done(page, isReplay: false) }
            (last, budget) = (found.last?.record.mail.text, budget - found.count)
        }
        page.next = last
        return .done(page, isReplay: false)
    }

    /// Counts the accounts that `list` returns, as far as one page of a search would look.
    package func count(caller: Caller, where isWanted: (AccountRecord) -> Bool) -> ListTotal {
        let list = AccountTable.List.everybody(caller.ocn)
        let first = records.tables.accounts.page(of: list, after: nil, limit: Self.examined)
        return ListTotal(
            count: first.count { records.administers($0.record, caller) && isWanted($0.record) },
            isExact: records.tables.accounts.count(of: list) <= Self.examined
        )
    }

    /// Returns the accounts that a search is likeliest to mean, however long the list is: the staff, and those whose
    /// email address starts with `text`.
    package func likely(for text: String, caller: Caller) -> [Versioned<AccountRecord>] {
        let (table, start) = (records.tables.accounts, text.lowercased())
        // The addresses that start with the text come right after the one that equals it.
        let starting =
            table.page(of: .everybody(caller.ocn), after: start, limit: 50).filter {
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

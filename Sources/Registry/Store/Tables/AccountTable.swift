import Algorithms
import Numbering
import Synchronization
import Wire

/// The accounts that this node knows, in memory. Every customer's user has one, so there can be hundreds of thousands,
/// and each question has a list of its own.
public final class AccountTable: Sendable {
    /// A list of accounts, sorted by email address. A carrier of `nil` stands for the whole registry.
    package enum List: Hashable, Sendable {
        case everybody(OCN?)
        case role(Role, OCN?)
        /// Those who belong to no carrier.
        case withoutCarrier
        /// Those who are not a customer's users.
        case staff(OCN?)
        /// Those who are disabled, and not erased yet.
        case disabled(OCN?)
        /// The users of a customer, including those that a merger has linked to it.
        case users(CustomerID)
        case withPasskey([UInt8])
        /// Those who share an alias in the log.
        case created(Timestamp)
    }

    private struct State {
        var accounts: [MailAddress: Versioned<AccountRecord>] = [:]
        /// The address under which each pseudonym's account is known, which may be the pseudonym.
        var addresses: [MailAddress: MailAddress] = [:]
        var lists: [List: [MailAddress]] = [:]
        var carriers: Set<OCN> = []
    }

    private let state: Mutex<State> = Mutex(State())

    /// Finds an account by its address or its pseudonym, whichever this node knows it under.
    subscript(mail: MailAddress) -> Versioned<AccountRecord>? {
        state.withLock { state in
            state.accounts[mail] ?? state.addresses[mail.pseudonym].flatMap { state.accounts[$0] }
        }
    }

    /// Returns the first `limit` accounts of some lists whose address sorts after `text`.
    func page(of lists: [List], after text: String?, limit: Int) -> [Versioned<AccountRecord>] {
        state.withLock { state in
            var found: [MailAddress] = []
            for case let all? in lists.map({ state.lists[$0] }) {
                let start =
                    text.map { text in all.partitioningIndex { text.utf8.lexicographicallyPrecedes($0.text.utf8) } }
                    ?? 0
                found += all[start...].prefix(limit)
            }
            if lists.count > 1 { found.sort() }
            return found.prefix(limit).compactMap { state.accounts[$0] }
        }
    }

    package func all(in list: List) -> [Versioned<AccountRecord>] { page(of: [list], after: nil, limit: .max) }

    /// The carriers that have had an account, in no particular order.
    var carriers: Set<OCN> { state.withLock { $0.carriers } }

    func staff(of ocn: OCN?) -> [AccountRecord] { all(in: .staff(ocn)).map(\.record) }

    func users(of customer: CustomerID) -> [AccountRecord] { all(in: .users(customer)).map(\.record) }

    /// The same without those that a merger has only linked to the customer.
    func ownUsers(of customer: CustomerID) -> [AccountRecord] { users(of: customer).filter { $0.customer == customer } }

    /// Applies a chosen version unless a newer one is present.
    func note(_ record: AccountRecord, version: UInt64) {
        state.withLock { state in
            let (mail, pseudonym) = (record.mail, record.mail.pseudonym)
            let known: MailAddress = state.addresses[pseudonym] ?? mail
            let former: Versioned<AccountRecord>? = state.accounts[known]
            // An account moves to its pseudonym's register without a new version number.
            guard former.map({ $0.version < version || $0.version == version && mail == pseudonym }) ?? true else {
                return
            }
            (state.accounts[known], state.addresses[pseudonym]) = (nil, mail)
            state.accounts[mail] = Versioned(record, version: version)
            if let ocn = record.ocn { state.carriers.insert(ocn) }
            var (old, new) = (former.map { Self.lists(of: $0.record) } ?? [], Self.lists(of: record))
            if known == mail { (old, new) = (old.subtracting(new), new.subtracting(old)) }
            for list in old {
                guard let place = state.lists[list]?.partitioningIndex(where: { $0 >= known }) else { continue }
                state.lists[list]?.remove(at: place)
                if state.lists[list]?.isEmpty == true { state.lists[list] = nil }
            }
            for list in new {
                let place = state.lists[list]?.partitioningIndex { $0 >= mail } ?? 0
                state.lists[list, default: []].insert(mail, at: place)
            }
        }
    }

    private static func lists(of account: AccountRecord) -> Set<List> {
        var lists: Set<List> = [.created(account.createdAt)]
        if account.ocn == nil { lists.insert(.withoutCarrier) }
        for ocn in [account.ocn, nil] {
            lists.formUnion([.everybody(ocn), .role(account.role, ocn)])
            if !account.role.isServed { lists.insert(.staff(ocn)) }
            if account.isDisabled, !account.isErased { lists.insert(.disabled(ocn)) }
        }
        return lists.union(account.customers.map(List.users) + account.passkeys.map { .withPasskey($0.id) })
    }
}

extension AccountTable {
    /// Anybody can compute a pseudonym, and 0.6.0 takes one for a new account's address. Only sealing adds the real one.
    static func isImpostor(_ account: [UInt8]) -> Bool {
        AddressLayout.address(ofAccount: account)?.isPseudonym == true
            && ExtensionField.address.text(in: account) == nil
    }
}

import Numbering
import Paxos
import Replication
import Wire

/// One version of a record as its history shows it, or the first of a job's versions in place of all.
package struct LogEntry: Sendable {
    /// A record that the log covers.
    package enum Subject: Hashable, Sendable {
        case number(TelephoneNumber)
        case customer(CustomerID)
        case block(BlockPrefix)
        case areaCode(AreaCode)
        case carrier(OCN)
        case apiKey(String)
        case account(MailAddress)
        /// A record whose history the reader can't open, with its ID, or else its carrier if it has one.
        case other(Kind, String)
    }

    /// The raw values are the API's.
    package enum Kind: String, Sendable {
        case membership, companies, policy, country, fields, hook, portOrder, portReversal, merger, certificate
        case identityProvider, customer, apiKey, account
    }

    package struct Job: Sendable {
        /// The value for `LogQuery.job`. It is the job's ID only if the job is the reader's.
        package let id: String
        /// `nil` unless the job is the reader's, and is still kept.
        package let summary: JobSummary?
        /// How many records the entry stands for, or `nil` if it is a single change.
        package let total: ListTotal?
    }

    package let subject: Subject
    package let change: HistoryEntry
    /// The name of a customer, API key or account, or what a new membership changed.
    package internal(set) var name: String?
    package internal(set) var job: Job?
    /// The member company of the administrator who made the change.
    package internal(set) var company: String?
}

/// The filters of the log, all of which an entry must match.
package struct LogQuery: Sendable {
    package var ocn: OCN?
    /// A person's email address, or an API key's name or ID.
    package var author: String?
    package var job: String?
    package var customer: CustomerName?
    package var record: LogEntry.Subject?
    /// Whether to list only what system administrators did, except for adding numbers and customers.
    package var isForAdministrators: Bool = false
    package var since: Timestamp = .epoch
    package var until: Timestamp = .latest
    /// The `next` of the previous page.
    package var cursor: String?
    package var limit: Int

    package init(limit: Int) { self.limit = limit }
}

extension LogEntry.Subject {
    init?(_ key: RegisterKey) {
        let text = String(key.text.dropFirst())
        let subject: Self? =
            switch RegisterKeys.kind(of: key) {
            case .number: RegisterKeys.number(key).map(Self.number)
            case .customer: CustomerID(text).map(Self.customer)
            case .block: BlockPrefix(text).map(Self.block)
            case .areaCode: RegisterKeys.areaCode(key).map(Self.areaCode)
            case .ocn: RegisterKeys.ocn(key).map(Self.carrier)
            case .apiKey: .apiKey(text)
            case .account: MailAddress(text).map(Self.account)
            default: nil
            }
        guard let subject else { return nil }
        self = subject
    }

    var key: RegisterKey? {
        switch self {
        case .number(let number): RegisterKeys.key(number)
        case .customer(let id): RegisterKeys.key(id)
        case .block(let block): RegisterKeys.key(block)
        case .areaCode(let code): RegisterKeys.key(code)
        case .carrier(let ocn): RegisterKeys.key(ocn)
        case .apiKey(let id): RegisterKeys.key(apiKey: id)
        case .account(let mail): RegisterKeys.key(mail)
        case .other: nil
        }
    }

    /// The kind of record, and its ID. Except for `other`, the filter `record` takes that.
    package var parts: (kind: String, id: String) {
        switch self {
        case .number(let number): ("number", number.description)
        case .customer(let id): ("customer", id.description)
        case .block(let block): ("block", block.description)
        case .areaCode(let code): ("areaCode", code.description)
        case .carrier(let ocn): ("ocn", ocn.description)
        case .apiKey(let id): ("apiKey", APIKeyRecord.actorPrefix + id)
        case .account(let mail): ("account", mail.text)
        case .other(let kind, let id): (kind.rawValue, id)
        }
    }
}

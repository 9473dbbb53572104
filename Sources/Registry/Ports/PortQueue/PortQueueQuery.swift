import Numbering

/// A carrier's role in a port.
public enum PortSide: CaseIterable, Sendable {
    case gaining
    case losing
}

/// The filters and the order of a list of ports.
public struct PortQueueQuery: Sendable {
    /// The part of the queue to list. `attention`, `waiting` and `scheduled` together make up `open`.
    public enum View: String, CaseIterable, Sendable {
        case open
        /// The reader has a task.
        case attention
        /// The other carrier has yet to respond.
        case waiting
        /// The numbers will be ported without any further action.
        case scheduled
        case closed
        case all

        func includes(_ entry: PortEntry) -> Bool {
            switch self {
            case .open: entry.task != nil || entry.state.isOpen
            case .attention: entry.task != nil
            case .waiting: entry.task == nil && entry.state == .requested
            case .scheduled: entry.task == nil && entry.state.isOpen && entry.state != .requested
            case .closed: !entry.state.isOpen
            case .all: true
            }
        }
    }

    public enum Sort: String, CaseIterable, Sendable {
        /// What needs the reader first, then the next deadline, and then closed ports from the newest.
        case deadline
        case number
        case customer
        /// The name of the other carrier.
        case carrier
        case status
        case due
        case updated
    }

    public var view: View
    /// The carrier whose ports are listed. `nil` means the caller's carrier, or all carriers if the caller has none.
    public var ocn: OCN?
    /// A telephone number or some of its digits, a reference, a customer's or subscriber's name, an account number, a
    /// carrier's name or OCN, or the beginning of an order's ID.
    public var text: String?
    /// The numbers that `text` stands for, if it is a range or a list.
    package var numbers: Set<TelephoneNumber> = []
    public var side: PortSide?
    /// Limits the list to the ports that one list of numbers has started.
    package var list: Identifier?
    /// Limits the list to a customer's ports. The numbers are those that it has now.
    var customer: (id: CustomerID, numbers: Set<TelephoneNumber>)?
    /// Whether to examine only the ports that ended last, a tenth of the usual limit. Reading them all can take a second.
    package var isFirstLook: Bool = false
    public var sort = Sort.deadline
    public var isDescending = false
    /// How many matching entries to skip.
    public var offset = 0
    /// The last entry of the previous page, if the list is sorted by deadline.
    package var after: PortQueuePosition?
    public var limit: Int

    public init(view: View = .open, text: String? = nil, limit: Int) {
        self.view = view
        self.text = text
        self.limit = limit
    }
}

/// A page of the work queue.
public struct PortQueuePage: Sendable {
    public internal(set) var entries: [PortEntry]
    /// How many entries match the query, on all pages.
    public let total: Int
    /// The size of each open part of the queue, regardless of the query's filters.
    public let counts: PortQueueCounts
    /// Whether all ports were examined. If not, there may be more than `total`.
    public let isComplete: Bool
    public let asOf: Timestamp
}

/// How many ports and port orders are open. An order counts once, however many numbers it has.
public struct PortQueueCounts: Hashable, Sendable {
    public let attention: Int
    public let waiting: Int
    public let scheduled: Int
    /// Whether all open ports were counted.
    public let isComplete: Bool

    init(_ snapshot: PortSnapshot) {
        attention = snapshot.entries.count(where: PortQueueQuery.View.attention.includes)
        waiting = snapshot.entries.count(where: PortQueueQuery.View.waiting.includes)
        scheduled = snapshot.entries.count(where: PortQueueQuery.View.scheduled.includes)
        isComplete = snapshot.isComplete
    }
}

import Numbering

/// A request to port any numbers to one carrier. It is never stored, but becomes ports and port orders.
package struct PortIn: Sendable {
    /// The numbers in the order of their list, and what all of their ports have in common.
    package var draft: PortOrderDraft
    /// The PINs of single numbers, which take precedence over the draft's.
    package var pins: [TelephoneNumber: PINText] = [:]
    /// The accounts and dates of single numbers, which take precedence over the draft's and over `accounts`.
    package var rows: [TelephoneNumber: PortRow] = [:]
    /// The account number at each losing carrier. The draft's goes only to the first one that has to approve.
    package var accounts: [OCN: String?] = [:]
    /// The customer that the routing names, if it is to be added.
    package var newCustomer: ListedCustomer?
    /// The due date as it was typed, if each group is to read it in its own time zone.
    package var localDue: String?
    /// Whether a number that is ported on its own is a simple port.
    package var isSimple = true

    /// The most ports and orders in one request. Each PIN can take a slow hash.
    package static let maximumGroups = 100

    package init(_ draft: PortOrderDraft) { self.draft = draft }
}

/// What a port-in would do, or has done.
package struct PortInPlan: Sendable {
    package enum Stage: Sendable {
        case planned
        /// Limited to what the caller may see.
        case placed(PortRecord)
    }

    /// The numbers that have one losing carrier, country, PIN, account and date.
    package struct Group: Sendable {
        /// It is `nil` only if a PIN without numbers was refused.
        package internal(set) var losing: OCN?
        /// The portable numbers, in ascending order.
        package internal(set) var numbers: [TelephoneNumber]
        package internal(set) var outcome: Answer<Stage> = .success(.planned)
        /// It is `nil` until the PIN of a single port has been tried, because a hold period is a secret.
        package internal(set) var dueAt: Timestamp?
        /// What follows if the losing carrier doesn't answer, unless there is a PIN.
        package internal(set) var silence: PortSilence?
        package internal(set) var routing = PortOrderRouting.none
        package internal(set) var routingNumbers: [TelephoneNumber] = []
        package internal(set) var idle: [TelephoneNumber] = []
        package internal(set) var ignoredFields: [NumberField] = []
        /// Whether the account number comes from the numbers' own rows.
        package internal(set) var hasOwnAccount: Bool = false
        package internal(set) var draft: PortOrderDraft
        /// The version of the order that was placed.
        package internal(set) var version: UInt64 = 0
        /// The request that places the order, or `nil` for a single port.
        var orderRequest: RegistryRequest?
        var outline: PortOrders.Outline?
        /// An order's numbers as they were read. If it has a PIN, they are `nil` until that is verified.
        var wanted: WantedNumbers?
        /// Whether its port or order comes from an earlier attempt of the request.
        var isReplay = false

        package var isOrder: Bool { orderRequest != nil }
        package var stage: Stage? { outcome.value }
        package var isPlanned: Bool { if case .planned? = stage { true } else { false } }
        package var isPlaced: Bool { stage != nil && !isPlanned }
        package var hasWrongPIN: Bool { outcome.isWrongPIN }
    }

    package let gaining: OCN
    package internal(set) var groups: [Group] = []
    /// Why the other numbers are not portable.
    package internal(set) var obstacles: [TelephoneNumber: [Refusal]] = [:]
    /// The customer that the carrier doesn't have yet.
    package internal(set) var newCustomer: ListedCustomer?
    /// Whether placing it found that an earlier attempt of the request had placed every group.
    package internal(set) var isReplay = false
    var intake: CustomerIntake?
    let isSimple: Bool

    /// Whether something is portable, and no group was refused.
    package var canBePlaced: Bool { !groups.isEmpty && groups.allSatisfy { $0.stage != nil } }
}

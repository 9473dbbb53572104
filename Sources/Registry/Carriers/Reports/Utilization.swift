import Numbering

/// Number utilization in the FCC's six categories.
///
/// Source: 47 CFR 52.15(f)(1), which defines administrative, aging, assigned, available, intermediate and reserved
/// numbers. Available numbers are those that fall in no other category.
public struct Utilization: Hashable, Sendable {
    public internal(set) var assigned = 0
    public internal(set) var intermediate = 0
    public internal(set) var reserved = 0
    public internal(set) var aging = 0
    public internal(set) var administrative = 0
    /// The count of numbers in the blocks that fall in no other category.
    public internal(set) var available = 0
    /// The total count of numbers in the reported blocks.
    public internal(set) var capacity = 0
    /// How many of the counted numbers are outside the reported blocks, because they were ported in or allocated from
    /// the open pool.
    public internal(set) var outsideBlocks = 0
    /// How many of the assigned numbers are in the reported blocks.
    package internal(set) var assignedInBlocks = 0

    /// Assigned numbers as a percentage of the blocks' numbers, or 0 if there are no blocks.
    ///
    /// Source: 47 CFR 52.15(g). The rule lets a carrier leave out blocks of the last 90 days, and we count them.
    public var percent: Double {
        capacity == 0 ? 0 : Double(assignedInBlocks) * 100 / Double(capacity)
    }

    /// The count of numbers in any category other than available.
    var used: Int { assigned + intermediate + reserved + aging + administrative }

    /// Counts numbers by their current state. A suspended number counts as assigned because its holder still has it. A
    /// quarantined number counts as administrative because the registry withholds it from use.
    mutating func add(_ count: Int, in state: NumberState, isInBlock: Bool) {
        if !isInBlock { outsideBlocks += count }
        switch state {
        case .assigned, .suspended:
            assigned += count
            if isInBlock { assignedInBlocks += count }
        case .intermediate: intermediate += count
        case .reserved: reserved += count
        case .aging: aging += count
        case .administrative, .quarantined: administrative += count
        case .available: break
        }
    }

    /// Adds the counts of other numbers. Neither has been closed yet.
    func adding(_ other: Utilization) -> Utilization {
        var sum = self
        sum.assigned += other.assigned
        sum.intermediate += other.intermediate
        sum.reserved += other.reserved
        sum.aging += other.aging
        sum.administrative += other.administrative
        sum.outsideBlocks += other.outsideBlocks
        sum.assignedInBlocks += other.assignedInBlocks
        return sum
    }

    /// Sets the capacity and computes how many numbers are available.
    mutating func close(capacity: Int) {
        self.capacity = capacity
        available = max(0, capacity - (used - outsideBlocks))
    }
}

/// One row of a utilization report.
public struct UtilizationRow: Sendable {
    /// The OCN, area code or block.
    public let key: String
    /// The carrier that the row covers, or `nil` if it covers all carriers.
    public let ocn: OCN?
    public let utilization: Utilization
    /// The average count of numbers sold from the blocks per month over the last six months.
    public let monthlyGrowth: Double

    /// The months until the available numbers run out at the current rate, or `nil` if there is no growth or no
    /// block to run out of.
    ///
    /// Source: 47 CFR 52.15(g), using past growth instead of a forecast.
    public var monthsToExhaust: Double? {
        monthlyGrowth > 0 && utilization.capacity > 0 ? Double(utilization.available) / monthlyGrowth : nil
    }

    /// Whether utilization is at least 75%, and the available numbers will run out within six months. In a rate
    /// center, that qualifies a carrier for more numbers.
    ///
    /// Source: 47 CFR 52.15(g) and (h).
    public var justifiesGrowth: Bool {
        utilization.percent >= 75 && (monthsToExhaust ?? .infinity) <= 6
    }
}

/// The filters that select a report's rows.
public struct ReportQuery: Hashable, Sendable {
    public var grouping: ReportGrouping
    /// The carrier to report on. `nil` means the caller's carrier, or all carriers if the caller is a system
    /// administrator.
    public var ocn: OCN?
    /// The carriers that a report on all carriers leaves out.
    var hidden: Set<OCN> = []
    public var areaCode: AreaCode?
    /// The `key` of the last row on the previous page.
    public var after: String?
    public var limit: Int
    /// Whether to take the last counts if the node has much left to count. If it has none, the answer is `overloaded`.
    package var isImpatient = false

    public init(grouping: ReportGrouping, limit: Int) {
        self.grouping = grouping
        self.limit = limit
    }
}

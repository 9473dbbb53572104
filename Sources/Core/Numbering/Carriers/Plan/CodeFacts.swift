/// The registry's data about one number's area code and block. The calling code looks up this data and passes it in.
package struct CodeFacts: Hashable, Sendable {
    /// The area code's status and kind, or `nil` if it has no record.
    package var areaCode: AreaCodeStanding?
    /// The holder of the narrowest enclosing block that has a record, or `nil` if there is no holder.
    package var blockHolder: OCN?
    /// Whether the number's block is changing holders, which temporarily prevents allocation from it.
    package var isBlockChanging: Bool
    package var availability = BlockAvailability.open

    package init(areaCode: AreaCodeStanding?, blockHolder: OCN? = nil, isBlockChanging: Bool = false) {
        self.areaCode = areaCode
        self.blockHolder = blockHolder
        self.isBlockChanging = isBlockChanging
    }

    /// Derives the facts from the records of the number's area code, thousands-block and CO code.
    ///
    /// The narrowest block that has a record takes precedence, even if it has no holder. A thousands-block can
    /// therefore be in the open pool while a carrier holds its CO code.
    package init(areaCode: AreaCodeRecord?, thousandsBlock: BlockRecord?, wholeCode: BlockRecord?) {
        self.areaCode = areaCode.map { AreaCodeStanding(status: $0.status, kind: $0.kind) }
        let block = thousandsBlock ?? wholeCode
        blockHolder = block?.holder
        isBlockChanging = block?.deactivation != nil
        availability = block?.availability ?? .open
    }
}

/// Whether an area code is open for allocation, and what kind of numbers it has.
package struct AreaCodeStanding: Hashable, Sendable {
    package var status: AreaCodeStatus
    package var kind: AreaCodeKind

    package init(status: AreaCodeStatus, kind: AreaCodeKind) {
        self.status = status
        self.kind = kind
    }
}

/// Whether an area code is in service.
@nonexhaustive(warn)
public enum AreaCodeStatus: String, CaseIterable, Sendable {
    case open
    case closed
}

/// Whether an area code belongs to a region or to a service.
@nonexhaustive(warn)
public enum AreaCodeKind: String, CaseIterable, Sendable {
    case geographic
    case nongeographic
}

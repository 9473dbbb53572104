/// What a carrier merger (SPID migration) moves: all of one carrier's records, or those in chosen blocks.
package struct MergerScope: Hashable, Sendable {
    /// The carrier that gives up the records.
    package let source: OCN
    /// The carrier that receives them.
    package let target: OCN
    /// The chosen blocks in ascending order, none inside another. Empty for a whole carrier.
    package let blocks: [BlockPrefix]
    private let chosen: Set<BlockPrefix>

    /// The maximum count of chosen blocks.
    package static let maximumBlockCount = 2_000

    package init(source: OCN, target: OCN, blocks: [BlockPrefix] = []) {
        self.source = source
        self.target = target
        let all = Set(blocks)
        chosen = all.filter { $0.thousandsDigit == nil || !all.contains($0.wholeCode) }
        self.blocks = chosen.sorted()
    }

    package var isWhole: Bool { blocks.isEmpty }

    package func covers(_ block: BlockPrefix) -> Bool {
        isWhole || chosen.contains(block) || chosen.contains(block.wholeCode)
    }

    package func covers(_ number: TelephoneNumber) -> Bool {
        BlockPrefix.thousandsBlock(of: number).map(covers) ?? (isWhole || blocks.contains { $0.contains(number) })
    }

    /// Whether a port runs between the two merging carriers, in either direction.
    package func joins(_ gaining: OCN, _ losing: OCN?) -> Bool {
        gaining == source && losing == target || gaining == target && losing == source
    }

    /// Returns a customer's ID at the receiving carrier. The ID keeps its code, so a later merger of the customer's
    /// remaining numbers finds the same record.
    package func successor(of customer: CustomerID) -> CustomerID {
        CustomerID("\(target)-\(customer.code)") ?? customer
    }

    /// Returns the reason that the merger cannot start, given the two carriers' records.
    package func refusal(source sourceRecord: OCNRecord?, target targetRecord: OCNRecord?) -> Refusal? {
        guard source != target else {
            return .invalid("to", "\(target)", "must be a different carrier")
        }
        guard blocks.count <= Self.maximumBlockCount else {
            let rule = "must have at most \(Self.maximumBlockCount) entries; run several mergers"
            return .invalid("blocks", "\(blocks.count)", rule)
        }
        return sourceRecord == nil ? .ocnUnknown(source) : targetRecord.refusalAsHolder(target)
    }

    /// Whether the two mergers could undo each other's work if they ran at the same time.
    package func interferes(with other: MergerScope) -> Bool {
        source == other.source || source == other.target || target == other.source
    }
}
